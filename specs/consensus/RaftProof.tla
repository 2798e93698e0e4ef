------------------------------ MODULE RaftProof -----------------------------
(* An inductive invariant of Raft that implies Agreement.                    *)
EXTENDS Raft

\* Replaces UpToDate in RaftProof_Buggy.cfg.
AnyLog(c, s) == TRUE

\* Elections

TermsPositive == \A s \in Server : role[s] # "follower" => term[s] # 0

\* s can grant no further vote in term t.
HasVoted(s, t) == term[s] > t \/ (term[s] = t /\ voted[s])

VotersJoined == \A c \in Server : role[c] # "follower" => \A s \in votes[c] : HasVoted(s, term[c])

OneVotePerTerm ==
  \A c, d \in Server :
    c # d /\ role[c] # "follower" /\ role[d] # "follower" /\ term[c] = term[d]
      => votes[c] \cap votes[d] = {}

LeaderElected == \A l \in Server : role[l] = "leader" => \E Q \in Quorum : Q \subseteq votes[l]

OneLeaderPerTerm ==
  \A l, m \in Server : role[l] = "leader" /\ role[m] = "leader" /\ term[l] = term[m] => l = m

\* Logs

EntriesPositive == \A s \in Server : \A i \in DOMAIN log[s] : log[s][i] # 0

EntriesNotAhead == \A s \in Server : \A i \in DOMAIN log[s] : log[s][i] <= term[s]

LogsSorted == \A s \in Server : \A i, j \in DOMAIN log[s] : i <= j => log[s][i] <= log[s][j]

\* The term of an entry has had its election, so no candidate can still win it.
EntryWasElected ==
  \A s \in Server : \A i \in DOMAIN log[s] : \E Q \in Quorum : \A v \in Q :
    /\ HasVoted(v, log[s][i])
    /\ \A c \in Server : role[c] = "candidate" /\ term[c] = log[s][i] => v \notin votes[c]

LeaderHasOwnEntries ==
  \A l, s \in Server : \A i \in DOMAIN log[s] :
    role[l] = "leader" /\ log[s][i] = term[l] => Has(l, i, term[l])

LogMatching ==
  \A s, t \in Server : \A i \in DOMAIN log[s] :
    Has(t, i, log[s][i]) => \A j \in 1..i : log[s][j] = log[t][j]

\* Commitment

\* A quorum stores the entry, and votes only for later candidates that have it.
CommittedOnQuorum ==
  \A c \in committed : \E Q \in Quorum : \A s \in Q :
    /\ Has(s, c.index, c.term)
    /\ \A l \in Server :
         role[l] = "candidate" /\ s \in votes[l] /\ term[l] > c.term => Has(l, c.index, c.term)

LeaderComplete ==
  \A c \in committed, l \in Server :
    role[l] = "leader" /\ term[l] >= c.term => Has(l, c.index, c.term)

LaterEntriesFollow ==
  \A c \in committed, s \in Server : \A i \in DOMAIN log[s] :
    log[s][i] > c.term \/ (log[s][i] = c.term /\ i >= c.index)
      => c.index <= i /\ Has(s, c.index, c.term)

Inv ==
  /\ TypeOK /\ Agreement
  /\ TermsPositive /\ VotersJoined /\ OneVotePerTerm /\ LeaderElected /\ OneLeaderPerTerm
  /\ EntriesPositive /\ EntriesNotAhead /\ LogsSorted
  /\ EntryWasElected /\ LeaderHasOwnEntries /\ LogMatching
  /\ CommittedOnQuorum /\ LeaderComplete /\ LaterEntriesFollow
=============================================================================
