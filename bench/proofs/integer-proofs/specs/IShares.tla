---- MODULE IShares ----
EXTENDS Shares
Ind == assets \in Nat /\ shares \in Nat /\ burned \in Nat /\ paid \in Nat /\ shares <= assets /\ Safe
====
