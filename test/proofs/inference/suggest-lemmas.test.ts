// The lemmas that `induct` suggests after a counterexample to induction.
import { withTuning } from "../../override-tuning.ts";
import { expect, test } from "vitest";
import { induct as inductWithCache } from "../../../src/commands/api/induct.ts";
import { ResultStore } from "../../../src/apps/cli/induction-session.ts";
import { hashOf } from "../../../src/commands/suite/inputs.ts";
import { type Checked, induct, toJson } from "../../../src/index.ts";
import { modelOfLines, nodes } from "../../soundness/model-of-lines.ts";

const config = `INIT Init NEXT Next CONSTANT ${nodes(3)}`;

const runInduct = (lines: readonly string[], candidate: readonly string[], files = {}): Promise<Checked> =>
  induct(modelOfLines(["CONSTANT Node", ...lines], config, files), { candidate, workers: 1 });

const lemmasOf = ({ details }: Checked): readonly string[] =>
  details.induction?.suggestions?.lemmas.map(({ name, text }) => `${name} == ${text}`) ?? [];

/** Tickets are issued while `bound` holds, and then taken. Safe needs the lemma that no ticket exceeds `issued`. */
const ticketSpec = (bound: string): readonly string[] => [
  "VARIABLES issued, sent, got",
  "Init == issued = 0 /\\ sent = {} /\\ got = 0",
  `Issue == ${bound} /\\ issued' = issued + 1 /\\ sent' = sent \\cup {issued + 1} /\\ UNCHANGED got`,
  "Take == \\E n \\in sent : got' = n /\\ UNCHANGED <<issued, sent>>",
  "Next == Issue \\/ Take",
  "Safe == got <= issued",
];
const finiteTickets = [
  ...ticketSpec("issued < 4"),
  "TypeOK == issued \\in 0..4 /\\ sent \\subseteq 0..4 /\\ got \\in 0..4",
];

const majority = "Majority == {Q \\in SUBSET Node : 2 * Cardinality(Q) > Cardinality(Node)}";

/** Safe needs the lemma that each leader has the votes of a majority. */
const election = [
  "VARIABLES vote, leaders",
  majority,
  "Init == vote = [n \\in Node |-> {}] /\\ leaders = {}",
  "Vote(n, m) == vote[n] = {} /\\ vote' = [vote EXCEPT ![n] = {m}] /\\ UNCHANGED leaders",
  "Win(n) == (\\E Q \\in Majority : \\A m \\in Q : vote[m] = {n}) /\\ leaders' = leaders \\cup {n} /\\ UNCHANGED vote",
  "Next == \\E n, m \\in Node : Vote(n, m) \\/ Win(n)",
  "TypeOK == vote \\in [Node -> {{}} \\cup {{n} : n \\in Node}] /\\ leaders \\subseteq Node",
  "Safe == \\A n, m \\in leaders : n = m",
];

/** Safe needs the lemma that each "ack" has its "ask". */
const echo = [
  "VARIABLES msgs, done",
  "Init == msgs = {} /\\ done = {}",
  'Ask(n) == msgs\' = msgs \\cup {[type |-> "ask", node |-> n]} /\\ UNCHANGED done',
  'Reply(m) == m.type = "ask" /\\ msgs\' = msgs \\cup {[type |-> "ack", node |-> m.node]} /\\ UNCHANGED done',
  'Finish(m) == m.type = "ack" /\\ done\' = done \\cup {m.node} /\\ UNCHANGED msgs',
  "Next == (\\E n \\in Node : Ask(n)) \\/ \\E m \\in msgs : Reply(m) \\/ Finish(m)",
  'TypeOK == msgs \\subseteq [type : {"ask", "ack"}, node : Node] /\\ done \\subseteq Node',
  'Safe == \\A n \\in done : [type |-> "ask", node |-> n] \\in msgs',
];

