// compiled set-up: whether plain `explore` gets a circuit within a time, and what that costs. Output: Markdown.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseArgs } from "node:util";
import { median } from "../../median.ts";
import { runProcess } from "../../run-process.ts";
import { exploreCommand, type Model, modelsOf } from "./models.ts";
import type { SetUp } from "./recorder.ts";

const usage = "usage: node bench/run.js compiled set-up --checkouts DIR [--only REGEX (^further$)] [--seconds S (20)]";

export async function measureSetUps(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const { values } = parseArgs({ args: [...args], options: { checkouts: text, only: text, seconds: text } });
  const { checkouts, only = "^further$" } = values;
  const seconds = Number(values.seconds ?? 20);
  if (checkouts === undefined || !(seconds > 0)) {
    console.log(usage);
    return 64;
  }
  console.log("| model | circuit in use after | set-up | of that, trapped states | distinct states | remark |");
  console.log("|---|--:|--:|--:|--:|---|");
  const setUps: number[] = [];
  for (const model of modelsOf(root, checkouts, only)) {
    const { inUseAfter, compile, trap, distinct, remark } = await measure(root, model, seconds);
    setUps.push(inUseAfter === null ? Infinity : compile + trap);
    const times = [inUseAfter, compile + trap, trap].map((time) => time?.toFixed(1) ?? "-");
    console.log(`| ${[model.name, ...times, distinct.toLocaleString("en"), remark].join(" | ")} |`);
  }
  const finite = setUps.filter(Number.isFinite);
  console.log(`\n${finite.length} of ${setUps.length} models have a circuit in use within ${seconds} s.`);
  if (finite.length > 0)
    console.log(
      `Median set-up: ${median(finite).toFixed(1)} s of those, and ${median(setUps).toFixed(1)} s if the others count as infinite.`,
    );
  return 0;
}

interface Measured extends Pick<SetUp, "compile" | "trap"> {
  /** Seconds since the start of the command. */
  readonly inUseAfter: number | null;
  readonly distinct: number;
  readonly remark: string;
}

async function measure(root: string, model: Model, limitSeconds: number): Promise<Measured> {
  const log = join(root, "bench/results/compiled", `${model.name}.set-up.jsonl`);
  mkdirSync(dirname(log), { recursive: true });
  writeFileSync(log, "");
  const recorder = new URL("recorder.js", import.meta.url).href;
  const env = {
    ...process.env,
    NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ""} --import ${recorder}`,
    TALUS_SET_UP: log,
  };
  const started = Date.now();
  const { stdout, exit, isStopped } = await runProcess([...exploreCommand(root, model), "--json"], {
    cwd: dirname(model.spec),
    env,
    isGentle: true,
    isOver: ({ seconds }) => seconds >= limitSeconds,
  });
  const { verdict = `exit ${exit}`, stats = {} } = JSON.parse(stdout || "{}");
  const line = readFileSync(log, "utf8").split("\n").at(-2);
  if (line === undefined && "circuits" in stats) throw new Error("the compiled search of this build marks no phases");
  const { compile = 0, trap = 0, inUseSince = null, obstacle = null }: Partial<SetUp> = JSON.parse(line ?? "{}");
  const since = inUseSince === null ? Infinity : (inUseSince - started) / 1000;
  const inUseAfter = since <= limitSeconds ? since : null;
  const delay = line === undefined ? "compiling has not begun" : "the interpreter is still ahead";
  const remarks = [...(inUseAfter === null ? [obstacle ?? delay] : []), ...(isStopped ? [] : [`ended: ${verdict}`])];
  return { inUseAfter, compile, trap, distinct: stats.distinct ?? 0, remark: remarks.join("; ") };
}
