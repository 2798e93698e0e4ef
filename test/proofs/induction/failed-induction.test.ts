// A failed induction shows a state, or says what prevents one.
import { expect, test } from "vitest";
import { statusOf } from "../../../src/proofs/induction/obligation.ts";
import { induct, toText } from "../../../src/index.ts";
import { withTuning } from "../../override-tuning.ts";
import { modelOfLines, nodes } from "../../soundness/model-of-lines.ts";

const link = String.raw`---- MODULE Link ----
EXTENDS Naturals, Sequences
LOCAL Set(c, v) == c' = v
Send(c, m) == Set(c, Append(c, m))
Keep(v) == UNCHANGED v
LOCAL UpTo(n) == 1..n
Positive(s, n) == \A i \in UpTo(n) : s[i] > 0
LOCAL Has(s, n) == <<"a", n>> \in s
Below(s, top) == \A n \in Nat : Has(s, n) => n <= top
Ping(n) == [type |-> "ping", n |-> n]
====`;

/** The long attempts at a proof play no part here. */
const quick = { "integerProofs.longQuery": 0.1 };

async function inductOn(lines: readonly string[], config = "", maxSize?: number) {
  const model = modelOfLines(lines, `INIT Init NEXT Next CHECK_DEADLOCK FALSE ${config}`, { "Link.tla": link });
  const answer = await withTuning(quick, () => induct(model, { candidate: ["Inv"], workers: 1, maxSize }));
  const { obligations = [], missing = [] } = answer.details.induction ?? {};
  const failed = obligations.filter((o) => o.answer === "fails").map((o) => o.action ?? o.conjunct.name);
  return {
    kind: answer.verdict.kind,
    text: toText(answer, { color: false, width: 200 }),
    obligations,
    failed,
    missing,
    lemmas: answer.details.induction?.suggestions?.lemmas.map(({ text }) => text) ?? [],
  };
}

test.each([
  ["a \\in 0..3", "Inv does not imply Same.\n"],
  ["a \\in 0..2", "Inv is not an inductive invariant.\n"],
])("with %s, the headline says which kind of obligation fails", async (type, headline) => {
  const lines = ["VARIABLES a, b", "Init == a = 0 /\\ b = 0", "Next == a' = (a + 1) % 4 /\\ b' = (b + 1) % 4"];
  const { text } = await inductOn([...lines, `Inv == ${type} /\\ b \\in 0..3`, "Same == a = b"], "INVARIANT Same");
  expect(text).toContain(headline);
});

test("a choice from Nat does not hide the error of a later action", async () => {
  const { failed, text } = await inductOn([
    "VARIABLES q, out",
    "Init == q = <<>> /\\ out = 0",
    "Next == (\\E d \\in Nat : q' = Append(q, d) /\\ UNCHANGED out) \\/ (out' = Head(q) /\\ q' = Tail(q))",
    "Inv == q \\in Seq(Nat) /\\ out \\in Nat",
  ]);
  expect(failed).toEqual(["Next can be evaluated"]);
  expect(text).toContain("Inv is not an inductive invariant");
});

test.each([
  ["L!Send(q, n + 1) /\\ L!Keep(<<r>>)", "proved"],
  ["LET Put(c) == c = Append(q, n + 1) IN Put(q') /\\ L!Keep(r)", "proved"],
  ["L!Send(r, n) /\\ L!Keep(q)", "proved"],
  ["L!Send(q, IF Len(q) > 70 THEN n ELSE 1) /\\ L!Keep(r)", "unknown"],
])("a variable may be an argument, as in %s", async (action, verdict) => {
  const { kind } = await inductOn([
    "VARIABLES q, r",
    "L == INSTANCE Link",
    "Init == q = <<>> /\\ r = <<>>",
    `Next == \\E n \\in Nat : ${action}`,
    "Inv == q \\in Seq(Nat) /\\ r \\in Seq(Nat) /\\ \\A i \\in DOMAIN q : q[i] > 0",
  ]);
  expect(kind).toBe(verdict);
});

