// Explanations follow the elements of sets, bags and queues, and name duplicated, lost and overtaken messages.
import { describe, expect, test } from "vitest";
import { explanationJson } from "../../../src/commands/report/explain-json.ts";
import { pageOfCounterexample } from "../../../src/commands/report/trace-page.ts";
import { explained, type Scripted, scripted, section, specs } from "./explained.ts";
import { checkNeeds } from "./false-needs.ts";

/** A section's lines without their source locations. All claims of the explanation are checked by evaluation. */
function check(behaviour: Scripted, title: string): readonly string[] {
  expect(checkNeeds(behaviour.problem, explained(behaviour))).toMatchObject({ wrong: [], unchecked: 0 });
  return section(behaviour, title).map((line) => line.replace(/ \w+\.tla:\d+$/, ""));
}

function behaviourOf(body: string, script: string, config = "INVARIANT Inv", loop?: number): Scripted {
  const files = {
    "M.tla": `---- MODULE M ----\nEXTENDS Naturals, Sequences, FiniteSets, Bags, TLC\n${body}\n====`,
    "M.cfg": `${config.includes("SPECIFICATION") ? "" : "INIT Init NEXT Next"} ${config}`,
  };
  return scripted(files, "M.tla", script, loop);
}

describe("an old order that is delivered again", () => {
  const script = "OrderOpen Heartbeat OnOpen OrderClose OnClose OnOpen";
  const valve = () => scripted(specs, "Valve.tla", script);
  const story = [
    'Handled twice and overtaken: [type |-> "open"]',
    "2 OrderOpen sends it",
    '4 OnOpen([type |-> "open"]) handles it',
    '5 OrderClose sends [type |-> "close"]',
    '6 OnClose([type |-> "close"]) handles the later message',
    '7 OnOpen([type |-> "open"]) handles the earlier message again',
  ];

  test("is named", () => expect(check(valve(), "Messages")).toEqual(story));

  test("is linked to its sender, and the heartbeat to no step", () => {
    const lines = check(valve(), "Data flow");
    expect(lines).toContain('msgs: gains [type |-> "open"] (needed for states 4 and 7)');
    expect(lines).toContain('handles [type |-> "open"], sent in state 2, already handled in state 4');
    expect(lines.join()).not.toMatch(/"beat"|msgs =/);
  });

  test("is in the JSON and on the page", () => {
    const { model, problem } = valve();
    const found = explained(valve());
    const fault = { message: '[type |-> "open"]', sent: 1, handled: [3, 6], overtaker: { sent: 4, handled: 5 } };
    expect(explanationJson(found, { kind: "unknown", reason: "" }, model.sources)).toMatchObject({
      messageFaults: [fault],
    });
    const page = pageOfCounterexample(model, problem, found.verdict);
    expect(page.faults).toMatchObject([fault]);
    expect(page.enabling).toContainEqual({ state: 2, decides: false });
  });

  test("is found behind an INSTANCE", () => {
    const root = `---- MODULE Root ----\nVARIABLES p, o, pool\nV == INSTANCE Valve WITH phase <- p, open <- o, msgs <- pool
Init == V!Init\nNext == V!Next\nStaysClosed == V!StaysClosed\n====`;
    const files = { ...specs, "Root.tla": root, "Root.cfg": specs["Valve.cfg"] };
    const lines = check(scripted(files, "Root.tla", script.replace(/\w+/g, "V!$&")), "Messages");
    expect(lines.map((line) => line.replace("V!", ""))).toEqual(story);
  });
});

/** A client sends numbered writes, and a server adds up and stores what it gets. */
const protocol = (network: string, inv: string) => `VARIABLES net, n, last, count
${network}
Init == net = Empty /\\ n = 0 /\\ last = 0 /\\ count = 0
Put == n < 3 /\\ n' = n + 1 /\\ net' = With([type |-> "put", id |-> n + 1]) /\\ UNCHANGED <<last, count>>
Apply(m) == last' = m.id /\\ count' = count + 1 /\\ net' = Without(m) /\\ UNCHANGED n
Copy(m) == net' = With(m) /\\ UNCHANGED <<n, last, count>>
Vanish(m) == net' = Without(m) /\\ UNCHANGED <<n, last, count>>
Next == Put \\/ \\E m \\in Ready : Apply(m) \\/ Copy(m) \\/ Vanish(m)
Inv == ${inv}`;
const networks = {
  set: "Empty == {} Ready == net With(m) == net \\cup {m} Without(m) == net \\ {m}",
  bag: "Empty == EmptyBag Ready == BagToSet(net) With(m) == net (+) SetToBag({m}) Without(m) == net (-) SetToBag({m})",
  "bag with zeros": `Empty == <<>> Ready == {m \\in DOMAIN net : net[m] > 0} Without(m) == [net EXCEPT ![m] = @ - 1]
With(m) == IF m \\in DOMAIN net THEN [net EXCEPT ![m] = @ + 1] ELSE net @@ (m :> 1)`,
  queue:
    "Empty == <<>> Ready == IF net = <<>> THEN {} ELSE {Head(net)} With(m) == Append(net, m) Without(m) == Tail(net)",
};
const put = (id: number) => `[type |-> "put", id |-> ${id}]`;

