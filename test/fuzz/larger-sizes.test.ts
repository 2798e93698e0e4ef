// Tests the soundness of parameterized verification. If the first-order encoding proves an invariant of a random spec
// inductive for any number of nodes, the ordinary induction check must confirm that at each small size.
import * as fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { Budget } from "../../src/runtime/index.ts";
import { holdForAll } from "../../src/proofs/sizes/hold-for-all.ts";
import { checkInductive } from "../../src/proofs/induction/check-inductive.ts";
import { silentReporter } from "../../src/semantics/verdict/report.ts";
import type { NamedExpr, Problem } from "../../src/core/ir/ir.ts";
import { checksOf } from "../../src/core/ir/checks-of.ts";
import { createEvaluator } from "../../src/semantics/evaluator/index.ts";
import { quantifiedSolver } from "../../src/solver/index.ts";
import { freeSets } from "../../encodings/first-order/free-sets.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { induct, memoryHost } from "../../src/index.ts";
import type { AnySize } from "../../src/semantics/verdict/verdict.ts";
import { problemOf } from "./problem-of.ts";
import { isLong } from "../long-checks.ts";

const runs = isLong ? 2000 : 24;
/** The largest number of nodes that is checked. */
const maxNodes = 4;

const solver = await quantifiedSolver(new AbortController().signal);
afterAll(() => solver.dispose());

const pick = (...texts: readonly string[]): fc.Arbitrary<string> => fc.constantFrom(...texts);
/** Picks the first text more than half of the time. */
const mostly = (first: string, ...others: readonly string[]): fc.Arbitrary<string> =>
  fc.oneof(pick(first), pick(first, ...others));
/** Replaces `$X` and `$Y` in a template by random names. */
const filled = (template: fc.Arbitrary<string>, names: readonly string[]): fc.Arbitrary<string> =>
  fc
    .tuple(template, fc.array(fc.constantFrom(...names), { minLength: 2, maxLength: 2 }))
    .map(([text, chosen]) => text.replaceAll("$X", chosen[0]).replaceAll("$Y", chosen[1]));

/**
 * Generates predicates over the nodes in `names`, nested up to `depth`. The variables are a set of nodes a, a relation
 * m, functions f, g and v to bits, sets of nodes and values, an optional node o, and a set of records s.
 */
function predicate(names: readonly string[], depth: number): fc.Arbitrary<string> {
  const atom = filled(
    pick(
      "$X \\in a",
      "<<$X, $Y>> \\in m",
      "f[$X] = 1",
      "f[$X] = f[$Y]",
      "$X \\in g[$Y]",
      "$X = $Y",
      "o = $X",
      "o = None",
      "a = {}",
      "g[$X] \\subseteq a",
      "g[$X] = g[$Y]",
      "v[$X] = v[$Y]",
      "v[$X] = None",
      "{$X, $Y} \\subseteq a",
      "a \\intersect g[$X] = {}",
      "[n |-> $X, k |-> f[$Y]] \\in s",
      "(\\E r \\in s : r = [k |-> f[$Y], n |-> $X])",
      "a \\subseteq g[$X]",
      "{e \\in a : f[e] = 1} = {}",
      "DOMAIN f = a",
      "Cardinality(a) <= 1",
      "Cardinality(g[$X]) # 1",
      "Cardinality({e \\in a : e \\in g[$X]}) > 1",
      "$X \\in UNION {g[$Y]}",
      "(\\E Q \\in Majority : Q \\subseteq g[$X])",
      "(\\A Q \\in Majority : $X \\in Q => $Y \\in Q \\/ Q \\subseteq a)",
      "g[$X] \\in Majority",
      "o \\in g[$X]",
      "(\\E Q \\in Majority : (IF $X \\in a THEN $Y ELSE o) \\in Q)",
      "(\\A Q \\in Majority : (IF f[$X] = 0 THEN $Y ELSE None) \\notin Q)",
    ),
    names,
  );
  if (depth === 0) return atom;
  const smaller = predicate(names, depth - 1);
  const bound = `z${depth}`;
  const inner = predicate([...names, bound], depth - 1);
  return fc.oneof(
    { weight: 3, arbitrary: atom },
    {
      weight: 2,
      arbitrary: fc.tuple(smaller, pick("/\\", "\\/", "=>"), smaller).map(([a, o, b]) => `(${a} ${o} ${b})`),
    },
    { weight: 1, arbitrary: smaller.map((p) => `~(${p})`) },
    {
      weight: 1,
      arbitrary: fc
        .tuple(pick("\\A", "\\E"), filled(pick("Node", "a", "g[$X]"), names), inner)
        .map(([q, set, p]) => `(${q} ${bound} \\in ${set} : ${p})`),
    },
  );
}

