// The search reaches f = (a :> 1 @@ b :> 0) first, so that state represents its image, in which b has the 1.
import { expect, test } from "vitest";
import { check } from "../../src/commands/api/check.ts";
import type { Problem } from "../../src/core/ir/ir.ts";
import { explore } from "../with-verdict.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import { toText } from "../../src/commands/report/index.ts";
import { localHelpers } from "../engines/bfs/local-helpers.ts";
import { plainOptions } from "../engines/bfs/plain-options.ts";
import { problemOf } from "../fuzz/problem-of.ts";
import { modelOfLines, nodes } from "./model-of-lines.ts";
import { searchWithDetection } from "./search-with-and-without.ts";

const r = String.raw;

/** `formula` is a guard that is evaluated when one node has a 1. `rest` ends the module, and `config` the configuration. */
function problemWith(formula: string, rest = "", config = ""): Problem {
  const spec = r`---- MODULE Spec ----
EXTENDS Integers, FiniteSets, TLC, Bags, SequencesExt, FiniteSetsExt
CONSTANTS P, Q, A, B
VARIABLES f, x
I == INSTANCE Inner WITH Leader <- A
Hook == TRUE
One(p) == 1 \div f[p] = 1
Mixed == [p \in P |-> IF f[p] = 1 THEN 1 ELSE "s"]
Chosen == CHOOSE p \in P : f[p] = 1
Other == CHOOSE p \in P : f[p] = 0
Init == f = [p \in P |-> 0] /\ x = 0
Wait == x < 3 /\ x' = x + 1 /\ f' = f
Set == x = 3 /\ x' = 4 /\ \E p \in P : f' = [f EXCEPT ![p] = 1]
Test == x = 4 /\ (${formula}) /\ x' = 5 /\ f' = f
Next == Wait \/ Set \/ Test
${rest}
====`;
  const inner = "---- MODULE Inner ----\nCONSTANT Leader\nLOCAL Own == Leader\nAt(g) == g[Own]\n====";
  const constants = `CONSTANTS P = {a, b} A = a B = b Q = ${formula.includes("Q") ? "{c, d, e}" : "{}"}`;
  return problemOf(spec, `${constants} INIT Init NEXT Next CHECK_DEADLOCK FALSE ${config}`, {}, { "Inner.tla": inner });
}

test.each([
  r`TRUE = \E p \in P : One(p)`,
  r`TRUE = \A p \in P : ~One(p)`,
  r`TRUE = \E i \in 1..x, p \in P : One(p)`,
  r`TRUE = \E s \in SUBSET P : s # {} /\ \A p \in s : One(p)`,
  r`\A p \in P : ~One(p)`,
  r`\A p \in P : ~One(p) \/ x = 0`,
  r`\A p \in P : IF f[p] = 1 THEN x' = 5 ELSE x' > 0`,
  r`ENABLED \E p \in P : One(p) /\ x' = 0`,
  r`ENABLED (x' \in P /\ One(x'))`,
  r`(CHOOSE p \in P : One(p)) \in P`,
  r`Mixed = [p \in P |-> 0]`,
  r`Mixed \in {[p \in P |-> 0]}`,
  r`Mixed \in [P -> {0}]`,
  r`Cardinality({Mixed, [p \in P |-> 0]}) = 2`,
  r`Cardinality({Mixed} \union {[p \in P |-> 0]}) = 2`,
  r`BagIn(Mixed, SetToBag({[p \in P |-> 0]}))`,
  r`[p \in P |-> IF f[p] = 1 THEN {} ELSE Nat] = [p \in P |-> {1}]`,
  r`P \subseteq {p \in P \union Nat : ~One(p)}`,
  r`P \in SUBSET {p \in P \union Nat : ~One(p)}`,
  r`1 \in UNION {{n \in Nat : One(p)} : p \in P}`,
  r`<<Chosen, "s", 1>> \in UNION {{B} \X {1} \X {}}`,
  r`<<Chosen, Other>> \in UNION {{B} \X SUBSET {}, {<<A, {}>>}}`,
  r`Chosen \in (LET c == CHOOSE p \in P : TRUE IN IF f[c] = 1 THEN {{}} ELSE SUBSET {})`,
  r`TRUE = \E p \in {A, B} : One(p)`,
  r`One(SetToSeq(P)[1])`,
  r`FoldSet(LAMBDA p, s : s \/ One(p), FALSE, P)`,
  r`LET g == [i \in 1..2 |-> 1 \div (x - 2 - i)] IN TRUE = \A p \in P : IF f[p] = 1 THEN g[1] = 1 ELSE DOMAIN g # {}`,
  r`ENABLED <<f' = [Mixed EXCEPT ![Chosen] = 2]>>_f`,
])("finds the error that only an image has: %s", async (formula) => {
  expect(await searchWithDetection(problemWith(formula))).toBe("evaluation-error");
});

