// The bounded search for lassos: counterexamples to temporal properties that end in a loop.
import { expect, test } from "vitest";
import { closingOf } from "../../../src/engines/bmc/bounded-formula.ts";
import { checkBounded } from "../../../src/engines/bmc/index.ts";
import { initialStep, nextStep, type StateSym } from "../../../encodings/tla/index.ts";
import { Assertions } from "../../../encodings/unrolling/assertions.ts";
import { createMachine } from "../../../encodings/unrolling/create-machine.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import { createSolver } from "../../../src/solver/index.ts";
import { FALSE } from "../../../src/solver/term/term-table.ts";
import { initOf, nextOf, specOf } from "../../semantics/evaluator/spec.ts";
import { explicitVerdict } from "../../soundness/search-verdicts.ts";
import { plainOptions } from "../bfs/plain-options.ts";
import { verdictsOf } from "../../../src/semantics/verdict/conclude.ts";

test("a walk on a ring of six closes only loops of even length", async () => {
  const spec = specOf(`VARIABLE x
Init == x \\in 0..5
Next == x' = (x + 1) % 6 \\/ x' = (x + 5) % 6`);
  const machine = createMachine(spec.problem.program, "bits");
  const assertions = new Assertions(machine, await createSolver("sat", machine.m.terms));
  const states: StateSym[] = [];
  for (let k = 0; k <= 5; k++) {
    const step = k === 0 ? initialStep(machine, initOf(spec)) : nextStep(machine, nextOf(spec), states[k - 1]);
    assertions.assert(...step.inputs);
    states.push(assertions.take(step).state);
  }
  // state 5 can equal state i only if the loop length, 5 - i, is even
  const canLoopBackTo = closingOf(machine, states).loops.map((loop) => loop !== FALSE);
  expect(canLoopBackTo).toEqual([false, true, false, true, false]);
});

/** 0 and 1 lead to the cycle 2, 3, 4, which can be left at 3. */
const track = `VARIABLE x
Init == x \\in 0..1
Move == x < 5 /\\ x' = IF x = 4 THEN 2 ELSE x + 1
Leave == x = 3 /\\ x' = 5
Next == Move \\/ Leave \\/ (x = 5 /\\ UNCHANGED x)
Weak == Init /\\ [][Next]_x /\\ WF_x(Move) /\\ WF_x(Leave)
Strong == Weak /\\ SF_x(Leave)`;

/** Matches a violation whose trace has `length` states, and loops back to the state with the index `loop`. */
const lasso = (length: number, loop: number) => ({ kind: "violated", trace: { states: { length }, loop } });
const holds = { kind: "holds" };

// Columns: the specification, the property, and the expected verdict.
test.each([
  ["Weak", "<>(x = 1)", holds],
  ["Weak", "<>[](x > 1)", holds],
  ["Weak", "[]<>(x = 3) \\/ <>[](x = 5)", holds],
  ["Weak", "[]<><<x' < x>>_x \\/ <>[](x = 5)", holds],
  ["Weak", "[]<>(x = 2)", lasso(4, 3)],
  ["Weak", "<>[](x # 2)", lasso(4, 1)],
  ["Weak", "<>[][x' > x]_x", lasso(4, 1)],
  ["Weak", "x = 0 ~> [](x > 2)", lasso(5, 2)],
  ["Weak", "[](x = 0 => []<>(x = 1 \\/ x = 5))", lasso(5, 2)],
  ["Strong", "x = 0 ~> [](x > 2)", holds],
  ["Strong", "<>(x = 0) => []<>(x = 3)", lasso(5, 4)],
])("under %s, %s gets the explicit verdict and a shortest lasso", async (behaviours, property, expected) => {
  const { problem } = specOf(`${track}\nP == ${property}`, `SPECIFICATION ${behaviours}\nPROPERTY P`);
  const options = { ...plainOptions, solver: "auto", encoding: "auto", length: 8, maxErrors: 1, view: null };
  expect(verdictsOf(await checkBounded(problem, options, silentReporter))).toMatchObject([expected]);
  expect(await explicitVerdict(problem)).toBe(expected.kind);
});