const names = ["x"];
/** Generates `variable' = ...` from the texts, or leaves it unchanged. `$P` stands for a predicate over x and z. */
const update = (variable: string, ...texts: readonly string[]): fc.Arbitrary<string> =>
  fc
    .tuple(filled(pick(variable, variable, ...texts), names), predicate(["x", "z"], 0))
    .map(([text, p]) => `${variable}' = ${text.replaceAll("$P", () => p)}`);
const action = fc
  .tuple(
    predicate(names, 2),
    update("a", "a \\union {$X}", "a \\ {$X}", "{z \\in a : $P}", "g[$X]", "(IF $P THEN {} ELSE a)").map((t) =>
      t.startsWith("a' = (IF") ? t.replaceAll("z", "x") : t,
    ),
    update("m", "m \\union {<<$X, $Y>>}", "m \\ {<<$X, $Y>>}", "{<<z, x>> : z \\in a}", "{p \\in m : p[1] # $X}"),
    update("f", "[f EXCEPT ![$X] = 1]", "[f EXCEPT ![$X] = 0]", "[z \\in Node |-> IF $P THEN 1 ELSE f[z]]"),
    update("g", "[g EXCEPT ![$X] = @ \\union {$Y}]", "[g EXCEPT ![$X] = a]", "[z \\in Node |-> a]"),
    update("o", "$X", "None", "(IF $X = $Y THEN None ELSE $X)"),
    update("v", "[v EXCEPT ![$X] = w]", "[v EXCEPT ![$X] = v[$Y]]"),
    update("s", "s \\union {[n |-> $X, k |-> f[$Y]]}", "{r \\in s : r.n = $X}", "{[n |-> z, k |-> 0] : z \\in a}"),
  )
  .map(([guard, ...updates]) => `(\\E x \\in Node, w \\in Value : ${[guard, ...updates].join(" /\\ ")})`);

const spec = fc
  .tuple(
    fc.array(action, { minLength: 1, maxLength: 2 }),
    fc.array(predicate(names, 2), { minLength: 1, maxLength: 2 }),
    pick("a = {}", "a = Node", "a \\in SUBSET Node"),
    pick("o = None", "o \\in Node"),
  )
  .map(
    ([actions, clauses, a, o]) => `---- MODULE Spec ----
EXTENDS Integers, FiniteSets
CONSTANTS Node, Value, None
VARIABLES a, m, f, g, o, v, s
Majority == {Q \\in SUBSET Node : 2 * Cardinality(Q) > Cardinality(Node)}
Init == /\\ ${a} /\\ m = {} /\\ f = [x \\in Node |-> 0] /\\ g = [x \\in Node |-> {}]
        /\\ ${o} /\\ v = [x \\in Node |-> None] /\\ s = {}
Next == ${actions.join(" \\/ ")}
Inv == /\\ a \\in SUBSET Node /\\ m \\in SUBSET (Node \\X Node) /\\ f \\in [Node -> {0, 1}]
       /\\ g \\in [Node -> SUBSET Node] /\\ o \\in Node \\union {None} /\\ v \\in [Node -> Value \\union {None}]
       /\\ s \\in SUBSET [n : Node, k : {0, 1}]
${clauses.map((c) => `       /\\ \\A x \\in Node : ${c}`).join("\n")}
====
`,
  );

/** Poses the problem at a size. `quote` surrounds each node's name: '"' makes the nodes strings. */
function problemAtSize(
  text: string,
  nodes: number,
  values: number,
  quote: string,
): { readonly problem: Problem; readonly candidate: NamedExpr } {
  const list = (letter: string, n: number, around = ""): string =>
    Array.from({ length: n }, (_, i) => `${around}${letter}${i + 1}${around}`).join(", ");
  const none = text.includes("CONSTANTS Node, Value, None") ? "None = None" : "";
  const constants = `CONSTANTS Node = {${list("n", nodes, quote)}}\n Value = {${list("w", values)}}\n ${none}\n`;
  const problem = problemOf(text, `INIT Init\nNEXT Next\nINVARIANT Inv\n${constants}CHECK_DEADLOCK FALSE\n`);
  return { problem, candidate: checksOf(problem, "required", "state")[0] };
}

