// Claims about sizes that are integers state their conditions, and each proof says why it covers no further sizes.
import { expect, test } from "vitest";
import type { Checked } from "../../src/commands/answer/index.ts";
import { filesOf, toJson, toText } from "../../src/commands/report/index.ts";
import { sizesLines } from "../../src/commands/report/qualifications.ts";
import type { Model } from "../../src/frontend/model/index.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { induct, memoryHost, prove } from "../../src/index.ts";
import { sizeBudget } from "../../src/proofs/sizes/proved-sizes.ts";
import { Budget, spend, ticksPerSecond } from "../../src/runtime/index.ts";

const r = String.raw;

function modelOf(modules: Readonly<Record<string, string>>, config: string, deadlock = "FALSE"): Model {
  const files = Object.entries(modules).map(([name, text]) => [
    `${name}.tla`,
    `---- MODULE ${name} ----\nEXTENDS Integers, FiniteSets, Sequences\n${text}\n====`,
  ]);
  const cfg = `INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK ${deadlock} CONSTANTS ${config}`;
  return readModel({ spec: "Root.tla" }, memoryHost({ ...Object.fromEntries(files), "Root.cfg": cfg }));
}

const inductionOf = (Root: string, config: string, others = {}): Promise<Checked> =>
  induct(modelOf({ Root, ...others }, config), { candidate: ["Inv"], workers: 1 });

function linesOf(answer: Checked): string {
  if (answer.verdict.kind !== "proved") return answer.verdict.kind;
  expect(answer.warnings.map(({ code }) => code)).not.toContain("W716");
  return sizesLines(answer.verdict, answer)
    .join(" ")
    .replaceAll(/This also holds for |No claim for other sizes ?/g, "");
}

/** Any nodes may join. */
const joining = (fact = "TRUE"): string => r`VARIABLE in
Init == in = {}
Next == \E n \in Node : in' = in \union {n}
Inv == in \subseteq Node /\ (${fact})`;

// N = 3 and M = 3
test.each([
  ["Node == 1..N", "TRUE", "any N >= 1."],
  ["Node == 0..(N - 1) ASSUME N > 1", "TRUE", "any N >= 2."],
  ["Range(n) == 1..n Node == Range(N)", "TRUE", "any N >= 1."],
  ["Node == 1..N", r`2 \in Node`, "any N >= 2."],
  ["Node == 1..N ASSUME N >= M", "TRUE", "any N >= 3, as long as M keeps its value."],
  [r`Node == (1..N) \X (1..M)`, "TRUE", "any N >= 1, and any M >= 1."],
  [
    "Node == 1..N",
    r`in \subseteq 1..M`,
    "any M >= 3, as long as N keeps its value. of N: with N = 4, Next does not preserve Inv.2.",
  ],
  ["Node == 1..N", r`\A n \in in : n <= M`, "of N: with N = 4, Next does not preserve Inv.2."],
  [
    "Node == 1..N",
    r`\A n \in in : n < 100`,
    "of N: Talus did not prove that Next preserves Inv.2; no counterexample was found with N = 1, 2, 4, 5 or 6; the invariant probably lacks a lemma, or is false at another size.",
  ],
  ["Node == 1..N", "Cardinality(in) <= 3", "of N: with N = 4, Next does not preserve Inv.2."],
  ["Node == 1..N", "N % 2 = 1", "of N: with N = 4, Inv.2 does not hold initially."],
  [
    "Node == 1..N ASSUME N % 2 = 1",
    "TRUE",
    "of N: an assumption was not proved for all larger sizes, in Root.tla:3 (N % 2 = 1).",
  ],
  ["Node == 1..N", "2 ^ N > 0", "of N: ^ is not supported for operands of unbounded size, in Root.tla:7 (2 ^ N)."],
  ["Node == 1..N", r`Cardinality(in) = N => \A n \in Node : n \in in`, "any N >= 1."],
  ["Node == 1..N", r`2 * Cardinality(in) > N => 2 * Cardinality(Node \ in) <= N`, "any N >= 1."],
  [
    "Node == 1..N",
    r`2 * Cardinality(in) >= N => 2 * Cardinality(Node \ in) < N`,
    "of N: with N = 4, Next does not preserve Inv.2.",
  ],
  [
    r`Node == 1..N Quorum == {Q \in SUBSET Node : 2 * Cardinality(Q) > M}`,
    r`\A P, Q \in Quorum : P \intersect Q # {}`,
    "of N: with N = 4, Inv.2 does not hold initially.",
  ],
  ["Node == 1..3", "TRUE", ": Talus found no constant that gives a size."],
])("with %s and the conjunct %s, the claim is: %s", async (text, fact, claim) => {
  expect(linesOf(await inductionOf(`CONSTANTS N, M ${text}\n${joining(fact)}`, "N = 3 M = 3"))).toBe(claim);
});

