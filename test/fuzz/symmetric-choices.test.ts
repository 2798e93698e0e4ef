// CHOOSE can distinguish symmetric model values, which makes SYMMETRY unsound. The search must keep the reduction where
// a choice is harmless, and drop it otherwise. Each random spec is searched with and without SYMMETRY. Its variables
// are a count f for each node in P, a node `turn`, and a bit x.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Problem } from "../../src/core/ir/ir.ts";
import { equalValues, makeSet, makeTuple, printValue, type Value } from "../../src/core/value/index.ts";
import { explore } from "../../src/engines/bfs/explore.ts";
import { permute, symmetryGroup } from "../../src/engines/shared/symmetry/symmetry.ts";
import { createEvaluator } from "../../src/semantics/evaluator/index.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import { plainOptions } from "../engines/bfs/plain-options.ts";
import { searchWithAndWithout, searchWithDetection } from "../soundness/search-with-and-without.ts";
import { compiledSearch, expectSameSearch } from "../engines/bfs/compiled/same-search.ts";
import { problemOf } from "./problem-of.ts";
import { isLong } from "../long-checks.ts";

const runs = isLong ? 4000 : 50;
const r = String.raw;

type Text = fc.Arbitrary<string>;

/** Joins a template whose holes are generators. */
const text = (parts: TemplateStringsArray, ...holes: Text[]): Text =>
  fc.tuple(...holes).map((filled) => r(parts, ...filled));

/** Definitions that go through each cache of the evaluator, and each operator that chooses. */
const definitions = r`
Pick(S) == CHOOSE p \in S : TRUE
First == Pick(P)
Top(S) == {p \in S : \A q \in S : f[q] <= f[p]}
Best == CHOOSE p \in P : \A q \in P : f[q] <= f[p]
Led == {S \in SUBSET P : First \in S /\ Cardinality(S) = 1}
Lazy[n \in Nat] == IF n = 0 THEN Pick(P) ELSE Lazy[n - 1]
Rank == CHOOSE g \in [P -> 1..3] : \A p, q \in P : p # q => g[p] # g[q]
RECURSIVE Sum(_), Weighted(_)
Sum(S) == IF S = {} THEN 0 ELSE f[Pick(S)] + Sum(S \ {Pick(S)})
Weighted(S) == IF S = {} THEN 0 ELSE LET p == CHOOSE p \in S : TRUE IN f[p] + 2 * Weighted(S \ {p})
Pairs(S) == {[node |-> p, count |-> f[p]] : p \in S}`;

/**
 * A grammar of expressions that never fail, over sets that are never empty. All nodes of a `tied` set have the same
 * count, so a choice among them is often harmless.
 */
const { node, number, truth } = fc.letrec<Record<"tied" | "set" | "node" | "number" | "truth", string>>((tie) => {
  const depth = { maxDepth: 3, depthIdentifier: "expression" };
  const tied = fc.oneof(
    depth,
    fc.constantFrom("Top(P)", "{turn}", "{Best}"),
    text`{q \in P : f[q] = f[${tie("node")}]}`,
  );
  const set = fc.oneof(
    depth,
    fc.constantFrom("P", "DOMAIN f", "UNION Led"),
    tie("tied"),
    tie("tied"),
    text`(P \ {${tie("node")}})`,
  );
  const from = fc.oneof({ arbitrary: tie("tied"), weight: 4 }, { arbitrary: tie("set"), weight: 1 });
  return {
    tied: tied.map(renamed),
    set,
    node: fc.oneof(
      depth,
      fc.constantFrom("turn", "Best", "Best", "Best", "First", "Lazy[1]"),
      text`Pick(${from})`,
      text`SetToSeq(${from})[1]`,
      // the condition fails for the later pairs, which no order reaches
      text`(CHOOSE q \in (1..2) \X ${from} : \E qq \in P : <<f[qq] = f[q[2]]>>[q[1]])[2]`.map(renamed),
      text`(CHOOSE q \in Pairs(${from}) : TRUE).node`.map(renamed),
      text`FoldSet(LAMBDA q, qq : q, turn, ${from})`.map(renamed),
    ),
    number: fc.oneof(
      depth,
      fc.constantFrom("0", "1", "2", "x", "f[Best]"),
      text`f[${tie("node")}]`,
      text`f[${tie("node")}]`,
      text`Sum(${tie("set")})`,
      text`Weighted(${from})`,
      text`Cardinality(${tie("set")})`,
      text`(Rank[${tie("node")}] \div 3)`,
      text`(LET q == CHOOSE qq \in ${from} : TRUE IN f[q] + ${tie("number")})`.map(renamed),
      text`(IF ${tie("truth")} THEN ${tie("number")} ELSE 1)`,
    ),
    truth: fc.oneof(
      depth,
      text`(${tie("number")} ${fc.constantFrom("<", "<=", "#", ">=")} ${tie("number")})`,
      text`(${tie("number")} <= ${tie("number")})`,
      text`(${tie("node")} \in ${tie("set")})`,
      text`(\E q \in ${tie("set")} : f[q] >= ${tie("number")})`.map(renamed),
      text`(${tie("truth")} \/ ${tie("truth")})`,
    ),
  };
});

