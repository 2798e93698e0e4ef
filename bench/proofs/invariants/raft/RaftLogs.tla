------------------------------ MODULE RaftLogs ------------------------------
(* Strengthens the invariant of RaftElections so that it implies log matching. *)
EXTENDS RaftElections

LogMatching ==
  \A s, t \in Server : \A n \in DOMAIN log[s] \cap DOMAIN log[t] :
    log[s][n].term = log[t][n].term => SubSeq(log[s], 1, n) = SubSeq(log[t], 1, n)

\* Each lemma is stated for the logs of the servers, and for the copy `mlog` in each AppendEntries request.

Match(a, b) == \A n \in DOMAIN a : n \in DOMAIN b /\ a[n].term = b[n].term => \A k \in 1..n : a[k] = b[k]

LogsMatch == \A s, t \in Server : Match(log[s], log[t])
CopiesMatchLogs == \A m \in Appends, s \in Server : Match(m.mlog, log[s])
CopiesMatch == \A m, n \in Appends : Match(m.mlog, n.mlog)

AppendsQuoteCopy ==
  \A m \in Appends :
    /\ m.mprevLogIndex + Len(m.mentries) <= Len(m.mlog)
    /\ m.mprevLogIndex > 0 => m.mprevLogTerm = m.mlog[m.mprevLogIndex].term
    /\ Len(m.mentries) > 0 => m.mentries[1] = m.mlog[m.mprevLogIndex + 1]

\* No log has an entry of a leader's term beyond the end of the leader's log.
WithinLeaders(a) ==
  \A l \in Server, n \in DOMAIN a : state[l] = Leader /\ a[n].term = currentTerm[l] => n <= Len(log[l])

LogsWithinLeaders == \A s \in Server : WithinLeaders(log[s])
CopiesWithinLeaders == \A m \in Appends : WithinLeaders(m.mlog)

HasElections(a) == \A n \in DOMAIN a : \E e \in elections : e.eterm = a[n].term

LogsHaveElections == \A s \in Server : HasElections(log[s])
CopiesHaveElections == \A m \in Appends : HasElections(m.mlog)
ElectedHaveLed == \A e \in elections : HasLed(e.eleader, e.eterm, 0)

LogInv ==
  /\ ElectionInv /\ ElectedHaveLed
  /\ LogsMatch /\ CopiesMatchLogs /\ CopiesMatch /\ AppendsQuoteCopy
  /\ LogsWithinLeaders /\ CopiesWithinLeaders /\ LogsHaveElections /\ CopiesHaveElections
=============================================================================
