import type { Coverage } from "./coverage.ts";
import type { Mutant } from "./instrument.ts";
import type { Selection } from "./run-tests.ts";
import type { Sandbox } from "./sandbox.ts";

interface Plan {
  readonly selections: readonly Selection[];
  /** Identify the selected tests, in the current version of their files. */
  readonly keys: readonly string[];
  /** The seconds of the slowest step. */
  readonly longest: number;
  /** The number of covering tests that do not fit. */
  readonly untried: number;
}

/** Returns the hits at which the mutant may have another value than the original. */
const infecting = (site: number, { replacement }: Mutant): readonly number[] =>
  [null, "true", "false", "[]"].flatMap((value, kind) => (value === replacement ? [] : 4 * site + kind));

/** Selects covering tests for about `seconds`, apart from those that the mutant has `passed`. Cheap files that cover much
 *  of the mutant's source file come first. */
export function planTests(
  mutant: Mutant,
  { mutants, sites }: Sandbox,
  coverage: Coverage,
  passed: ReadonlySet<string>,
  seconds: number,
): Plan {
  const loading = new Set(coverage.loading);
  const codesOf = (some: readonly Mutant[]): ReadonlySet<number> =>
    new Set(some.flatMap((one) => infecting(sites[one.id], one)).filter((code) => !loading.has(code)));
  const isStatic = (one: Mutant): boolean => infecting(sites[one.id], one).some((code) => loading.has(code));
  const inFile = mutants.filter((one) => one.file === mutant.file && !isStatic(one));
  const nearby = codesOf(inFile.length > 0 ? inFile : mutants.filter(({ area }) => area === mutant.area));
  // a table or a function that is built on loading may matter to any test of its file
  const wanted = isStatic(mutant) ? nearby : codesOf([mutant]);
  const covers = (hits: readonly number[]): boolean => hits.some((code) => wanted.has(code));
  const candidates = Object.entries(coverage.files).flatMap(([file, whole]) => {
    const tests = (covers(whole.hits) ? whole.tests : whole.tests.filter(({ hits }) => covers(hits)))
      .map((test) => ({ ...test, key: `${whole.hash} ${test.id}` }))
      .filter(({ key }) => !passed.has(key));
    const reached = new Set([whole, ...tests].flatMap(({ hits }) => hits.filter((code) => nearby.has(code))));
    const cost = tests.reduce((sum, test) => sum + test.seconds, whole.seconds + 0.5);
    return tests.length === 0 ? [] : { file, tests, setUp: whole.seconds, rank: cost / reached.size ** 4 };
  });
  const selections: Selection[] = [];
  const keys: string[] = [];
  let [left, longest, untried] = [seconds, 0, 0];
  for (const { file, tests, setUp } of candidates.sort((a, b) => a.rank - b.rank)) {
    const ids: string[] = [];
    for (const test of tests.sort((a, b) => a.seconds - b.seconds)) {
      const cost = test.seconds + (ids.length === 0 ? setUp : 0);
      if (cost > left) break;
      left -= cost;
      longest = Math.max(longest, cost);
      ids.push(test.id);
      keys.push(test.key);
    }
    untried += tests.length - ids.length;
    if (ids.length > 0) selections.push({ file, ids });
  }
  return { selections, keys, longest, untried };
}
