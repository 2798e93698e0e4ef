// SYMMETRY with operators that depend on the order of model values, such as CHOOSE. The explicit search tries every
// candidate of such a choice. It keeps the symmetry if they all give the same result, and otherwise drops it and names
// the operator (the "culprit"). `searchWithAndWithout` compares each result with an unreduced search.
import { expect, test } from "vitest";
import { explore } from "../../src/engines/bfs/explore.ts";
import type { Problem } from "../../src/core/ir/ir.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import type { Model } from "../../src/frontend/model/index.ts";
import { explore as exploreModel } from "../commands/portfolio/alone.ts";
import { plainOptions } from "../engines/bfs/plain-options.ts";
import { problemOf } from "../fuzz/problem-of.ts";
import { modelOfLines, nodes } from "./model-of-lines.ts";
import { searchWithAndWithout } from "./search-with-and-without.ts";

const r = String.raw;

const library = r`---- MODULE Library ----
CONSTANT Set
LOCAL Pick(S) == CHOOSE x \in S : TRUE
Some == Pick(Set)
====`;

/** Builds a model in which each node has a counter. Under symmetry, the search keeps the states in which the first
 *  nodes are ahead. So `Ahead(First)` is true in all kept states, though not in all reachable ones. `Best` is ahead in
 *  every state. */
function counters(definitions: readonly string[], config: string, values = "a, b, c"): Problem {
  const text = r`---- MODULE Case ----
EXTENDS Integers, Sequences, FiniteSets, TLC, SequencesExt, FiniteSetsExt, Folds
CONSTANT P
VARIABLES f, x
Zero == [p \in P |-> 0]
Start == f = Zero /\ x = 0
Up == \E p \in P : f[p] < 2 /\ f' = [f EXCEPT ![p] = @ + 1] /\ x' = x
Set(v) == x' = v /\ f' = f
First == CHOOSE p \in P : TRUE
Best == CHOOSE p \in P : \A q \in P : f[p] >= f[q]
Pick(S) == CHOOSE p \in S : TRUE
Ahead(p) == \A q \in P : f[p] >= f[q]
Sym == Permutations(P)
${definitions.join("\n")}
====`;
  const defined = (name: string): boolean => definitions.some((line) => line.startsWith(`${name} ==`));
  const sections = [
    `CONSTANT P = {${values}} SYMMETRY Sym`,
    `INIT ${defined("Init") ? "Init" : "Start"} NEXT ${defined("Next") ? "Next" : "Up"}`,
    defined("Inv") ? "INVARIANT Inv" : "",
    config.includes("CHECK_DEADLOCK") ? "" : "CHECK_DEADLOCK FALSE",
    config,
  ];
  return problemOf(text, sections.join("\n"), {}, { "Library.tla": library });
}

type Row = [name: string, definitions: readonly string[], config?: string];

const sum = ["RECURSIVE Sum(_)", r`Sum(S) == IF S = {} THEN 0 ELSE f[Pick(S)] + Sum(S \ {Pick(S)})`];