/** Whether Inv is inductive at this size; null if that is undecided. */
async function isInductive(text: string, nodes: number, values: number, quote = ""): Promise<boolean | null> {
  const { problem, candidate } = problemAtSize(text, nodes, values, quote);
  const report = await checkInductive(
    problem,
    {
      candidate,
      safety: [],
      complete: true,
      perAction: false,
      length: 1,
      maxErrors: 1,
      view: null,
      solver: "auto",
      encoding: "auto",
      budget: new Budget(),
    },
    silentReporter,
  );
  return report.obligations.some((o) => o.answer === "unknown") ? null : report.proved;
}

/** Whether the invariant is proved inductive for any number of nodes, and also of values if `resized` is 2. */
async function isProvedForAllSizes(text: string, resized: number, quote = ""): Promise<boolean> {
  const { problem, candidate } = problemAtSize(text, 2, 2, quote);
  const sized = freeSets(problem.program).slice(0, resized);
  const found = await holdForAll(problem, candidate, sized, createEvaluator(problem.program), solver);
  return found.kind === "holds";
}

/** A spec in which all nodes may join, with an invariant that allows only two. */
const upToTwo = (count: string): string => `---- MODULE Spec ----
EXTENDS Integers, FiniteSets
CONSTANTS Node, Value, None
VARIABLES a
Init == a = {}
Next == \\E n \\in Node : a' = a \\union {n}
Inv == a \\in SUBSET Node /\\ ${count}
====
`;

test.each([
  "Cardinality(a) <= 2",
  "\\A x, y, z \\in a : x = y \\/ y = z \\/ x = z",
  "~(\\E x, y, z \\in a : x # y /\\ y # z /\\ x # z)",
])("%s is inductive for two nodes only, and is not generalized", async (clause) => {
  const text = upToTwo(clause);
  expect([await isInductive(text, 2, 1), await isInductive(text, 3, 1)]).toEqual([true, false]);
  expect(await isProvedForAllSizes(text, 1)).toBe(false);
});

test("an invariant that is proved for all sizes is inductive at small sizes", async () => {
  let inductive = 0;
  await fc.assert(
    fc.property(spec, pick("", '"'), fc.boolean(), async (written, quote, isNoneString) => {
      const text = isNoneString ? written.replace("Value, None", 'Value\nNone == "none"') : written;
      for (const resized of [1, 2]) {
        if (!(await isProvedForAllSizes(text, resized, quote))) continue;
        inductive++;
        const expectInductive = async (nodes: number, values: number): Promise<void> =>
          expect(await isInductive(text, nodes, values, quote)).toBe(true);
        for (let nodes = 1; nodes <= maxNodes; nodes++) await expectInductive(nodes, 2);
        if (resized > 1) for (const values of [1, 3]) await expectInductive(2, values);
      }
    }),
    { numRuns: runs },
  );
  expect(inductive).toBeGreaterThan(runs / 5);
}, 3_600_000);

/** An election by majority, possibly with faults: too small a quorum, several votes by one node, or a missing
 *  clause. */
