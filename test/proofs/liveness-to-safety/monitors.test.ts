// The three methods for temporal properties give the known verdict: components, bounded lassos and monitors.
import { expect, test } from "vitest";
import { checkBounded, explore } from "../../with-verdict.ts";
import { createEvaluator } from "../../../src/semantics/evaluator/index.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { check } from "../../../src/index.ts";
import { monitorsOf } from "../../../src/proofs/liveness/monitor/monitor.ts";
import { plainOptions } from "../../engines/bfs/plain-options.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const r = String.raw;

/** The state 0 is the centre of a star with the tips 1 and 2. From 2, a step leads to the final state 3. */
const star = r`VARIABLE x
Out(v) == x = 0 /\ x' = v
Back == x \in 1..2 /\ x' = 0
Exit == x = 2 /\ x' = 3
Next == Out(1) \/ Out(2) \/ Back \/ Exit
Moves == WF_x(Next)
Visits == Moves /\ \A v \in 1..2 : SF_x(Out(v))`;

test.each([
  ["TRUE", "<>(x > 0)", "violated"],
  ["Moves", "<>(x > 0)", "holds"],
  ["Moves", "x = 1 => <>(x = 9)", "holds"],
  ["Moves", "x = 0 => <>(x = 2)", "violated"],
  ["Moves", "x = 1 ~> x = 0", "holds"],
  ["Moves", "x = 2 ~> x = 0", "violated"],
  ["Moves", "<>(x = 3) => <>[](x = 3)", "holds"],
  ["Moves", "[](x = 3 => [](x > 0))", "holds"],
  ["Moves", "[](x = 1 => [](x < 3))", "violated"],
  ["Moves", r`<>[](x # 1) \/ <>[](x # 2)`, "violated"],
  [r`Moves /\ SF_x(Exit)`, "<>(x = 3)", "violated"],
  [r`Moves /\ SF_x(Exit)`, "<>[](x # 2)", "holds"],
  [r`Visits /\ WF_x(Exit)`, "<>(x = 3)", "violated"],
  [r`Visits /\ SF_x(Exit)`, "<>(x = 3)", "holds"],
  ["Visits", r`\A v \in 1..2 : []<>(x \in {v, 3})`, "holds"],
  ["Visits", r`\A v \in 1..2 : <>(x = v)`, "violated"],
  ["Moves", r`\A v \in 1..2 : []<>(x = 3 \/ ENABLED (Out(1) /\ (x = v)'))`, "violated"],
  ["Visits", r`\A v \in 1..2 : <>(x = 3) \/ []<><<Next \cdot (x = v /\ x' = x)>>_x`, "holds"],
  ["Moves", r`\A v \in 1..2 : <>[][~(Next \cdot (x = v /\ x' = x))]_x`, "violated"],
  ["Moves", r`\A v \in 1..2, w \in {0} : [](x = v => [](x = w => <>(x > 0)))`, "holds"],
  ["Moves", "[](x = 1 => [](x = 2 => <>(x = 0)))", "violated"],
  ["Moves", "[](x = 3 => [](x = 2 => <>(x = 0)))", "holds"],
  [r`Moves /\ \A v \in 1..2, w \in {0} : SF_x(Out(v + w)) /\ SF_x(Exit)`, "<>(x = 3)", "holds"],
  [r`Moves /\ <>[](x # 1)`, "[]<>(x > 1)", "holds"],
  [r`[](<>(x = 1) /\ <>(x = 2))`, "[]<><<Out(2)>>_x", "holds"],
  [r`Moves /\ WF_x(x' = 1 \div (x - 3) /\ FALSE)`, "<>(x > 0)", "evaluation-error"],
  ["Moves", r`<>(x > 0) \/ <>[](1 \div (x - 3) = 7)`, "evaluation-error"],
  ["Moves", r`[](1 \div (x - 3) = 7 => <>(x = 0)) => []<>(x > 0)`, "evaluation-error"],
  ["Moves", r`[](x = 2 => <>(1 \div (x - 3) = 7)) => []<>(x > 0)`, "evaluation-error"],
  ["Moves", r`[](x = 3 \/ 1 \div (x - 3) < 7 \/ <>(x = 0)) => []<>(x > 0)`, "holds", "unknown"],
  ["Moves", r`<>(1 \div (x - 1) = 7) => <>(x > 0)`, "evaluation-error"],
  ["Moves", r`[](1 \div (3 - x) < 7 => [](x = 0 => <>(x > 0)))`, "evaluation-error"],
  ["Moves", r`(1 \div x = 7 ~> x = 1) \/ x = 0`, "evaluation-error"],
  ["Moves", r`[](<>(1 \div (x - 3) = 7) => x < 9)`, "evaluation-error"],
  [r`Moves /\ [](1 \div (x - 3) = 7 => <>(x = 0))`, "[]<>(x > 0)", "evaluation-error"],
])("under %s, %s: %s", async (fairness, property, expected, bounded = expected) => {
  const lines = [star, r`Spec == x = 0 /\ [][Next]_x /\ ${fairness}`, `L == ${property}`];
  const model = modelOfLines(lines, "SPECIFICATION Spec PROPERTY L CHECK_DEADLOCK FALSE");
  const problem = pose(model).problem ?? expect.unreachable("the model is valid");
  const search = async (posed: typeof problem) => (await explore(posed, plainOptions, silentReporter)).verdict.kind;
  const monitors = monitorsOf(problem, problem.liveness[0], [], createEvaluator(problem.program));
  const monitored = await Promise.all(monitors.map((monitor) => search(monitor.problem)));
  const { verdict } = await check(model, { engines: ["bounded"], length: 4, workers: 1 });
  expect([await search(problem), monitored.find((kind) => kind !== "holds") ?? "holds", verdict.kind]).toEqual([
    expected,
    expected,
    bounded === "evaluation-error" ? "unknown" : bounded,
  ]);
});

