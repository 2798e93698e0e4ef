---- MODULE IWindow ----
EXTENDS Window
Ind == /\ base \in Nat /\ next \in Nat /\ expected \in Nat /\ data \in Seq(Nat) /\ acks \subseteq Nat
       /\ base <= expected /\ expected <= next /\ next <= base + W
       /\ (\A i \in 1..Len(data) : data[i] < next) /\ \A a \in acks : a <= expected
====