/** Gives the bound variables q and qq names that no inner expression has, since TLA+ forbids shadowing. */
function renamed(expression: string): string {
  return expression.replace(/\bqq?\b/g, (name) => `${name}${expression.length}`);
}

const idle = r`UNCHANGED <<f, turn, x>>`;
/** The parts of a spec without any choice. Each `part` below replaces some of them. */
const plain = { init: r`turn \in P`, guard: "TRUE", action: idle, assumption: "TRUE", check: "TRUE", section: "" };

const part = fc.oneof<fc.Arbitrary<Partial<typeof plain>>[]>(
  fc.record({ init: fc.constantFrom("turn = First", "turn = Best", r`turn \in P \ {Lazy[1]}`) }),
  fc.record({ assumption: fc.constantFrom("Cardinality(Led) = 1", r`Lazy[1] \in P`, r`Rank[First] > 0`) }),
  fc.record({ guard: truth }),
  fc.record({ action: text`x' = ${number} % 2 /\ UNCHANGED <<f, turn>>` }),
  fc.record({
    action: text`LET n == ${node} IN n \in P /\ \E i \in 0..1 : x' = (f[n] * i) % 2 /\ UNCHANGED <<f, turn>>`,
  }),
  fc.record({ action: text`turn' = ${node} /\ UNCHANGED <<f, x>>` }),
  fc.record({ action: text`x' = 1 \div (IF Sum(P) < 3 \/ ${truth} THEN 1 ELSE 0) /\ UNCHANGED <<f, turn>>` }),
  fc.record({ check: text`Sum(P) < 2 \/ ${truth}`, section: fc.constantFrom("INVARIANT", "CONSTRAINT") }),
  fc.record({ check: text`ENABLED (${truth} /\ Next)`, section: fc.constant("INVARIANT") }),
  fc.record({ check: text`(${number})' >= ${number}`, section: fc.constant("ACTION_CONSTRAINT") }),
  fc.record({ check: text`[][(${number})' >= ${number}]_f`, section: fc.constant("PROPERTY") }),
  fc.record({ check: text`<<f, turn, x, ${number}>>`, section: fc.constant("VIEW") }),
);

/** The full group, and one with two orbits of nodes. */
const group = fc.constantFrom("Permutations(P)", "Permutations(P)", r`Permutations(P \ {Fixed})`);

function modelOf(parts: Partial<typeof plain>, symmetry: string): { spec: string; config: string } {
  const { init, guard, action, assumption, check, section } = { ...plain, ...parts };
  const spec = r`---- MODULE Spec ----
EXTENDS Integers, Sequences, FiniteSets, TLC, SequencesExt, FiniteSetsExt
CONSTANTS P, Fixed
VARIABLES f, turn, x
${definitions}
ASSUME ${assumption}
Init == f = [p \in P |-> 0] /\ x = 0 /\ ${init}
Up == \E p \in P : ${guard} /\ f[p] < 2 /\ f' = [f EXCEPT ![p] = @ + 1] /\ turn' = p /\ x' = x
Next == Up \/ (${action})
Check == ${check}
Group == ${symmetry}
====`;
  const checked = section === "" ? "" : `${section} Check`;
  const config = `CONSTANTS P = {a, b, c} Fixed = c INIT Init NEXT Next SYMMETRY Group ${checked}`;
  return { spec, config };
}

