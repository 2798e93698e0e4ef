import { afterEach, expect, test, vi } from "vitest";
import { StateGraph } from "../../../../src/engines/bfs/store/state-graph.ts";
import { problemOf } from "../../../fuzz/problem-of.ts";
import { fair, temporalModels } from "./models.ts";
import { compiledSearch, expectSameSearch } from "./same-search.ts";

afterEach(() => void vi.restoreAllMocks());

const r = String.raw;

test.each(Object.entries(temporalModels))("the compiled search equals the interpreter on %s", async (name, model) => {
  const problem = problemOf(model.spec, model.config);
  expect(await expectSameSearch(problem, {}, name)).toBeGreaterThan(10);
  // most states trap, and the graph has many batches
  await expectSameSearch(problem, {}, name, { "compiled.batchStates": 3, "compiled.walks.maxSteps": 1 });
});

test.each([2, 8])("%i workers change no lasso", async (workers) => {
  const { spec, config } = temporalModels["a starved action"];
  expect(await expectSameSearch(problemOf(spec, config), { workers }, "", { "compiled.batchStates": 3 })).toBe(96);
});

test("a lasso is read from the middle of a long batch", async () => {
  const { spec, config } = fair("WF_vars(Tock)", r`y = 2 /\ x = 150 ~> s = P`, r`x \in 0..200 /\ y = 0 /\ s = {}`);
  expect(await expectSameSearch(problemOf(spec, config), { depth: 4 })).toBeGreaterThan(200);
});

test("the search for cycles evaluates no atom that the circuit decides", async () => {
  const { spec, config } = fair(
    r`WF_vars(Tick \/ Tock) /\ \A p \in P : SF_vars(x = 1 /\ Add(p)) /\ WF_x(Tick)`,
    "<>(s = P)",
  );
  const read = vi.spyOn(StateGraph.prototype, "read");
  const { findings, stats } = await compiledSearch(problemOf(spec, config), { crossCheck: false });
  expect([findings, stats.trappedStates]).toEqual([[], 0]);
  expect(new Set(read.mock.calls.map(([node]) => node)).size).toBeLessThan(20); // of 96, for `checkSample`
});

test.each([
  ["a comparison of a number with a string", "WF_vars(Word)", r`Word == s = P /\ y' = "a" /\ UNCHANGED <<x, s>>`],
  ["an error in an action outside Next", "WF_vars(Odd)", r`Odd == x' = 3 \div (3 - x) /\ UNCHANGED <<y, s>>`],
])("a fairness condition keeps %s", async (name, fairness, definition) => {
  const { spec, config } = fair(fairness, r`<>(x = 0)`, undefined, definition);
  const problem = problemOf(spec, config);
  expect((await compiledSearch(problem)).findings).toMatchObject([{ kind: "evaluation-error" }]);
  await expectSameSearch(problem, {}, name);
});

const lastY = r`IF y = 2 /\ s = P THEN 0 ELSE 1`;

test.each([
  r`y' = (IF x = 2 /\ s = P THEN "a" ELSE y) /\ x > 9 /\ UNCHANGED <<x, s>>`,
  r`s' = Nat /\ x > 9 /\ UNCHANGED <<x, y>>`,
  r`s' = [i \in Nat |-> x] /\ x > 9 /\ UNCHANGED <<x, y>>`,
  r`y' \in [P -> {}] /\ UNCHANGED <<x, s>>`,
  r`s' \in [f : 1..(x - 9)] /\ UNCHANGED <<x, y>>`,
  r`y' \subseteq P /\ x > 9 /\ UNCHANGED <<x, s>>`,
  r`y < 2 /\ UNCHANGED <<y, s, 6 \div (${lastY})>> /\ x' = 0`,
  r`y < 2 /\ [FALSE]_<<y, s, 6 \div (${lastY})>> /\ x' = 0`,
])("a fair action fails on an edge, although its steps can be listed: %s", async (action) => {
  const { spec, config } = fair(r`WF_vars((${action}) \/ Tick)`, "<>(x = 0)");
  const problem = problemOf(spec, config);
  expect((await compiledSearch(problem)).findings).toMatchObject([{ kind: "evaluation-error" }]);
  expect(await expectSameSearch(problem)).toBe(96);
});

test.each([
  ["WF_vars(Grow(Tick, 2))", "[]<>(x = 0)"],
  ["WF_vars(Tick)", "[]<>(ENABLED Grow(Tick, 2))"],
])("a construct that the explicit evaluator lacks leaves %s => %s unknown", async (fairness, property) => {
  const grow = r`RECURSIVE Grow(_, _) Grow(A, n) == IF n = 0 THEN A ELSE Grow(A /\ x >= 0, n - 1)`;
  const { spec, config } = fair(fairness, property, undefined, grow);
  const problem = problemOf(spec, config);
  expect((await compiledSearch(problem)).findings).toMatchObject([{ kind: "unknown" }]);
  expect(await expectSameSearch(problem)).toBe(96);
});

test.each([
  ["WF_vars(Tick)", r`[]<>(s \in {1, 2} \ {1, 2, x} \/ x = 0)`],
  [r`WF_vars((s' \in {1, 2} \cap {x + 5} /\ UNCHANGED <<x, y>>) \/ Tick)`, "[]<>(x = 0)"],
])("an empty difference or intersection has no element to compare: %s => %s", async (fairness, property) => {
  const { spec, config } = fair(fairness, property);
  const problem = problemOf(spec, config);
  expect((await compiledSearch(problem)).findings).toEqual([]);
  expect(await expectSameSearch(problem)).toBe(96);
});