test.each([
  ["TRUE", "violated"],
  ["log[commit + 1] > 0", "proved"],
  // the first counterexample is beyond the limit of the unwinding
  ["(log[commit + 1] > 0 \\/ commit > 70)", "unknown"],
])("a quantifier over 1..commit leaves the guard %s %s", async (guard, verdict) => {
  const { kind, text } = await inductOn([
    "VARIABLES log, commit",
    "L == INSTANCE Link",
    "Init == log = <<>> /\\ commit = 0",
    "Write == \\E v \\in 0..1 : log' = Append(log, v) /\\ UNCHANGED commit",
    `Next == Write \\/ (commit < Len(log) /\\ ${guard} /\\ commit' = commit + 1 /\\ UNCHANGED log)`,
    "Inv == log \\in Seq(0..1) /\\ commit \\in Nat /\\ commit <= Len(log) /\\ L!Positive(log, commit)",
  ]);
  if (kind === "unknown") expect(text).toContain("it holds for intervals, sets and sequences of up to 3");
  expect(kind).toBe(verdict);
});

const election = [
  "CONSTANT Node",
  "VARIABLES votes, elected",
  "Init == votes = {} /\\ elected = 0",
  "Vote == \\E n \\in Node : votes' = votes \\cup {<<n, 0>>} /\\ UNCHANGED elected",
  "Elect == \\E v \\in votes : (\\A n \\in Node : <<n, v[2]>> \\in votes) /\\ elected' = v[2] /\\ UNCHANGED votes",
  "Next == Vote \\/ Elect",
  "Inv == votes \\subseteq Node \\X Nat /\\ elected \\in Nat /\\ elected < 1",
];

test("the size grows until each action is enabled", async () => {
  expect((await inductOn(election, `CONSTANT ${nodes(5)}`)).failed).toEqual(["Elect"]);
});

test("no obligation of an action that is never enabled is said to hold up to a size", async () => {
  const run = () => inductOn(election, `CONSTANT ${nodes(5)}`);
  const { obligations, text } = await withTuning({ "integerProofs.enablingSize": 4 }, run);
  expect(obligations.filter((o) => o.action === "Elect").map(statusOf)).not.toContain("bounded");
  expect(text).toContain("Elect is never enabled with sets and sequences of up to 4 elements");
});

test("the type of a node or Nil is suggested, even beside a type that cannot be printed", async () => {
  const { missing } = await inductOn(
    [
      "CONSTANTS Node, Nil",
      "VARIABLES term, leader, first",
      "Init == term = 0 /\\ leader = Nil /\\ first = CHOOSE n \\in Node : TRUE",
      "Next == \\E n \\in Node : leader' \\in {n, Nil} /\\ term' = term + 1 /\\ UNCHANGED first",
      "Inv == leader # Nil => term > 0",
    ],
    `CONSTANTS ${nodes(3)} Nil = Nil`,
  );
  expect(missing).toEqual(["term \\in Nat", "leader \\in Node \\union {Nil}"]);
});

test("a counter is not taken for the process numbers that cover its reachable values", async () => {
  const { kind, missing } = await inductOn([
    "VARIABLES up, epoch, log, clock",
    "Node == 0..2",
    "Init == up = [n \\in Node |-> n > 0] /\\ epoch = 0 /\\ log = {} /\\ clock = 0",
    "Fail(n) == up[n] /\\ up' = [up EXCEPT ![n] = FALSE] /\\ epoch' = epoch + 1",
    "Next == \\E n \\in Node : Fail(n) /\\ log' = log \\cup {[by |-> n, at |-> epoch]} /\\ UNCHANGED clock",
    "Inv == up \\in [Node -> BOOLEAN] /\\ clock \\in Nat",
  ]);
  expect(missing).toEqual(["epoch \\in Nat", "log \\subseteq [at : Nat, by : Node]"]);
  expect(kind).toBe("proved");
});

test.each([
  ["x < 2", "Types /\\ Inv"],
  ["x = 0 \\/ x = 1", "Inv"],
])("the only candidate that is tried for %s is %s", async (claim, name) => {
  const lines = ["VARIABLE x", "Init == x = 0", "Next == x' = 1 - x", `Inv == ${claim}`];
  const tried = new Set<string | undefined>();
  await induct(modelOfLines(lines, "INIT Init NEXT Next"), {
    candidate: ["Inv"],
    workers: 1,
    onDraft: (draft) => void tried.add(draft.details.induction?.candidate.name),
  });
  expect([...tried]).toEqual([name]);
});

test("maxSize finds a larger counterexample", async () => {
  const lines = [
    "VARIABLE q",
    "Init == q = <<>>",
    "Next == q' = Append(q, 0)",
    "Inv == q \\in Seq({0}) /\\ Len(q) # 5",
  ];
  expect([(await inductOn(lines)).kind, (await inductOn(lines, "", 4)).kind]).toEqual(["unknown", "violated"]);
});