test("SYMMETRY changes no verdict of specs with CHOOSE, and loses no orbit", async () => {
  const seen = new Set<string>();
  await fc.assert(
    fc.property(part, part, group, async (one, other, symmetry) => {
      const { spec, config } = modelOf({ ...one, ...other }, symmetry);
      const { verdict, culprit } = await searchWithAndWithout(problemOf(spec, config), `${spec}\n${config}`);
      await expectSameSearch(problemOf(spec, config), {}, `${spec}\n${config}`);
      seen.add(`${verdict === "holds" ? "holds" : "fails"}, ${culprit === null ? "kept" : "dropped"}`);
    }),
    { numRuns: runs },
  );
  expect([...seen]).toEqual(expect.arrayContaining(["holds, kept", "holds, dropped"]));
});

/** Sets of identifiers, which a state tells apart never, rarely or often; see NOTE(twins). */
const pool = fc.oneof(
  { arbitrary: fc.constantFrom("Unused", r`(Unused \ {turn})`), weight: 3 },
  fc.constantFrom("Free", r`(Free \ {turn})`, r`(Free \ Range(log))`, r`(Free \ Owners)`, r`(P \ Free)`, "P"),
);

/** Chooses from the nonempty set S, through each operator and cache. */
const chosen = fc.constantFrom(
  "Pick(S)",
  r`CHOOSE p \in P : p \in S`,
  r`CHOOSE p \in P : <<p \in S>>[IF p = turn /\ p \notin S THEN 2 ELSE 1]`,
  r`LET p == CHOOSE q \in S : TRUE IN <<p, x>>[1]`,
  r`(CHOOSE q \in {[id |-> p] : p \in S} : TRUE).id`,
  r`Pick(CHOOSE T \in SUBSET S : Cardinality(T) = Min({2, Cardinality(S)}))`,
  "SetToSeq(S)[Cardinality(S)]",
  r`IF First \in S THEN First ELSE Pick(S)`,
  r`IF Lazy[1] \in S /\ x = 0 THEN Lazy[1] ELSE Pick(S)`,
);

/** The rest of an action that has taken the identifier i. Some compare it with another value. */
const use = fc.constantFrom(
  r`UNCHANGED <<turn, log, owner, x>>`,
  r`turn' = i /\ UNCHANGED <<log, owner, x>>`,
  r`log' = <<i>> /\ UNCHANGED <<turn, owner, x>>`,
  r`turn' \in P /\ UNCHANGED <<log, owner, x>>`,
  r`\E j \in P : owner' = {<<j, i>>} /\ UNCHANGED <<turn, log, x>>`,
  r`x' = (IF i = turn \/ i \in Range(log) \/ i \in Owners THEN 1 ELSE x) /\ UNCHANGED <<turn, log, owner>>`,
  r`\E j \in P : j # i /\ turn' = j /\ x' = f[Pick({i, j})] /\ UNCHANGED <<log, owner>>`,
  r`Assert(log # <<i>> \/ turn = i, "reused") /\ UNCHANGED <<turn, log, owner, x>>`,
  r`i # turn /\ i \notin Owners /\ UNCHANGED <<turn, log, owner, x>>`,
);

/** A step that remembers an identifier, so that a free one need not be unused. */
const mark = fc.constantFrom(
  "FALSE",
  r`turn' = i /\ UNCHANGED <<log, owner>>`,
  r`log' = <<i>> /\ UNCHANGED <<turn, owner>>`,
  r`\E j \in P : owner' = {<<i, j>>} /\ UNCHANGED <<turn, log>>`,
  r`turn' = Take(P) /\ UNCHANGED <<log, owner>>`,
);

