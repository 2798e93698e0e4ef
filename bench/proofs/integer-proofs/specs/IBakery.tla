---- MODULE IBakery ----
EXTENDS Bakery
Ind == /\ pc \in [P -> {"idle", "wait", "in"}] /\ num \in [P -> Nat]
       /\ \A p \in P : pc[p] = "idle" <=> num[p] = 0
       /\ \A p, q \in P : p # q /\ num[q] > 0 => num[p] # num[q] /\ (pc[p] = "in" => num[p] < num[q])
====
