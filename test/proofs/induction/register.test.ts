// One round of the proof of a quorum register in the style of ABD, whose missing lemmas are about messages.
import { expect, test } from "vitest";
import { induct } from "../../../src/index.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

const register = String.raw`
CONSTANTS Replica, Client
VARIABLES stored,    \* stored[r]: the newest version at replica r
          phase, op, \* op[c] numbers the operations of client c
          version,   \* version[c]: what c is storing
          msgs,
          finished,  \* ghost: the newest version of a finished operation
          floor      \* ghost: the value of finished when c began
Majority == {Q \in SUBSET Replica : 2 * Cardinality(Q) > Cardinality(Replica)}
Max(S) == CHOOSE x \in S : \A y \in S : y <= x
Send(m) == msgs' = msgs \cup {m}
Init == /\ stored = [r \in Replica |-> 0]
        /\ phase = [c \in Client |-> "idle"]
        /\ op = [c \in Client |-> 0]
        /\ version = [c \in Client |-> 0]
        /\ msgs = {}
        /\ finished = 0
        /\ floor = [c \in Client |-> 0]
Begin(c) == /\ phase[c] = "idle"
            /\ phase' = [phase EXCEPT ![c] = "asking"]
            /\ op' = [op EXCEPT ![c] = @ + 1]
            /\ floor' = [floor EXCEPT ![c] = finished]
            /\ Send([type |-> "ask", client |-> c, op |-> op[c] + 1])
            /\ UNCHANGED <<stored, version, finished>>
Answer(r) == \E m \in msgs :
            /\ m.type = "ask"
            /\ Send([type |-> "answer", client |-> m.client, op |-> m.op, replica |-> r, version |-> stored[r]])
            /\ UNCHANGED <<stored, phase, op, version, finished, floor>>
Replies(c, t) == {m \in msgs : m.type = t /\ m.client = c /\ m.op = op[c]}
\* A read stores the newest version again; a write stores the next one.
Decide(c) == /\ phase[c] = "asking"
             /\ {m.replica : m \in Replies(c, "answer")} \in Majority
             /\ \E step \in {0, 1} :
                  LET v == Max({m.version : m \in Replies(c, "answer")}) + step IN
                  /\ version' = [version EXCEPT ![c] = v]
                  /\ Send([type |-> "store", client |-> c, op |-> op[c], version |-> v])
             /\ phase' = [phase EXCEPT ![c] = "storing"]
             /\ UNCHANGED <<stored, op, finished, floor>>
Store(r) == \E m \in msgs :
            /\ m.type = "store"
            /\ stored' = [stored EXCEPT ![r] = Max({@, m.version})]
            /\ Send([type |-> "ack", client |-> m.client, op |-> m.op, replica |-> r])
            /\ UNCHANGED <<phase, op, version, finished, floor>>
Finish(c) == /\ phase[c] = "storing"
             /\ {m.replica : m \in Replies(c, "ack")} \in Majority
             /\ phase' = [phase EXCEPT ![c] = "idle"]
             /\ finished' = Max({finished, version[c]})
             /\ UNCHANGED <<stored, op, version, msgs, floor>>
Next == \/ \E c \in Client : Begin(c) \/ Decide(c) \/ Finish(c)
        \/ \E r \in Replica : Answer(r) \/ Store(r)
NeverStale == \A c \in Client : phase[c] = "storing" => version[c] >= floor[c]
Types ==
  /\ stored \in [Replica -> Nat]
  /\ phase \in [Client -> {"asking", "idle", "storing"}]
  /\ op \in [Client -> Nat]
  /\ version \in [Client -> Nat]
  /\ msgs \subseteq [client : Client, op : Nat, replica : Replica, type : {"ack"}]
       \union [client : Client, op : Nat, replica : Replica, type : {"answer"}, version : Nat]
       \union [client : Client, op : Nat, type : {"ask"}]
       \union [client : Client, op : Nat, type : {"store"}, version : Nat]
  /\ finished \in Nat
  /\ floor \in [Client -> Nat]
Fresh == \A c \in Client : \E Q \in Majority : \A r \in Q :
   /\ stored[r] >= floor[c]
   /\ \A m \in Replies(c, "answer") : m.replica = r => m.version >= floor[c]
Kept == \E Q \in Majority : \A r \in Q : stored[r] >= finished
`;

test("each conjecture closes its failure, also behind a quorum and a maximum", async () => {
  const model = modelOfLines([register], "INIT Init NEXT Next CONSTANTS Replica = {r1} Client = {c1, c2}");
  const candidate = ["Types", "NeverStale", "Fresh", "Kept"];
  const roundWith = async (more: readonly string[]) => {
    const { details } = await induct(model, { candidate: [...candidate, ...more], workers: 1, maxSize: 1 });
    return details.induction?.suggestions?.lemmas ?? [];
  };
  const first = await roundWith([]);
  expect(first).toMatchObject([{ action: "Begin", suffices: "alone" }]);
  const second = await roundWith(["\\A m \\in msgs : m.op <= op[m.client]"]);
  expect(second).toMatchObject([
    { action: "Finish", suffices: "alone", text: expect.stringContaining("\\in Majority") },
  ]);
});