const stepTests = [
  r`turn \notin Taken`,
  r`Taken \cap Range(log) = {}`,
  r`Taken \cap Owners = {}`,
  r`turn = None \/ turn' = turn`,
  r`Taken # {} => First \in Taken \/ First \notin Free`,
  r`Taken # {} => Taken = {Pick(Free)}`,
];
const stateTests = ["x = 0", r`turn \notin Owners`, "f[First] >= f[Pick(P)]", "f[First] >= x", r`Free # {}`];
const poolCheck = fc.oneof(
  fc.constant(["TRUE", ""]),
  fc.tuple(fc.constantFrom(...stateTests, "ENABLED Allocate"), fc.constantFrom("INVARIANT", "CONSTRAINT")),
  fc.tuple(fc.constantFrom(...stepTests), fc.constant("ACTION_CONSTRAINT")),
  fc.tuple(text`[][${fc.constantFrom(...stepTests)}]_vars`, fc.constant("PROPERTY")),
  fc.tuple(fc.constantFrom("<<vars, f[First]>>", "<<vars, Cardinality(Free)>>"), fc.constant("VIEW")),
);

/** The last group has no swap. */
const poolGroup = fc.oneof(
  { arbitrary: group, weight: 5 },
  fc.constant(r`{g \in Permutations(P) : \A p \in P : g[p] # p}`),
);

const poolSpec = text`---- MODULE Spec ----
EXTENDS Integers, Sequences, FiniteSets, TLC, SequencesExt, FiniteSetsExt, Functions
CONSTANTS P, Fixed, None
VARIABLES f, turn, log, owner, x
vars == <<f, turn, log, owner, x>>
Pick(S) == CHOOSE p \in S : TRUE
First == Pick(P)
Lazy[n \in Nat] == IF n = 0 THEN Pick(P) ELSE Lazy[n - 1]
Free == {p \in P : f[p] = 0}
Owners == {pair[1] : pair \in owner}
Unused == {p \in Free \ (Range(log) \union Owners) : p # turn /\ \A pair \in owner : pair[2] # p}
Taken == {p \in Free : f'[p] = 1}
Take(S) == ${chosen}
Init == f = [p \in P |-> 0] /\ turn = None /\ log = <<>> /\ owner = {} /\ x = 0
Allocate == LET S == ${pool} IN S # {} /\ LET i == Take(S) IN f' = [f EXCEPT ![i] = 1] /\ (${use})
Release == \E i \in P \ Free : f' = [f EXCEPT ![i] = 0] /\ UNCHANGED <<turn, log, owner, x>>
Mark == \E i \in ${fc.constantFrom("P", r`P \ Free`)} : (${mark}) /\ UNCHANGED <<f, x>>
Next == Allocate \/ Mark \/ ${fc.constantFrom("Release", "Release", "Release", r`(Free = {} /\ Release)`)}
Group == ${poolGroup}`;

/** Expects the claim of NOTE(twins) for each explored state: the steps from each of its images are its own steps, under
 *  one permutation. A search alone rarely shows a fault, since other steps reach the same orbits. */
async function expectSymmetricSteps(problem: Problem, message: string): Promise<void> {
  const states: (readonly Value[])[] = [];
  await explore(problem, { ...plainOptions, onState: (state) => void states.push([...state]) }, silentReporter);
  const evaluator = createEvaluator(problem.program);
  const permutations = [new Map(), ...symmetryGroup(problem).elements];
  const stepsFrom = (state: readonly Value[]): Value => {
    const successors = problem.next === null ? [] : evaluator.successors(problem.next, state);
    const steps = successors.map(({ values, action }) => makeTuple([action.name, ...values]));
    return makeTuple([...state, makeSet(steps)]);
  };
  for (const state of states) {
    const own = stepsFrom(state);
    const images = permutations.map((p) => permute(own, p));
    for (const p of permutations) {
      const steps = stepsFrom(state.map((value) => permute(value, p)));
      if (!images.some((image) => equalValues(image, steps))) expect.fail(`${message}\n${printValue(steps)}`);
    }
  }
}

