// `induct` on common idioms with unbounded types, and what it says where the first-order encoder or a type is of no use.
import { expect, test } from "vitest";
import type { Checked } from "../../../src/commands/answer/index.ts";
import { toJson, toText } from "../../../src/commands/report/index.ts";
import { placeOf } from "../../../src/commands/report/place-of.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { induct, memoryHost } from "../../../src/index.ts";
import { spend, ticksPerSecond } from "../../../src/runtime/index.ts";
import { withTuning } from "../../override-tuning.ts";

const r = String.raw;

function inductionOf(text: string, options = {}): Promise<Checked> {
  const host = memoryHost({
    "Spec.tla": `---- MODULE Spec ----\nEXTENDS Integers, Sequences, TLC\nCONSTANTS Node, None\n${text}\n====`,
    "Spec.cfg": "INIT Init NEXT Next CONSTANTS Node = {a, b} None = None",
  });
  return induct(readModel({ spec: "Spec.tla" }, host), { candidate: ["Inv"], workers: 1, ...options });
}

const textOf = (answer: Checked): string => toText(answer, { color: false, width: 120 });

/** The guard may meet None only if the log has eight items, which no search for counterexamples tries. */
const guarded = (guard: string, lemma: string): string => r`VARIABLES on, log
Init == on = None /\ log = <<>>
Next == \/ on' = TRUE /\ log' = Append(log, 1)
        \/ Len(log) > 7 /\ (${guard}) /\ UNCHANGED <<on, log>>
Inv == on \in BOOLEAN \union {None} /\ log \in Seq(Nat) /\ (${lemma})`;

test.each([
  "on",
  "~on",
  r`TRUE /\ on`,
  r`(FALSE \/ on) = TRUE`,
  r`(on /\ TRUE) \in BOOLEAN`,
  "on => TRUE",
  "TRUE => on",
  "on <=> TRUE",
  "IF on THEN TRUE ELSE TRUE",
  "(IF on THEN 1 ELSE 1) = 1",
  "(CASE on -> 1 [] OTHER -> 1) = 1",
  r`\A n \in Node : on`,
  r`(\E n \in Node : on) \in BOOLEAN`,
  r`{n \in Node : on} \subseteq Node`,
  r`LET f == <<on>> IN f[1]`,
])("the guard %s needs a lemma that its Boolean is set", async (guard) => {
  const verdictWith = async (lemma: string) =>
    (await inductionOf(guarded(guard, lemma), { maxSize: 1, advice: "none" })).verdict.kind;
  expect(await verdictWith("log # <<>> => on = TRUE")).toBe("proved");
  expect(await verdictWith("TRUE")).not.toBe("proved");
});

const requests = (tag: string): string => r`VARIABLES sent, next
Change == [${tag} : {"members"}, to : SUBSET Node] \union [${tag} : {"limit"}, to : Nat]
Init == sent = <<>> /\ next = 0
Send(c) == sent' = Append(sent, c) /\ next' = next + 1 /\ (Len(sent) > 7 => sent[1] # c)
Next == Send([${tag} |-> "members", to |-> Node]) \/ Send([${tag} |-> "limit", to |-> next])
Inv == sent \in Seq(Change) /\ next \in Nat`;

test("variants may share a field if their tags are compared first", async () => {
  expect((await inductionOf(requests("kind"))).verdict.kind).toBe("proved");
  expect((await inductionOf(requests("variant"))).verdict.kind).not.toBe("proved");
});

test.each([r`Node \ {n}`, "Peers(n)", "Others[n]"])("a row over %s gives its type", async (domain) => {
  const answer = await inductionOf(r`VARIABLES heard, clock
Peers(n) == {p \in Node : p # n}
Others == [n \in Node |-> Node \ {n}]
Init == heard = [n \in Node |-> [p \in ${domain} |-> 0]] /\ clock = 0
Next == \E n \in Node : \E p \in ${domain} : heard' = [heard EXCEPT ![n][p] = 1] /\ clock' = clock + 1
Inv == clock \in Nat /\ DOMAIN heard = Node /\ \A n \in Node : heard[n] \in [${domain} -> 0..1]`);
  expect([answer.verdict.kind, answer.details.induction?.missing]).toEqual(["proved", []]);
});

