---- MODULE Clearing ----
\* A bank sends a batch of payments over a link that may lose one and repeat one. The clearing house queues and books
\* them, and accepts the batch if its count and totals match the trailer. Bug: it does not look at payment numbers.
EXTENDS Integers, Sequences
VARIABLES sent, link, faults, inbox, balance, booked, status
Account == 1..4
BatchSize == 7
NoTotals == [count |-> 0, amount |-> 0, hash |-> 0]

Add(totals, p) ==
  [count |-> totals.count + 1, amount |-> totals.amount + p.amount, hash |-> (totals.hash + p.account * p.amount) % 9973]

Init == /\ sent = [totals |-> NoTotals, owed |-> [a \in Account |-> 0]]
        /\ link = <<>> /\ faults = {} /\ inbox = <<>>
        /\ balance = [a \in Account |-> 0] /\ booked = NoTotals /\ status = "open"

Submit(a, amount) ==
  LET p == [account |-> a, amount |-> amount] IN
  /\ sent.totals.count < BatchSize /\ Len(link) < 3
  /\ sent' = [totals |-> Add(sent.totals, p), owed |-> [sent.owed EXCEPT ![a] = @ + amount]]
  /\ link' = Append(link, p)
  /\ UNCHANGED <<faults, inbox, balance, booked, status>>

Receive ==
  /\ link # <<>> /\ Len(inbox) < 3
  /\ inbox' = Append(inbox, Head(link))
  /\ \/ link' = Tail(link) /\ UNCHANGED faults
     \/ "repeat" \notin faults /\ faults' = faults \cup {"repeat"} /\ UNCHANGED link
  /\ UNCHANGED <<sent, balance, booked, status>>

Lose ==
  /\ link # <<>> /\ "lose" \notin faults
  /\ link' = Tail(link) /\ faults' = faults \cup {"lose"}
  /\ UNCHANGED <<sent, inbox, balance, booked, status>>

Book ==
  /\ inbox # <<>>
  /\ balance' = [balance EXCEPT ![Head(inbox).account] = @ + Head(inbox).amount]
  /\ booked' = Add(booked, Head(inbox))
  /\ inbox' = Tail(inbox)
  /\ UNCHANGED <<sent, link, faults, status>>

Reconcile ==
  /\ status = "open" /\ sent.totals.count = BatchSize /\ link = <<>> /\ inbox = <<>>
  /\ status' = IF booked = sent.totals THEN "accepted" ELSE "rejected"
  /\ UNCHANGED <<sent, link, faults, inbox, balance, booked>>

Next == \/ \E a \in Account, amount \in 1..50000 : Submit(a, amount)
        \/ Receive \/ Lose \/ Book \/ Reconcile

Settled == status = "accepted" => balance = sent.owed
====