/** Safe needs the lemma that the counter tracks the size of a set. */
const seats = [
  "VARIABLES seated, taken",
  "Init == seated = [n \\in 1..5 |-> FALSE] /\\ taken = 0",
  "Sit(n) == ~seated[n] /\\ taken < 3 /\\ seated' = [seated EXCEPT ![n] = TRUE] /\\ taken' = taken + 1",
  "Rise(n) == seated[n] /\\ seated' = [seated EXCEPT ![n] = FALSE] /\\ taken' = taken - 1",
  "Next == \\E n \\in 1..5 : Sit(n) \\/ Rise(n)",
  "TypeOK == seated \\in [1..5 -> BOOLEAN] /\\ taken \\in 0..3",
  "Safe == LET present == {n \\in 1..5 : seated[n]} IN Cardinality(present) <= 3",
];

const bisection = [
  "VARIABLES low, high, probe",
  "Init == low = 1 /\\ high = 9 /\\ probe = 1",
  "Halve(mid) == probe' = mid /\\ ((low' = mid + 1 /\\ high' = high) \\/ (high' = mid - 1 /\\ low' = low))",
  "Next == low <= high /\\ Halve((low + high) \\div 2)",
  "TypeOK == low \\in 1..12 /\\ high \\in 0..12 /\\ probe \\in 1..12",
  "Safe == probe <= 9",
];

test.each([
  // Columns: the missing lemma, the spec, and the form of the first suggestion.
  ["a bound on the elements of a set", finiteTickets, /== \\A n \\in sent : n <= issued$/],
  ["a counter for a bounded quantity", seats, /Cardinality\(.*\) (=|<=|\\leq) taken/],
  ["a bound on an operand of a sum", bisection, /== high (<= 9|< 10)$/],
  ["a quorum", election, /\\E Q \\in Majority : \\A m \\in Q : vote\[m\] = \{x\}$/],
  ["a message that must have been sent", echo, /\\E m2 \\in msgs : m2.type = "ask"/],
  ["the spec's own predicate", [...finiteTickets, "Sent == \\A n \\in sent : n <= issued"], /== Sent$/],
])("pasting the first suggestion finishes a proof that lacks %s", async (_, lines, form) => {
  const [lemma] = lemmasOf(await runInduct(lines, ["TypeOK", "Safe"]));
  expect(lemma).toMatch(form);
  expect((await runInduct([...lines, lemma], ["TypeOK", "Safe", "Lemma1"])).verdict.kind).toBe("proved");
});

/** Safe needs the lemma that each accepted ballot was proposed. */
const ballots = [
  "VARIABLES last, proposed, accepted, learned",
  "Init == last = 0 /\\ proposed = {} /\\ accepted = {} /\\ learned = {}",
  "Propose(b) == proposed' = proposed \\cup {b} /\\ UNCHANGED <<last, accepted, learned>>",
  "Accept(b) == last' = b /\\ accepted' = accepted \\cup {b} /\\ UNCHANGED <<proposed, learned>>",
  "Learn(b) == learned' = learned \\cup {b} /\\ UNCHANGED <<last, proposed, accepted>>",
  "Next == (\\E b \\in 1..3 : Propose(b)) \\/ (\\E b \\in proposed : Accept(b)) \\/ \\E b \\in accepted : Learn(b)",
  "TypeOK == last \\in 0..3 /\\ proposed \\subseteq 1..3 /\\ accepted \\subseteq 1..3 /\\ learned \\subseteq 1..3",
  "Safe == learned \\subseteq proposed",
];

