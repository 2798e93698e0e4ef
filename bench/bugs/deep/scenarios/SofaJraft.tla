---- MODULE SofaJraft ----
\* sofa-jraft-5: a server votes, loses its metadata in a crash, and votes again in the same term.
EXTENDS MC
VARIABLE at

Is(phase) ==
  CASE phase = 0 -> \E i \in Server : MCElectSelf(i)
    [] phase \in {1, 2} -> pendingVote' # pendingVote
    [] phase = 3 -> votesGranted' # votesGranted /\ UNCHANGED faultVars
    [] phase = 4 -> \E i \in Server : baseInst!BecomeLeader(i)
    [] phase = 5 -> \E i \in Server : MCCorruptedCrash(i)

ScriptInit == MCInit /\ at = 0
ScriptNext == at < 11 /\ at' = at + 1 /\ MCNext /\ Is(at % 6)
====
