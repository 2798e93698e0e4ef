// A lazy function marks a key while it computes its value, to detect circular definitions. An unsupported operator in
// the body must not leave that mark behind.
import { expect, test } from "vitest";
import { createMachine, initialStep, predicate } from "../../encodings/tla/index.ts";
import { problemOf } from "../fuzz/problem-of.ts";

const r = String.raw;

test.each([
  r`F[n \in Nat] == RandomElement({n})`,
  r`F == [n \in Nat |-> RandomElement({n})]`,
  r`F[n \in Nat] == IF n = 0 THEN RandomElement({n}) ELSE F[n - 1]`,
])("a second use of an unsupported value is not called circular: %s", (definition) => {
  const spec = `---- MODULE Spec ----\nEXTENDS Naturals, TLC\nVARIABLE v\n${definition}\nInit == v = 2\nNext == v' = v\nInv == F[v] > 1\n====`;
  const { program, init, checks } = problemOf(spec, "INIT Init NEXT Next INVARIANT Inv");
  const machine = createMachine(program, "bits");
  const { state } = initialStep(machine, init ?? expect.unreachable());
  const use = () => predicate(machine, checks[0].expr, state, null);
  expect(use).toThrow("RandomElement");
  expect(use).toThrow("RandomElement"); // the same error again
});