const any = (min: number): string => `any finite set of integers >= ${min} as Node, as long as`;

test.each([
  ["{1, 2, 3}", "TRUE", `${any(0)} no set is empty.`],
  ["{1, 2, 3}", r`0 \notin in`, `${any(1)} no set is empty.`],
  ["{-2, 5}", "TRUE", `${any(-2)} no set is empty.`],
  ["{0, 1, 2}", r`0 \in Node`, `${any(0)} Node contains 0.`],
  ["{0, 1, 2}", r`\E a, b \in Node : a < b`, `${any(0)} Node has at least 2 elements.`],
  ["{0, 1, 2}", r`\A n \in in : (CHOOSE a \in Node : \A b \in Node : a <= b) <= n`, `${any(0)} no set is empty.`],
  [
    "{0, 1, 2}",
    r`\A n \in in : n = 0 \/ n - 1 \in Node`,
    "of Node: Talus did not prove that Next preserves Inv.2; no counterexample was found with 1, 2, 4, 5 or 6 elements.",
  ],
  ["{0, 1, 2}", r`\A n \in in : n < 3`, "of Node: with 4 elements, Next does not preserve Inv.2."],
])("with Node = %s and the conjunct %s, the claim is: %s", async (value, fact, claim) => {
  expect(linesOf(await inductionOf(`CONSTANT Node\n${joining(fact)}`, `Node = ${value}`))).toBe(claim);
});

const atMostThree = joining(r`\A n \in in : n <= K`);

test.each([
  [
    "two constants share a definition",
    "CONSTANTS N, K Three == 3 Node == 1..N",
    "N <- Three K <- Three",
    "any Three >= 1.",
  ],
  ["the Toolbox gives the value", "CONSTANT N const_1 == 3 K == N Node == 1..N", "N <- const_1", "any N >= 1."],
  [
    "the Toolbox gives a value that cannot grow",
    "CONSTANT N const_1 == 3 K == 3 Node == 1..N",
    "N <- const_1",
    "of N: with N = 4",
  ],
  [
    "two constants share a name of the Toolbox",
    "CONSTANTS N, K const_1 == 3 Node == 1..N",
    "N <- const_1 K <- const_1",
    "any const_1 >= 1.",
  ],
  [
    "the spec uses a name of the Toolbox",
    "CONSTANT N const_1 == 3 K == const_1 Node == 1..N",
    "N <- const_1",
    "any const_1 >= 1.",
  ],
  [
    "the spec uses the Toolbox's name for a symmetry",
    "CONSTANT N const_1 == 3 symm_2 == const_1 K == symm_2 Node == 1..N",
    "N <- const_1",
    "any const_1 >= 1.",
  ],
  [
    "a second constant stands for that name",
    "CONSTANTS N, K const_1 == 3 symm_2 == const_1 Node == 1..N",
    "N <- const_1 K <- symm_2",
    "any const_1 >= 1.",
  ],
  [
    "an ASSUME uses a name of the Toolbox",
    "CONSTANT N const_1 == 3 ASSUME N <= const_1 K == N Node == 1..N",
    "N <- const_1",
    "any const_1 >= 1.",
  ],
  [
    "an AXIOM uses a name of the Toolbox",
    "CONSTANT N const_1 == 3 AXIOM N <= const_1 K == N Node == 1..N",
    "N <- const_1",
    "of N: an instantiated module or an AXIOM reuses",
  ],
  ["an override hides the bound", "CONSTANT N K == N Node == 1..N", "N = 3 K = 3", "of N: with N = 4"],
  [
    "an instance has the configured value",
    "CONSTANT N I == INSTANCE Bound WITH L <- 3 K == I!Max Node == 1..N",
    "N = 3",
    "of N: with N = 4",
  ],
  [
    "an instance has the constant",
    "CONSTANT N I == INSTANCE Bound WITH L <- N K == I!Max Node == 1..N",
    "N = 3",
    "any N >= 2.",
  ],
  [
    "an instance has a copy",
    "INSTANCE Size WITH L <- 1 I == INSTANCE Size WITH L <- 2 K == I!N Node == 1..N",
    "",
    ": Talus found no",
  ],
])("if %s, the claim is right", async (_, text, config, claim) => {
  const others = { Bound: "CONSTANT L ASSUME L > 1 Max == L", Size: "CONSTANT L N == 3" };
  expect(linesOf(await inductionOf(`${text}\n${atMostThree}`, config, others)).slice(0, claim.length)).toBe(claim);
});