test.each<Row>([
  ["a successor", [r`Next == Up \/ Set(f[Best])`]],
  ["successors in another order", [r`Next == Up \/ \E i \in 1..3 : Set(f[SetToSeq(P)[i]])`]],
  ["successors that differ only by twins", [r`Next == Up \/ (f' = [f EXCEPT ![Best] = 2] /\ x' = x)`]],
  ["an invariant", ["Inv == Ahead(Best)"]],
  ["a constant", [r`Inv == First \in DOMAIN f`]],
  ["a constraint", ["Low == f[Best] < 2"], "CONSTRAINT Low"],
  ["an action constraint", ["Slow == f'[Best'] <= 1"], "ACTION_CONSTRAINT Slow"],
  ["an action property", ["Grows == [][f[Best]' >= f[Best]]_f"], "PROPERTY Grows"],
  ["a view", ["Seen == <<f, f[Best]>>"], "VIEW Seen"],
  ["ENABLED", [r`Inv == (ENABLED Set(First)) /\ (ENABLED (f[Best] < 2 /\ Up) => ENABLED Up)`]],
  ["an assumption", [r`ASSUME First \in P`]],
  ["a postcondition", [r`Post == First \in P`], "POSTCONDITION Post"],
  ["an alias, which only shows states", ["Shown == [first |-> f[First]]"], "ALIAS Shown"],
  ["Init, which need not be symmetric", [r`Init == f = [Zero EXCEPT ![First] = 1] /\ x = First`]],
  ["equal choices, which stay equal", [r`Inv == f[First] = f[Pick(DOMAIN f)] /\ First # Pick(P \ {First})`]],
  ["a choice in the condition of a choice", [r`Inv == Ahead(CHOOSE p \in P : f[p] = f[Best])`]],
  ["a recursive operator", [...sum, r`Next == Up \/ Set(Sum(P))`]],
  [
    "a recursive function",
    [r`s[S \in SUBSET P] == IF S = {} THEN 0 ELSE f[Pick(S)] + s[S \ {Pick(S)}]`, r`Next == Up \/ Set(s[P])`],
  ],
  ["a LET whose value differs", [r`One == LET p == CHOOSE p \in P : TRUE IN {p}`, "Inv == Cardinality(One) = 1"]],
  ["a fold whose value differs", [r`Inv == Len(FoldSet(LAMBDA p, s : Append(s, p), <<>>, P)) = 3`]],
  ["a sorted sequence", [r`Next == Up \/ Set(f[SetToSortSeq(P, LAMBDA p, q : f[p] < f[q])[2]])`]],
  ["MapThenFoldSet", [r`Next == Up \/ Set(MapThenFoldSet(+, 0, LAMBDA p : f[p], Pick, P))`]],
  ["an instance", [r`L == INSTANCE Library WITH Set <- {p \in P : Ahead(p)}`, r`Next == Up \/ Set(f[L!Some])`]],
  ["an override that removes the difference", ["Inv == Ahead(First)"], "CONSTANT First <- Best"],
])("SYMMETRY is kept under CHOOSE in %s", async (_, definitions, config = "") => {
  const found = await searchWithAndWithout(counters(definitions, config));
  expect(found).toMatchObject({ verdict: "holds", culprit: null, isReduced: true });
});

test.each<[string, ...Row]>([
  ["violated", "a violation", ["Inv == f[Best] < 2"]],
  ["evaluation-error", "an error in a check", [r`Inv == 1 \div (2 - f[Best]) >= 0`]],
  ["evaluation-error", "an error in an action", [r`Next == Up \/ Set(1 \div (2 - f[Best]))`]],
  ["deadlock", "a deadlock", [r`Next == f[Best] < 2 /\ Up`], "CHECK_DEADLOCK TRUE"],
])("the verdict %s is found with SYMMETRY, if all candidates give %s", async (verdict, _, definitions, config = "") => {
  expect(await searchWithAndWithout(counters(definitions, config))).toMatchObject({ verdict, culprit: null });
});

// the culprits, as the warning names them
const first = "the CHOOSE in 'First'";
const pick = "the CHOOSE in 'Pick'";

