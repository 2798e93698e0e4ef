---- MODULE Pool ----
\* A bounded pool of connections, each with a port from a wide range.
EXTENDS Integers
VARIABLES
  \* @type: Int -> Int;
  port,
  \* A choice for each connection that no client sees.
  \* @type: Int -> Int;
  timeout
Slots == 1..8
Init == port = [s \in Slots |-> 0] /\ timeout = [s \in Slots |-> 0]
Open(s) == \E p \in 1024..65535, t \in 1..600 :
  /\ port[s] = 0 /\ \A other \in Slots : port[other] # p
  /\ port' = [port EXCEPT ![s] = p]
  /\ timeout' = [timeout EXCEPT ![s] = t]
Close(s) ==
  /\ port[s] # 0
  /\ port' = [port EXCEPT ![s] = 0]
  /\ timeout' = [timeout EXCEPT ![s] = 0]
Next == \E s \in Slots : Open(s) \/ Close(s)
====