test("the suggestions for a failure with several cases finish the proof together", async () => {
  const lines = [
    "VARIABLES pc, free",
    'Init == pc = [p \\in Node |-> "idle"] /\\ free = TRUE',
    'Take(p) == pc[p] = "idle" /\\ free /\\ free\' = FALSE /\\ pc\' = [pc EXCEPT ![p] = "ready"]',
    'Enter(p) == pc[p] = "ready" /\\ pc\' = [pc EXCEPT ![p] = "inside"] /\\ UNCHANGED free',
    'Leave(p) == pc[p] = "inside" /\\ free\' = TRUE /\\ pc\' = [pc EXCEPT ![p] = "idle"]',
    "Next == \\E p \\in Node : Take(p) \\/ Enter(p) \\/ Leave(p)",
    'TypeOK == pc \\in [Node -> {"idle", "ready", "inside"}] /\\ free \\in BOOLEAN',
    'Safe == \\A p, q \\in Node : pc[p] = "inside" /\\ pc[q] = "inside" => p = q',
  ];
  const answer = await runInduct(lines, ["TypeOK", "Safe"]);
  const { lemmas = [] } = answer.details.induction?.suggestions ?? {};
  expect(lemmas.length).toBeGreaterThan(1);
  expect([lemmas[0].action, new Set(lemmas.map(({ suffices }) => suffices))]).toEqual(["Enter", new Set(["together"])]);
  const candidate = ["TypeOK", "Safe", ...lemmas.map(({ name }) => name)];
  expect((await runInduct([...lines, ...lemmasOf(answer)], candidate)).verdict.kind).toBe("proved");
  // none repeats another
  for (const { name } of lemmas) {
    const others = candidate.filter((other) => other !== name);
    expect((await runInduct([...lines, ...lemmasOf(answer)], others)).verdict.kind).toBe("violated");
  }
});

test.each([
  ["Even(p) == a[p] % 2 = 0", /^Lemma1 == \\A n \\in Node : Even\(n\)$/],
  ["Even(p, q) == (a[p] * (a[q] + 1)) % 2 = 0", /^Lemma1 == \\A n, (\w+) \\in Node : Even\(n, \1\)$/],
])("%s is suggested for all its arguments, even without a ranking", async (predicate, lemma) => {
  const lines = [
    "VARIABLES a, x",
    "Init == a \\in [Node -> {0, 2}] /\\ x = FALSE",
    "Next == \\E p \\in Node : a[p] = 1 /\\ x' = TRUE /\\ UNCHANGED a",
    "TypeOK == a \\in [Node -> 0..2] /\\ x \\in BOOLEAN",
    predicate,
    "Safe == ~x",
  ];
  const answer = await withTuning({ "lemmas.suggest.sufficient": 0 }, () => runInduct(lines, ["TypeOK", "Safe"]));
  expect(lemmasOf(answer)).toEqual([expect.stringMatching(lemma)]);
});

test("a special case of a suggestion is not suggested too", async () => {
  const lines = [...ballots, "Sent == accepted \\subseteq proposed", "SentAtFirst == learned = {} => Sent"];
  const lemmas = lemmasOf(await runInduct(lines, ["TypeOK", "Safe"]));
  expect(lemmas[0]).toBe("Lemma1 == Sent");
  expect(lemmas.join()).not.toContain("SentAtFirst");
});

test("a suggestion is written with the names of the root module, and takes none of them", async () => {
  const inner = [
    "---- MODULE Post ----",
    "EXTENDS Integers",
    ...finiteTickets,
    "LOCAL Sent == \\A n \\in sent : n <= issued",
    "====",
  ];
  const lines = [
    "VARIABLES a, s, c",
    "P == INSTANCE Post WITH issued <- a, sent <- s, got <- c",
    "Init == P!Init  Next == P!Next  Inv == P!TypeOK /\\ P!Safe  Lemma1 == 1",
  ];
  const files = { "Post.tla": inner.join("\n") };
  const [lemma] = lemmasOf(await runInduct(lines, ["Inv"], files));
  expect(lemma).toMatch(/^Lemma2 == /);
  expect((await runInduct([...lines, lemma], ["Inv", "Lemma2"], files)).verdict.kind).toBe("proved");
});

test("a conjunct that is false in a reachable state gets no suggestion", async () => {
  const answer = await runInduct([...finiteTickets, "Low == got < 2"], ["TypeOK", "Low"]);
  expect([answer.verdict.kind, lemmasOf(answer)]).toEqual(["violated", []]);
});