// Columns: a property that holds or has no meaning, and the verdicts of the explicit and the bounded search.
test.each([
  ["(x = 0) -+-> (x = 0)", "unknown formula", "unknown formula"],
  [r`\A v \in {x} : <>(x = v)`, "unknown formula", "unknown formula"],
  [r`\E v \in 1..2 : \A w \in 1..150 : <>(x < v + w)`, "unknown", "holds"],
  [r`\A v \in {1 \div 0} : <>(x = v)`, "error", "unknown"],
  [r`<>(\E v : v = x)`, "evaluation-error", "unknown"],
  [r`[]<><<1 \div (x' - 3) < 9>>_x \/ <>[](x = 3)`, "evaluation-error", "unknown"],
])("%s is %s and %s", async (property, ...expected) => {
  const lines = [star, r`Spec == x = 0 /\ [][Next]_x /\ Moves`, `L == ${property}`, "M == <>(x > 0)"];
  const model = modelOfLines(lines, "SPECIFICATION Spec PROPERTY L M CHECK_DEADLOCK FALSE");
  const answers = [
    await explore(pose(model).problem ?? expect.unreachable("the model is valid"), plainOptions, silentReporter),
    await check(model, { engines: ["bounded"], length: 3, workers: 1 }),
  ];
  expect(answers.map(({ verdict }) => `${verdict.kind} ${"cause" in verdict ? verdict.cause : ""}`.trim())).toEqual(
    expected,
  );
});

test.each([
  ["Visits", true],
  ["<>(x = 1)", false],
])("the monitor under %s is exact: %s", (fairness, isExact) => {
  const lines = [star, r`Spec == x = 0 /\ [][Next]_x /\ ${fairness}`, "L == <>(x > 0)"];
  const problem = pose(modelOfLines(lines, "SPECIFICATION Spec PROPERTY L")).problem ?? expect.unreachable();
  expect(monitorsOf(problem, problem.liveness[0], [], createEvaluator(problem.program))[0].isExact).toBe(isExact);
});

test.each([true, false])("a lasso through a choice from STRING needs fresh strings: %s", async (unwinds) => {
  const lines = ["VARIABLE x", r`Spec == x = "a" /\ [][x' \in STRING]_x`, 'L == []<>(x = "a")'];
  const problem = pose(modelOfLines(lines, "SPECIFICATION Spec PROPERTY L")).problem ?? expect.unreachable();
  const options = { length: 1, maxErrors: 1, view: null, seed: 0, solver: "auto", encoding: "auto", unwinds };
  const { verdict } = await checkBounded(problem, { ...options, budget: plainOptions.budget }, silentReporter);
  expect(verdict.kind === "violated").toBe(unwinds);
});