test("an inferred type keeps tagged variants apart", async () => {
  const answer = await inductionOf(r`VARIABLES queue, limit
Init == queue = <<>> /\ limit = 1
Ask(c) == queue' = Append(queue, c) /\ UNCHANGED limit
Apply == queue # <<>> /\ queue' = Tail(queue) /\ limit' = IF queue[1].kind = "limit" THEN queue[1].to ELSE limit
Next == Apply \/ Ask([kind |-> "limit", to |-> limit + 1]) \/ \E S \in SUBSET Node : Ask([kind |-> "members", to |-> S])
Inv == limit \in Nat`);
  expect(answer.details.induction?.missing.join()).toContain('[kind : {"limit"}, to : Nat]');
  expect(answer.verdict.kind).toBe("proved");
});

test("an inferred type that cannot be evaluated is not used", async () => {
  const answer = await inductionOf(r`VARIABLES full, slot
Init == full = FALSE /\ slot = -1
Next == full' = ~full /\ slot' = IF full THEN -1 ELSE [id |-> 0]
Inv == full \in BOOLEAN /\ (full => slot.id = 0)`);
  expect(answer.warnings.map(({ code }) => code)).toContain("W789");
  expect(textOf(answer)).toContain("Inv does not constrain slot");
});

test("a failure says if the inference of finite types was cut short", async () => {
  const copy = r`VARIABLES x, y
Init == x = 0 /\ y = 0
Next == x' = y /\ y' = (y + 1) % 12
Inv == x \in 0..11`;
  const resultOf = async (text: string, types: number) => {
    const { verdict, warnings } = await withTuning({ "budgets.types": types }, () => inductionOf(text));
    return [verdict.kind, warnings.some(({ code }) => code === "W791")];
  };
  expect(await resultOf(copy, 1)).toEqual(["proved", false]);
  expect(await resultOf(copy, 0.001)).toEqual(["violated", true]);
  expect(await resultOf(copy.replace("0..11", "0..1"), 1)).toEqual(["violated", false]);
  expect(await resultOf(copy.replace("0..11", "Nat"), 0.001)).toEqual(["proved", false]);
});

