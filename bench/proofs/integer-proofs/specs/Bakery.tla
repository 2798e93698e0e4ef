---- MODULE Bakery ----
\* The bakery algorithm with an atomic choice of any larger number.
EXTENDS Integers
P == {"p", "q", "r"}
VARIABLES pc, num
Init == pc = [p \in P |-> "idle"] /\ num = [p \in P |-> 0]
Draw(p) == pc[p] = "idle" /\ \E n \in Nat :
  (\A q \in P : n > num[q]) /\ num' = [num EXCEPT ![p] = n] /\ pc' = [pc EXCEPT ![p] = "wait"]
Enter(p) == /\ pc[p] = "wait" /\ \A q \in P : num[q] = 0 \/ num[p] <= num[q]
            /\ pc' = [pc EXCEPT ![p] = "in"] /\ UNCHANGED num
Leave(p) == pc[p] = "in" /\ pc' = [pc EXCEPT ![p] = "idle"] /\ num' = [num EXCEPT ![p] = 0]
Next == \E p \in P : Draw(p) \/ Enter(p) \/ Leave(p)
Safe == \A p, q \in P : pc[p] = "in" /\ pc[q] = "in" => p = q
====