test.each(["set", "bag", "bag with zeros"] as const)("overtaking in a %s", (kind) => {
  const behaviour = behaviourOf(
    protocol(networks[kind], "count = 2 => last # 1"),
    "Put Put Put Apply([id|->2 Apply([id|->1",
  );
  expect(check(behaviour, "Messages")).toEqual([
    `Overtaken: ${put(1)}`,
    "2 Put sends it",
    `3 Put sends ${put(2)}`,
    `5 Apply(${put(2)}) handles the later message`,
    `6 Apply(${put(1)}) handles the earlier message`,
  ]);
  expect(check(behaviour, "Data flow").join()).not.toContain(put(3));
});

test.each(["bag", "bag with zeros", "queue"] as const)("a duplicate in a %s", (kind) => {
  const behaviour = behaviourOf(protocol(networks[kind], "count <= n"), "Put Copy Apply Apply");
  expect(check(behaviour, "Messages")[0]).toBe(`Handled twice: ${put(1)}`);
  const lines = check(behaviour, "Data flow");
  expect(lines).toContain(`duplicates ${put(1)}, sent in state 2`);
  expect(lines).toContain(`handles ${put(1)}, sent in state 2, already handled in state 4`);
});

test.each(Object.entries(networks))("a gap after a loss in a %s", (_, network) => {
  expect(check(behaviourOf(protocol(network, "last <= count"), "Put Put Vanish Apply"), "Messages")).toEqual([
    `Lost: ${put(1)}`,
    "2 Put sends it",
    `3 Put sends ${put(2)}`,
    `4 Vanish(${put(1)}) loses the earlier message`,
    `5 Apply(${put(2)}) handles the later message`,
  ]);
});

test.each(Object.entries(networks))("delivery in order has no fault, in a %s", (_, network) => {
  const behaviour = behaviourOf(protocol(network, "count < 2"), "Put Put Apply Apply");
  expect(check(behaviour, "Messages")).toEqual([]);
  expect(check(behaviour, "Data flow")).toContain(`handles ${put(2)}, sent in state 3`);
});

describe("a lost request", () => {
  const body = `VARIABLES msgs, asked, done
vars == <<msgs, asked, done>>
Init == msgs = {} /\\ asked = FALSE /\\ done = FALSE
Ask == ~asked /\\ asked' = TRUE /\\ msgs' = {[type |-> "ask"], [type |-> "noise"]} /\\ UNCHANGED done
Answer == [type |-> "ask"] \\in msgs /\\ done' = TRUE /\\ UNCHANGED <<msgs, asked>>
Reset == msgs # {} /\\ msgs' = {} /\\ UNCHANGED <<asked, done>>
Next == Ask \\/ Answer \\/ Reset
Spec == Init /\\ [][Next]_vars /\\ WF_vars(Next)
Answered == <>done`;
  const story = ['Lost: [type |-> "ask"]', "2 Ask sends it", "3 Reset loses it"];

  test("explains a deadlock", () => expect(check(behaviourOf(body, "Ask Reset", ""), "Messages")).toEqual(story));

  test("explains a lasso", () => {
    const behaviour = behaviourOf(body, "Ask Reset", "SPECIFICATION Spec PROPERTY Answered CHECK_DEADLOCK FALSE", 2);
    expect(check(behaviour, "Messages")).toEqual(story);
  });
});

