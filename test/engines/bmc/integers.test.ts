// Bounded checking with intervals that cannot be enumerated. Most stay within 64 bits, which spares the start of Z3.
import { expect, onTestFinished, test, vi } from "vitest";
import { Budget, spendSeconds } from "../../../src/runtime/index.ts";
import { checkBounded, type WithVerdict } from "../../with-verdict.ts";
import { createEvaluator, replay } from "../../../src/semantics/evaluator/index.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import { initialStep, nextStep } from "../../../encodings/tla/index.ts";
import { createMachine } from "../../../encodings/unrolling/create-machine.ts";
import type { Problem } from "../../../src/core/ir/ir.ts";
import { problemOf } from "../../fuzz/problem-of.ts";
import { OpenChecks } from "../../../src/engines/bmc/open-checks.ts";
import { verdictsOf } from "../../../src/semantics/verdict/conclude.ts";

/** Builds a spec with one variable `x`. The set `Big` has 2^60 elements. `invariants` are separated by semicolons. */
function problem(init: string, next: string, invariants: string, deadlock = false): Problem {
  const list = invariants.split(";");
  return problemOf(
    `---- MODULE Spec ----
EXTENDS Integers, Sequences, FiniteSets, Bags, TLC
VARIABLE x
Max == 2^60
Big == 1..Max
Init == ${init}
Next == ${next}
${list.map((text, i) => `Inv${i} == ${text}`).join("\n")}
====`,
    `INIT Init NEXT Next INVARIANT ${list.map((_, i) => `Inv${i}`).join(" ")} CHECK_DEADLOCK ${deadlock ? "TRUE" : "FALSE"}`,
  );
}

/** Runs the bounded search for two steps. */
function search(posed: Problem, solver = "auto"): Promise<WithVerdict> {
  const options = {
    length: 2,
    maxErrors: 1,
    view: null,
    seed: 1,
    solver,
    encoding: "auto",
    budget: new Budget(),
  };
  return checkBounded(posed, options, silentReporter);
}

/** Summarizes the verdict: its kind or error message, followed by the number of steps in its trace. */
async function check(...spec: Parameters<typeof problem>): Promise<string> {
  const { verdict } = await search(problem(...spec));
  if (verdict.kind === "unknown") return `unknown after ${verdict.depth}: ${verdict.detail}`;
  const kind = verdict.kind === "evaluation-error" ? verdict.diagnostic.message : verdict.kind;
  return "trace" in verdict ? `${kind} ${verdict.trace.states.length - 1}` : kind;
}

/** Parses a table whose columns are separated by ` | `. */
const rows = (table: string): string[][] =>
  table
    .trim()
    .split("\n")
    .map((row) => row.split(" | ").map((cell) => cell.trim()));

// Columns: Init | Next | the invariant | the expected summary.
test.each(
  rows(String.raw`
x = 0 | \E n \in 0..(2^256 - 1) : x' = x + n | x < 2^256 | violated 2
x \in Nat | \E n \in 1..x : x' = x - n | x >= 0 | holds
x \in Big | \E n \in 1..x : x' = -n | x # -Max | violated 1
x \in Big | x' \in x..Max | x \in Big | holds
x = 5 | \E n \in Big \ {x} : x' = n - x | x # 0 | holds
x = 5 | \E n \in Big \cup {-7} : x' = n | x > 0 | violated 1
x = 0 | (\E a, b, c \in Big : x' = a + b + c) \/ (\E n \in Big : x' = -(n \div 1024)) | x # -99999999 | violated 1
x = 2^50 | (\E n \in Big : 2 * n = x) /\ x' = 1 | x # 1 | violated 1
x = 3 | (\E n \in Big : 2 * n = x) /\ x' = 1 | x # 1 | holds
x \in Big | ~(\E n \in Big : n = x) /\ x' = 0 | x # 0 | holds
x \in Big | \E n \in 2..x : x' = n | (ENABLED Next) = (x > 1) | holds
x = 0 | \E n \in Big : x' = Head(IF n = 2^59 THEN <<>> ELSE <<0>>) | TRUE | Head of the empty sequence 0
x = 0 | x' \in Big /\ Head(IF x' = 2^59 THEN <<>> ELSE <<TRUE>>) | TRUE | Head of the empty sequence 0
x = <<>> | \E n \in Big : x' = (n :> 0) @@ x | \A p, q \in DOMAIN x : p + q # 70001 | violated 2
x = <<>> | \E n \in Big : x' = (n :> n) @@ x | 7 \in DOMAIN x => x[7] = 7 /\ [x EXCEPT ![7] = 0][7] = 0 | holds
x = <<>> | \E n \in Big : x' = (n :> n) @@ x | DOMAIN x = {1, 2} => x \in Seq(Nat) /\ Len(x) < 2 | violated 2
x = <<>> | \E n \in Big : x' = (n :> n) @@ x | x \notin Nat \X Nat | violated 2
x = EmptyBag | \E n \in Big : x' = x (+) SetToBag({n}) | CopiesIn(Max, x) < 2 | violated 2
x = {} | \E n \in Big : x' = x \cup {[a |-> n]} | \A r \in x : (CHOOSE s \in x : TRUE).a <= r.a | holds
x = {} | \E n \in Big : x' = x \cup {<<n>>} \/ x' = x \cup {<<0, n>>} | \A r \in x : (CHOOSE s \in x : TRUE)[1] <= r[1] | violated 2
`),
)("from %s by %s, %s: %s", async (init, next, invariant, expected) => {
  expect(await check(init, next, invariant)).toBe(expected);
});

