--------------------------- MODULE RaftMongoLemmas ---------------------------
(* An inductive invariant of MongoDB's replication that has log matching,    *)
(* and implies NeverRollbackCommitted.                                       *)
EXTENDS RaftMongo

Types ==
  /\ globalCurrentTerm \in Nat
  /\ state \in [Server -> {Follower, Leader}]
  /\ commitPoint \in [Server -> [term : Nat, index : Nat]]
  /\ log \in [Server -> Seq([term : Nat])]

OneLeader == \A s, t \in Server : state[s] = Leader /\ state[t] = Leader => s = t

LogsAreNotAhead == \A s \in Server : \A n \in DOMAIN log[s] : log[s][n].term <= globalCurrentTerm

LeaderHasItsEntries ==
  \A l, s \in Server : \A n \in DOMAIN log[s] :
    state[l] = Leader /\ log[s][n].term = globalCurrentTerm => n <= Len(log[l]) /\ log[l][n] = log[s][n]

LogsMatch ==
  \A s, t \in Server : \A n \in DOMAIN log[s] \cap DOMAIN log[t] :
    log[s][n] = log[t][n] => \A k \in 1..n : log[s][k] = log[t][k]

Inv == Types /\ OneLeader /\ LogsAreNotAhead /\ LeaderHasItsEntries /\ LogsMatch
=============================================================================
