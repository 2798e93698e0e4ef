// SYMMETRY with a CHOOSE among values that the state does not tell apart; see NOTE(twins).
import { expect, test } from "vitest";
import type { Problem } from "../../src/core/ir/ir.ts";
import { explore as exploreModel } from "../commands/portfolio/alone.ts";
import { compiledSearch, expectSameSearch } from "../engines/bfs/compiled/same-search.ts";
import { problemOf } from "../fuzz/problem-of.ts";
import { withTuning } from "../override-tuning.ts";
import { modelOfLines, nodes } from "./model-of-lines.ts";
import { searchWithAndWithout, searchWithDetection } from "./search-with-and-without.ts";

const r = String.raw;

const allocator = r`---- MODULE Allocator ----
CONSTANT All
VARIABLE used
LOCAL Pick(S) == CHOOSE s \in S : TRUE
Fresh == Pick(All \ used)
====`;

/** Builds a pool of identifiers, which `New` takes. `last` starts without one. */
function pool(definitions: readonly string[], config = ""): Problem {
  const defined = (name: string): boolean => definitions.some((line) => line.startsWith(`${name} ==`));
  const text = r`---- MODULE Case ----
EXTENDS Integers, Sequences, FiniteSets, TLC, TLCExt, SequencesExt
CONSTANTS Id, None
VARIABLES busy, last
Free == Id \ busy
Fresh == CHOOSE i \in Free : TRUE
First == CHOOSE i \in Id : TRUE
Take(i) == busy' = busy \union {i} /\ last' = last
Release == \E i \in busy : busy' = busy \ {i} /\ last' = last
Remember == \E i \in busy : last' = i /\ busy' = busy
Init == busy = {} /\ last = None
Sym == Permutations(Id)
${definitions.join("\n")}
${defined("New") ? "" : r`New == Free # {} /\ Take(Fresh)`}
Next == New \/ Release
====`;
  const sections = `CONSTANTS Id = {a, b, c, d} None = None SYMMETRY Sym INIT Init NEXT Next ${config}`;
  return problemOf(text, sections, {}, { "Allocator.tla": allocator });
}

type Row = [name: string, definitions: readonly string[], config?: string];

test.each<Row>([
  ["a definition", []],
  ["a condition", [r`New == Free # {} /\ Take(CHOOSE i \in Id : i \notin busy)`]],
  [
    "a condition that might fail",
    [r`New == Free # {} /\ Take(CHOOSE i \in Free : <<TRUE>>[1 + Cardinality(busy) \div 4])`],
  ],
  ["a LET", [r`New == Free # {} /\ LET i == CHOOSE j \in Free : TRUE IN Take(i)`]],
  ["a LET in a value", [r`New == Free # {} /\ Take(LET i == CHOOSE j \in Free : TRUE IN <<i>>[1])`]],
  ["a parameter", [r`Pick(S) == CHOOSE s \in S : TRUE`, r`New == \E i \in Free : Take(Pick({i, Fresh}))`]],
  ["an instance", [r`A == INSTANCE Allocator WITH All <- Id, used <- busy`, r`New == Free # {} /\ Take(A!Fresh)`]],
  ["an override", [r`New == Free # {} /\ Take(First)`], "CONSTANT First <- Fresh"],
  [
    "an action under an action property",
    [r`Grows == [][Cardinality(busy') # Cardinality(busy)]_busy`],
    "PROPERTY Grows",
  ],
  ["an action under a constraint", ["Few == Cardinality(busy) < 3"], "CONSTRAINT Few"],
])("SYMMETRY is kept, and no state traps, if a fresh identifier comes from %s", async (_, definitions, config = "") => {
  const problem = pool(definitions, config);
  expect(await searchWithAndWithout(problem)).toEqual({ verdict: "holds", culprit: null, isReduced: true });
  const { stats } = await compiledSearch(problem);
  expect(stats.compiledStates).toBe(stats.distinct);
});

test.each<[verdict: string, ...Row]>([
  [
    "holds",
    "two identifiers at once",
    [r`New == busy = {} /\ last' = last /\ busy' = CHOOSE S \in SUBSET Id : Cardinality(S) = 2`],
  ],
  ["holds", "SetToSeq", [r`New == Free # {} /\ SetToSeq(Free)[1] = Fresh /\ Take(Fresh)`]],
  ["violated", "an invariant", ["Some == Free # {}"], "INVARIANT Some"],
  ["violated", "an action property", [r`Few == [][Cardinality(busy') < 3]_busy`], "PROPERTY Few"],
])("%s: SYMMETRY is kept with %s", async (verdict, _, definitions, config = "") => {
  expect(await searchWithAndWithout(pool(definitions, config))).toMatchObject({ verdict, culprit: null });
  await expectSameSearch(pool(definitions, config));
});

