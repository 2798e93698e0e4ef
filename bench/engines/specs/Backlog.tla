---- MODULE Backlog ----
(* A queue without a bound. The invariant needs induction over the queue, which Talus cannot do. *)
EXTENDS Naturals, Sequences
VARIABLES queue, owed
RECURSIVE Total(_)
Total(s) == IF s = <<>> THEN 0 ELSE Head(s) + Total(Tail(s))
Init == queue = <<>> /\ owed = 0
Order(n) == queue' = Append(queue, n) /\ owed' = owed + n
Ship == queue # <<>> /\ queue' = Tail(queue) /\ owed' = owed - Head(queue)
Next == Ship \/ \E n \in 1..2 : Order(n)
Balanced == owed = Total(queue)
====