test.each([
  r`Chosen \in (LET c == CHOOSE p \in P : TRUE IN SUBSET P)`,
  r`Chosen \in DOMAIN (LET c == CHOOSE p \in P : TRUE g[s \in SUBSET P] == IF s = {} THEN 0 ELSE g[{}] IN g)`,
  r`x' = 5 /\ TRUE = (LET c == CHOOSE n \in 0..9 : n = x' IN ENABLED (x' = 0 /\ 1 \div c = 0))`,
  r`x' = 5 /\ TRUE = (LET E(v) == ENABLED (x' = 0 /\ 1 \div v = 0) c == CHOOSE n \in 0..9 : n = x' IN E(c))`,
])("keeps the error of a LET around a CHOOSE: %s", async (formula) => {
  expect(await searchWithDetection(problemWith(formula))).toBe("evaluation-error");
});

test.each([
  ["holds under 2", r`<<Chosen, 1>> \in {<<A, 1>>, <<B, 1>>}`, "", ""],
  ["holds under 2", r`{Chosen} \in (LET c == CHOOSE p \in P : TRUE IN SUBSET P)`, "", ""],
  ["holds under 2", r`\E p \in P : f[p] = 1`, "", ""],
  ["holds under 2", "FALSE", "", ""],
  ["holds under 2", r`Chosen # Other /\ ENABLED <<x' = 0>>_<<x, f>> /\ ~ENABLED Set`, "", ""],
  ["holds under 2", r`TRUE = \E i \in {1, 2} : <<x>>[i] = 4`, "", ""],
  ["holds under 2", r`Cardinality({[u |-> x], [u |-> "s", v |-> Chosen], Other}) = 3`, "", ""],
  ["holds under 12", "Q # {}", "", ""],
  ["holds under 6", r`Q # {} /\ f[CHOOSE p \in P : TRUE] = 0`, "", ""],
  ["violated under 2", "TRUE", "D == x < 5", "INVARIANT D"],
  ["violated under 2", "TRUE", "D == [][x' < 5]_x", "PROPERTY D"],
  ["holds under 2", "TRUE", "D == x = 5", "_POSSIBLE D"],
  ["assumption under 2", "TRUE", "D == x = 6", "_POSSIBLE D"],
  ["assert", r`TRUE = \E p \in P : Assert(f[p] = 1, "no")`, "", ""],
  ["evaluation-error", "TRUE", r`D == \A p \in P : x = 5 => ~One(p)`, "CONSTRAINT D"],
  // only the further evaluations fail, warn or take long
  ["holds", r`ENABLED (x' = 0 \/ One(Other))`, "", ""],
  ["holds", r`ENABLED (x' = 0 \/ f' = [f EXCEPT ![x] = 1])`, "", ""],
  ["holds", r`ENABLED (x' \in 1..2000000000)`, "", ""],
  // the precondition fails
  ["holds", "I!At(f) = 0", "", ""],
  ["holds", "Hook", "D == f[A] = 0", "CONSTANT Hook <- D"],
  ["holds", 'TLCGet("distinct") > 0', "", ""],
  ["holds", "PrintT(f)", "", ""],
  ["holds", "TRUE", "D == <<f, x>>", "VIEW D"],
  ["holds", "TRUE", "D == TRUE", "POSTCONDITION D"],
  ["holds", "TRUE", "D == []<>(x < 9)", "PROPERTY D"],
])("%s: %s %s %s", async (outcome, formula, rest, config) => {
  expect(await searchWithDetection(problemWith(formula, rest, config))).toBe(outcome);
});

test.each([
  ["TRUE", "holds", 2],
  [r`\A p \in P : ~One(p)`, "evaluation-error", undefined],
])("helper threads use the same group: %s", async (formula, kind, size) => {
  const problem = problemWith(formula);
  const threads = { workers: 8, eagerThreads: true, startHelper: localHelpers(problem) };
  const options = { ...plainOptions, ...threads, detectsSymmetry: "eager" } as const;
  const { verdict, stats } = await explore(problem, options, silentReporter);
  expect([verdict.kind, stats.detectedPermutations]).toEqual([kind, size]);
  if (kind === "holds") expect(stats.distinct).toBe(6);
});

test.each([
  [2, "all 256 reachable states"],
  [6, "all 54,264 states under symmetry reduction (720 permutations)"],
])("check reduces only a long search, and says so: %i nodes", async (size, line) => {
  const lines = [
    "CONSTANT Node VARIABLE f",
    r`Init == f = [n \in Node |-> 0]`,
    r`Next == \E n \in Node : f' = [f EXCEPT ![n] = (@ + 1) % 16]`,
  ];
  const model = modelOfLines(lines, `CONSTANT ${nodes(size)} INIT Init NEXT Next`);
  const answer = await check(model, { engines: ["explore", "walks"], workers: 2 });
  expect(toText(answer, { color: false, width: 120, verbose: true })).toContain(line);
});
