// Corner cases in which the explicit and the symbolic evaluator must agree.
import { expect, test } from "vitest";
import type { Problem } from "../../src/core/ir/ir.ts";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { prove } from "../commands/portfolio/alone.ts";
import { disagreement } from "../fuzz/agreement.ts";
import { problemOf } from "../fuzz/problem-of.ts";
import { boundedVerdict, explicitVerdict } from "./search-verdicts.ts";

const r = String.raw;

const config = "CONSTANTS Node = {a, b} None = None INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE";

const specOf = (init: string, next: string, invariant: string): string => r`---- MODULE Spec ----
EXTENDS Integers, Sequences, FiniteSets, TLC
CONSTANTS Node, None
VARIABLE x
Big == 17 * 10^17
All == Node \cup {"db"}
Keep(v) == UNCHANGED v
After(v) == v'
Init == ${init}
Next == ${next}
Inv == ${invariant}
====`;

/** The verdicts of the bounded (symbolic) and of the explicit search. */
const verdicts = async (problem: Problem): Promise<readonly string[]> => [
  await boundedVerdict(problem),
  await explicitVerdict(problem),
];

const systems: readonly (readonly [init: string, next: string, invariant: string, verdict: string])[] = [
  [r`x \in {Big, Big + 1}`, r`x < Big + 9 /\ \E t \in (x + 1)..(x + 3) : x' = t`, "x < Big + 5", "violated"],
  [r`x \in Big..(Big + 2)`, r`x' \in Big..x`, "x < Big + 3", "holds"],
  ["x = Big", r`(\A t \in x..(x + 1) : t >= Big) /\ x' = 0`, "x # 0", "violated"],
  ["x = 0", r`x' = IsFiniteSet({k \in Nat : k < 2})`, "TRUE", "evaluation-error"],
  ["x = {}", "x' = Big..(Big + 1)", "x = {}", "violated"],
  // an operand of a lazy set or function is not a set
  ...[
    r`<<>> \in Seq(x)`,
    r`<<>> \in [{} -> x]`,
    r`None \notin [x -> Node]`,
    r`<<9, 1>> \notin {1} \X x`,
    r`[a |-> 9, b |-> 1] \notin [a : {1}, b : x]`,
    r`DOMAIN <<[i \in Nat, j \in x |-> 0]>> = {1}`,
  ].map((claim) => ["x = 0", "x' = x + 1", `x = 1 => ${claim}`, "evaluation-error"] as const),
  [
    r`x = [p \in All |-> FALSE]`,
    r`\E p \in All : x' = [x EXCEPT ![p] = TRUE]`,
    r`x # [p \in All |-> TRUE] \/ x["db"]`,
    "holds",
  ],
  ["x = <<>>", r`\E p \in All : x' = x @@ (p :> 0)`, r`x # [p \in All |-> 1]`, "holds"],
  ["x = 0", r`x' \in 0..1 /\ ~Keep(x) /\ After(x) > x`, "x = 0", "violated"],
  [
    r`x \in 0..1`,
    r`x' = x + 2 /\ x < 2 /\ (((x = 0 /\ x' \in 5..6) \/ (x = 1 /\ x' = 7)) \cdot TRUE)`,
    "x # 3",
    "violated",
  ],
  ["x = 0", r`\A <<p, q>> \in {<<1, 2, 3>>} : x' = p`, "TRUE", "evaluation-error"],
  ["x = 0", r`[p, q \in 1..2 |-> x' = p][1, 2, 3]`, "TRUE", "evaluation-error"],
  ["x = <<>>", r`x' = IF x = <<>> THEN <<1>> ELSE (2 :> 1)`, r`DOMAIN x # {2}`, "violated"],
  ["x = None", r`x' \in [{} -> {}] \cup [Node -> {}]`, "x = None", "violated"],
  ["x = [k |-> 0]", "x' = [k |-> 1] @@ [more |-> {}]", r`"more" \in DOMAIN x => x.more = {}`, "holds"],
];