test.each([
  ["symm_2 == {const_1}", r`Node \in symm_2`, "any number of elements in const_1"],
  ["ASSUME Node = const_1", "TRUE", "any number of elements in const_1"],
  ["AXIOM Node = const_1", "TRUE", "of Node: an instantiated module or an AXIOM reuses"],
])("with %s, a set of the Toolbox cannot grow without its generated definition", async (text, fact, claim) => {
  const Root = `CONSTANTS Node, a, b const_1 == {a, b} ${text}\n${joining(fact)}`;
  expect(linesOf(await inductionOf(Root, "a = a b = b Node <- const_1"))).toContain(claim);
});

test.each([
  ["Node == {1, 2} INSTANCE Base", "TRUE", `${any(0)} no set is empty.`],
  ["Some == 1..2 INSTANCE Base WITH Node <- Some", "TRUE", "any finite set of integers >= 0 as Some"],
  ["Node == {1, 2, 3} INSTANCE Base", r`in \subseteq 1..3`, "of Node: with 4 elements"],
  ["Node == {1, 2, 3} INSTANCE Base", r`in \subseteq 0..99`, "of Node: Talus did not prove"],
  ['Node == {"a", "b"} Faulty == {"a"} INSTANCE Base', "TRUE", "of Node: Faulty lists some of its elements"],
])("with %s and %s, the set that an INSTANCE takes gets a claim or a reason", async (text, fact, claim) => {
  const others = { Base: `CONSTANT Node ${joining(fact)}` };
  expect(linesOf(await inductionOf(`VARIABLE in ${text}`, "", others))).toContain(claim);
});

test.each(["N' = 3", r`N' \in 1..99`])("the guard %s tests the constant, and does not assign it", async (guard) => {
  const Root = r`CONSTANT N VARIABLE x Init == x = 1 Next == ${guard} /\ x' = x Inv == x \in 1..N`;
  expect(linesOf(await prove(modelOf({ Root }, "N = 3", "TRUE"), { workers: 1 }))).toMatch(
    /^of N: .* (successor|deadlock)/,
  );
});

const mixed = r`CONSTANTS Node, N VARIABLE slot
Init == slot = [n \in Node |-> 1]
Next == \E n \in Node, k \in 1..N : slot' = [slot EXCEPT ![n] = k]
Inv == slot \in [Node -> 1..N]`;

