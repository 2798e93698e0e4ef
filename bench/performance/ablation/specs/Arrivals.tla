---- MODULE Arrivals ----
\* Matches a log whose lines say that a guest has arrived, but not who.
EXTENDS Naturals, TLC
VARIABLES inside, line
Lines == 30
Init == inside = {} /\ line = 0
Next == line < Lines /\ line' = line + 1 /\ \E guest \in (1..Lines) \ inside : inside' = inside \cup {guest}
Stop == line = Lines => TLCSet("exit", TRUE)
Accepted == TLCGet("stats").diameter = Lines + 1
====
