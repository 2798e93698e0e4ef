---- MODULE Auction ----
\* An auction whose outbid bidders withdraw their refunds: the contract can always pay.
EXTENDS Integers
B == {"a", "b", "c"}
VARIABLES held, top, leader, refund, closed
Init == held = 0 /\ top = 0 /\ leader = "nobody" /\ refund = [b \in B |-> 0] /\ closed = FALSE
Bid(b, n) == /\ ~closed /\ n > top /\ top' = n /\ leader' = b /\ held' = held + n /\ UNCHANGED closed
             /\ refund' = IF leader = "nobody" THEN refund ELSE [refund EXCEPT ![leader] = @ + top]
Withdraw(b) == held' = held - refund[b] /\ refund' = [refund EXCEPT ![b] = 0] /\ UNCHANGED <<top, leader, closed>>
Close == ~closed /\ closed' = TRUE /\ held' = held - top /\ UNCHANGED <<top, leader, refund>>
Next == Close \/ \E b \in B : Withdraw(b) \/ \E n \in Nat : Bid(b, n)
Safe == held >= 0
====