const election = fc
  .record({
    quorum: mostly(
      "2 * Cardinality(Q) > Cardinality(Node)",
      "Cardinality(Q) > N \\div 2",
      "3 * Cardinality(Q) > 2 * N",
      "Cardinality(Q) = N",
      "2 * Cardinality(Q) >= N",
      "Cardinality(Q) > 1",
      "Cardinality(Q) = 2 \\/ Cardinality(Q) = N",
    ),
    mayVote: mostly("n \\notin voted", "n \\notin votes[m]"),
    mayLead: pick(
      "\\E Q \\in Quorum : Q \\subseteq votes[n]",
      "votes[n] \\in Quorum",
      "\\E Q \\in Quorum : \\A m \\in Q : m \\in votes[n]",
      "Cardinality(votes[n]) * 2 > N",
      "Cardinality(Node) < 2 * Cardinality(votes[n])",
      "Cardinality(votes[n]) * 2 >= N",
      "votes[n] # {}",
    ),
    // a further condition on leading, about a member of a quorum that may be absent
    sponsor: pick(
      "TRUE",
      "\\E Q \\in Quorum : choice[n] \\in Q",
      "\\E Q \\in Quorum : (IF n \\in voted THEN n ELSE None) \\in Q",
    ),
    clauses: fc.subarray(
      [
        "\\A n, m \\in leads : n = m",
        "\\A n \\in leads : \\E Q \\in Quorum : Q \\subseteq votes[n]",
        "\\A n, m, p \\in Node : p \\in votes[n] /\\ p \\in votes[m] => n = m",
        "\\A n \\in Node : votes[n] \\subseteq voted",
      ],
      { minLength: 3 },
    ),
  })
  .map(
    ({ quorum, mayVote, mayLead, sponsor, clauses }) => `---- MODULE Spec ----
EXTENDS Integers, FiniteSets
CONSTANTS Node, Value, None
VARIABLES votes, voted, leads, choice
N == Cardinality(Node)
Quorum == {Q \\in SUBSET Node : ${quorum}}
Init == votes = [n \\in Node |-> {}] /\\ voted = {} /\\ leads = {} /\\ choice = [n \\in Node |-> None]
Vote(n, m) == ${mayVote} /\\ voted' = voted \\union {n} /\\ votes' = [votes EXCEPT ![m] = @ \\union {n}] /\\ UNCHANGED leads
              /\\ choice' = [choice EXCEPT ![n] = m]
Lead(n) == (${mayLead}) /\\ (${sponsor}) /\\ leads' = leads \\union {n} /\\ UNCHANGED <<votes, voted, choice>>
Next == \\E n \\in Node : Lead(n) \\/ \\E m \\in Node : Vote(n, m)
Inv == /\\ votes \\in [Node -> SUBSET Node] /\\ voted \\in SUBSET Node /\\ leads \\in SUBSET Node
       /\\ choice \\in [Node -> Node \\union {None}]
${clauses.map((c) => `       /\\ ${c}`).join("\n")}
====
`,
  );

test("an election that is proved for all sizes is inductive at small sizes", async () => {
  let proofs = 0;
  await fc.assert(
    fc.property(election, async (text) => {
      if (!(await isProvedForAllSizes(text, 1))) return;
      proofs++;
      for (let nodes = 1; nodes <= maxNodes; nodes++) expect(await isInductive(text, nodes, 1)).toBe(true);
    }),
    { numRuns: runs },
  );
  expect(proofs).toBeGreaterThan(runs / 10);
}, 3_600_000);

/** A spec with counters, a log, and sets of nodes in messages. `facts` are further guards and clauses. */
const mixedSpec = (nodes: string, facts: readonly string[]): fc.Arbitrary<string> => {
  const fact = pick(
    ...facts,
    "x \\in a",
    "t[x] <= top",
    "(x \\in a => t[x] > 0)",
    "Cardinality(a) <= 2",
    "Cardinality(a) <= top",
    "Cardinality({y \\in Node : t[y] > 0}) <= top",
    "Cardinality({y \\in Node : t[y] > 0}) + 1 < 5",
    "(2 * Cardinality(a) > Cardinality(Node) => top > 0)",
    "(Cardinality(a) = Cardinality(Node) => x \\in a)",
    "(\\A P, Q \\in Majority : P \\intersect Q # {})",
    "(\\A Q \\in Majority : Q # {x})",
    "(\\A Q \\in Majority : x \\in Q \\/ \\E y \\in Q : y # x)",
    "(CHOOSE y \\in Node : TRUE) \\notin a",
    "(a # {} => (CHOOSE y \\in a : TRUE) \\in a)",
    "(\\A i \\in 1..Len(log) : log[i] \\in a)",
    "(\\A v \\in views : v.by \\in v.members /\\ v.members \\subseteq a)",
    "(\\A v \\in views : Cardinality(v.members) < 3)",
    "(\\E y, z \\in Node : y # z)",
  );
  const step = fc
    .tuple(
      mostly("TRUE", "x \\notin a", "Cardinality(a) < 2", ...facts),
      pick("a", "a \\union {x}", "a \\union {x}", "a \\ {x}"),
      pick("t' = t /\\ top' = top", "t' = [t EXCEPT ![x] = top + 1] /\\ top' = top + 1"),
      pick("log", "log", "Append(log, x)"),
      pick("views", "views", "views \\union {[by |-> x, members |-> a']}"),
    )
    .map(([guard, a, t, log, views]) => `(${guard} /\\ a' = ${a} /\\ ${t} /\\ log' = ${log} /\\ views' = ${views})`);
  return fc.tuple(fc.array(step, { minLength: 1, maxLength: 2 }), fc.array(fact, { minLength: 1, maxLength: 2 })).map(
    ([steps, clauses]) => `---- MODULE Spec ----
EXTENDS Integers, FiniteSets, Sequences
${nodes}
VARIABLES a, t, top, log, views
Majority == {Q \\in SUBSET Node : 2 * Cardinality(Q) > Cardinality(Node)}
Init == a = {} /\\ t = [x \\in Node |-> 0] /\\ top = 0 /\\ log = <<>> /\\ views = {}
Next == \\E x \\in Node : ${steps.join(" \\/ ")}
Inv == /\\ a \\subseteq Node /\\ t \\in [Node -> Nat] /\\ top \\in Nat /\\ log \\in Seq(Node)
       /\\ views \\subseteq [by : Node, members : SUBSET Node]
${clauses.map((c) => `       /\\ \\A x \\in Node : ${c}`).join("\n")}
====
`,
  );
};

