// Memoization in the explicit evaluator saves work, and changes no value, error or effect.
import { expect, test } from "vitest";
import { makeSet, makeTuple } from "../../../src/core/value/construct.ts";
import { hashValue } from "../../../src/core/value/hash.ts";
import { ticksSpent } from "../../../src/runtime/index.ts";
import { nextOf, specOf, successors } from "./spec.ts";

/** Returns an evaluator and the check P with this body, in a spec with the variables s and n. */
function checkOf(body: string, section = "INVARIANT", options = {}) {
  const text = `VARIABLES s, n\nInit == s = {} /\\ n = 0\nNext == UNCHANGED <<s, n>>\nP == ${body}`;
  const { problem, evaluator } = specOf(text, `INIT Init\nNEXT Next\n${section} P`, options);
  return { evaluator, expr: problem.checks[0].expr };
}

/** Returns the set 1..n. */
function upTo(n: number) {
  const set = makeSet(Array.from({ length: n }, (_, i) => i + 1));
  hashValue(set); // as in a state that was found
  return set;
}

function measured<T>(run: () => T): { readonly result: T; readonly ticks: number } {
  const started = ticksSpent();
  return { result: run(), ticks: ticksSpent() - started };
}

test("a costly set is built once for each value of the variable that it reads", () => {
  const { evaluator, expr } = checkOf("Cardinality({t \\in SUBSET s : Cardinality(t) \\in {2}}) = n");
  const at = (size: number, n: number) => measured(() => evaluator.state(expr, [upTo(size), n]));
  // the cardinality is "size choose 2"; the third run has the same s as the first, so it hits the memo
  const runs = [at(10, 45), at(9, 45), at(10, 44), at(9, 36)];
  expect(runs.map((run) => run.result)).toEqual([true, false, false, true]);
  expect(runs[2].ticks).toBeLessThan(runs[0].ticks / 50);
});

test("an action property is keyed by both states", () => {
  const { evaluator, expr } = checkOf("[][\\A x \\in s : x \\in s']_s", "PROPERTY");
  for (const a of [1, 2, 3, 1])
    for (const b of [1, 2, 3]) expect(evaluator.step(expr, [upTo(a), 0], [upTo(b), 0])).toBe(a <= b);
});

test("a primed definition follows the state under construction", () => {
  const spec = specOf(`VARIABLE x\nEven == \\E i \\in 0..9 : x = 2 * i\nInit == x = 0\nNext == x' \\in 1..4 /\\ Even'`);
  expect(successors(spec)).toEqual(["Next: x = 2", "Next: x = 4"]);
});

test.each([
  "\\A i \\in DOMAIN s : PrintT(i)",
  "LET T == Seq({i \\in Nat : PrintT(i)}) IN \\A j \\in 1..300 : s \\in T",
])("effects are repeated: %s", (body) => {
  let printed = 0;
  const { evaluator, expr } = checkOf(body, "INVARIANT", { print: () => printed++ });
  const s = makeTuple([1]);
  hashValue(s);
  for (let i = 0; i < 3; i++) evaluator.state(expr, [s, 0]);
  // three evaluations, each of which prints once or 300 times
  expect(printed).toBe(body.includes("300") ? 900 : 3);
});

test("the cache of a type's members admits no other value", () => {
  const { evaluator, expr } = checkOf("s \\in Seq(0..999)");
  const values = Array.from({ length: 2000 }, (_, i) => makeTuple([i]));
  values.forEach(hashValue);
  for (let round = 0; round < 2; round++)
    expect(values.filter((s) => evaluator.state(expr, [s, 0]))).toHaveLength(1000);
});

test.each(["(x' = 0) \\cdot (x' = f[0] + 1)", "x' \\in 0..4 /\\ (ENABLED (x = f[0] + 1))'"])(
  "a closure that is called in another state keeps its own: %s",
  (action) => {
    const next = `\\E f \\in {[i \\in Nat |-> CHOOSE k \\in 0..9 : k = x]} : ${action}`;
    const spec = specOf(`VARIABLE x\nInit == x = 0\nNext == ${next}`);
    for (const x of [0, 1, 2])
      expect(spec.evaluator.successors(nextOf(spec), [x])).toMatchObject([{ values: [x + 1] }]);
  },
);

test("an error that an application defers in one state is reported in another", () => {
  const spec = specOf(`VARIABLES s, n
T == {t \\in SUBSET {1, 2} : Len(<<[j \\in {0, 1} |-> 1 \\div (j + s)]>>) = 1}
Init == s = 0 /\\ n = 0
Next == s' = s /\\ n' = IF n = 0 THEN <<Cardinality(T)>>[1] ELSE Cardinality(T)`);
  expect(successors(spec)).toEqual(["Next: s = 0, n = 4"]);
  expect(() => spec.evaluator.successors(nextOf(spec), [0, 4])).toThrow("by zero");
});

test("the values of a lazy function do not outlive their state", () => {
  const { evaluator, expr } = checkOf(`LET F == LET f[i \\in Nat] == IF i = 0 THEN s ELSE f[i - 1] IN f IN F[200] > n`);
  const [first, second] = [0, 1].map((n) => measured(() => evaluator.state(expr, [5, n])).ticks);
  expect(second).toBeGreaterThan(first / 2);
});