const stamps = (claim: string): readonly string[] => [
  "VARIABLES s, top",
  "L == INSTANCE Link",
  "Small == 0..2",
  "Init == s = {} /\\ top = 0",
  'Next == s\' = s \\cup {<<"a", top + 1>>} /\\ UNCHANGED top',
  `Inv == s \\subseteq {"a"} \\X Nat /\\ top \\in Nat /\\ ${claim}`,
];

test.each([
  ["L!Below(s, top)", "", "violated"],
  ["L!Below(s, top)", "CONSTANT Nat <- Small", "violated"],
  ["L!Below(s, top + 1)", "", "proved"],
  ['~\\E i \\in Nat \\ {0} : top + 1 >= i /\\ {<<"a", i>>} \\subseteq s', "", "violated"],
  ['\\A i \\in Nat : i < top + 1 => <<"a", i>> \\notin s', "", "proved"],
  ["\\A p \\in s : L!Ping(p[2]) \\in {L!Ping(n) : n \\in Nat \\ {1}}", "", "violated"],
])("with the range-restricted %s %s, the candidate is %s", async (claim, config, verdict) => {
  expect((await inductOn(stamps(claim), config)).kind).toBe(verdict);
});

test("the expression that prevents a counterexample is quoted", async () => {
  const { text } = await inductOn(stamps('\\A n \\in Nat \\ {0} : <<"a", n + top>> \\notin s'));
  expect(text).toMatch(/incomplete because of:\n {2}Nat \\ \{0\} {2}Spec.tla:8/);
});

test.each([
  ["x <= y", "x' = x + 1 /\\ y' = y + 2", "Types /\\ Inv is an inductive invariant"],
  ["x # y + 1", "x' = x + 1 /\\ y' = y + 2", "The first state satisfies Types /\\ Inv;"],
  // the candidate is inductive, but `x \in Nat` is not
  ["y \\in Nat", "x' = 2 * x - y + 1 /\\ y' = y + 1", "Unknown: the inferred type Types is not inductive"],
])("%s is checked together with inferred types", async (claim, next, output) => {
  const { text } = await inductOn(["VARIABLES x, y", "Init == x = 0 /\\ y = 0", `Next == ${next}`, `Inv == ${claim}`]);
  expect(text).toContain(output);
  expect(text).toContain("Types ==\n  /\\ x \\in Nat");
});

test.each([
  ["y' = x", 'x = y \\/ x = ""', "proved"],
  ["y' \\in STRING", 'y # "only here"', "violated"],
  ["y' \\in STRING", "Len(y) < 9", "unknown"],
])("over STRING, %s leaves %s %s", async (next, claim, verdict) => {
  const inv = `Inv == x \\in STRING /\\ y \\in STRING /\\ (${claim})`;
  const lines = ["VARIABLES x, y", 'Init == x = "" /\\ y = ""', `Next == x' = x /\\ ${next}`, inv];
  expect((await inductOn(lines)).kind).toBe(verdict);
});

const bagType = 'B!IsABag(net) /\\ B!BagToSet(net) \\subseteq [type : {"ping"}, n : Nat]';

test.each([
  [bagType, "m.n < top /\\ B!CopiesIn(m, net) = 1", "proved"],
  [bagType, "B!CopiesIn(m, net) = 1", "violated"],
  ["TRUE", "m.n < top", "proved"],
  // the counterexample has five elements, so only the first-order encoding can keep this from being proved
  [bagType, "\\E k \\in 1..4 : ~B!BagIn(L!Ping(m.n + k), net)", "unknown"],
])("a bag with the type %s and %s is %s", async (type, claim, verdict) => {
  const { kind, text } = await inductOn([
    "VARIABLES net, top",
    "L == INSTANCE Link  B == INSTANCE Bags  INSTANCE Bags",
    "Init == net = EmptyBag /\\ top = 0",
    "Send == net' = net (+) SetToBag({L!Ping(top)}) /\\ top' = top + 1",
    "Next == Send \\/ \\E m \\in BagToSet(net) : net' = net (-) SetToBag({m}) /\\ UNCHANGED top",
    `Inv == top \\in Nat /\\ ${type} /\\ \\A m \\in DOMAIN net : ${claim}`,
  ]);
  expect(kind, text).toBe(verdict);
});

