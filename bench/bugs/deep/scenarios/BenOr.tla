---- MODULE BenOr ----
\* ben-or-2-faults: the faulty replicas send every message of round 1, and the correct ones split two against two.
EXTENDS MC_n6t1f2
VARIABLE at

Replica(i) == <<"0_OF_REPLICA", "1_OF_REPLICA", "2_OF_REPLICA", "3_OF_REPLICA">>[(i % 4) + 1]
Forge ==
  /\ msgs1' = [msgs1 EXCEPT ![1] = {M1(f, 1, v) : f \in FAULTY, v \in VALUES}]
  /\ msgs2' = [msgs2 EXCEPT ![1] = {D2(f, 1, v) : f \in FAULTY, v \in VALUES}]

ScriptInit == Init /\ at = 0 /\ \A i \in 0..3 : value[Replica(i)] = i % 2
ScriptNext ==
  /\ at < 11
  /\ at' = at + 1
  /\ CASE at = 0 -> Forge /\ FaultyStep
       [] at \in 1..4 -> Step1(Replica(at))
       [] at \in 5..8 -> Step2(Replica(at)) /\ D2(Replica(at), 1, at % 2) \in msgs2'[1]
       [] OTHER -> Step3(Replica(at))
====