// In most rows, the states that a search with symmetry keeps show nothing wrong.
test.each<[verdict: string, culprit: string, ...Row]>([
  ["violated", first, "an invariant", ["Inv == Ahead(First)"]],
  ["holds", first, "the successors", [r`Next == Up \/ Set(f[First])`]],
  [
    "holds",
    first,
    "the action that is taken",
    [r`A == Ahead(First) /\ Set(0)`, r`B == ~Ahead(First) /\ Set(0)`, r`Next == Up \/ A \/ B`],
  ],
  ["deadlock", first, "a deadlock", [r`Next == Ahead(First) /\ (Up \/ Set(0))`], "CHECK_DEADLOCK TRUE"],
  ["evaluation-error", first, "an error", [r`Next == Up \/ Set(IF Ahead(First) THEN 0 ELSE 1 \div 0)`]],
  ["assert", first, "an assertion", [r`Next == Assert(Ahead(First), "behind") /\ Up`]],
  ["holds", first, "a constraint", ["Low == f[First] < 2"], "CONSTRAINT Low"],
  ["holds", first, "an action constraint", ["Still == f'[First] = f[First]"], "ACTION_CONSTRAINT Still"],
  ["violated", first, "an action property", ["Leads == [][Ahead(First)]_f"], "PROPERTY Leads"],
  ["holds", first, "a view", ["Seen == <<f, f[First]>>"], "VIEW Seen"],
  ["violated", first, "ENABLED", [r`Inv == ENABLED (Ahead(First) /\ Set(0))`]],
  ["violated", first, "an invariant, after a harmless choice", [r`Inv == Ahead(Best) /\ Ahead(First)`]],
  ["violated", pick, "the second of two choices", [r`Inv == f[Pick(P \ {Best})] = Max({f[p] : p \in P \ {Best}})`]],
  ["violated", first, "a constant that Init has evaluated", [r`Init == Start /\ First \in P`, "Inv == Ahead(First)"]],
  [
    "violated",
    first,
    "a lazy constant set",
    [
      r`Led == {S \in SUBSET P : First \in S}`,
      "ASSUME Cardinality(Led) = 4",
      r`Inv == \E S \in Led : \A p \in S : Ahead(p)`,
    ],
  ],
  [
    "violated",
    pick,
    "a lazy constant function",
    [r`g[n \in Nat] == IF n = 0 THEN Pick(P) ELSE g[n - 1]`, r`ASSUME g[1] \in P`, "Inv == Ahead(g[1])"],
  ],
  [
    "violated",
    pick,
    "an operator that is cached by its argument",
    [r`Init == f = Zero /\ x = P`, "Inv == Ahead(Pick(x))"],
  ],
  [
    "violated",
    first,
    "a lazy set that Next holds while an invariant enumerates it",
    [
      r`Init == x = 0 /\ \E p \in P : f = [Zero EXCEPT ![p] = 1]`,
      r`Led == {S \in SUBSET P : S = {First}}`,
      r`Step(L) == Set(1) \/ \E S \in L : \E p \in S : Set(2 + f[p])`,
      r`Next == x = 0 /\ LET held == Led IN IsFiniteSet(held) /\ Step(held)`,
      r`Inv == x # 2 /\ (x = 1 => Cardinality(Led) = 1)`,
    ],
  ],
  ["violated", pick, "a memoized formula", [r`Inv == \A q \in P : f[Pick(DOMAIN f)] >= f[q]`]],
  [
    "holds",
    "the CHOOSE in 'Next'",
    "a step that uses a LET evaluated before it",
    [r`Next == LET p == CHOOSE q \in P : TRUE IN p \in P /\ (Up \/ \E i \in {0} : Set(f[p] + i))`],
  ],
  [
    "holds",
    pick,
    "a step that first has one candidate",
    [r`Next == Up \/ (f # Zero /\ Set(f[Pick({p \in P : f[p] > 0})]))`],
  ],
  ["violated", "TLCSet", "a register of an assumption", ["ASSUME TLCSet(1, First)", "Inv == Ahead(TLCGet(1))"]],
  [
    "violated",
    "TLCSet in 'Init'",
    "a register of Init",
    [r`Init == Start /\ TLCSet(1, First)`, "Inv == Ahead(TLCGet(1))"],
  ],
  [
    "violated",
    "TLCSet",
    "a quantifier that sets a register in an assumption",
    [r`ASSUME \E p \in P : TLCSet(1, p)`, "Inv == Ahead(TLCGet(1))"],
  ],
  [
    "violated",
    "TLCSet in 'Init'",
    "a quantifier that sets a register in Init",
    [r`Init == Start /\ (\E p \in P : TLCSet(1, p)) = TRUE`, "Inv == Ahead(TLCGet(1))"],
  ],
  [
    "violated",
    "TLCSet in 'Next'",
    "a quantifier that sets a register in a step",
    [r`Next == (\E p \in P : TLCSet(1, p)) = TRUE /\ Up`, r`Inv == f = Zero \/ Ahead(TLCGet(1))`],
  ],
  [
    "violated",
    "TLCSet in 'Inv'",
    "a register that is overwritten at once",
    [r`Inv == (\E p \in P : TLCSet(1, p)) /\ Ahead(TLCGet(1)) /\ TLCSet(1, 0)`],
  ],
  ["violated", "SetToSeq in 'Inv'", "SetToSeq", ["Inv == Ahead(SetToSeq(P)[1])"]],
  ["violated", "SetToSortSeq in 'Inv'", "a sort with ties", ["Inv == Ahead(SetToSortSeq(P, LAMBDA p, q : FALSE)[1])"]],
  ["violated", "FoldSet in 'Inv'", "a fold", ["Inv == Ahead(FoldSet(LAMBDA p, s : Append(s, p), <<>>, P)[1])"]],
  ["violated", "the CHOOSE in 'Inv'", "a LET", [r`Inv == LET p == CHOOSE p \in P : TRUE IN Ahead(p)`]],
  [
    "violated",
    "the CHOOSE in 'L!Pick'",
    "a LOCAL operator of an instance",
    ["L == INSTANCE Library WITH Set <- P", "Inv == Ahead(L!Some)"],
  ],
  ["violated", first, "an override", ["Inv == Ahead(Best)"], "CONSTANT Best <- First"],
  [
    "holds",
    "the CHOOSE in 'Best'",
    "nothing, but there is a temporal property",
    ["Inv == Ahead(Best)", "Live == <>(x = 0)"],
    "PROPERTY Live",
  ],
])("%s: SYMMETRY is dropped for %s, which affects %s", async (verdict, culprit, _, definitions, config = "") => {
  expect(await searchWithAndWithout(counters(definitions, config))).toMatchObject({ verdict, culprit });
});