test("a claim about integers has a field of its own, and the old fields keep the integers fixed", async () => {
  const answer = await inductionOf(mixed, "Node = {a, b} N = 2");
  expect(linesOf(answer)).toBe("any number of elements in Node, and any N >= 1, as long as no set is empty.");
  expect(toJson(answer)).toMatchObject({
    anySize: { sets: ["Node"], quorums: [] },
    sizeClaim: { sets: [{ name: "Node", minSize: 1, contains: [] }], quorums: [], fixed: ["N"] },
    integerClaim: { values: [{ name: "N", min: 1 }], sets: [], fixed: [] },
  });
  const theorem = filesOf(answer, new Date(0), new Date(0)).find(({ name }) => name === "Root_theorem.tla");
  expect(theorem?.text).toContain("  /\\ Node # {}\n  /\\ N \\in Nat\n  /\\ N >= 1\n\n");
});

test("the JSON of a set of integers has none of the old fields, and its TLAPS proof has the conditions", async () => {
  const answer = await inductionOf(`CONSTANT Node\n${joining(r`1 \in Node /\ 0 \notin in`)}`, "Node = {1, 2}");
  const json = toJson(answer);
  expect(json).toMatchObject({ integerClaim: { sets: [{ name: "Node", min: 1, minSize: 1, contains: [1] }] } });
  expect(Object.keys(json).filter((key) => ["anySize", "sizeClaim"].includes(key))).toEqual([]);
  const facts = r`IsFiniteSet(Node) /\ \A q \in Node : q \in Int /\ q >= 1 /\ 1 \in Node`;
  expect(answer.details.theorem?.text.replaceAll(/\s+/g, " ")).toContain(facts);
});

test("a claim that needs TLC's CHOOSE says that it has no TLAPS proof", async () => {
  const answer = await inductionOf(
    `CONSTANT N Node == 1..N\n${joining(r`(CHOOSE k \in {1, 2} : k <= N) = 1`)}`,
    "N = 2",
  );
  expect([linesOf(answer), answer.details.theorem]).toEqual(["any N >= 1.", undefined]);
  expect(toText(answer, { color: false, width: 120, files: true })).toContain("no TLAPS proof");
});

test.each([
  ["CONSTANT Node", "Cardinality(in) <= 3", "Node = {a, b, c}", { kind: "not-inductive", size: 4 }],
  [
    "CONSTANT Node",
    r`\E a, b, c \in Node : Cardinality({a, b, c}) = 3`,
    "Node = {a, b, c}",
    { kind: "not-inductive", size: 2 },
  ],
  ["CONSTANT Node", "Cardinality(in) <= 6", "Node = {a, b, c}", { kind: "open" }],
  [
    "CONSTANT Node",
    r`\A S \in SUBSET in : S \subseteq in`,
    "Node = {a, b}",
    { kind: "unsupported", place: expect.stringContaining("Root.tla:7") },
  ],
  ["CONSTANT Node ASSUME Cardinality(Node) < 9", "TRUE", "Node = {a, b}", { kind: "assumption" }],
  [
    "CONSTANTS Node, Ring",
    "TRUE",
    "Node = {a, b} Ring = {a}",
    { kind: "tied", reason: expect.stringContaining("Ring lists") },
  ],
  // with four nodes, the listed majorities have three members
  [
    "CONSTANTS Node, Quorum",
    r`\A Q \in Quorum : Cardinality(Q) < 3`,
    "Node = {a, b, c} Quorum = {{a, b}, {a, c}, {b, c}}",
    { size: 4 },
  ],
  [
    "CONSTANTS Node, Quorum",
    r`\A Q \in Quorum : Cardinality(Q) < 3`,
    "Node = {a, b, c} Quorum = {{a, b}, {a, c}}",
    { kind: "open" },
  ],
])("with %s, %s and %s, the obstacle is %j", async (text, fact, config, obstacle) => {
  const answer = await inductionOf(`${text}\n${joining(fact)}`, config);
  expect(toJson(answer)).toMatchObject({ verdict: "proved", trace: null });
  expect(toJson(answer)).toHaveProperty(
    "sizeObstacles.0",
    expect.objectContaining({ constants: ["Node"], ...obstacle }),
  );
});

