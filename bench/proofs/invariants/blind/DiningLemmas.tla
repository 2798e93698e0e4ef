---------------------------- MODULE DiningLemmas ----------------------------
(* An inductive invariant of the dining philosophers that implies ME.        *)
EXTENDS diningRound1

Types ==
  /\ fork \in [Procs -> 0..N]
  /\ state \in [Procs -> {"Thinking", "Hungry", "Eating"}]
  /\ pc \in [Procs -> {"J0", "H", "P", "E", "E0", "T", "R"}]

HoldLeft == \A p \in Procs : state[p] = "Eating" \/ pc[p] = "E0" => fork[LeftF(p)] = p

HoldRight == \A p \in Procs : state[p] = "Eating" \/ pc[p] \in {"E", "R"} => fork[RightF(p)] = p

ReleasersHaveEaten == \A p \in Procs : pc[p] = "R" => state[p] # "Eating"

Inv == Types /\ HoldLeft /\ HoldRight /\ ReleasersHaveEaten
=============================================================================
