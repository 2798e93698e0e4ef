---- MODULE Window ----
\* Go-back-N over a lossy queue of any length, with acknowledgements that are reordered and duplicated.
EXTENDS Integers, Sequences
W == 1000
VARIABLES base, next, expected, data, acks
Init == base = 0 /\ next = 0 /\ expected = 0 /\ data = <<>> /\ acks = {}
Send == next < base + W /\ data' = Append(data, next) /\ next' = next + 1 /\ UNCHANGED <<base, expected, acks>>
Resend == base < next /\ data' = Append(data, base) /\ UNCHANGED <<base, next, expected, acks>>
Lose == data # <<>> /\ data' = Tail(data) /\ UNCHANGED <<base, next, expected, acks>>
Receive == /\ data # <<>> /\ data' = Tail(data) /\ UNCHANGED <<base, next>>
           /\ expected' = (IF Head(data) = expected THEN expected + 1 ELSE expected) /\ acks' = acks \union {expected'}
Slide == \E a \in acks : a > base /\ base' = a /\ UNCHANGED <<next, expected, data, acks>>
Next == Send \/ Resend \/ Lose \/ Receive \/ Slide
Safe == base <= expected /\ expected <= base + W
====
