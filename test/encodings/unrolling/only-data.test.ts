// A bound variable that is used only as data is chosen symbolically, without a branch per element.
import { expect, test } from "vitest";
import { createMachine } from "../../../encodings/unrolling/create-machine.ts";
import { initialStep, nextStep } from "../../../encodings/tla/index.ts";
import { problemOf } from "../../fuzz/problem-of.ts";

/** Actions, each with its number of branches. There is one for each element if the variable selects a part of a
 *  function, or is not a scalar; otherwise there is one in all. */
const actions: readonly (readonly [action: string, branches: number])[] = [
  ["\\E v \\in 1..4 : x' = v /\\ f' = f", 1],
  ["\\E v \\in 1..4 : v > x /\\ x' = x + v /\\ f' = f", 1],
  ["\\E v \\in 1..4 : f[v] = 0 /\\ x' = v /\\ f' = f", 1],
  ["\\E v \\in 1..4 : x' = f[v] /\\ f' = f", 4],
  ["\\E v \\in 1..4 : x' = x /\\ f' = [f EXCEPT ![v] = 1]", 4],
  ["\\E v \\in 1..4 : x' = x /\\ f' = [f EXCEPT ![1] = v]", 1],
  ["\\E v \\in 1..4 : Put(1, v)", 1],
  ["\\E v \\in 1..4 : Put(v, 1)", 4],
  ["\\E v \\in 1..4, w \\in 0..1 : Put(v, w)", 4],
  ["\\E v \\in 1..4 : LET w == v + 1 IN x' = x /\\ f' = [f EXCEPT ![w - 1] = 1]", 4],
  ["\\E v \\in 1..4 : x' = Cardinality(1..v) /\\ f' = f", 4],
  ["\\E v \\in 1..4 : x' = Sum(v) /\\ f' = f", 4],
  ["\\E r \\in {[n |-> 1], [n |-> 2]} : x' = r.n /\\ f' = f", 2],
];

test.each(actions)("%s has %i branches", (action, branches) => {
  const spec = `---- MODULE Spec ----
EXTENDS Integers, FiniteSets
VARIABLES x, f
RECURSIVE Sum(_)
Sum(n) == IF n = 0 THEN 0 ELSE n + Sum(n - 1)
Put(k, v) == x' = x /\\ f' = [f EXCEPT ![k] = v]
Init == x = 0 /\\ f = [k \\in 1..4 |-> 0]
Next == ${action}
====`;
  const { program, init, next } = problemOf(spec, "INIT Init\nNEXT Next\n");
  if (init === null || next === null) throw new Error("the spec has both");
  const machine = createMachine(program, "bits");
  expect(nextStep(machine, next, initialStep(machine, init).state).labels).toHaveLength(branches);
});