describe("votes that stay in the set", () => {
  const body = (inv: string) => `VARIABLES msgs, done, clock
Init == msgs = {} /\\ done = FALSE /\\ clock = 0
Votes == {m \\in msgs : m.type = "vote"}
Call == msgs' = msgs \\cup {[type |-> "call"]} /\\ UNCHANGED <<done, clock>>
Tick == clock' = clock + 1 /\\ UNCHANGED <<msgs, done>>
Beat == msgs' = msgs \\cup {[type |-> "beat", at |-> clock]} /\\ UNCHANGED <<done, clock>>
Vote(p) == (\\E m \\in msgs : m.type = "call") /\\ msgs' = msgs \\cup {[type |-> "vote", by |-> p]} /\\ UNCHANGED <<done, clock>>
Decide == Cardinality(Votes) >= 2 /\\ done' = TRUE /\\ UNCHANGED <<msgs, clock>>
Next == Call \\/ Tick \\/ Beat \\/ Decide \\/ \\E p \\in 1..3 : Vote(p)
Inv == ${inv}`;
  const steps = (lines: readonly string[]) => lines.filter((line) => /^\d/.test(line));

  test("a broadcast is no duplicate, and no vote of a larger quorum is needed", () => {
    const behaviour = behaviourOf(body("~done"), "Call Vote(1) Vote(2) Vote(3) Decide");
    expect(check(behaviour, "Messages")).toEqual([]);
    const lines = check(behaviour, "Data flow");
    expect(steps(lines)).toEqual(["2 Call", "3 Vote(1)", "4 Vote(2)", "6 Decide"]);
    expect(lines).toContain('msgs: gains [type |-> "vote", by |-> 1] (read for state 6)');
  });

  test.each([
    ["INVARIANT Inv", "Cardinality(Votes) < 2"],
    ["PROPERTY Inv", "[][Cardinality(Votes') < 2]_msgs"],
  ])("%s depends only on the messages that it counts", (config, inv) => {
    const lines = check(behaviourOf(body(inv), "Call Tick Beat Vote(1) Vote(2)", config), "Data flow");
    expect(steps(lines)).toEqual(["2 Call", "5 Vote(1)", "6 Vote(2)"]);
    expect(lines).toContain('msgs: gains [type |-> "vote", by |-> 2] (read by the failure)');
  });
});

test("a message is forwarded to the network, but not to an archive", () => {
  const body = `VARIABLES outbox, net, oldMsgs, got
Init == outbox = {} /\\ net = {} /\\ oldMsgs = {} /\\ got = FALSE
Send == outbox' = {[type |-> "a"]} /\\ UNCHANGED <<net, oldMsgs, got>>
Flush == outbox # {} /\\ net' = outbox /\\ outbox' = {} /\\ UNCHANGED <<oldMsgs, got>>
Take == \\E m \\in net : net' = net \\ {m} /\\ oldMsgs' = {m} /\\ got' = TRUE /\\ UNCHANGED outbox
Next == Send \\/ Flush \\/ Take
Inv == ~got`;
  expect(check(behaviourOf(body, "Send Flush Take"), "Data flow").filter((line) => line.includes("sent in"))).toEqual([
    'forwards [type |-> "a"], sent in state 2',
    'handles [type |-> "a"], sent in state 2',
  ]);
});

describe("other idioms", () => {
  const tla = String.raw;
  const toSet = tla`Init == msgs = {} /\ x = <<>> Send(v) == msgs' = msgs \cup {[id |-> v]} /\ x' = x`;
  const toQueue = tla`Init == msgs = <<>> /\ x = <<>> Send(v) == msgs' = Append(msgs, [id |-> v]) /\ x' = x`;
  const take = tla`Do == \E m \in msgs : x' = Append(x, m.id) /\ msgs' = msgs \ {m}`;
  const use = (verb: string, id: number, step: number) => `${verb} [id |-> ${id}], sent in state ${step}`;

  test.each<[name: string, body: string, script: string, lines: readonly string[]]>([
    [
      "a cursor only counts the messages before it",
      tla`${toQueue} Do == Len(x) < Len(msgs) /\ x' = Append(x, msgs[Len(x) + 1].id) /\ msgs' = msgs`,
      "Send(1 Send(2 Do Do",
      [use("handles", 1, 2), use("counts", 1, 2), use("handles", 2, 3)],
    ],
    [
      "so does Cardinality",
      tla`${toSet} Do == x' = Append(x, Cardinality(msgs)) /\ msgs' = msgs`,
      "Send(1 Do Do",
      [use("counts", 1, 2), use("counts", 1, 2)],
    ],
    [
      "a queue grows at its front",
      tla`${toQueue.replace("Append(msgs, [id |-> v])", tla`<<[id |-> v]>> \o msgs`)}
      Do == msgs # <<>> /\ x' = Append(x, msgs[Len(msgs)].id) /\ msgs' = SubSeq(msgs, 1, Len(msgs) - 1)`,
      "Send(1 Send(2 Do Do",
      [use("handles", 1, 2), use("handles", 2, 3)],
    ],
    [
      "the label omits the receiver of a broadcast",
      tla`${toSet} Do == msgs' = msgs /\ \E p \in {Len(x)}, m \in msgs : x' = Append(x, p + m.id)`,
      "Send(1 Do Do",
      [use("handles", 1, 2), use("handles", 1, 2)],
    ],
    [
      "the receivers of a broadcast are tuples",
      tla`${toSet} On(p, m) == msgs' = msgs /\ x' = x \o p Do == \E p \in {<<1>>, <<2>>}, m \in msgs : On(p, m)`,
      "Send(1 On(<<1 On(<<2",
      [use("handles", 1, 2), use("handles", 1, 2)],
    ],
    [
      "a handler has Drop in its name",
      tla`${toSet} DropTable(m) == msgs' = msgs \ {m} /\ x' = <<m.id, 0>> Do == \E m \in msgs : DropTable(m)`,
      "Send(1 Drop",
      [use("handles", 1, 2)],
    ],
    [
      "a crash clears the network",
      tla`${toSet} Do == msgs # {} /\ msgs' = {} /\ x' = <<0, 0>>`,
      "Send(1 Do",
      [use("drops", 1, 2)],
    ],
    [
      "the sender's argument is data",
      `${toSet} ${take}`,
      "Send(2 Send(1 Do Do",
      ["Overtaken: [id |-> 2]", use("handles", 1, 3), use("handles", 2, 2)],
    ],
    [
      "a bag has strings",
      tla`Init == msgs = EmptyBag /\ x = <<>> Send(v) == msgs' = msgs (+) SetToBag({"t"}) /\ x' = x
      Do == \E m \in DOMAIN msgs : x' = Append(x, m) /\ msgs' = msgs (-) SetToBag({m})`,
      "Send Send Do Do",
      ['handles "t", sent in state 2', 'handles "t", sent in state 3'],
    ],
  ])("%s", (_, body, script, lines) => {
    const behaviour = behaviourOf(
      tla`VARIABLES msgs, x ${body} Next == Do \/ \E v \in 1..2 : Send(v) Inv == Len(x) < 2`,
      script,
    );
    const uses = check(behaviour, "Data flow").filter((line) => line.includes("sent in"));
    expect([...section(behaviour, "Messages").slice(0, 1), ...uses]).toEqual(lines);
  });
});