const ofIntegers = [
  "x <= 3",
  "x > 0",
  "x < 4",
  "1 \\in Node",
  "(x > 1 => x - 1 \\in Node)",
  "(\\E y \\in Node : y <= x)",
];
const ofN = [...ofIntegers, "x <= N", "x < N", "2 * Cardinality(a) <= N", "(Cardinality(a) = N => x \\in a)", "N # 4"];
const setsOf = (lists: readonly string[]): readonly string[] => lists.map((list) => `Node = {${list}}`);
const sizes = [1, 2, 3, 4, 5].map((n) => `N = ${n}`);

/** Whether the claim covers the configuration, which is `N = n` or `Node = {...}`. */
function covers({ claim, integers }: AnySize, constants: string): boolean {
  const words: readonly string[] = constants.split("=")[1].match(/\w+/g) ?? [];
  const hasSize = ({ minSize }: { readonly minSize: number }): boolean => words.length >= minSize;
  const isAbove = ({ min }: { readonly min: number }): boolean => words.every((word) => Number(word) >= min);
  return (
    (claim?.sets.some(hasSize) ?? false) ||
    (integers?.values.some(isAbove) ?? false) ||
    (integers?.sets.some((set) => hasSize(set) && isAbove(set) && set.contains.every((n) => words.includes(`${n}`))) ??
      false)
  );
}

// Columns: the nodes, further facts, the configured constant, and its other values.
test.each([
  ["CONSTANT Node", [], "Node = {a1, a2, a3}", setsOf(["a1", "a1, a2", "a1, a2, a3, a4"])],
  ["CONSTANT Node", [], 'Node = {"a", "b", "c"}', setsOf(['"a"', '"a", "b"', '"a", "b", "c", "d"'])],
  [
    "CONSTANT Node",
    ofIntegers,
    "Node = {1, 2, 3}",
    setsOf(["0", "7", "1, 3", "2, 3, 9", "0, 1, 2, 3", "1, 2, 3, 100"]),
  ],
  ["CONSTANT N Node == 1..N", ofN, "N = 3", sizes],
  ["CONSTANT N Node == 0..(N - 1)", ofN, "N = 3", sizes],
])(
  "with %s, a claim about counters, logs and messages holds wherever it says (%#)",
  async (nodes, facts, own, others) => {
    const inductionAt = (text: string, constants: string, advice: "none" | "full") => {
      const host = memoryHost({ "Spec.tla": text, "Spec.cfg": `INIT Init NEXT Next CONSTANT ${constants}` });
      return induct(readModel({ spec: "Spec.tla" }, host), { candidate: ["Inv"], workers: 1, maxSize: 1, advice });
    };
    await fc.assert(
      fc.property(mixedSpec(nodes, facts), async (text) => {
        const { verdict } = await inductionAt(text, own, "full");
        expect(["proved", "violated", "evaluation-error", "unknown"]).toContain(verdict.kind);
        const anySize = verdict.kind === "proved" ? verdict.anySize : undefined;
        for (const constants of others.filter((one) => anySize !== undefined && covers(anySize, one)))
          expect([constants, (await inductionAt(text, constants, "none")).verdict.kind]).toEqual([
            constants,
            expect.stringMatching(/proved|unknown/),
          ]);
      }),
      { numRuns: isLong ? 60 : 3, endOnFailure: true },
    );
  },
  3_600_000,
);