test("values of two types leave fairness to the explicit evaluator", async () => {
  const definitions = r`Word == y' = <<"a">> /\ UNCHANGED <<x, s>>
Number == y' = <<0>> /\ UNCHANGED <<x, s>>
Both == Tick \/ Word \/ Number
Mixed == Init /\ [][Both]_vars /\ WF_vars(x < 3 /\ y' = <<0>> /\ x' = x + 1 /\ s' = s)`;
  const { spec } = fair("TRUE", "<>(x = 0)", r`x = 0 /\ y = <<0>> /\ s = {}`, definitions);
  const problem = problemOf(spec, "SPECIFICATION Mixed PROPERTY Live CONSTANT P = {a}");
  expect((await compiledSearch(problem)).findings).toMatchObject([{ kind: "evaluation-error" }]);
});

const inner = r`---- MODULE Inner ----
EXTENDS Integers
VARIABLE u
Up(n) == u < n /\ u' = u + 1
Fair(n) == WF_u(Up(n))
====`;

test.each([
  ["Same!Fair(3)", "Half!Fair(1)"],
  ["Same!Fair(3)", "Half!Fair(2)"],
  [r`Half!Fair(1) /\ WF_x(Same!Up(1))`, "<>(x = 2)"],
  [r`LET Twice(A) == WF_vars(A) /\ SF_x(A) IN Twice(Tick)`, "Same!Fair(3)"],
])("fairness behind an INSTANCE, LET or a parameter: %s implies %s", async (fairness, property) => {
  const instances = r`Same == INSTANCE Inner WITH u <- x
Half == INSTANCE Inner WITH u <- x \div 2`;
  const { spec, config } = fair(`(${fairness})`, property, undefined, instances);
  expect(await expectSameSearch(problemOf(spec, config, {}, { "Inner.tla": inner }))).toBeGreaterThan(10);
});

/** Returns the number of states that the search for cycles reads. */
async function statesRead(fairness: string, property: string, definitions = "", overrides = {}): Promise<number> {
  const { spec, config } = fair(fairness, property, undefined, definitions);
  const read = vi.spyOn(StateGraph.prototype, "read");
  const problem = problemOf(spec, config, {}, { "Inner.tla": inner });
  expect((await compiledSearch(problem, { crossCheck: false }, overrides)).findings).toEqual([]);
  return new Set(read.mock.calls.map(([node]) => node)).size;
}

const addsAll = r`\A p \in P : WF_vars(Add(p))`;

test.each([
  ["WF_vars(Tick)", r`\A i \in 0..3 : []<><<x' = i>>_x`, ""],
  [addsAll, r`<>[][s' = s]_vars /\ <><<s' = P>>_s`, ""],
  ["WF_vars(Tick)", r`LET Often(A) == []<><<A>>_vars IN Often(x' < x)`, ""],
  ["WF_vars(Tick)", "Half!Fair(1)", r`Half == INSTANCE Inner WITH u <- x \div 2`],
])("the circuit decides the actions of a property: %s => %s", async (fairness, property, definitions) => {
  expect(await statesRead(fairness, property, definitions, { "compiled.walks.min": 0.05 })).toBeLessThan(20);
});

test("the predicates of a trapped state are decided while it is expanded", async () => {
  const trapping = r`Trap == \A i \in {x} : Tock
Trapping == Init /\ [][Usual \/ Trap]_vars /\ WF_vars(Usual \/ Trap)`;
  const { spec } = fair("TRUE", r`x = 1 ~> x # 1 \/ y # 1`, undefined, trapping);
  const read = vi.spyOn(StateGraph.prototype, "read");
  const problem = problemOf(spec, "SPECIFICATION Trapping PROPERTY Live CONSTANT P = {a, b, c}");
  const { findings, stats } = await compiledSearch(problem, { crossCheck: false }, { "compiled.trapDelay": 1e6 });
  expect([findings, stats.trappedStates]).toEqual([[], 96]);
  expect(new Set(read.mock.calls.map(([node]) => node)).size).toBeLessThan(20);
});

test.each([
  r`[]<><<1 \div (x' - x + y' - y + Cardinality(s') - Cardinality(s) + 9 * (x - x')) # 77>>_vars`,
  r`[]<><<x' # x => 1 \div (y + x' - 3) # 7>>_vars`,
  r`<>[][y' = "a" \/ x' # x]_y`,
  r`<>[][x' > x]_x`,
  r`<>[][x' # x + 2]_<<1 \div (2 - y)>>`,
  r`[]<><<Tock /\ x = 3>>_y`,
  r`[]<><<ENABLED Tock /\ (ENABLED (x = 2 /\ Tock))'>>_x`,
  r`[]<><<(CHOOSE p \in s' : TRUE) \in s>>_vars`,
  r`LET Often(A) == []<>A IN Often(x' = x)`,
  r`LET Stable(A) == <>[]A IN Stable(x' >= x)`,
  r`LET Stable(A) == <>[]A IN Stable(~<<x' = 0>>_x)`,
  r`[](y = 1 => <><<x' = 0 /\ y = 2>>_x)`,
  r`\A i \in 0..40 : []<><<x' = i % 4>>_x`,
])("the action of %s has the explicit evaluator's values and errors", async (property) => {
  const { spec, config } = fair(r`WF_vars(Tick) /\ SF_vars(Tock)`, property);
  expect(await expectSameSearch(problemOf(spec, config))).toBeGreaterThan(10);
});
