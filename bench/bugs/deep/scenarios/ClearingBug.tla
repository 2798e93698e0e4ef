---- MODULE ClearingBug ----
\* clearing: a payment to account 1 is lost, and one to account 2 is repeated. Their amount is the modulus of the hash.
EXTENDS Clearing
VARIABLE step

ScriptInit == Init /\ step = 1
ScriptNext ==
  /\ step' = step + 1
  /\ CASE step = 1 -> Submit(1, 9973)
       [] step = 2 -> Lose
       [] step > 2 /\ inbox # <<>> -> Book
       [] step > 2 /\ inbox = <<>> /\ link # <<>> -> Receive /\ "repeat" \in faults'
       [] OTHER -> Submit(2, 9973) \/ Reconcile
  /\ Next
====