// Each row is a law about wide intervals. The symbolic evaluator must prove it. Its negation must be violated at x =
// 2^40, which makes the explicit evaluator confirm the law in the replay.
test.each(
  rows(String.raw`
Cardinality(1..x) = x
x \in Big \cup {0} /\ x \notin Big \ {x}
(x \in {n \in Big : n > 5}) = (x > 5)
1..x \subseteq Big /\ 1..x \subseteq Nat
(1..x \subseteq {1, 2}) = (x <= 2)
(1..x = Big) = (x = Max) /\ 1..x # {}
(1..x) \cap (x..Max) = {x}
(\E n \in 1..x : n > 9) = (x > 9)
Len(SubSeq(<<4, 5>>, x, 2)) = IF x > 2 THEN 0 ELSE 3 - x
`),
)("both evaluators know that %s", async (law) => {
  expect(await check("x \\in Big", "FALSE", law)).toBe("holds");
  expect(await check("x \\in Big", "FALSE", `x = 2^40 => ~(${law})`)).toBe("violated 0");
});

// Columns: Init | Next | the invariants | a pattern for the start of the summary.
test.each(
  rows(String.raw`
x = Max | \E n \in 1..x : x' = x - n | TRUE | deadlock 1
x = Max | \E n \in 1..x : 2 * n <= x /\ x' = n | TRUE | deadlock 1
x = 9 | \E n \in Big : n % 4 = x % 2 /\ x' = n | TRUE | holds
x = 0 | \E n \in Big : n > x /\ x' = n | x >= 0 | deadlock 1
x = 0 | \E n \in Big : (n > x \/ n < 0) /\ x' = IF x = 0 THEN n ELSE -1 | x >= 0 | violated 2
x = 0 | \E n \in Big : (n > x \/ n < 0) /\ x' = n | x >= 0 | unknown after 0: .*the other checks found no error in 2 steps
x = 0 | x' = x + 1 | \A n \in Big : n % 8 # x \/ n % 4 = x; x < 2 | violated 2
x = 0 | x' = x + 1 | \A n \in Big : n % 8 # x \/ n % 4 = x; x < 9 | unknown after -1: a quantifier
`),
)("with deadlock checking, from %s by %s, %s: %s", async (init, next, invariants, expected) => {
  expect(await check(init, next, invariants, true)).toMatch(new RegExp(`^${expected}`));
});

// Columns: the set, the solver option, and the solver that the report must name.
test.each([
  ["1..1000", "auto", "talus-sat"],
  ["Big", "auto", "talus-sat"],
  ["1..2^128", "auto", "z3-wasm"],
  ["1..2^128", "sat", "talus-sat"],
])("a choice from %s with --solver %s is decided by %s", async (set, option, solver) => {
  const report = await search(problem("x = 0", `\\E n \\in ${set} : x' = x + n`, "x # 1500"), option);
  expect(report).toMatchObject({ solver, verdict: { kind: "violated" }, others: [] });
});