test("an interrupted attempt keeps the verdict", async () => {
  const interrupt = new AbortController();
  const onProgress = ({ phase }: { readonly phase?: string }): void => {
    if (phase?.startsWith("other sizes") === true) interrupt.abort();
  };
  const options = { candidate: ["Inv"], workers: 1, signal: interrupt.signal, onProgress };
  const answer = await induct(modelOf({ Root: mixed }, "Node = {a, b} N = 2"), options);
  expect(toJson(answer)).toMatchObject({
    verdict: "proved",
    sizeObstacles: [{ constants: ["Node", "N"], kind: "limit" }],
  });
});

test.each([
  [null, "interrupted"],
  [600, null],
])("with the time limit %s, an attempt that has worked for 40 seconds is: %s", (timeoutSeconds, spent) => {
  const budget = sizeBudget({ budget: new Budget({ timeoutSeconds }) }, 30);
  spend(40 * ticksPerSecond);
  expect(budget.spent()).toBe(spent);
});

test.each([
  ["induct", "basic", "1..N", "N"],
  ["prove", "basic", "1..N", "N"],
  ["induct", "basic", "Nat", "Node,N"],
  ["induct", "full", "Nat", ""],
  ["prove", "full", "1..N", ""],
] as const)("in %s with %s advice and the type %s, twenty seconds are too long for '%s'", async (...row) => {
  const [command, advice, type, constants] = row;
  const onProgress = ({ phase }: { readonly phase?: string }): void => {
    if (/^other sizes, part 1 of \d+$/.test(phase ?? "")) spend(20 * ticksPerSecond);
  };
  const options = { candidate: ["Inv"], workers: 1, timeoutSeconds: 600, advice, onProgress };
  const model = modelOf({ Root: mixed.replace("-> 1..N]", `-> ${type}]`) }, "Node = {a, b} N = 2");
  const { verdict } = await { induct, prove }[command](model, options);
  const obstacles = verdict.kind === "proved" ? verdict.anySize?.obstacles : undefined;
  expect(obstacles?.flatMap((o) => (o.kind === "limit" ? o.constants : o.kind)).sort()).toEqual(
    constants.split(",").filter(Boolean).sort(),
  );
});

test("with basic advice, prove looks for another invariant if a set has no claim", async () => {
  const Root = r`CONSTANT Node VARIABLES voted, votes, leader
Init == voted = {} /\ votes = [n \in Node |-> {}] /\ leader = {}
Next == \E n, c \in Node :
  \/ n \notin voted /\ voted' = voted \cup {n} /\ votes' = [votes EXCEPT ![c] = @ \cup {n}] /\ UNCHANGED leader
  \/ Cardinality(votes[c]) * 2 > Cardinality(Node) /\ leader' = leader \cup {c} /\ UNCHANGED <<voted, votes>>
Inv == \A a, b \in leader : a = b`;
  const answer = await prove(modelOf({ Root }, "Node = {a, b, c}"), { workers: 1, advice: "basic" });
  expect(linesOf(answer)).toBe("any number of elements in Node, as long as no set is empty.");
});

test("with basic advice, prove looks for no other invariant for an integer, and says how to get more", async () => {
  const notes: string[] = [];
  const Root = `CONSTANT N Node == 1..N\n${joining("Cardinality(in) <= 3")}`;
  const onNote = (note: string): void => void notes.push(note);
  const answer = await prove(modelOf({ Root }, "N = 3"), { workers: 1, advice: "basic", onNote });
  expect(notes.join()).not.toContain("Looking for an invariant");
  expect(linesOf(answer)).toContain('; the advice "full" searches longer.');
});

test("prove claims sets and integers", async () => {
  const answer = await prove(modelOf({ Root: mixed }, "Node = {a, b} N = 2"), { workers: 1 });
  expect(linesOf(answer)).toBe("any number of elements in Node, and any N >= 1, as long as no set is empty.");
});

