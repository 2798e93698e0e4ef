// long: the checks that are too long for CI, within a given time. Output: a line for each check, the output of those
// that fail, and a list of all that was skipped or cut short.
import { randomInt } from "node:crypto";
import { parseArgs } from "node:util";
import { runProcess } from "../../run-process.ts";
import { type LongCheck, longChecks } from "./long-checks.ts";

const usage = `usage: npm run test:long -- --minutes N [--seed N] [--only REGEX] [--examples DIR] [--tlc DIR] [--apalache DIR]
  The folders are the checkouts of the corpus. TLA2TOOLS_JAR is the path of tla2tools.jar.`;

/** With less, a check ends before it has loaded. */
const minSeconds = 20;

/** The command line. Returns 1 if a check fails or none has run, and 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const options = { minutes: text, seed: text, only: text, examples: text, tlc: text, apalache: text };
  const { values } = parseArgs({ args: [...args], options });
  const [minutes, seed] = [Number(values.minutes), Number(values.seed ?? randomInt(1, 2 ** 30))];
  if (!(minutes > 0 && Number.isSafeInteger(seed) && seed > 0)) {
    console.error(usage);
    return 64;
  }
  console.log(`Seed ${seed}`);
  const checks = longChecks(root, seed, values).filter(({ name }) => new RegExp(values.only ?? "").test(name));
  const outcomes = await runChecks(checks, root, minutes * 60);
  const count = (kind: Outcome["kind"]): number => outcomes.filter((outcome) => outcome.kind === kind).length;
  console.log(`\nSeed ${seed}: ${kinds.map((kind) => `${count(kind)} ${kind}`).join(", ")}`);
  for (const kind of kinds.slice(1))
    for (const outcome of outcomes) if (outcome.kind === kind) console.log(lineOf(outcome));
  return count("failed") > 0 || count("skipped") === outcomes.length ? 1 : 0;
}

const kinds = ["passed", "cut short", "skipped", "failed"] as const;

interface Outcome {
  readonly name: string;
  readonly kind: (typeof kinds)[number];
  readonly detail: string;
}

const lineOf = ({ kind, name, detail }: Outcome): string => `${kind.padEnd(9)}  ${name}: ${detail}`;

/** Gives each check its share of the time that is left, so the later ones get what the earlier ones do not use. */
async function runChecks(checks: readonly LongCheck[], root: string, seconds: number): Promise<readonly Outcome[]> {
  const start = performance.now();
  const outcomes: Outcome[] = [];
  for (const [i, check] of checks.entries()) {
    const left = seconds - (performance.now() - start) / 1000;
    const weights = checks.slice(i).reduce((sum, { weight, needs }) => sum + (needs === null ? weight : 0), 0);
    const outcome: Outcome =
      check.needs !== null || left < minSeconds
        ? { name: check.name, kind: "skipped", detail: `needs ${check.needs ?? "more time"}` }
        : await runCheck(check, root, Math.max(minSeconds, (left * check.weight) / weights));
    console.log(lineOf(outcome));
    outcomes.push(outcome);
  }
  return outcomes;
}

async function runCheck(check: LongCheck, cwd: string, seconds: number): Promise<Outcome> {
  const { name, command, environment, failure, repeat } = check;
  const env = { ...process.env, NO_COLOR: "1", ...environment };
  const run = await runProcess(command, { cwd, env, isOver: (usage) => usage.seconds >= seconds });
  const output = `${run.stdout}${run.stderr}${run.error?.message ?? ""}`;
  if (run.isStopped ? failure.test(output) : run.exit !== 0) {
    console.log(output);
    return { name, kind: "failed", detail: `to repeat it: ${repeat}` };
  }
  const lacks = new Set([...output.matchAll(/^SKIPPED: (.*)\.$/gm)].map(([, what]) => `; ${what}`));
  const detail = `${run.isStopped ? "no failure in " : ""}${Math.round(run.seconds)} s${[...lacks].join("")}`;
  return { name, kind: run.isStopped ? "cut short" : "passed", detail };
}
