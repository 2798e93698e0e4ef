---------------------------- MODULE RaftNetProof ----------------------------
(* LogInv and Inv are inductive invariants of RaftNet. ElectionInv is not by *)
(* itself, since LeadersAreRecorded needs WinnersMoveOn.                     *)
EXTENDS RaftNet

\* Election safety

VotesBind == \A m \in Sent("vote") : term[m.from] > m.term \/ (term[m.from] = m.term /\ vote[m.from] = m.to)

OneVotePerTerm == \A m, n \in Sent("vote") : m.from = n.from /\ m.term = n.term => m.to = n.to

LeadersAreElected == \A s \in Leaders : Elected(s, term[s])

LeadersAreRecorded == \A s \in Leaders : term[s] \in DOMAIN led /\ led[term[s]] = log[s]

ElectionInv == TypeOK /\ ElectionSafety /\ VotesBind /\ OneVotePerTerm /\ LeadersAreElected /\ LeadersAreRecorded

\* Log matching

\* So no term is won twice.
WinnersMoveOn ==
  \A t \in DOMAIN led : \E s \in Server : Elected(s, t) /\ (term[s] > t \/ (term[s] = t /\ role[s] # "candidate"))

\* Up to each entry, the log is that of the entry's leader.
IsFromLeaders(entries) ==
  \A i \in DOMAIN entries :
    LET t == entries[i].term
    IN t \in DOMAIN led /\ i <= Len(led[t]) /\ \A k \in 1..i : entries[k] = led[t][k]

LogsAreFromLeaders == \A s \in Server : IsFromLeaders(log[s])

HistoryIsFromLeaders == \A t \in DOMAIN led : IsFromLeaders(led[t])

AppendsQuoteLeader ==
  \A m \in Sent("append") :
    /\ m.term \in DOMAIN led /\ m.prev + Len(m.entries) <= Len(led[m.term])
    /\ m.prevTerm = TermAt(led[m.term], m.prev)
    /\ \A k \in DOMAIN m.entries : m.entries[k] = led[m.term][m.prev + k]

LogInv == ElectionInv /\ WinnersMoveOn /\ LogsAreFromLeaders /\ HistoryIsFromLeaders /\ AppendsQuoteLeader

\* Leader completeness

LogsAreNotAhead == \A s \in Server : \A i \in DOMAIN log[s] : log[s][i].term <= term[s]

HistoryIsNotAhead == \A t \in DOMAIN led : \A i \in DOMAIN led[t] : led[t][i].term <= t

AcksAreInHistory ==
  \A m \in Sent("ack") : m.term <= term[m.from] /\ m.term \in DOMAIN led /\ m.length <= Len(led[m.term])

Stands(s, t) == term[s] = t /\ role[s] = "candidate"

PollsDescribeLog ==
  \A m \in Sent("poll") :
    /\ m.term <= term[m.from]
    /\ Stands(m.from, m.term) => m.lastTerm = LastTerm(m.from) /\ m.length = Len(log[m.from])

VotesFollowPolls == \A m \in Sent("vote") : m.term <= term[m.to]

\* A quorum has left term t without acknowledging index i, so the leader of t cannot commit it.
IsLost(t, i) == \E Q \in Quorum : \A s \in Q : term[s] > t /\ ~Acked(s, t, i)

\* If the leader of t has created an entry at i that it may commit, the log has that entry.
Keeps(entries, t, i) == Has(led[t], i, t) => Has(entries, i, t) \/ IsLost(t, i)

AckersKeep == \A m \in Sent("ack") : \A i \in 1..m.length : Keeps(log[m.from], m.term, i)

CandidatesKeep ==
  \A m \in Sent("ack"), v \in Sent("vote") : \A i \in 1..m.length :
    v.from = m.from /\ v.term > m.term /\ Stands(v.to, v.term) => Keeps(log[v.to], m.term, i)

LaterLeadersKeep == \A t, u \in DOMAIN led : \A i \in DOMAIN led[t] : t < u => Keeps(led[u], t, i)

CommittedAreAcked ==
  \A c \in committed :
    /\ c.term \in DOMAIN led /\ Has(led[c.term], c.index, c.term)
    /\ \E Q \in Quorum : \A s \in Q : Acked(s, c.term, c.index)

Inv ==
  /\ LogInv /\ LogsAreNotAhead /\ HistoryIsNotAhead /\ AcksAreInHistory /\ PollsDescribeLog /\ VotesFollowPolls
  /\ AckersKeep /\ CandidatesKeep /\ LaterLeadersKeep /\ CommittedAreAcked
=============================================================================
