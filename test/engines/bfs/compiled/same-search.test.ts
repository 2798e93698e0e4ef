import { expect, test } from "vitest";
import type { Problem } from "../../../../src/core/ir/ir.ts";
import { workwatch } from "../../../../src/runtime/index.ts";
import type { GoesOn } from "../../../../src/semantics/verdict/report.ts";
import { problemOf } from "../../../fuzz/problem-of.ts";
import { model, models } from "./models.ts";
import { compiledSearch, expectSameSearch } from "./same-search.ts";

test.each(Object.entries(models))(
  "the compiled search equals the interpreter on %s",
  async (name, { spec, config }) => {
    const byKernel = await expectSameSearch(problemOf(spec, config));
    expect(byKernel, name).toBeGreaterThan(0);
  },
);

const interpretsInvariants = { "compiled.encoding.maxInvariant": 0, "compiled.batchStates": 4 };
const inTasks = { ...interpretsInvariants, "compiled.invariants.alone": 0 };

test.each(Object.entries(models).filter(([, { config }]) => config.includes("INVARIANT")))(
  "interpreting the invariants changes nothing on %s",
  async (name, { spec, config }) => {
    expect(await expectSameSearch(problemOf(spec, config), {}, name, interpretsInvariants)).toBeGreaterThan(0);
    expect(await expectSameSearch(problemOf(spec, config), { workers: 3 }, name, inTasks)).toBeGreaterThan(0);
  },
);

const violated = String.raw`Next == Usual \/ (x = 1 /\ x' = 3 /\ y' = 2 /\ s' = {})
I == x + y # 0 /\ x + y < 5
A == [][x' # 2 \/ y # 1]_x
Few == x + y < 5
Late == y' < 2`;

test.each([
  ["", {}],
  ["SYMMETRY Sym", {}],
  // several states of a batch lead to one violating state, which is counted for each
  ["CONSTRAINT Few", {}],
  ["ACTION_CONSTRAINT Late", {}],
  ["CONSTRAINT Few", inTasks],
])("a search that continues finds the same violations: %s %j", async (config, overrides) => {
  const { spec, config: whole } = model(violated, `INVARIANT I PROPERTY A ${config}`);
  for (const options of [{ maxViolations: 3 }, { maxViolations: 1000, workers: 3 }]) {
    const sampled = { "compiled.batchStates": 8, ...overrides, "compiled.crossCheck.oneIn": 1_000_000 };
    expect(await expectSameSearch(problemOf(spec, whole), options, config, sampled)).toBeGreaterThan(0);
  }
});

/** The cross-check evaluates the invariants too, and would report a warning that the search has lost. */
const rarelyCrossChecks = {
  ...interpretsInvariants,
  "compiled.crossCheck.oneIn": 1_000_000,
  "compiled.crossCheck.share": 0.003,
};

test.each([
  ["a warning", String.raw`x + y > 3 => [<<1, 2, 3, 4>> EXCEPT ![x + y] = 0][1] = 1`, ""],
  [
    "a CHOOSE whose order matters",
    String.raw`x + y = 5 /\ s # {} => (CHOOSE p \in P : TRUE) \in s \/ Tell`,
    "SYMMETRY Sym",
  ],
  ["a variable that only ENABLED reads", String.raw`x < 3 \/ ENABLED (y < 2 /\ x' = 0)`, ""],
  ["a variable behind a parameter and LET", "LET Below(v, n) == v < n IN Below(x, 3) \\/ Below(y, 2)", ""],
])("an interpreted invariant keeps %s", async (name, formula, more) => {
  const { spec, config } = model(`Next == Usual\nTell == s = P\nF == ${formula}`, `INVARIANT F ${more}`);
  expect(await expectSameSearch(problemOf(spec, config), {}, name, rarelyCrossChecks)).toBeGreaterThan(0);
  const overrides = { ...rarelyCrossChecks, ...inTasks };
  expect(await expectSameSearch(problemOf(spec, config), { workers: 3 }, name, overrides)).toBeGreaterThan(0);
});

