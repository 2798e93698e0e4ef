// Parallel IC3: searches that share clauses through a log.
import fc from "fast-check";
import { expect, test } from "vitest";
import type { Circuit } from "../../../src/engines/ic3/circuit.ts";
import { ClauseLog } from "../../../src/engines/ic3/clause-log.ts";
import { bitLiteral } from "../../../src/transforms/finite-domains/cube.ts";
import { Ic3 } from "../../../src/engines/ic3/ic3.ts";
import { Minimizer } from "../../../src/certificate/invariant/minimize.ts";
import { searchTogether } from "../../../src/engines/ic3/search-together.ts";
import { noSymmetry, type Symmetry, symmetryOf } from "../../../src/transforms/symmetry/symmetry-of.ts";
import type { Problem } from "../../../src/core/ir/ir.ts";
import { spendSeconds, workwatch } from "../../../src/runtime/index.ts";
import { createMachine } from "../../../src/eval/symbolic/index.ts";
import { buildSystem } from "../../../src/transforms/finite-domains/build-system.ts";
import type { TransitionSystem } from "../../../src/transforms/finite-domains/transition-system.ts";
import { problemOf } from "../../fuzz/problem-of.ts";
import { specArbitrary } from "../../fuzz/spec-arbitrary.ts";
import { isLong } from "../../long-checks.ts";

/** Encodes the problem over finite domains; null if none are found. */
async function systemOf(problem: Problem): Promise<TransitionSystem | null> {
  const machine = createMachine(problem.program, "bits", {}, null);
  const built = await buildSystem(machine, { ...problem, liveness: [] }, () => false);
  return built.kind === "system" ? built.system : null;
}

/** A `stop` callback that lets the search run to its end. */
const never = (): Promise<boolean> => Promise.resolve(false);

let epoch = 0;

/** A clock that makes every log entry visible immediately. */
const clockOf = (thread: number, threads: number) => ({ thread, threads, now: () => epoch++, horizon: Infinity });

/** Interleaves several searches in this thread, so that they exchange clauses often. Returns their results. */
async function takeTurns(system: Circuit, { images }: Symmetry, searches: number): Promise<readonly string[]> {
  const { memory } = new ClauseLog(clockOf(0, searches));
  return Promise.all(
    Array.from({ length: searches }, async (_, thread) => {
      const log = new ClauseLog(clockOf(thread, searches), memory);
      const bias = (literal: number): number => ((literal + 1) * thread * 0.37) % 1; // a different order for each search
      const stop = (): Promise<boolean> => new Promise((resolve) => setImmediate(resolve, false));
      return (await new Ic3(system, { images, log, bias, stop }).run()).kind;
    }),
  );
}

const runs = isLong ? 2000 : 60;

test("searches that share clauses have the result of a single search on random specs", async () => {
  const resultCounts: Record<string, number> = {};
  await fc.assert(
    fc.asyncProperty(specArbitrary(), fc.integer({ min: 1, max: 5 }), async (text, bound) => {
      const spec = text.replace(/====$/, `Within == x + y <= ${bound}\n====\n`);
      const config =
        "INIT Init\nNEXT Next\nINVARIANT Within\nCONSTANTS P = {p1, p2}\n N = N\nCHECK_DEADLOCK FALSE\nCONSTRAINT Bound\n";
      const problem = problemOf(spec, config);
      const system = await systemOf(problem);
      if (system === null) return;
      const symmetry = symmetryOf(problem.program, system);
      const alone = await new Ic3(system, { images: symmetry.images, stop: never }).run();
      const together = await takeTurns(system, symmetry, 3);
      expect(together, spec).toEqual(together.map(() => alone.kind));
      resultCounts[alone.kind] = (resultCounts[alone.kind] ?? 0) + 1;
    }),
    { numRuns: runs },
  );
  // the random specs must cover both results
  expect(resultCounts.proved).toBeGreaterThan(runs / 2);
  expect(resultCounts.reachable).toBeGreaterThan(0);
}, 600_000);