test("a set of messages grows by one cell in each step", () => {
  const { program, init, next } = problem(
    "x = {<<0>>}",
    "\\E m \\in x, n \\in Big : x' = x \\cup {<<m[1] + n>>}",
    "TRUE",
  );
  if (init === null || next === null) return expect.unreachable();
  const machine = createMachine(program, "mixed");
  let { state } = initialStep(machine, init);
  for (let k = 0; k < 5; k++) ({ state } = nextStep(machine, next, state));
  expect(state[0]).toHaveProperty("cells.length", 6); // the initial message, and one for each step
});

// Columns: Next, and whether the replay accepts the step from 0 to -1.
test.each([
  ["(\\E a, b \\in Big : x' = a + b) \\/ x' = -1", true],
  ["(\\E n \\in 1..5000 : n + x = 3000) /\\ x' = -1", true],
  ["(\\E n \\in 1..5000 : n = 3000) /\\ x' = -1", true],
  ["~(\\E n \\in 1..5000 : n + x = 3000) /\\ x' = -1", false],
  ["LET P == \\E n \\in 1..5000 : n + x = 3000 IN (P /\\ x' = 7) \\/ (~P /\\ x' = -1)", false],
])("without the solver's witnesses, 0 to -1 is a step of %s: %s", (next, ok) => {
  const posed = problem("x = 0", next, "TRUE");
  const trace = { variables: ["x"], states: [0, -1].map((x) => ({ values: [x], action: null })) };
  expect(replay(posed, createEvaluator(posed.program), trace, null).ok).toBe(ok);
});

// Columns: the invariant, the verdict, and `isShortest`. In the invariant, x stands for a counter that goes 1, 3, 9,
// and Hard for a true condition whose first query is postponed.
test.each([
  [String.raw`x # 9`, { kind: "violated" }, undefined],
  [String.raw`x # 9 /\ (x = 1 => Hard)`, { kind: "violated" }, false],
  [String.raw`x = 1 => Hard`, { kind: "holds", depth: 2 }, undefined],
])("a postponed query neither hides a deeper violation of %s nor stays open", async (text, verdict, isShortest) => {
  const postpone = vi.spyOn(OpenChecks.prototype, "postpone");
  const { budget } = OpenChecks.prototype;
  // the first query with a choice in it gets no work at all
  vi.spyOn(OpenChecks.prototype, "budget").mockImplementation(function (this: OpenChecks, integers) {
    return text.includes("Hard") && postpone.mock.calls.length === 0 ? 0 : budget.call(this, integers);
  });
  onTestFinished(() => void vi.restoreAllMocks());
  const invariant = text.replaceAll("x", "x[1]").replace("Hard", "x[2] + x[3] # x[3]");
  const report = await search(problem(String.raw`x \in {1} \X Big \X Big`, "x' = [x EXCEPT ![1] = 3 * @]", invariant));
  expect(verdictsOf(report)).toMatchObject([verdict]);
  expect(report.details.isShortest).toBe(isShortest);
  expect(postpone).toHaveBeenCalledTimes(text.includes("Hard") ? 1 : 0);
});

test("a lasso is confirmed where ENABLED chooses from a huge interval", async () => {
  const text = String.raw`---- MODULE Spec ----
EXTENDS Integers
VARIABLE x
Pay == \E n \in 1..x : x' = n /\ n < x
Spec == x = 2^60 /\ [][x' = 2^60]_x
Live == <>(~ENABLED Pay)
====`;
  const result = await search(problemOf(text, "SPECIFICATION Spec PROPERTY Live"));
  expect(verdictsOf(result)).toMatchObject([{ kind: "violated", of: "liveness" }]);
});

test("a query may take as long as starting again would, until one is postponed", () => {
  const open = new OpenChecks(problem("x = 0", "x' = x", "TRUE"), 0);
  const integers = { variables: 1, isNonlinear: false } as Parameters<OpenChecks["budget"]>[0];
  const budgets = [open.budget(integers)];
  spendSeconds(10);
  budgets.push(open.budget(integers));
  open.postpone({ kind: "deadlock" }, integers);
  spendSeconds(10);
  expect([...budgets, open.budget(integers)]).toEqual([3, expect.closeTo(10), expect.closeTo(10)]);
});