/** The first circuit knows only the initial states, and stays for long. */
const smallSamples = { "compiled.trapDelay": 1, "compiled.walks.maxSteps": 1 };

test.each([
  ["a deeper recursion", "Size(s)"],
  ["an error in a deeper recursion", String.raw`6 \div (3 - Size(s))`],
  ["another element of a set of sets", String.raw`Cardinality(CHOOSE t \in {s, P} : TRUE)`],
  ["a choice under ENABLED", String.raw`IF ENABLED (s' \in SUBSET s /\ Size(s') = 2) THEN 1 ELSE 0`],
])("a state traps if the sample lacks %s", async (name, value) => {
  const { spec, config } = model(
    String.raw`Size(u) ==
  LET RECURSIVE Count(_)
      Count(t) == IF t = {} THEN 0 ELSE 1 + Count(t \ {CHOOSE p \in t : TRUE})
  IN Count(u)
Next == (\E p \in P : Add(p)) \/ (x' = (${value}) % 2 /\ UNCHANGED <<y, s>>)`,
    "",
    String.raw`x \in 0..1 /\ y = 0 /\ s = {}`,
  );
  expect(await expectSameSearch(problemOf(spec, config), {}, name, smallSamples)).toBeGreaterThan(0);
});

test.each(["Len(ToString(<<x, y>>))", "Cardinality(Permutations({x, y}))"])(
  "%s is compiled in a branch that no state takes",
  async (value) => {
    const { spec, config } = model(String.raw`Next == \/ x' = 1 - x /\ y' = 1 - y /\ s' = s
        \/ x' = (IF x # y THEN ${value} ELSE x) /\ UNCHANGED <<y, s>>`);
    expect(await expectSameSearch(problemOf(spec, config))).toBeGreaterThan(0);
  },
);

test("a recursion that only the sample makes cheap is pruned in every circuit", async () => {
  const { spec, config } = model(String.raw`RECURSIVE Orders(_)
Orders(t) == t = {} \/ \A p \in t : Orders(t \ {p})
Next == \/ \E p \in 1..12 : Cardinality(s) < 2 /\ s' = s \union {p} /\ UNCHANGED <<x, y>>
        \/ Orders(s) = TRUE /\ s' = {} /\ x' = (x + 1) % 6 /\ y' = y`);
  const tuned = { "compiled.walks.maxSteps": 1, "compiled.encoding.whole": 1 };
  const worked = workwatch();
  const { stats } = await compiledSearch(problemOf(spec, config), {}, tuned);
  expect(stats.compiledStates).toBeGreaterThan(stats.trappedStates ?? Infinity);
  expect(worked()).toBeLessThan(0.5);
});

const inner = String.raw`---- MODULE Inner ----
EXTENDS Integers
CONSTANT K
VARIABLES u, v
Some == \E i \in 0..K : u > i \/ v > 0
Divides == \E i \in 0..K : i = 0 \/ 1 \div (5 - u - v) >= 0
Step == u < 3 /\ u' = u + 1 /\ v' = v
CanStep == \E i \in 0..K : ENABLED (Step /\ v > i) \/ u = i
Low == v < 2
Seen == [u |-> u, sum |-> (u + v + K) % 2]
Live == ENABLED Step \/ Low
====`;

function withInstances(definitions: string, sections = ""): Problem {
  const instances = String.raw`I(k) == INSTANCE Inner WITH K <- k, u <- x + 0, v <- (2 * y) \div 2
Swapped == INSTANCE Inner WITH K <- 1, u <- y, v <- x`;
  const { spec, config } = model(`${instances}\n${definitions}`, sections);
  return problemOf(spec, config, {}, { "Inner.tla": inner });
}

