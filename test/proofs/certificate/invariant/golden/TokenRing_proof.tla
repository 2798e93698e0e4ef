-------------------------- MODULE TokenRing_proof --------------------------
(* Found by Talus. The invariant holds in all initial states of
   TokenRing, every step preserves it, and it implies:
   TypeOK, MutualExclusion, no evaluation error.
*)
EXTENDS TokenRing

Shape ==
  /\ holds \in [Nodes -> BOOLEAN]
  /\ onLink \in [Nodes -> BOOLEAN]
  /\ mode \in [Nodes -> {"critical", "rest", "wait"}]

InductiveInvariant ==
  /\ Shape
  /\ \A n, p \in Nodes : holds[n] => ~onLink[p]
  /\ \A n, p \in Nodes : holds[n] /\ holds[p] => n = p
  /\ \A n, p \in Nodes : holds[n] /\ mode[p] = "critical" => n = p
  /\ \A n, p \in Nodes : onLink[n] /\ onLink[p] => n = p
  /\ \A n, p \in Nodes : onLink[p] /\ mode[n] = "critical" => n = p
  /\ \A n, p \in Nodes : mode[n] = "critical" /\ mode[p] = "critical" => n = p
=============================================================================