test("a choice that only the first step makes traps no later state", async () => {
  const pair = r`Pair == CHOOSE S \in SUBSET Id : Cardinality(S) = 2`;
  const step = r`New == IF last = None THEN last' = Id /\ busy' = Pair ELSE \E i \in Free : Take(i)`;
  const { stats } = await compiledSearch(pool([pair, step]));
  expect([stats.distinct, stats.compiledStates]).toEqual([6, 5]);
});

const remembering = r`New == Remember \/ (Free # {} /\ Take(Fresh))`;

test.each<[culprit: string, ...Row]>([
  ["Fresh", "another variable remembers a free identifier", [remembering]],
  [
    "Fresh",
    "a variable that the VIEW hides does",
    [remembering, r`Seen == <<busy, last = None, last \in busy>>`],
    "VIEW Seen",
  ],
  ["First", "only the first state has no used identifier", [r`New == Take(First)`]],
  ["First", "the successors have one orbit, but the steps do not", [r`New == last' = First /\ busy' = busy`]],
  [
    "Fresh",
    "the group has no swap",
    [r`Ring == {CHOOSE g \in Permutations(Id) : \A i \in Id : g[g[i]] # i}`],
    "CONSTANT Sym <- Ring",
  ],
  [
    "Fresh",
    "an action property names the choice",
    [r`Takes == [][busy' \subseteq busy \/ Fresh \in busy']_busy`],
    "PROPERTY Takes",
  ],
  [
    "New",
    "its condition fails only in another order",
    [r`New == last' = last /\ busy' = {CHOOSE i \in Id : <<TRUE>>[IF busy \subseteq {i} THEN 1 ELSE 2]}`],
  ],
  ["Fresh", "the pool may be empty", ["New == Take(Fresh)"]],
  [
    "Fresh",
    "a quantifier fails only in a renaming of the explored state",
    [r`Busy == Cardinality(busy) > 1 => \E i \in Id : <<TRUE>>[IF i \in busy THEN 1 ELSE 2]`],
    "INVARIANT Busy",
  ],
  ["Fresh", "the spec reads its path", [r`New == Free # {} /\ Len(Trace) < 4 /\ Take(Fresh)`]],
  ["Fresh", "the step writes a register", [r`New == Free # {} /\ TLCSet(1, Fresh = None) /\ Take(Fresh)`]],
  ["Fresh", "there is a temporal property", [r`Live == <>(last = None)`], "PROPERTY Live"],
])("SYMMETRY is dropped for the CHOOSE in %s if %s", async (name, _, definitions, config = "") => {
  const problem = pool(definitions, config);
  const { warnings } = await compiledSearch(problem, {}, { "compiled.crossCheck.oneIn": 1000 });
  expect(warnings.map(({ code }) => code)).toContain("W607");
  expect(await searchWithAndWithout(problem)).toMatchObject({ culprit: `the CHOOSE in '${name}'` });
});

test.each([
  ["First", "Init", "violated"],
  ["None", null, "holds"],
  [r`IF Cardinality({i \in Id : i # First}) = 0 THEN First ELSE None`, null, "holds"],
])("a VIEW that hides last = %s in Init drops SYMMETRY for %s", async (start, culprit, verdict) => {
  const definitions = [
    `Start == busy = {} /\\ last = ${start}`,
    r`New == \E i \in Free : Take(i)`,
    r`Leads == busy = {} \/ last \in busy \/ last = None`,
    "Seen == busy",
  ];
  const problem = pool(definitions, "CONSTANT Init <- Start VIEW Seen INVARIANT Leads");
  expect(await searchWithAndWithout(problem)).toMatchObject({ culprit, verdict });
});

/** A token leaves its first holder for good, so `holder` determines `moved` in the reachable states. */
test.each([
  ["holder = First", "Init"],
  [r`holder = First /\ PrintT(holder)`, "Init"],
  [r`(\E i \in Id : TLCSet(1, i)) = TRUE /\ holder = TLCGet(1) /\ TLCSet(1, 0)`, "Init perhaps"],
  [r`holder = First /\ \A n \in 1..1000000 : n > 0 /\ ~moved`, "Init perhaps"],
])("a VIEW that is valid only for the reachable states drops SYMMETRY: %s", async (start, culprit) => {
  const text = r`---- MODULE Token ----
EXTENDS Integers, TLC
CONSTANT Id
VARIABLES holder, moved
First == CHOOSE i \in Id : TRUE
Init == moved = FALSE /\ ${start}
Next == IF moved THEN UNCHANGED <<holder, moved>> ELSE holder' \in Id \ {holder} /\ moved' = TRUE
Stays == ~moved
Seen == holder
Sym == Permutations(Id)
====`;
  const problem = problemOf(text, "CONSTANT Id = {a, b} SYMMETRY Sym INIT Init NEXT Next VIEW Seen INVARIANT Stays");
  const found = await withTuning({ "symmetry.initialStates.seconds": 0.01 }, () => searchWithAndWithout(problem));
  expect(found).toMatchObject({ verdict: "violated", culprit });
});