test("a constant that names a value is symmetric only if it is the same in all orders", async () => {
  const definitions = ["CONSTANT A", r`Init == f = Zero /\ x \in P`, "Inv == (x = First) <=> (First = A)"];
  const found = await searchWithAndWithout(counters(definitions, "CONSTANT A = a", "a, b"));
  expect(found).toMatchObject({ verdict: "violated", culprit: first });
});

// Summing over n nodes tries all n! orders. That is within the limit for six nodes, but not for seven.
test.each([
  ["a, b, c, d, e, g", null],
  ["a, b, c, d, e, g, h", pick],
])("the combinations of choices among %s are limited", async (values, culprit) => {
  const problem = counters([...sum, "Next == Set(0)", "Inv == Sum(P) = 0"], "", values);
  expect(await searchWithAndWithout(problem)).toMatchObject({ verdict: "holds", culprit });
});

test("a deep recursion whose choices all matter is not compared at each level", async () => {
  const definitions = [
    "RECURSIVE List(_)",
    r`List(S) == IF S = {} THEN <<>> ELSE LET m == CHOOSE m \in S : TRUE IN <<m>> \o List(S \ {m})`,
    r`Next == Set(Len(List((1..20) \X P)))`,
  ];
  expect(await searchWithAndWithout(counters(definitions, ""))).toMatchObject({ verdict: "holds", culprit: null });
});

test.each<readonly [string, readonly string[], readonly string[]]>([
  ["an action", [r`Next == PrintT(1) /\ f[Best] = 0 /\ Set(0)`], ["1"]],
  // it is evaluated once in each search, and so cannot be compared
  ["a constant", ["Once == Print(1, First)", r`Next == Once \in P /\ Set(0)`], ["1  a", "1  a"]],
  // NOTE(twins) cannot help an invariant, so there is only one restart
  ["an assumption", ["ASSUME PrintT(1)", "Inv == Ahead(First)"], ["1", "1"]],
])("comparing candidates repeats no output of %s", async (_, definitions, expected) => {
  const printed: string[] = [];
  await explore(counters(definitions, ""), plainOptions, { ...silentReporter, note: (text) => printed.push(text) });
  expect(printed).toEqual(expected);
});

/** A model of four logs, in which `best` can be set to the expression `adopted`. */
const election = (adopted: string): Model =>
  modelOfLines(
    [
      "CONSTANT Node VARIABLES log, best",
      r`Init == log = [n \in Node |-> 0] /\ best = 0`,
      r`Longest == CHOOSE n \in Node : \A m \in Node : log[n] >= log[m]`,
      r`Write(n) == log[n] < 5 /\ log' = [log EXCEPT ![n] = @ + 1] /\ UNCHANGED best`,
      r`Next == (best' = (${adopted}) /\ UNCHANGED log) \/ \E n \in Node : Write(n)`,
      "Same == Permutations(Node)",
    ],
    `CONSTANT ${nodes(4)} INIT Init NEXT Next SYMMETRY Same`,
  );

test.each([1, 2, 8])("%i threads give TLC's counts, or drop SYMMETRY late in the search", async (workers) => {
  const options = { workers, eagerThreads: true };
  const kept = await exploreModel(election("log[Longest]"), options);
  expect(kept.stats).toMatchObject({ generated: 2647, distinct: 630 });
  const late = r`IF \A n \in Node : log[n] > 3 THEN log[CHOOSE n \in Node : TRUE] ELSE log[Longest]`;
  const dropped = await exploreModel(election(late), options);
  expect(dropped.warnings.map(({ code }) => code)).toContain("W607");
  expect(dropped.stats.distinct).toBeGreaterThan(6000);
});
