---- MODULE IAuction ----
EXTENDS Auction
Ind == /\ held \in Nat /\ top \in Nat /\ leader \in B \union {"nobody"} /\ refund \in [B -> Nat] /\ closed \in BOOLEAN
       /\ held >= refund["a"] + refund["b"] + refund["c"] + (IF closed THEN 0 ELSE top)
====
