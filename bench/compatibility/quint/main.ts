// quint: Talus on the specs of a checkout of informalsystems/quint, or of other projects, with `quint` on the PATH.
// Output: Markdown.
// `speed` gives both checkers the output of `quint compile`, which is what `quint verify` sends to Apalache.
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { type Command, outputOf, runProcess } from "../../run-process.ts";
import { exampleCases, protocols, type QuintCase, verificationCases } from "./cases.ts";
import { projectCases, repositories } from "./projects.ts";

const usage =
  "usage: node bench/run.js quint examples|verification|speed|projects CHECKOUT [--apalache FILE] [--only REGEX] [--limit SECONDS]";

interface Setting {
  readonly talus: Command;
  readonly checkout: string;
  readonly limit: number;
  readonly isChosen: (one: { readonly args: readonly string[] }) => boolean;
}

/** The command line. Returns the exit code: 0, or 1 if Talus missed an answer; 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const options = { apalache: text, only: text, limit: text };
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  const [part, checkout] = positionals;
  if (checkout === undefined || !["examples", "verification", "speed", "projects"].includes(part)) {
    console.log(usage);
    return 64;
  }
  const setting: Setting = {
    talus: [process.execPath, join(root, "bin/talus.js")],
    checkout: resolve(checkout),
    limit: Number(values.limit ?? 120),
    isChosen: (one) => new RegExp(values.only ?? "").test(one.args.join(" ")),
  };
  if (part === "projects") return projects({ ...setting, limit: Number(values.limit ?? 60) });
  if (part === "speed") return speed(setting, values.apalache && resolve(values.apalache));
  return verdicts(part === "examples" ? exampleCases(checkout) : verificationCases, setting);
}

async function verdicts(all: readonly QuintCase[], { talus, checkout, limit, isChosen }: Setting): Promise<number> {
  const cases = all.filter(isChosen);
  let answered = 0;
  console.log("| command | exit code | answer |\n|---|---:|---|");
  for (const { args, exits } of cases) {
    const { exit, stdout, stderr } = await runProcess([...talus, ...args, "--quiet", `--timeout=${limit}`], {
      cwd: checkout,
    });
    const isAnswered = exit !== null && exits.includes(exit);
    const answer = (/^error E.*(?:\n.*)?/m.exec(stderr)?.[0] ?? stdout.split("\n")[0]).replaceAll(/\s+/g, " ");
    if (isAnswered) answered++;
    console.log(`| \`${args.join(" ")}\` | ${isAnswered ? exit : `**${exit}**`} | ${answer} |`);
  }
  console.log(`\n${answered} of ${cases.length} are answered.`);
  return answered === cases.length ? 0 : 1;
}

/** `checkout` has a folder for each repository. The limit is on processor seconds, after compilation. */
async function projects({ talus, checkout, limit, isChosen }: Setting): Promise<number> {
  const missing = Object.entries(repositories).filter(([name]) => !existsSync(join(checkout, basename(name))));
  for (const [name, commit] of missing) console.log(`${checkout} needs a checkout of ${name} at ${commit}.`);
  if (missing.length > 0) return 64;
  const cases = projectCases.filter(isChosen);
  let answered = 0;
  console.log("| command | exit code | compiler | Talus | answer |\n|---|---:|---:|---:|---|");
  for (const { args, exits } of cases) {
    // this run fills the compiler's cache, and then finds no such module
    const compiler = await runProcess([...talus, "check", args[1], "--main=_"], { cwd: checkout });
    const run = await runProcess([...talus, ...args, "--quiet", "--workers=1"], {
      cwd: checkout,
      isOver: ({ cpuSeconds, seconds }) => (cpuSeconds ?? seconds) > limit,
      isGentle: true,
    });
    const isAnswered = !run.isStopped && run.exit !== null && exits.includes(run.exit);
    if (isAnswered) answered++;
    const times = [compiler, run].map(({ cpuSeconds, seconds }) => `${(cpuSeconds ?? seconds).toFixed(1)} s`);
    const exit = isAnswered ? run.exit : `**${run.exit}**`;
    console.log(`| \`${args.join(" ")}\` | ${exit} | ${times.join(" | ")} | ${run.stdout.split("\n")[0]} |`);
  }
  console.log(`\n${answered} of ${cases.length} are answered.`);
  return answered === cases.length ? 0 : 1;
}

async function speed({ talus, checkout, limit, isChosen }: Setting, apalache: string | undefined): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), "talus-bench-"));
  const compiled = join(folder, "spec.qnt.json");
  const time = async (command: Command): Promise<{ seconds: number; isRight: boolean; cell: string }> => {
    const { exit, seconds, isStopped } = await runProcess(command, {
      cwd: folder,
      isOver: (now) => now.seconds > limit,
    });
    const cell = isStopped ? `> ${limit} s` : exit === 0 ? `${seconds.toFixed(1)} s` : `exit ${exit}`;
    return { seconds, isRight: exit === 0, cell };
  };
  let isRight = true;
  console.log("| protocol | steps | Talus | Apalache | ratio | `talus prove` |\n|---|---:|---:|---:|---:|---:|");
  try {
    for (const { args, length } of protocols.filter(isChosen)) {
      outputOf(["sh", "-c", 'quint compile "$@" > "$0"', compiled, ...args], { cwd: checkout });
      const own = await time([...talus, "check", compiled, "--engine=bounded", `--length=${length}`]);
      const entries = ["--init=q::init", "--next=q::step", "--inv=q::inv", "--no-deadlock", `--length=${length}`];
      const peer = apalache === undefined ? null : await time([apalache, "check", ...entries, compiled]);
      const proof = await time([...talus, "prove", compiled, `--timeout=${limit / 4}`]);
      const isCompared = own.isRight && peer !== null && !peer.cell.startsWith("exit");
      const ratio = isCompared ? `${peer.isRight ? "" : "> "}${(peer.seconds / own.seconds).toFixed(1)}` : "";
      console.log(
        `| ${[basename(args[0]), length, own.cell, peer?.cell, ratio, proof.isRight ? proof.cell : "no proof"].join(" | ")} |`,
      );
      isRight &&= own.isRight;
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  return isRight ? 0 : 1;
}