test.each(systems)("Init == %s, Next == %s, Inv == %s: %s", async (init, next, invariant, verdict) => {
  const spec = specOf(init, next, invariant);
  expect(await verdicts(problemOf(spec, config))).toEqual([verdict, verdict]);
  const model = readModel({ spec: "Spec.tla" }, memoryHost({ "Spec.tla": spec, "Spec.cfg": config }));
  // an infinite set is an error of the evaluators, and a limit of the command
  const failure = next.includes("IsFiniteSet({k \\in Nat") ? "unknown" : verdict;
  const expected = verdict === "holds" ? "proved" : failure;
  expect((await prove(model)).verdict.kind).toBe(expected);
});

test("a choice from more than 2^53 integers is replayed", async () => {
  const spec = specOf("x = 0", r`\E t \in x..(x + Big) : x' = t`, "x # Big - 1");
  expect(await boundedVerdict(problemOf(spec, config))).toBe("violated");
});

// Laws about integers beyond 2^53, and about functions whose keys are of mixed kinds.
test.each([
  r`{k - Big : k \in Big..(Big + x)} = 0..x`,
  r`{k + 2^53 : k \in (-(2^53) - x)..(2 - 2^53)} = -x..2`,
  r`{k : k \in (2^53 - 2)..(2^53 + x)} = {2^53 + k : k \in -2..x}`,
  r`\E k \in (2^53 - 2)..(2^53 + x) : k = 2^53 + x`,
  "Cardinality(Big..(Big + 99 + x)) = 100 + x",
  r`LET S == 0..Big IN Big - x \in S /\ Big + 1 \notin S /\ None \notin S`,
  "(Big + x)..0 = {}",
  'SubSeq("ab", Big, x) = ""',
  "SubSeq(<<1>>, Big, x) = <<>>",
  r`[p \in All |-> x] \in {[p \in All |-> k] : k \in 0..2}`,
  r`[p \in Node \cup {0} |-> x] # [p \in Node \cup {0} |-> 3]`,
  r`\A S, T \in SUBSET All : ([p \in S |-> x] = [p \in T |-> x]) = (S = T)`,
])("both searches confirm %s", async (invariant) => {
  expect(await verdicts(problemOf(specOf(r`x \in 0..2`, "FALSE", invariant), config))).toEqual(["holds", "holds"]);
});

const wide = "(i + 6 * j + 18 * Cardinality(s))"; // more values than a choice holds

// Each expression must have the same value or error in both evaluators. `disagreement` declares the variables that the
// rows use, such as the Boolean b, the integers i and j, and the sets s and t.
test.each([
  "Permutations(IF b THEN 1 ELSE {1})",
  `${wide} ^ 0`,
  r`TLCSet(1, 1 \div j)`,
  r`Assert(TRUE, 1 \div j)`,
  r`SortSeq(<<s, {3}, t>>, LAMBDA v, w : v \subseteq w)`,
  "SortSeq(<<j, 5, i>>, LAMBDA v, w : v = w + 1)",
  r`SortSeq(q \o <<j>>, LAMBDA v, w : v % 2 <= w % 2)`,
  r`SortSeq(<<j, 1>>, LAMBDA v, w : 1 \div v > w)`,
  r`IsFiniteSet({k \in Nat : k < j})`,
  r`[((IF b THEN N ELSE <<i, j>>) :> 0) EXCEPT ![N] = 1]`,
  r`Cardinality(IF b THEN {<<i, j>>} ELSE ({0} \X {0}) \cup {<<i, j>>})`,
  r`[s -> {}]`,
  r`[{} -> s]`,
  r`[k \in t |-> 0] \in [t -> {}]`,
  r`<<>> \in Seq({}) /\ UNION {} = {} /\ s \X {} = [a : {}]`,
  r`(IF b THEN (N :> 1) ELSE <<>>) @@ ("x" :> j) = (z :> 1) @@ (N :> 1)`,
])("both evaluators agree on %s", async (text) => {
  expect(await disagreement(text)).toBe(null);
  // again with small limits, so that values stay symbolic instead of being enumerated
  expect(await disagreement(text, "", { expansion: 4, composites: 4 })).toBe(null);
});
