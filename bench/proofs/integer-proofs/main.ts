// integer-proofs: `induct`, `prove` and the bounded search on specs with unbounded integers, and `prove` on a broken variant
// of each. Output: Markdown. Finished cells are kept in bench/results/integer-proofs, so a run can be resumed.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { processUsage } from "../../process-usage.js";
import { wrapperOf } from "../protocols/wrapper.ts";
import { type IntegerModel, models } from "./models.ts";
import { runProcessSync } from "../../run-process.ts";

/** The verdict that is right in each column. */
const columns = { induct: "proved", prove: "proved", broken: "violated", bounded: "holds" } as const;

/** The command line. `--only` matches cells such as "Lease prove". `--instance named|renaming` puts each spec behind an
 *  INSTANCE. Returns 1 if a verdict is neither right nor unknown, and 64 for wrong usage. */
export function main(args: readonly string[], root: string): number {
  const text = { type: "string" } as const;
  const options = { only: text, talus: text, timeout: text, instance: text, fresh: { type: "boolean" } } as const;
  const { values } = parseArgs({ args: [...args], options });
  const { only = "", talus = join(root, "bin/talus.js"), timeout = "60", fresh = false, instance } = values;
  if (instance !== undefined && instance !== "named" && instance !== "renaming") {
    console.log("--instance takes named or renaming");
    return 64;
  }
  const [specs, out] = [
    join(root, "bench/proofs/integer-proofs/specs"),
    join(root, "bench/results/integer-proofs", instance ?? ""),
  ];
  mkdirSync(join(out, "wrapper"), { recursive: true });
  let isRight = true;
  console.log(
    "| spec | `induct` | `prove` | `prove`, broken variant | bounded search, 10 steps |\n|---|---|---|---|---|",
  );
  for (const model of models) {
    const cells = Object.entries(columns).map(([column, right]) => {
      if (!new RegExp(only).test(`${model.name} ${column}`)) return "";
      const file = join(out, `${model.name}-${column}.txt`);
      if (fresh || !existsSync(file)) {
        const [command, spec, ...rest] = commandOf(model, column, specs, out);
        const wrapper = join(out, "wrapper/Wrapper.tla");
        const names = `Init Next Safe Ind ${model.constantInit ?? ""}`;
        if (instance !== undefined) writeFileSync(wrapper, wrapperOf(spec, names, instance).text);
        const input = instance === undefined ? [spec] : [wrapper, "--library", dirname(spec)];
        writeFileSync(file, measure([resolve(talus), command, ...input, ...rest, "--timeout", timeout]));
      }
      const cell = readFileSync(file, "utf8");
      isRight &&= cell.startsWith(right) || cell.startsWith("unknown");
      return cell;
    });
    if (cells.some((cell) => cell !== "")) console.log(`| ${[model.name, ...cells].join(" | ")} |`);
  }
  return isRight ? 0 : 1;
}

function commandOf({ name, constantInit, defect }: IntegerModel, column: string, specs: string, out: string): string[] {
  const [spec, broken] = [join(specs, `${name}.tla`), join(out, `${name}.tla`)];
  const common = [
    "--config",
    join(specs, "Safe.cfg"),
    ...(constantInit === undefined ? [] : ["--cinit", constantInit]),
  ];
  if (column === "induct") return ["induct", join(specs, `I${name}.tla`), "--inv", "Ind", ...common];
  if (column === "bounded") return ["check", spec, "--engine", "bounded", ...common];
  if (column === "prove") return ["prove", spec, ...common];
  writeFileSync(broken, readFileSync(spec, "utf8").replace(...defect));
  return ["prove", broken, ...common];
}

/** Returns the verdict with the processor time of all threads and child processes, which only Linux tells. */
function measure(args: readonly string[]): string {
  const used = (): number => processUsage(process.pid)?.cpuSeconds ?? Number.NaN;
  const before = used();
  const { stdout, exit } = runProcessSync([process.execPath, ...args, "--json"]);
  const report: { verdict?: string; engine?: string; depth?: number } = JSON.parse(stdout || "{}");
  const { verdict = `exit code ${exit}`, engine, depth = 0 } = report;
  const detail =
    verdict === "proved" && engine !== "induction" ? ` by ${engine}` : depth > 0 ? ` at depth ${depth}` : "";
  return `${verdict}${detail}, ${(used() - before).toFixed(1)} s`;
}
