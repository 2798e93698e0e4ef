---- MODULE Shift ----
\* The folder `shift` is a checkpoint in format 1, with enough states left for several threads.
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == \E bit \in {0, 1} : x' = (2 * x + bit) % 20000
====