test("a refusal has its place, and is announced before the search for counterexamples", async () => {
  const notes: string[] = [];
  const interrupt = new AbortController();
  const onNote = (note: string): void => {
    notes.push(note);
    interrupt.abort();
  };
  const text = r`VARIABLE jobs
Init == jobs = <<>>
Next == jobs' = SortSeq(jobs, <) \/ jobs' = Append(jobs, 1)
Inv == jobs \in Seq(1..3)`;
  const answer = await inductionOf(text, { onNote, onDraft: () => {}, signal: interrupt.signal });
  const refusal = "SortSeq is not supported for operands of unbounded size, in Spec.tla:6 (SortSeq(jobs, <))";
  expect(notes).toEqual([expect.stringContaining(refusal)]);
  expect(textOf(answer)).toContain(refusal);
  expect(JSON.stringify(toJson(answer))).toMatch(/"refusal":\{"reason":"SortSeq[^}]*Spec.tla:6/);
});

test("a place in an inferred type is called so", async () => {
  const answer = await inductionOf(
    r`VARIABLES x, y Init == x = 0 /\ y = 0 Next == x' = x + 1 /\ y' = y + 1 Inv == x \in Nat`,
  );
  const text = answer.model.sources.get("--inv") ?? "";
  const start = text.indexOf("Nat");
  expect(placeOf({ file: "--inv", start, end: start + 3 }, answer)).toBe("an inferred type");
});

const verdictOf = async (text: string, options = {}): Promise<string> =>
  (await inductionOf(text, { maxSize: 1, advice: "none", ...options })).verdict.kind;

/** `Renew` reads a lease only if the log has eight items, which no search for counterexamples tries. */
const leases = (guard: string): string => r`VARIABLES lease, log
Init == lease = [n \in Node |-> None] /\ log = <<>>
Take(n) == lease' = [lease EXCEPT ![n] = [token |-> Len(log), peers |-> {n}]] /\ log' = Append(log, 1)
Renew(n) == Len(log) > 7 /\ ${guard} /\ lease' = [lease EXCEPT ![n].peers = @ \union Node] /\ UNCHANGED log
Next == \E n \in Node : Take(n) \/ Renew(n)
Inv == /\ lease \in [Node -> [token : Nat, peers : SUBSET Node] \union {None}] /\ log \in Seq(Nat)
       /\ \A n \in Node : lease[n] # None => lease[n].token < Len(log) /\ n \in lease[n].peers`;

test("a field of an optional record needs a guard", async () => {
  expect(await verdictOf(leases("lease[n] # None"))).toBe("proved");
  expect(await verdictOf(leases("TRUE"))).not.toBe("proved");
});

const messageTypes = r`Message == [type : {"ask"}, from : Node] \union [type : {"copy"}, log : Seq(Nat)]
  \union [type : {"tail"}, log : Seq(Nat), length : Nat]`;

test("several kinds of message may carry a sequence", async () => {
  const spec = r`VARIABLES log, net
${messageTypes}
Init == log = <<>> /\ net = {}
Next == log' = Append(log, 1) /\ net' = net \union {[type |-> "tail", log |-> log, length |-> Len(log)]}
Inv == log \in Seq(Nat) /\ net \subseteq Message /\ \A m \in net : m.type = "tail" => m.length = Len(m.log)`;
  expect(await verdictOf(spec)).toBe("proved");
});

/** The step `extra` needs a log of eight items, so only the first-order encoding sees it. */
const bags = (extra: string, lemma: string): string => r`VARIABLES log, net
${messageTypes}
Put(m, bag) == IF m \in DOMAIN bag THEN [bag EXCEPT ![m] = bag[m] + 1] ELSE bag @@ (m :> 1)
Get(m, bag) == IF bag[m] > 1 THEN [bag EXCEPT ![m] = @ - 1] ELSE [k \in DOMAIN bag \ {m} |-> bag[k]]
Copy == [type |-> "copy", log |-> log]
Init == log = <<>> /\ net = <<>>
Next == \/ log' = Append(log, 1) /\ net' = Put(Copy, net)
        \/ \E m \in DOMAIN net : net' = Get(m, net) /\ UNCHANGED log
        \/ \E m \in DOMAIN net : Len(log) > 7 /\ m.type = "copy" /\ net' = (${extra}) /\ UNCHANGED log
Inv == /\ log \in Seq(Nat) /\ DOMAIN net \subseteq Message /\ \A m \in DOMAIN net : net[m] \in Nat \ {0}
       /\ \A m \in DOMAIN net : m.type = "copy" => Len(m.log) < Len(log) /\ ${lemma}`;

// Columns: the bag after the extra step, a lemma about each of its copies of a log, and whether that is inductive.
test.each([
  ["Put(m, net)", "TRUE", true],
  ["Put(m, Get(m, net))", "net[m] = 1", true],
  ['Get(m, Put([type |-> "tail", log |-> m.log, length |-> 0], net))', "net[m] = 1", true],
  ["Put(m, net)", "net[m] = 1", false],
  ['Put([type |-> "copy", log |-> m.log], net)', "net[m] = 1", false],
  ["Put([m EXCEPT !.log = <<>>], Get(m, net))", "net[m] = 1", false],
  ["Put([m EXCEPT !.log = log], net)", "TRUE", false],
  ["IF net[m] = 2 THEN Put(Copy, Get(m, net)) ELSE net", "TRUE", false],
  ["Get(m, Get(m, net))", "TRUE", false],
])("a bag of messages with sequences: %s preserves %s: %s", async (extra, lemma, isInductive) => {
  const short = { "integerProofs.longQuery": 0.1, "z3.quantifiedQuery": 0.1 };
  const verdict = await (isInductive
    ? verdictOf(bags(extra, lemma))
    : withTuning(short, () => verdictOf(bags(extra, lemma))));
  expect(verdict === "proved").toBe(isInductive);
});

/** `extra` needs three nodes, and the configuration has two. */
const joining = (extra: string): string => r`INSTANCE FiniteSets
VARIABLES joined, net
Put(m) == IF m \in DOMAIN net THEN [net EXCEPT ![m] = @ + 1] ELSE net @@ (m :> 1)
Init == joined = {} /\ net = <<>>
Next == \/ \E n \in Node \ joined : joined' = joined \union {n} /\ net' = Put([from |-> n, log |-> <<>>])
        \/ \E m \in DOMAIN net : Cardinality(joined) >= 3 /\ net' = (${extra}) /\ UNCHANGED joined
Inv == /\ joined \subseteq Node /\ net \in UNION {[d -> Nat] : d \in SUBSET [from : Node, log : Seq(Nat)]}
       /\ \A m \in DOMAIN net : net[m] = 1 /\ m.from \in joined`;

test.each([
  [r`[k \in DOMAIN net \ {m} |-> net[k]]`, true],
  ["Put(m)", false],
])("a bag that becomes %s with three nodes has a claim for any size: %s", async (extra, hasClaim) => {
  const answer = await inductionOf(joining(extra), { maxSize: 1 });
  expect(answer.verdict.kind).toBe("proved");
  expect(textOf(answer).includes("any number of elements in Node")).toBe(hasClaim);
});

test("a type without an encoding is named in the first round, with a way to rewrite it", async () => {
  const spec = r`VARIABLES net, n
Init == net = {} /\ n = 0
Next == n' = n + 1 /\ UNCHANGED net
Inv == net \subseteq [log : Seq(STRING)] /\ n \in Nat /\ n < 2`;
  const text = textOf(await inductionOf(spec, { advice: "none" }));
  expect(text).toMatch(/is not an inductive.*cannot prove this for unbounded values:.*Instead, .* list the strings/s);
});

test.each([
  ["Permutations(Node)", {}, ["Permutations(Node)"]],
  ["Permutations(Node)", { advice: "none" }, []],
  ["[Node -> Node]", {}, []],
])("a failed round with order \\in %s and %o warns that %j rules out other sizes", async (type, options, expected) => {
  const spec = r`VARIABLES order, n
Init == order = [a \in Node |-> a] /\ n = 0
Next == n' = (n + 1) % 3 /\ UNCHANGED order
Inv == order \in ${type} /\ n \in 0..2 /\ n < 2`;
  const answer = await inductionOf(spec, options);
  const text = answer.model.sources.get("Spec.tla") ?? "";
  const warnings = answer.warnings.filter(({ code }) => code === "W792");
  expect(answer.verdict.kind).toBe("violated");
  expect(warnings.map(({ span }) => text.slice(span.start, span.end))).toEqual(expected);
});

test("that warning leaves out a set that no formula uses", async () => {
  const spec = r`VARIABLES ids, order, n
Init == ids = {} /\ order = <<>> /\ n = 0
Next == n' = (n + 1) % 3 /\ UNCHANGED <<ids, order>>
Inv == ids \subseteq 1..3 /\ order \in Permutations(ids) /\ n \in 0..2 /\ n < 2`;
  const { verdict, warnings } = await inductionOf(spec);
  expect([verdict.kind, warnings.filter(({ code }) => code === "W792")]).toEqual(["violated", []]);
});

test("after a refusal, only a chosen --max-size extends the short search", async () => {
  const spec = r`VARIABLE log
Init == log = <<>>
Next == log' = Append(log, 2)
Inv == log \in Seq(1..2) /\ SortSeq(log, <) = log`;
  // each report uses up the work of a short search
  const onProgress = (): void => spend(10 * ticksPerSecond);
  const sizeWith = async (options: object): Promise<number> => {
    const { details } = await inductionOf(spec, { ...options, onProgress });
    return Math.max(...(details.induction?.obligations.flatMap(({ size }) => size ?? []) ?? []));
  };
  expect([await sizeWith({}), await sizeWith({ maxSize: 3 })]).toEqual([1, 3]);
});

/** The first step of a composition may undo the lemma, and the second has to restore it, with a log of any length. */
const composition = (second: string): string => r`VARIABLES log, count
Init == log = <<>> /\ count = 0
Write(v) == log' = Append(log, v) /\ UNCHANGED count
Count == (${second}) /\ UNCHANGED log
Next == \E v \in Nat : Write(v) \cdot Count
Inv == log \in Seq(Nat) /\ count \in Nat /\ count = Len(log)`;

test.each([
  ["count' = Len(log)", true],
  ["count' = IF Len(log) < 9 THEN Len(log) ELSE count", false],
  [r`count' = Len(log) + 0 \div (9 - Len(log))`, false],
])("a composition that ends in %s is proved: %s", async (second, isProved) => {
  const { verdict } = await inductionOf(composition(second), { maxSize: 1, advice: "none" });
  expect(verdict.kind).toBe(isProved ? "proved" : "unknown");
});