/** A token ring with this invariant. `Alone` (mutual exclusion) holds. `Never` is violated once every node is done. */
const ring = (size: number, goal: string): Problem =>
  problemOf(
    `---- MODULE Ring ----
EXTENDS Naturals
VARIABLES token, busy, done
Node == 0..${size - 1}
Init == token = 0 /\\ busy = {} /\\ done = [n \\in Node |-> FALSE]
Enter(n) == token = n /\\ busy' = busy \\union {n} /\\ UNCHANGED <<token, done>>
Leave(n) == n \\in busy /\\ busy' = busy \\ {n} /\\ token' = (n + 1) % ${size} /\\ done' = [done EXCEPT ![n] = ~@]
Next == \\E n \\in Node : Enter(n) \\/ Leave(n)
Alone == \\A m, n \\in busy : m = n
Never == \\E n \\in Node : ~done[n]
====
`,
    `INIT Init\nNEXT Next\nINVARIANT ${goal}\nCHECK_DEADLOCK FALSE\n`,
  );

test.each([
  ["Alone", "proved"],
  ["Never", "reachable"],
])("%s is %s in one, two and four threads", async (goal, kind) => {
  const system = await systemOf(ring(6, goal));
  if (system === null) return expect.unreachable("Next bounds the variables");
  for (const workers of [1, 2, 4]) {
    const { result } = await searchTogether(system, noSymmetry, { workers, secondsAlone: 0, stop: never });
    expect(result.kind).toBe(kind);
    if (result.kind === "proved")
      expect(new Minimizer(system, () => true).minimize(result.cubes.map((c) => [c]))).not.toBeNull();
    if (result.kind === "reachable") expect(system.bad).toContain(result.bad);
  }
});

test("a result from another thread ends this thread's search", async () => {
  const system = await systemOf(ring(5, "Alone"));
  if (system === null) return expect.unreachable("Next bounds the variables");
  // each step of this thread is charged much work
  let last: unknown;
  const stop = async (progress: unknown): Promise<boolean> => {
    if (progress !== last) spendSeconds(0.1);
    last = progress;
    return false;
  };
  const { result, queries } = await searchTogether(system, noSymmetry, { workers: 2, secondsAlone: 0, stop });
  const alone = new Ic3(system, { images: noSymmetry.images, stop: never });
  await alone.run();
  expect(result.kind).toBe("proved");
  expect(queries).toBeLessThan(alone.progress().queries);
});

test("threads find the same result after the same work, however slow one of them is", async () => {
  const system = await systemOf(ring(12, "Never"));
  if (system === null) return expect.unreachable("Next bounds the variables");
  // thread 0 sleeps for `milliseconds` at every 20th step
  const search = async (workers: number, milliseconds: number) => {
    const steps = new Set<unknown>();
    const stop = (progress: unknown): Promise<boolean> => {
      if (steps.has(progress)) return never();
      spendSeconds(0.003); // so that the others get ahead
      return steps.add(progress).size % 20 > 0
        ? never()
        : new Promise((resolve) => setTimeout(resolve, milliseconds, false));
    };
    const worked = workwatch();
    return { ...(await searchTogether(system, noSymmetry, { workers, secondsAlone: 0, stop })), worked: worked() };
  };
  const alone = await search(1, 0);
  const together = await search(3, 0);
  expect(together.queries).not.toBe(alone.queries);
  expect(await search(3, 20)).toEqual(together);
});

test("a thread that crashes fails the search", async () => {
  const system = await systemOf(ring(5, "Alone"));
  if (system === null) return expect.unreachable("Next bounds the variables");
  const stop = async (): Promise<boolean> => {
    spendSeconds(1);
    return false;
  };
  const broken = { ...noSymmetry, exchanges: null as never }; // only the other threads read it
  await expect(searchTogether(system, broken, { workers: 2, secondsAlone: 0, stop })).rejects.toThrow(/null/);
});

test("the log delivers the other threads' entries complete and in order, until it is full", () => {
  const first = new ClauseLog(clockOf(0, 2), new SharedArrayBuffer(4 * 80)); // room for only a few entries
  const second = new ClauseLog(clockOf(1, 2), first.memory);
  const cubes = [[bitLiteral(3, true)], [bitLiteral(4, false), bitLiteral(7, true)]];
  first.write({ level: 2, cubes, isOrbit: true });
  second.write({ level: 5, cubes: cubes.slice(1), isOrbit: false });
  expect(second.read()).toEqual([{ level: 2, cubes, isOrbit: true }]);
  expect(second.read()).toEqual([]);
  expect(first.read()).toEqual([{ level: 5, cubes: cubes.slice(1), isOrbit: false }]);
  for (let i = 0; i < 10; i++) first.write({ level: i, cubes, isOrbit: true });
  const seen = second.read();
  expect(seen.map(({ level }) => level)).toEqual(seen.map((_, i) => i));
  expect(seen.length).toBeLessThan(10);
});
