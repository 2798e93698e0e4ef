-------------------------------- MODULE Synod --------------------------------
(* Single-decree Paxos with ballots in Nat. A message is never removed, so it *)
(* can be lost, delayed and duplicated. Ballot 0 stands for "none".           *)
EXTENDS Naturals
CONSTANTS Acceptor, Value, Quorum, None

VARIABLES
  promised,   \* promised[a]: the highest ballot that a has joined
  last,       \* last[a]: the latest vote of a
  promises,   \* promises[a]: the phase 1 replies that a has sent
  proposals,  \* the phase 2 requests
  votes,      \* votes[a]: the proposals that a has accepted
  decided     \* the values that some learner has learned

Ballot == Nat
NoVote == [ballot |-> 0, value |-> None]
Proposal == [ballot : Ballot, value : Value]
Vote == [ballot : Ballot, value : Value \cup {None}]

Init ==
  /\ promised = [a \in Acceptor |-> 0]
  /\ last = [a \in Acceptor |-> NoVote]
  /\ promises = [a \in Acceptor |-> {}]
  /\ proposals = {}
  /\ votes = [a \in Acceptor |-> {}]
  /\ decided = {}

Promise(a, b) ==
  /\ b > promised[a]
  /\ promised' = [promised EXCEPT ![a] = b]
  /\ promises' = [promises EXCEPT ![a] = @ \cup
       {[ballot |-> b, lastBallot |-> last[a].ballot, lastValue |-> last[a].value]}]
  /\ UNCHANGED <<last, proposals, votes, decided>>

\* The quorum Q has joined ballot b, and v is the value of its latest vote, if it reports any.
Propose(b, v, Q) ==
  /\ \A p \in proposals : p.ballot # b
  /\ \A a \in Q : \E m \in promises[a] : m.ballot = b
  /\ \/ \A a \in Q : \A m \in promises[a] : m.ballot = b => m.lastBallot = 0
     \/ \E a \in Q : \E m \in promises[a] :
          /\ m.ballot = b /\ m.lastValue = v
          /\ \A c \in Q : \A n \in promises[c] : n.ballot = b => n.lastBallot <= m.lastBallot
  /\ proposals' = proposals \cup {[ballot |-> b, value |-> v]}
  /\ UNCHANGED <<promised, last, promises, votes, decided>>

Accept(a, p) ==
  /\ p.ballot >= promised[a]
  /\ promised' = [promised EXCEPT ![a] = p.ballot]
  /\ last' = [last EXCEPT ![a] = p]
  /\ votes' = [votes EXCEPT ![a] = @ \cup {p}]
  /\ UNCHANGED <<promises, proposals, decided>>

Learn(p, Q) ==
  /\ \A a \in Q : p \in votes[a]
  /\ decided' = decided \cup {p.value}
  /\ UNCHANGED <<promised, last, promises, proposals, votes>>

Next ==
  \/ \E a \in Acceptor, b \in Ballot : Promise(a, b)
  \/ \E b \in Ballot, v \in Value, Q \in Quorum : Propose(b, v, Q)
  \/ \E a \in Acceptor, p \in proposals : Accept(a, p)
  \/ \E p \in proposals, Q \in Quorum : Learn(p, Q)

TypeOK ==
  /\ promised \in [Acceptor -> Ballot]
  /\ last \in [Acceptor -> Vote]
  /\ promises \in [Acceptor -> SUBSET [ballot : Ballot, lastBallot : Ballot, lastValue : Value \cup {None}]]
  /\ proposals \subseteq Proposal
  /\ votes \in [Acceptor -> SUBSET Proposal]
  /\ decided \subseteq Value

Agreement == \A v, w \in decided : v = w
==============================================================================
