// Everyday idioms over unbounded data in the bounded search; see NOTE(unwinding).
import { expect, test } from "vitest";
import { prove } from "../../src/api/index.ts";
import { checkBounded } from "../../src/engines/bmc/index.ts";
import { silentReporter } from "../../src/eval/verdict/report.ts";
import { Budget } from "../../src/runtime/index.ts";
import { problemOf } from "../fuzz/problem-of.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";

/** The verdict within three steps, with the length of its trace, or its reason and the text that it points at. */
async function check(init: string, next: string, invariant: string, skips = false): Promise<string> {
  const text = String.raw`---- MODULE Spec ----
EXTENDS Integers, Sequences, FiniteSets, TLC
VARIABLES x, y
RECURSIVE Sum(_), Triangle(_)
Sum(S) == IF S = {} THEN 0 ELSE LET e == CHOOSE e \in S : TRUE IN e + Sum(S \ {e})
Triangle(n) == IF n = 0 THEN 0 ELSE n + Triangle(n - 1)
Init == ${init}
Next == ${next}
Inv == ${invariant}
====`;
  const options = { length: 3, maxErrors: 1, view: null, seed: 1, solver: "auto", encoding: "auto" };
  const posed = problemOf(text, "INIT Init NEXT Next INVARIANT Inv");
  const problem = skips ? { ...posed, program: { ...posed.program, skipsUndefined: true as const } } : posed;
  const { verdict } = await checkBounded(problem, { ...options, budget: new Budget() }, silentReporter);
  if (verdict.kind === "unknown")
    return `${verdict.detail}${verdict.span === undefined ? "" : ` at ${text.slice(verdict.span.start, verdict.span.end)}`}`;
  const kind = verdict.kind === "evaluation-error" ? verdict.diagnostic.code : verdict.kind;
  return "trace" in verdict ? `${kind} ${verdict.trace.states.length - 1}` : kind;
}

/** Init and Next, then indented pairs of an invariant and the expected answer. */
const table = String.raw`
x = <<>> /\ y = 0 | (\E v \in 1..3 : x' = Append(x, v) /\ y' = y) \/ (\E n \in Nat : n > y /\ n <= Len(x) /\ y' = n /\ x' = x)
  \A i \in 1..y : x[i] > 0 | holds
  \A i \in 1..y : x[i] < 3 | violated 2
  \A i \in 1..y : x[i + 1] > 0 | E501 2
x = <<>> /\ y = 0 | \E n \in Nat : n <= 9 /\ x' = [i \in 1..n |-> 0] /\ y' = y
  Len(x) <= 9 | holds
  Len(x) <= 8 | violated 1
x \in Nat /\ y = [i \in x..x+2 |-> FALSE] | \E i \in DOMAIN y : y' = [y EXCEPT ![i] = TRUE] /\ x' = x
  x \in DOMAIN y | holds
  \E i \in x..x+2 : ~y[i] | violated 3
x \in Nat /\ y = (x :> 0) @@ (x+1 :> 0) | \E i \in DOMAIN y : y' = [y EXCEPT ![i] = 1] /\ x' = x
  \A i \in x..x+1 : y[i] <= 1 | holds
x \in Nat /\ y = {} | y' = y \cup {CHOOSE i \in x..x+10 : i \notin y} /\ x' = x
  \A i \in y : i >= x | holds
x \in Nat /\ y = 0 | UNCHANGED <<x, y>>
  Cardinality({i \in 1..x : i > 0}) = x | an interval with symbolic bounds may have more than 64 elements, too many to enumerate at 1..x
  x < 7 => Triangle(x) # 21 | violated 0
  ToString(x) # "" | ToString has an argument with too many possible values
  \A k \in Nat : k * k # -1 - x | E514 0
x \in Nat /\ y = 1 | x' = x + 1 /\ y' = IF x < 20 THEN 2^x ELSE 32
  y <= 2^19 | holds
  y < 2^19 | violated 1
x = 0 /\ y = 0 | \E d \in Nat : x' = x + 2 * d /\ y' = y
  \E k \in 0..x : x = 2 * k | holds
  \E k \in 0..x : x = 4 * k | violated 1
x = {} /\ y = 0 | \E d \in Nat : x' = x \cup {d} /\ y' = y
  \A k \in Int : k \in x => k >= 0 | holds
  \A k \in Int : k \in x => k # 1000 | violated 1
  Sum(x) >= 0 | holds
  Cardinality(x) = 3 => Sum(x) > 3 | violated 3
x = 0 /\ y = 0 | \E d \in Nat : d > 0 /\ x' = x + d /\ y' = y
  ENABLED Next | holds
x = 0 /\ y = 0 | (\E d \in Nat : d > x) /\ x' = x + 1 /\ y' = y
  x >= 0 | holds
  x < 2 | violated 2
x = 0 /\ y = 0 | (\A d \in Nat : d + 1 > y) /\ x' = x + 1 /\ y' = y
  x < 2 | there is a counterexample that the explicit evaluator cannot confirm
x = 0 /\ y = 0 | ~(\E d \in Nat : d < y) /\ x' = x + 1 /\ y' = y
  x < 2 | there is a counterexample that the explicit evaluator cannot confirm
x = 0 /\ y = 0 | LET Do(A) == A /\ y' = y IN Do(\E d \in Nat : x' = d) \/ Do(x' = -1)
  x >= 0 | violated 1
x = {} /\ y = <<>> | (\E t \in Nat : x' = x \cup {t} /\ y' = y) \/ (y' \in [x -> {"a", "b"}] /\ x' = x)
  DOMAIN y \subseteq x | holds
  Cardinality({y[k] : k \in DOMAIN y}) <= Cardinality(x) | holds
  Cardinality({y[k] : k \in DOMAIN y}) < 2 | violated 3
x = {[id |-> 0, reads |-> {}]} /\ y = 0 | \E i, r \in Nat : x' = x \cup {[id |-> i, reads |-> {r}]} /\ y' = y
  (CHOOSE v \in x : \A w \in x : w.id <= v.id).id >= 0 | holds
x = <<>> /\ y = 0 | \E b \in Seq(Nat) : Len(b) <= 2 /\ x' = x \o b /\ y' = y
  x \in Seq(Nat) | holds
  Len(x) < 6 | violated 3
x = <<>> /\ y = 0 | \E b \in Seq(BOOLEAN) : Len(b) > 1 /\ Len(b) \in 0..6 /\ x' = b /\ y' = y
  Len(x) < 6 | violated 1
x = <<>> /\ y = 0 | \E b \in Seq(BOOLEAN) : (Len(b) = 7 => 1 \div y = 0) /\ Len(b) < 3 /\ x' = b /\ y' = y
  TRUE | only sequences of up to 4 elements were tried at Seq(BOOLEAN)
x = {} /\ y = 0 | \E b \in SUBSET (1..300) : x' = b /\ y' = y
  x \subseteq 1..300 | holds
x = [k \in Nat |-> 0] /\ y = 0 | \E k \in Nat : x' = [x EXCEPT ![k] = @ + 1] /\ y' = y
  x[0] >= 0 | E528 -1
x = 0 /\ y = 0 | x' = x + RandomElement({1, 2}) /\ y' = y
  x >= 0 | 'RandomElement' is not supported by the symbolic engines (try talus explore) at RandomElement({1, 2})
x \in 0..2^32 /\ y = 0 | y' = (CHOOSE s \in 0..2^32 : s * s <= x /\ (s + 1) * (s + 1) > x) /\ x' = x
  y # 300 | an interval of 4294967297 integers is too large to enumerate at 0..2^32
`;