test("SYMMETRY changes no verdict of specs that take fresh identifiers, and loses no orbit", async () => {
  const seen = new Set<string>();
  await fc.assert(
    fc.property(poolSpec, poolCheck, fc.boolean(), async (start, [check, section], checksDeadlock) => {
      const spec = `${start}\nCheck == ${check}\n====`;
      const config = `CONSTANTS P = {a, b, c} Fixed = c None = None INIT Init NEXT Next SYMMETRY Group
CHECK_DEADLOCK ${checksDeadlock ? "TRUE" : "FALSE"} ${section === "" ? "" : `${section} Check`}`;
      const message = `${spec}\n${config}`;
      const { verdict, culprit } = await searchWithAndWithout(problemOf(spec, config), message);
      if (verdict === "holds" && culprit === null) await expectSymmetricSteps(problemOf(spec, config), message);
      // the cross-check of every state would find the asymmetries for the circuit
      await expectSameSearch(problemOf(spec, config), {}, message, { "compiled.crossCheck.oneIn": 1000 });
      seen.add(`${verdict === "holds" ? "holds" : "fails"}, ${culprit === null ? "kept" : "dropped"}`);
    }),
    { numRuns: runs },
  );
  expect([...seen]).toEqual(expect.arrayContaining(["holds, kept", "holds, dropped"]));
});

/** A value for the node n, whose kind may depend on its count. */
const entry = fc
  .array(fc.constantFrom("0", "1", "0", "1", '"s"', "{}", "n"), { minLength: 3, maxLength: 3 })
  .map((values) => `<<${values.join(", ")}>>[f[n] + 1]`);

/** Formulas that may fail for one node, unless an earlier node decides them. */
const partial = fc.oneof(
  text`(${fc.constantFrom(r`\A`, r`\E`)} n \in P : ${entry} = 1)`,
  text`(\A n \in P : ${entry} = 1 \/ x = 1)`,
  text`(ENABLED \E n \in P : ${entry} = 1 /\ x' = 0)`,
  text`([n \in P |-> ${entry}] ${fc.constantFrom(r`= [n \in P |-> 1]`, r`\in [P -> {1}]`, r`\in {f}`)})`,
  text`({<<n, ${entry}>> : n \in P} ${fc.constantFrom("=", r`\subseteq`)} P \X {1})`,
  text`(P \subseteq {n \in P \union Nat : ${entry} = 1})`,
);

// Few states evaluate the formula, so that an error is less likely to occur in a representative too.
const guarded = text`({f[n] : n \in P} = ${fc.constantFrom("{0, 1}", "{0, 2}", "{1, 2}", "0..2")} /\ ${partial})`;
const failing = fc.oneof<fc.Arbitrary<Partial<typeof plain>>[]>(
  fc.record({ action: text`(${guarded} \/ TRUE) /\ UNCHANGED <<f, turn, x>>` }),
  fc.record({ check: text`${guarded} \/ TRUE`, section: fc.constantFrom("INVARIANT", "CONSTRAINT") }),
);

test("a detected symmetry changes no verdict, and hides no evaluation error", async () => {
  const seen = new Set<string>();
  await fc.assert(
    fc.property(fc.oneof(part, failing), async (parts) => {
      const { spec, config } = modelOf(parts, "{}");
      const outcome = await searchWithDetection(problemOf(spec, config), `${spec}\n${config}`);
      seen.add(outcome);
      // without the cross-check of every state, which would find the hidden errors for the circuit
      const problem = { ...problemOf(spec, config), symmetry: null };
      const { findings } = await compiledSearch(
        problem,
        { detectsSymmetry: "eager" },
        { "compiled.crossCheck.oneIn": 1000 },
      );
      expect(findings.length === 0, `${spec}\n${config}`).toBe(outcome.startsWith("holds"));
    }),
    { numRuns: 2 * runs },
  );
  expect([...seen]).toEqual(expect.arrayContaining(["holds", "holds under 6", "evaluation-error"]));
});