/** `Rare` holds in the sample, since only one of a million choices violates it. */
const lottery = [
  "VARIABLES ticket, won, paid",
  "Init == ticket = 0 /\\ won = FALSE /\\ paid = FALSE",
  "Draw == ticket = 0 /\\ ticket' \\in 1..1000000 /\\ UNCHANGED <<won, paid>>",
  "Win == 3 * ticket = 2222223 /\\ won' = TRUE /\\ UNCHANGED <<ticket, paid>>",
  "Pay == won /\\ ticket = 0 /\\ paid' = TRUE /\\ UNCHANGED <<ticket, won>>",
  "Next == Draw \\/ Win \\/ Pay",
  "TypeOK == ticket \\in 0..1000000 /\\ won \\in BOOLEAN /\\ paid \\in BOOLEAN",
  "Unpaid == ~paid",
  "Rare == ~won",
];

/** Returns a function that runs `induct` with the results of its earlier calls. */
function session(): (
  lines: readonly string[],
  candidate: readonly string[],
  safety?: readonly string[],
) => Promise<Checked> {
  const store = new ResultStore();
  return (lines, candidate, safety) => {
    const keptResults = { entries: new Map(store.entries), digest: hashOf, onResult: store.add.bind(store) };
    return inductWithCache(modelOfLines(lines, "INIT Init NEXT Next"), { candidate, safety, workers: 1, keptResults });
  };
}

test("a kept suggestion follows the edits of the spec", async () => {
  const run = session();
  const after = async (...lines: string[]): Promise<Checked> => run([...finiteTickets, ...lines], ["TypeOK", "Safe"]);
  const sent = "Sent == \\A n \\in sent : n <= issued";
  const first = await after(sent);
  // an unrelated definition leaves the cached suggestion valid, so nothing is mined again
  const moved = await after("Before == 1", sent);
  expect([lemmasOf(first)[0], lemmasOf(moved)[0]]).toEqual(["Lemma1 == Sent", "Lemma1 == Sent"]);
  expect(moved.stats.workSeconds).toBeLessThan(first.stats.workSeconds / 4);
  // once Sent means something else, a lemma is mined; then a definition takes the name of its bound variable
  const [mined] = lemmasOf(await after("Sent == TRUE"));
  const taken = `${/^Lemma1 == \\A (\w+)/.exec(mined)?.[1]} == 1`;
  const [renamed] = lemmasOf(await after(taken));
  expect((await run([...finiteTickets, taken, renamed], ["TypeOK", "Safe", "Lemma1"])).verdict.kind).toBe("proved");
});

test("a conjecture that holds in the sample, but that a search refutes, is not suggested", async () => {
  const run = session();
  for (const safety of [[], ["Rare"], []]) {
    const lemmas = lemmasOf(await run(lottery, ["TypeOK", "Unpaid"], safety));
    expect(lemmas).toEqual([expect.stringMatching(/^Lemma1 == .*won.*ticket|ticket.*won/)]);
  }
});

test("a predicate with an effect is not a candidate", async () => {
  const lines = [...finiteTickets, "Sent == PrintT(sent) /\\ TRUE => \\A n \\in sent : n <= issued"];
  expect(lemmasOf(await runInduct(lines, ["TypeOK", "Safe"]))[0]).toMatch(/== \\A /);
});

test("the JSON names the obligations that a suggestion addresses", async () => {
  expect(toJson(await runInduct(finiteTickets, ["TypeOK", "Safe"])).suggestions).toMatchObject({
    lemmas: expect.arrayContaining([expect.objectContaining({ excludes: [{ conjunct: "Safe", action: "Take" }] })]),
  });
});

test("counters get types too", async () => {
  const { details } = await runInduct(ticketSpec("TRUE"), ["Safe"]);
  expect(details.induction?.missing).toEqual(["issued \\in Nat", "sent \\subseteq Nat", "got \\in Nat"]);
});