const rows = table
  .trim()
  .split(/\n(?! )/)
  .flatMap((block) => {
    const [[init, next], ...checks] = block.split("\n").map((line) => line.trim().split(" | "));
    return checks.map(([invariant, expected]) => ({ init, next, invariant, expected }));
  });

test.each(rows)("$invariant under $next", async ({ init, next, invariant, expected }) => {
  expect((await check(init, next, invariant)).slice(0, expected.length)).toBe(expected);
});

test("an exceeded limit is not an undefined value that a search may skip", async () => {
  const next = "\\E n \\in Nat : n <= 6 /\\ x' = {i * i : i \\in 1..n} /\\ y' = y";
  expect(await check("x = {} /\\ y = 0", next, "36 \\notin x", true)).toBe("violated 1");
  expect(await check("x = {} /\\ y = 0", next, "49 \\notin x", true)).toBe("holds");
});

test("a lasso closes between states that exceed the first limit", async () => {
  const text = String.raw`---- MODULE Spec ----
EXTENDS Integers
VARIABLES x, y
Has == [a |-> 1] \in y
Init == x \in Nat /\ x = 7 /\ y = [a : 1..x]
Next == x' = x /\ y' = IF Has THEN {} ELSE {[a |-> i] : i \in 1..7}
Settles == <>[]Has \/ <>[]~Has
====`;
  const options = { length: 2, maxErrors: 1, view: null, seed: 1, solver: "auto", encoding: "auto", crossCheck: false };
  const problem = problemOf(text, "INIT Init NEXT Next PROPERTY Settles");
  const { verdict } = await checkBounded(problem, { ...options, budget: new Budget() }, silentReporter);
  expect(verdict.kind).toBe("violated");
});

test("a prover, which enumerates Nat, gets the trace to that error from the bounded search", async () => {
  const lines = ["VARIABLE x", "Init == x = 0", "Next == (\\E d \\in Nat : d > x) /\\ x' = x + 1", "Inv == x >= 0"];
  const { verdict } = await prove(modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv"), { workers: 1 });
  expect(verdict).toMatchObject({ kind: "evaluation-error", diagnostic: { code: "E514" } });
});
