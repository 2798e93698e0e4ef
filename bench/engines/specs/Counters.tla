---- MODULE Counters ----
(* Infinitely many states, and an invariant that Talus cannot prove: no square is twice another. *)
EXTENDS Naturals
VARIABLES x, y
Init == x = 1 /\ y = 1
Next == (x' = x + 1 /\ y' = y) \/ (y' = y + 1 /\ x' = x)
Irrational == x * x # 2 * y * y
====
