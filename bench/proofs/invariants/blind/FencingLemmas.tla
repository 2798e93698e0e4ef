---------------------------- MODULE FencingLemmas ----------------------------
(* An inductive invariant of the fencing of EtcFS that implies               *)
(* NoDoubleWriter and NoWedgedNode.                                          *)
EXTENDS Fencing

HealthyHaveLeases == \A n \in Nodes : lease[n] <=> nodeState[n] = "Healthy"

WritersOwn == \A n \in Nodes, a \in Arenas : CanWrite(n, a) => owner[a] = n

AttachedAreCurrent == \A n \in Nodes : deviceAccess[n] => startGen[n] = clusterGen[n]

\* Until the node registers again.
FencesHold ==
  \A n \in Nodes :
    ~reRegistered[n] => (fencePending[n] => ~lease[n]) /\ (fenceStep[n] # "idle" => ~deviceAccess[n])

Inv ==
  /\ TypeOK /\ StaleWriteRejected /\ NoHealthyNodeSevered
  /\ HealthyHaveLeases /\ WritersOwn /\ AttachedAreCurrent /\ FencesHold
=============================================================================