test("a predicate of the spec that quantifies over Nat is tested like any conjecture", async () => {
  const lines = [
    ...finiteTickets,
    "IsIssued(n) == n <= issued",
    "Known == \\A n \\in Nat : n \\in sent => IsIssued(n)",
  ];
  const { details } = await runInduct(lines, ["TypeOK", "Safe"]);
  expect(details.induction?.suggestions?.lemmas).toMatchObject([
    { text: "Known", suffices: "alone", excludes: [{ conjunct: "Safe", action: "Take" }] },
  ]);
});

test("a theorem of the spec is not suggested as a lemma", async () => {
  const lines = [...finiteTickets, "THEOREM Follows == Safe => \\A n \\in sent : n <= issued"];
  expect(lemmasOf(await runInduct(lines, ["TypeOK", "Safe"]))).toEqual([expect.stringContaining("\\in sent")]);
});

test("a lemma that would need many others gives way to a weaker one that needs none", async () => {
  // `alarm` is never set, but the candidate has to say so only at the end of the chain
  const lines = [
    "VARIABLES a, b, c, d, e, f, alarm, armed, done",
    "Init == ~a /\\ ~b /\\ ~c /\\ ~d /\\ ~e /\\ ~f".replaceAll(/~(\w)/g, "$1 = FALSE"),
    "  /\\ alarm = FALSE /\\ armed = FALSE /\\ done = FALSE",
    "Shift == ~armed /\\ a' = a /\\ b' = a /\\ c' = b /\\ d' = c /\\ e' = d /\\ f' = e /\\ alarm' = f /\\ UNCHANGED <<armed, done>>",
    "Arm == ~alarm /\\ armed' = TRUE /\\ UNCHANGED <<a, b, c, d, e, f, alarm, done>>",
    "Ring == armed /\\ alarm /\\ done' = TRUE /\\ UNCHANGED <<a, b, c, d, e, f, alarm, armed>>",
    "Next == Shift \\/ Arm \\/ Ring",
    `TypeOK == ${"a b c d e f alarm armed done".replaceAll(" ", " \\in BOOLEAN /\\ ")} \\in BOOLEAN`,
    "Safe == ~done",
  ];
  const [lemma, ...others] = lemmasOf(await runInduct(lines, ["TypeOK", "Safe"]));
  expect(others).toEqual([]);
  expect((await runInduct([...lines, lemma], ["TypeOK", "Safe", "Lemma1"])).verdict.kind).toBe("proved");
});

test("a linear equation is suggested in place of thresholds", async () => {
  const lines = [
    "VARIABLES owed, flying, held, back",
    "Zero == [n \\in Node |-> 0]",
    "Init == owed = Zero /\\ flying = Zero /\\ held = Zero /\\ back = Zero",
    "Add(f, n, k) == [f EXCEPT ![n] = @ + k]",
    "Pass(f, g, n) == f[n] > 0 /\\ f' = Add(f, n, -1) /\\ g' = Add(g, n, 1)",
    "Send(n) == owed' = Add(owed, n, 1) /\\ flying' = Add(flying, n, 1) /\\ UNCHANGED <<held, back>>",
    "Take(n) == Pass(flying, held, n) /\\ UNCHANGED <<owed, back>>",
    "Ack(n) == Pass(held, back, n) /\\ UNCHANGED <<owed, flying>>",
    "Settle(n) == back[n] > 0 /\\ back' = Add(back, n, -1) /\\ owed' = Add(owed, n, -1) /\\ UNCHANGED <<flying, held>>",
    "Next == \\E n \\in Node : Send(n) \\/ Take(n) \\/ Ack(n) \\/ Settle(n)",
    "Counts == [Node -> Nat]",
    "TypeOK == owed \\in Counts /\\ flying \\in Counts /\\ held \\in Counts /\\ back \\in Counts",
  ];
  const lemmas = lemmasOf(await runInduct(lines, ["TypeOK"]));
  expect(lemmas).toEqual([expect.stringMatching(/ : .*\+.*\+/)]);
  expect((await runInduct([...lines, ...lemmas], ["TypeOK", "Lemma1"])).verdict.kind).toBe("proved");
});