/** A node hears of epochs by two kinds of message. */
const gossip = [
  "CONSTANT Node",
  "VARIABLES epoch, heard, msgs",
  "Init == epoch = [n \\in Node |-> 0] /\\ heard = epoch /\\ msgs = {}",
  "Tick(n) == epoch' = [epoch EXCEPT ![n] = @ + 1] /\\ UNCHANGED <<heard, msgs>>",
  "Send(m) == msgs' = msgs \\cup {m} /\\ UNCHANGED <<epoch, heard>>",
  'Tell(n) == Send([k |-> "beat", from |-> n, e |-> epoch[n]]) \\/ Send([k |-> "bye", from |-> n, e |-> epoch[n], ok |-> TRUE])',
  "Hear(m) == heard' = [heard EXCEPT ![m.from] = m.e] /\\ UNCHANGED <<epoch, msgs>>",
  "Next == (\\E n \\in Node : Tick(n) \\/ Tell(n)) \\/ \\E m \\in msgs : Hear(m)",
  "Inv == epoch \\in [Node -> Nat] /\\ \\A n \\in Node : heard[n] <= epoch[n]",
];

test("one conjecture covers all kinds of message", async () => {
  const { lemmas } = await inductOn(gossip, `CONSTANT ${nodes(2)}`);
  expect(lemmas[0]).toBe("\\A m \\in msgs : m.e <= epoch[m.from]");
});

test("the search for conjectures says that it has run out of work", async () => {
  const { text } = await withTuning({ "lemmas.suggest.seconds": 0.001 }, () =>
    inductOn(gossip, `CONSTANT ${nodes(2)}`),
  );
  expect(text).toContain("The search for conjectures ran out of work");
});

test("a key with no copies is in a bag, even in a hypothesis", async () => {
  const { kind } = await inductOn([
    "VARIABLES n, q",
    "INSTANCE Bags",
    "Init == n \\in Nat /\\ q = <<>>",
    "Next == q' = Append(q, 0) /\\ UNCHANGED n",
    "Inv == n \\in Nat /\\ q \\in Seq(Nat) /\\ (n = 7777 => BagIn(1, <<n - 7777>>)) /\\ (n = 7777 => Len(q) # 500)",
  ]);
  expect(kind).toBe("unknown");
});

test.each([
  ['\\E s \\in {x, "k"} : s = "k" \\/ <<>>[1]', "unknown"],
  ['~({x, "k"} \\subseteq {s \\in STRING : s # "k" /\\ <<>>[1]})', "unknown"],
  ['ENABLED (\\E s \\in {x, "k"} : x\' = s /\\ IF s = "k" THEN TRUE ELSE <<>>[1])', "unknown"],
  ['\\E s \\in {x, "k"} : s = "k"', "proved"],
])("for a chosen string, %s is %s", async (claim, verdict) => {
  const lines = ["VARIABLE x", "Init == x = ToString(1)", "Next == x' = x", "Inv == x \\in STRING"];
  const { kind } = await inductOn([...lines, `Safe == ${claim}`], "INVARIANT Safe");
  expect(kind).toBe(verdict);
});

test("a step from Init outside an ACTION_CONSTRAINT need not start in the candidate", async () => {
  const lines = [
    "VARIABLES s, x",
    "Init == s = {1} /\\ x = 0",
    "Next == x' = x + 1 /\\ UNCHANGED s",
    "Stays == x' < 1",
    "Inv == s \\subseteq Nat /\\ x \\in Nat /\\ \\A i \\in Nat : i \\in s => i < x",
    "Safe == \\A i \\in Nat : i \\in s => i # x",
  ];
  const model = modelOfLines(lines, "INIT Init NEXT Next ACTION_CONSTRAINT Stays INVARIANT Safe");
  const answer = await induct(model, { candidate: ["Inv"], length: 2, workers: 1 });
  const failed = answer.details.induction?.obligations.find((o) => o.action === "~Stays" && o.answer === "fails");
  expect(failed?.counterexamples).toMatchObject([{ kind: "violated" }]);
  expect(failed?.counterexamples[0]).not.toHaveProperty("trace.hypothesis");
});

test("a huge finite range is not enumerated", async () => {
  const inv = "Inv == x \\in Nat /\\ \\A i \\in Nat : i <= x + 1000000000 => i # 1000000001";
  expect((await inductOn(["VARIABLE x", "Init == x = 0", "Next == x' = x + 1", inv])).kind).toBe("unknown");
});
