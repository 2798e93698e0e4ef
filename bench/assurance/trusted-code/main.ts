// Mutation testing of the trusted code: draws mutants of StrykerJS at random, and prints those that no test notices.
// Stryker's own runner uses vitest's thread pool, and `test/native-sources.js` registers its hook only in a main thread.
//
//   --draws 1:200,2:100   SEED:COUNT of disjoint draws; the last one is run
//   --only 17,230         runs these mutants instead
//   --list                only prints the mutants
//   --seconds 30          the time for the tests of one mutant
//   --out DIR             holds the sandbox and the outcomes, for one run at a time
//
// A further run skips the mutants that were noticed, and gives the survivors the tests that they have not yet passed.
import { writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { outputOf } from "../../run-process.ts";
import { type Coverage, coverageIn } from "./coverage.ts";
import { draw } from "./draw.ts";
import type { Mutant } from "./instrument.ts";
import { planTests } from "./plan-tests.ts";
import { runTests, type Selection } from "./run-tests.ts";
import { type Sandbox, sandboxIn } from "./sandbox.ts";
import { stored } from "./stored.ts";

type Outcome =
  | { readonly kind: "survived"; readonly passed: readonly string[]; readonly untried: number }
  | { readonly kind: "failed" | "hung"; readonly by: Selection; readonly message: string };

const options = {
  draws: { type: "string", default: "1:100" },
  only: { type: "string" },
  list: { type: "boolean", default: false },
  seconds: { type: "string", default: "30" },
  out: { type: "string", default: join(tmpdir(), "talus-trusted-code") },
} as const;

/** Returns 1 if a test that has noticed a mutant also fails without one. */
export async function main(args: string[], root: string): Promise<number> {
  const { values } = parseArgs({ args, options });
  const sandbox = await sandboxIn(resolve(values.out), root);
  const { folder, mutants } = sandbox;
  const sample = values.only?.split(",").map((id) => mutants[Number(id)]) ?? draw(mutants, values.draws.split(","));
  if (values.list) {
    for (const mutant of sample) console.log(describe(mutant));
    return 0;
  }
  outputOf([process.execPath, "bench/assurance/trusted-code/precompile.js"], { cwd: folder });
  const coverage = await coverageIn(folder);
  const path = join(folder, "outcomes.json");
  const outcomes = stored<Record<number, Outcome>>(path) ?? {};
  for (const mutant of sample) {
    const known = outcomes[mutant.id] ?? { kind: "survived", passed: [] };
    if (known.kind !== "survived") continue;
    const outcome = await runMutant(mutant, sandbox, coverage, known.passed, Number(values.seconds));
    outcomes[mutant.id] = outcome;
    writeFileSync(path, JSON.stringify(outcomes));
    if (outcome.kind === "survived")
      console.log(`${describe(mutant)} (${outcome.passed.length} tests passed, ${outcome.untried} untried)`);
  }
  const killers = sample.map(({ id }) => outcomes[id]).flatMap((one) => (one.kind === "survived" ? [] : one.by));
  console.log(`the tests notice ${killers.length} of ${sample.length} mutants, drawn from ${mutants.length}`);
  return killers.length === 0 || (await passAlone(folder, killers)) ? 0 : 1;
}

async function runMutant(
  mutant: Mutant,
  sandbox: Sandbox,
  coverage: Coverage,
  passed: readonly string[],
  seconds: number,
): Promise<Outcome> {
  const { selections, keys, longest, untried } = planTests(mutant, sandbox, coverage, new Set(passed), seconds);
  const survived = { kind: "survived", passed: [...passed, ...keys], untried } as const;
  if (selections.length === 0) return survived;
  const { status, events, errors } = await runTests(sandbox.folder, selections, mutant.id, 15 + 5 * longest);
  if (status === "passed") return survived;
  const last = events.find(({ kind }) => kind === "fail") ?? events.at(-1);
  // a file may also fail while it is loaded, or in a hook
  const { file, ids } = selections.find((one) => errors.includes(one.file)) ?? selections[0];
  const isInTest = last?.kind === "fail" || last?.kind === "start";
  const by = isInTest ? { file: last.file, ids: [last.id] } : { file, ids: ids?.slice(0, 1) };
  return { kind: status, by, message: /^\w*Error.*/m.exec(errors)?.[0] ?? errors.slice(0, 200) };
}

/** Whether the tests pass on the original code, although the other tests of their files are skipped. */
async function passAlone(folder: string, killers: readonly Selection[]): Promise<boolean> {
  const plan = [...new Set(killers.map(({ file }) => file))].map((file) => ({
    file,
    ids: killers.flatMap((one) => (one.file === file ? (one.ids ?? []) : [])),
  }));
  const { status, errors } = await runTests(folder, plan, "original");
  if (status !== "passed") console.error(`the count is too high, since these tests fail without a mutant:\n${errors}`);
  return status === "passed";
}

function describe({ id, file, line, original, replacement }: Mutant): string {
  const [from, to] = [original, replacement].map((text) => text.replaceAll(/\s+/g, " ").slice(0, 80));
  return `${id} ${file}:${line}: ${from} -> ${to}`;
}
