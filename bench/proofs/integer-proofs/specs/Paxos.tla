---- MODULE Paxos ----
\* Single-decree Paxos with ballots in Nat, and a set for each kind of message.
EXTENDS Integers
A == {"a", "b", "c"}
V == {"x", "y"}
Quorum == {{"a", "b"}, {"a", "c"}, {"b", "c"}}
VARIABLES promised, last, promises, proposals, votes
Init == /\ promised = [a \in A |-> -1] /\ last = [a \in A |-> [bal |-> -1, val |-> "x"]]
        /\ promises = {} /\ proposals = {} /\ votes = {}
Promise(a, b) == /\ b > promised[a] /\ promised' = [promised EXCEPT ![a] = b]
                 /\ promises' = promises \union {[acc |-> a, bal |-> b, vbal |-> last[a].bal, val |-> last[a].val]}
                 /\ UNCHANGED <<last, proposals, votes>>
Propose(b, v) ==
  /\ \A p \in proposals : p.bal # b
  /\ \E Q \in Quorum : \E top \in promises :
       /\ top.bal = b /\ (top.vbal >= 0 => top.val = v)
       /\ \A a \in Q : \E m \in promises : m.acc = a /\ m.bal = b /\ m.vbal <= top.vbal
  /\ proposals' = proposals \union {[bal |-> b, val |-> v]} /\ UNCHANGED <<promised, last, promises, votes>>
Vote(a) == \E p \in proposals :
  /\ p.bal >= promised[a] /\ promised' = [promised EXCEPT ![a] = p.bal] /\ last' = [last EXCEPT ![a] = p]
  /\ votes' = votes \union {[acc |-> a, bal |-> p.bal, val |-> p.val]} /\ UNCHANGED <<promises, proposals>>
Next == \/ \E a \in A : Vote(a) \/ \E b \in Nat : Promise(a, b)
        \/ \E m \in promises, v \in V : Propose(m.bal, v)
Voted(a, p) == [acc |-> a, bal |-> p.bal, val |-> p.val] \in votes
Chosen(p) == \E Q \in Quorum : \A a \in Q : Voted(a, p)
Safe == \A p, q \in proposals : Chosen(p) /\ Chosen(q) => p.val = q.val
====