/** The process whose turn it is may hold a token. `phase` has the values 0..3 at every size. */
const turns = (last: string, hasPhase: boolean): string => r`CONSTANT N Three == 3 VARIABLES has, turn, phase
Init == has = [p \in 0..${last} |-> FALSE] /\ turn = 0 /\ phase = 0
Next == /\ \/ has' = [has EXCEPT ![turn] = TRUE] /\ turn' = turn
           \/ has' = [has EXCEPT ![turn] = FALSE] /\ turn' = IF turn = ${last} THEN 0 ELSE turn + 1
        /\ phase' = ${hasPhase ? "IF phase = 3 THEN 0 ELSE phase + 1" : "0"}
Inv == (\A p, q \in 0..${last} : has[p] /\ has[q] => p = q)`;

test.each([
  ["(N - 1)", "N = 3", false, "any N >= 1."],
  ["N", "N = 3", true, "any N >= 1."],
  ["N", "N <- Three", false, "any Three >= 1."],
])("prove generalizes the intervals of its certificate to 0..%s, with %s", async (last, config, hasPhase, claim) => {
  const answer = await prove(modelOf({ Root: turns(last, hasPhase) }, config), { workers: 1, strategies: ["ic3"] });
  expect(linesOf(answer)).toBe(claim);
  expect(answer.details.certificate?.text).toContain(r`turn \in 0..${last}`);
});

test.each([
  ["1", r`\E p \in 0..(N - 1) : ~has[p]`],
  ["4", r`turn \in 0..(5 - N)`],
  ["4, through a second constant", r`turn \in 0..M`],
  ["100", "turn < 99"],
])("the opened intervals give no claim about a spec that is wrong for N = %s", async (_, fact) => {
  const Root = r`CONSTANT M ${turns("(N - 1)", false)} /\ ${fact}`;
  const answer = await prove(modelOf({ Root }, "N = 3 M = 2"), { workers: 1, strategies: ["ic3"] });
  expect(linesOf(answer)).toMatch(/of N: |any N >= 2/);
});

test("the strategy smaller transfers a claim about sets, and the integers are tried after its verdict", async () => {
  const Root = `CONSTANTS Node, N ${joining(r`\A k \in 1..N : k > 0`)}`;
  const answer = await prove(modelOf({ Root }, "Node = {a, b, c, d, e, f} N = 2"), {
    workers: 1,
    strategies: ["smaller"],
  });
  expect(toJson(answer)).toMatchObject({
    restsOn: "first-order-encoding",
    integerClaim: { values: [{ name: "N", min: 1 }] },
  });
});

test("prove says why it has no claim", async () => {
  const Root = `CONSTANT N Node == 1..N\n${joining("Cardinality(in) <= 3")}`;
  expect(linesOf(await prove(modelOf({ Root }, "N = 3"), { workers: 1 }))).toMatch(
    /^of N: the invariant that was found does not carry over: with N = 4, /,
  );
});

test.each(["{a, b}", '{"a", "b|x1"}'])(
  "counters, logs and sets in messages are cross-checked for Node = %s",
  async (nodes) => {
    const Root = r`CONSTANT Node VARIABLES term, log, views
Init == term = [n \in Node |-> 0] /\ log = <<>> /\ views = {}
Raise(n) == \E t \in Nat : t > term[n] /\ term' = [term EXCEPT ![n] = t] /\ UNCHANGED <<log, views>>
Lead(n) == \E S \in SUBSET Node : n \in S /\ views' = views \union {[by |-> n, at |-> term[n], members |-> S]}
                                  /\ log' = Append(log, n) /\ UNCHANGED term
Next == \E n \in Node : Raise(n) \/ Lead(n)
Inv == /\ term \in [Node -> Nat] /\ log \in Seq(Node) /\ views \subseteq [by : Node, at : Nat, members : SUBSET Node]
       /\ \A v \in views, t \in Nat : t = v.at => t <= term[v.by] /\ v.by \in v.members`;
    expect(linesOf(await inductionOf(Root, `Node = ${nodes}`))).toBe(
      "any number of elements in Node, as long as no set is empty.",
    );
  },
);