test.each([String.raw`I(n % 2)!Some /\ Swapped!Some`, "I(1)!Divides", String.raw`I(1)!CanStep \/ Swapped!CanStep`])(
  "a repeated test behind an INSTANCE keeps its ways and errors: %s",
  async (guard) => {
    const next = String.raw`Next == Usual \/ \E n \in 2..5 : x + y = n /\ (${guard}) /\ x' = 0 /\ UNCHANGED <<y, s>>`;
    expect(await expectSameSearch(withInstances(next))).toBeGreaterThan(50);
  },
);

test.each([
  ["under ENABLED", "Next == Usual\nF == I(1)!Live", ""],
  [
    "in a known view that a constraint excludes",
    String.raw`Next == Tick \/ (x = 3 /\ x' = 0 /\ y' \in 1..2 /\ s' = s)
V == <<x, s>>
F == I(1)!Low`,
    "VIEW V CONSTRAINT F",
  ],
])("an interpreted invariant reads the variables of an INSTANCE %s", async (name, definitions, more) => {
  const problem = withInstances(definitions, `INVARIANT F ${more}`);
  expect(await expectSameSearch(problem, {}, name, rarelyCrossChecks)).toBeGreaterThan(0);
  const overrides = { ...rarelyCrossChecks, ...inTasks };
  expect(await expectSameSearch(problem, { workers: 3 }, name, overrides)).toBeGreaterThan(0);
});

test.each(["I(1)!Seen", "<<Swapped!Seen, x>>", "I(x)!Seen"])("the VIEW %s may come from an INSTANCE", async (view) => {
  expect(await expectSameSearch(withInstances(`Next == Usual\nV == <<${view}, s>>`, "VIEW V"))).toBeGreaterThan(10);
});

test.each([
  String.raw`LET r == [f |-> [i \in 0..1 |-> 1 \div i], n |-> x] IN <<r.f[1], r.n>>`,
  String.raw`Both([f |-> [i \in 0..1 |-> 1 \div i], n |-> x])`,
  String.raw`LET f == [i \in 0..1 |-> 1 \div i] IN <<x, y = 2 \/ f[1] = 1, DOMAIN f, y>>`,
  String.raw`LET f == [i \in 0..1 |-> 1 \div (i + 2 - y)] IN <<x, y, f[1], DOMAIN f>>`,
])("the interpreter answers if a component of the VIEW %s fails on its own", async (view) => {
  const definitions = `Next == Usual\nBoth(r) == <<r.f[1], r.n>>\nV == ${view}\nI == x + y < 5`;
  const { spec, config } = model(definitions, "VIEW V INVARIANT I");
  await expectSameSearch(problemOf(spec, config), {}, view, rarelyCrossChecks);
});

test.each([2, 8])("%i workers change nothing", async (workers) => {
  for (const name of [
    "SYMMETRY and a VIEW",
    "a VIEW with sets and functions",
    "a violated invariant",
    "a bag of messages",
  ]) {
    const problem = problemOf(models[name].spec, models[name].config);
    expect(await expectSameSearch(problem, { workers }, name, { "compiled.batchStates": 3 })).toBeGreaterThan(20);
  }
});

test.each([
  ["an evaluation error", String.raw`y = 1 /\ 1 \div (y - 1) = 0 /\ Tick`, "First"],
  ["another violation", "FALSE", "First Second"],
])("the actions keep their counts if a batch has a violation, and then ends with %s", async (_, last, invariants) => {
  const next = String.raw`Next == (\E p \in P : Add(p)) \/ Tick \/ Tock \/ (${last})`;
  const { spec, config } = model(`${next}\nFirst == x < 2\nSecond == y < 2`, `INVARIANTS ${invariants}`);
  const goesOn: GoesOn = ({ findings }) => findings.some((one) => one.kind === "violated" && one.property === "First");
  expect(await expectSameSearch(problemOf(spec, config), { goesOn })).toBeGreaterThan(0);
});