describe("a crash between two votes", () => {
  const body = `VARIABLES msgs, voted, votes
Init == msgs = {} /\\ voted = FALSE /\\ votes = 0
Ask == msgs' = {[type |-> "${"request".repeat(7)}", note |-> "${"long".repeat(9)}", term |-> 7]} /\\ UNCHANGED <<voted, votes>>
Vote == \\E m \\in msgs : ~voted /\\ voted' = TRUE /\\ votes' = votes + 1 /\\ UNCHANGED msgs
Crash == voted' = FALSE /\\ UNCHANGED <<msgs, votes>>
Next == Ask \\/ Vote \\/ Crash
Inv == votes < 2`;
  const behaviour = () => behaviourOf(body, "Ask Vote Crash Vote");

  test("contributes to the failure", () =>
    expect(explained(behaviour()).guards.enabling.at(-1)).toMatchObject({ state: 3, decides: true }));

  test("has the long request whole", () =>
    expect(check(behaviour(), "Data flow").join()).toContain("term |-> 7], sent in state 2"));
});

test.each([
  ["a value that travels in a message is shown where it is written", "view = 3 (needed for state 3)"],
  [
    "a receiver that stores a message does not forward it",
    'handles [type |-> "v", view |-> 3], sent in state 3\nvotes: gains',
  ],
])("%s", (_, line) => {
  const body = `VARIABLES msgs, votes, view, n
Init == msgs = {} /\\ votes = {} /\\ view = 0 /\\ n = 0
Jump == view' = 3 /\\ n' = 1 /\\ UNCHANGED <<msgs, votes>>
Send == msgs' = {[type |-> "v", view |-> view]} /\\ UNCHANGED <<votes, view, n>>
Store == \\E m \\in msgs : msgs' = {} /\\ votes' = {m} /\\ UNCHANGED <<view, n>>
Tally == Cardinality(votes) = 1 /\\ n' = n + 1 /\\ UNCHANGED <<msgs, votes, view>>
Next == Jump \\/ Send \\/ Store \\/ Tally
Inv == n < 2`;
  expect(check(behaviourOf(body, "Jump Send Store Tally"), "Data flow").join("\n")).toContain(line);
});

test("a value that a guard reads but does not need", () => {
  const body = `VARIABLES x, y
Init == x = 1 /\\ y = 0
Up == x' = x + 1 /\\ UNCHANGED y
Go == x > 0 /\\ y' = 1 /\\ UNCHANGED x
Next == Up \\/ Go
Inv == y = 0`;
  expect(check(behaviourOf(body, "Up Go"), "Data flow")).toContain("x = 2 (read for state 3)");
});

test("the check of the claims finds a false one", () => {
  const valve = scripted(specs, "Valve.tla", "OrderOpen Heartbeat OnOpen OrderClose OnClose OnOpen");
  const found = explained(valve);
  const [first] = found.guards.enabling;
  const enabling = [{ ...first, writes: [{ ...first.writes[0], neededBy: [2] }] }];
  expect(checkNeeds(valve.problem, { ...found, guards: { ...found.guards, enabling } }).wrong).toEqual([
    'step 3 does not need gains [type |-> "open"]',
  ]);
});