/** Identifiers that are logged in the order of their use, so that no renaming of a state is reachable. */
function logged(ids: string, phases: number, config = ""): Problem {
  const text = r`---- MODULE Logged ----
EXTENDS Integers, Sequences, TLC
CONSTANT Id
VARIABLES log, phase
Free == {i \in Id : phase[i] = 0}
Init == log = <<>> /\ phase = [i \in Id |-> 0]
New == Free # {} /\ LET i == CHOOSE j \in Free : TRUE IN log' = Append(log, i) /\ phase' = [phase EXCEPT ![i] = 1]
Next == New \/ \E i \in Id \ Free : phase' = [phase EXCEPT ![i] = 1 + (@ % ${phases})] /\ log' = log
InOrder == Len(log) = 2 => phase[log[1]] >= phase[log[2]]
Seen == phase
Sym == Permutations(Id)
====`;
  return problemOf(text, `CONSTANT Id = {${ids}} SYMMETRY Sym INIT Init NEXT Next ${config}`);
}

test("a VIEW that loses nothing without SYMMETRY hides no violation with it", async () => {
  const found = await searchWithAndWithout(logged("a, b", 2, "VIEW Seen INVARIANT InOrder"));
  expect(found).toMatchObject({ verdict: "violated", culprit: "the CHOOSE in 'New'" });
});

/** Enough for some hundred states. */
const shortProbe = { "symmetry.twins.seconds": 0.005 };

test.each([
  [2, null],
  [14, "the CHOOSE in 'New'"],
])("a group that saves no state is kept only in a short search: %i phases", async (phases, culprit) => {
  const found = await withTuning(shortProbe, () => searchWithAndWithout(logged("a, b, c", phases)));
  expect(found).toEqual({ verdict: "holds", culprit, isReduced: false });
});

test.each([
  [r`CHOOSE n \in Free : TRUE`, false],
  [r`LET m == CHOOSE n \in Free : TRUE IN <<m>>[1]`, false],
  ["SetToSeq(Free)[1]", true],
  [r`(CHOOSE pair \in Free \X {0} : TRUE)[1]`, true],
])("a small group is dropped if its states would trap: %s", async (fresh, isDropped) => {
  const text = r`---- MODULE Counted ----
EXTENDS Integers, TLC, SequencesExt
CONSTANT Id
VARIABLES phase, count
Free == {n \in Id : phase[n] = 0}
Init == phase = [n \in Id |-> 0] /\ count = 0
Start == phase' = [phase EXCEPT ![${fresh}] = 1] /\ count' = (count + 1) % 100
Step == \E n \in Id \ Free : phase' = [phase EXCEPT ![n] = (@ + 1) % 3] /\ count' = count
Next == (Free # {} /\ Start) \/ Step
Sym == Permutations(Id)
====`;
  const problem = problemOf(text, "CONSTANT Id = {a, b, c} SYMMETRY Sym INIT Init NEXT Next");
  const found = await withTuning(shortProbe, () => searchWithAndWithout(problem));
  expect(found).toMatchObject({ verdict: "holds", isReduced: !isDropped });
});

test("a symmetry is not detected among fresh identifiers", async () => {
  expect(await searchWithDetection(pool([]))).toBe("holds");
});

test.each([1, 3])("%i threads give the number of orbits", async (workers) => {
  const model = modelOfLines(
    [
      "CONSTANT Node VARIABLE phase",
      r`Init == phase = [n \in Node |-> 0]`,
      r`Free == {n \in Node : phase[n] = 0}`,
      r`Start == Free # {} /\ phase' = [phase EXCEPT ![CHOOSE n \in Free : TRUE] = 1]`,
      r`Next == Start \/ \E n \in Node \ Free : phase' = [phase EXCEPT ![n] = (@ + 1) % 4]`,
      "Same == Permutations(Node)",
    ],
    `CONSTANT ${nodes(6)} INIT Init NEXT Next SYMMETRY Same`,
  );
  const { stats } = await exploreModel(model, { workers, eagerThreads: true });
  expect(stats.distinct).toBe(84);
});
