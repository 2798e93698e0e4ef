---- MODULE Lease ----
\* A server grants leases by messages that may be delayed or duplicated.
EXTENDS Naturals
CONSTANTS Node, Grace
VARIABLES now, holder, until, grants, expiry

Init ==
  /\ now = 0 /\ holder \in Node /\ until = 0
  /\ grants = {} /\ expiry = [n \in Node |-> 0]

Tick == \E d \in Nat : now' = now + d /\ UNCHANGED <<holder, until, grants, expiry>>

Grant(n) ==
  /\ now >= until \/ holder = n
  /\ \E t \in Nat : t >= until /\ until' = t
  /\ holder' = n
  /\ grants' = grants \union {[to |-> n, until |-> until']}
  /\ UNCHANGED <<now, expiry>>

Receive == \E g \in grants :
  /\ expiry' = [expiry EXCEPT ![g.to] = g.until + Grace]
  /\ UNCHANGED <<now, holder, until, grants>>

Next == Tick \/ Receive \/ \E n \in Node : Grant(n)

Exclusive == \A m, n \in Node : now < expiry[m] /\ now < expiry[n] => m = n
====
