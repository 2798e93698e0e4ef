// IC3 on transition systems: its cache of steps, and lemmas that arrive late.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Minimizer } from "../../../src/proofs/certificate/invariant/minimize.ts";
import type { Problem } from "../../../src/core/ir/ir.ts";
import { Ic3, type Ic3Options } from "../../../src/proofs/circuits/ic3/ic3.ts";
import { StepCache } from "../../../src/proofs/circuits/ic3/step-cache.ts";
import { createMachine } from "../../../encodings/tla/index.ts";
import { tuning } from "../../../src/runtime/index.ts";
import { not } from "../../../src/solver/term/term-table.ts";
import { buildSystem } from "../../../encodings/finite-domains/build-system.ts";
import { bitLiteral, bitOf, type Cube, isPositive } from "../../../encodings/finite-domains/cube.ts";
import type { TransitionSystem } from "../../../encodings/finite-domains/transition-system.ts";
import { problemOf } from "../../fuzz/problem-of.ts";

/** Encodes the problem over finite domains; null if none are found. */
async function systemOf(problem: Problem): Promise<TransitionSystem | null> {
  const machine = createMachine(problem.program, "bits", {}, null);
  const built = await buildSystem(machine, { ...problem, liveness: [] }, () => false);
  return built.kind === "system" ? built.system : null;
}

const ic3Of = (system: TransitionSystem, options: Partial<Ic3Options> = {}): Ic3 =>
  new Ic3(system, { images: (cube) => [cube], stop: () => Promise.resolve(false), ...options });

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
])("%s is %s, even if the system is replaced before each obligation", async (goal, kind) => {
  const system = (await systemOf(ring(4, goal))) ?? expect.unreachable("Next bounds the variables");
  for (const strengthened of [() => system, () => ({ ...system })]) {
    const result = await ic3Of(system, { strengthened }).run();
    expect(result.kind).toBe(kind);
    if (result.kind === "proved")
      expect(
        new Minimizer(system).minimize(
          result.cubes.map((c) => [c]),
          () => true,
        ),
      ).not.toBeNull();
    if (result.kind === "reachable") expect(system.bad).toContain(result.bad);
  }
});

test("lemmas that arrive during the search shorten it", async () => {
  const system = (await systemOf(ring(6, "Alone"))) ?? expect.unreachable("Next bounds the variables");
  const alone = ic3Of(system);
  const proof = await alone.run();
  if (proof.kind !== "proved") return expect.unreachable("the invariant holds");
  const termOf = (cube: Cube) =>
    system.table.all(cube.map((l) => (isPositive(l) ? system.bits[bitOf(l)].term : not(system.bits[bitOf(l)].term))));
  const known = { ...system, wellFormed: [...system.wellFormed, ...proof.cubes.map((cube) => not(termOf(cube)))] };
  let calls = 0;
  const helped = ic3Of(system, { strengthened: () => (++calls < 4 ? system : known) });
  expect((await helped.run()).kind).toBe("proved");
  expect(helped.progress().queries).toBeLessThan(alone.progress().queries / 2);
});

test("the cache answers as a list of the latest steps does", async () => {
  const bits = 6;
  const state = fc.nat(2 ** bits - 1);
  const cubes = fc.uniqueArray(fc.tuple(fc.nat(bits - 1), fc.boolean()), { minLength: 1, selector: ([bit]) => bit });
  const operation = fc.record({ from: state, to: state, pairs: cubes, level: fc.nat(4), excludes: fc.boolean() });
  const valuesOf = (n: number) => (bit: number) => ((n >> bit) & 1) === 1;
  const capacity = 32 * tuning.ic3.cachedBlocks;
  await fc.assert(
    fc.property(fc.array(operation, { minLength: 80, maxLength: 120 }), fc.boolean(), (operations, isNearlyFull) => {
      const cache = new StepCache(bits);
      let steps: { from: number; to: number; level: number }[] = [];
      const add = (from: number, to: number, level: number): void => {
        cache.add(valuesOf(from), valuesOf(to), level);
        steps.push({ from, to, level });
      };
      if (isNearlyFull) for (let i = 0; i < capacity - 20; i++) add(0, i < 20 ? i : 0, 0);
      for (const { from, to, pairs, level, excludes } of operations) {
        const cube = pairs.map(([bit, value]) => bitLiteral(bit, value));
        const contains = (n: number): boolean => pairs.every(([bit, value]) => valuesOf(n)(bit) === value);
        steps = steps.slice(-capacity);
        const expected = steps.some((step) => step.level <= level && contains(step.to) && !contains(step.from));
        expect(cache.enters(cube, level)).toBe(expected);
        if (excludes) {
          cache.exclude(cube, level);
          for (const step of steps) if (contains(step.from)) step.level = Math.max(step.level, level + 1);
        } else add(from, to, level);
      }
    }),
    { numRuns: 20 },
  );
});
