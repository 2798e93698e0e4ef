------------------------------ MODULE RaftProof -----------------------------
(* An inductive invariant of Raft that implies Agreement.                    *)
EXTENDS Raft

\* Replaces UpToDate in RaftProof_Buggy.cfg.
AnyLog(c, s) == TRUE

\* Elections

TermZeroFollows == \A s \in Server : term[s] = 0 => role[s] = "follower"

CandidateVotesForItself == \A s \in Server : role[s] = "candidate" => s \in votes[s]

VotersHaveTerm ==
  \A c \in Server : role[c] # "follower" => \A s \in votes[c] : term[s] >= term[c]

VotersHaveVoted ==
  \A c \in Server : role[c] # "follower" => \A s \in votes[c] : term[s] = term[c] => voted[s]

OneVotePerTerm ==
  \A s, t \in Server :
    s # t /\ role[s] # "follower" /\ role[t] # "follower" /\ term[s] = term[t]
      => votes[s] \cap votes[t] = {}

LeaderHasVotes == \A s \in Server : role[s] = "leader" => \E Q \in Quorum : Q \subseteq votes[s]

OneLeaderPerTerm ==
  \A s, t \in Server : role[s] = "leader" /\ role[t] = "leader" /\ term[s] = term[t] => s = t

\* Logs

EntriesArePositive == \A s \in Server : \A i \in DOMAIN log[s] : log[s][i] # 0

EntriesAreSeen == \A s \in Server : \A i \in DOMAIN log[s] : term[s] >= log[s][i]

LogsAreSorted == \A s \in Server : \A i, j \in DOMAIN log[s] : i < j => log[s][i] <= log[s][j]

\* s can still grant a vote in term t.
MayVote(s, t) == term[s] < t \/ (term[s] = t /\ ~voted[s])

EntriesHaveQuorum ==
  \A s \in Server : \A i \in DOMAIN log[s] : \E Q \in Quorum : \A n \in Q : ~MayVote(n, log[s][i])

CanWin(c) ==
  role[c] = "candidate" /\ \E Q \in Quorum : \A s \in Q : s \in votes[c] \/ MayVote(s, term[c])

NoEntriesBeforeWin == \A c, s \in Server : \A i \in DOMAIN log[s] : CanWin(c) => log[s][i] # term[c]

LeaderHasItsEntries ==
  \A l, s \in Server : \A i \in DOMAIN log[s] :
    role[l] = "leader" /\ log[s][i] = term[l] => Has(l, i, term[l])

\* The entries of a term start at the same index in all logs, and have no gaps.
TermsStartTogether ==
  \A s, t \in Server : \A i \in DOMAIN log[s], j \in DOMAIN log[t] :
    log[s][i] = log[t][j] /\ i <= j => log[t][i] = log[s][i]

\* Commitment

CommittedOnQuorum == \A c \in committed : \E Q \in Quorum : \A s \in Q : Has(s, c.index, c.term)

Elected(s) == role[s] = "leader" \/ (role[s] = "candidate" /\ \E Q \in Quorum : Q \subseteq votes[s])

ElectedHasCommitted ==
  \A c \in committed, l \in Server : Elected(l) /\ term[l] >= c.term => Has(l, c.index, c.term)

LaterLogsHaveCommitted ==
  \A c \in committed, s \in Server : \A i \in DOMAIN log[s] :
    log[s][i] > c.term => Has(s, c.index, c.term)

Inv ==
  /\ TypeOK /\ Agreement
  /\ TermZeroFollows /\ CandidateVotesForItself /\ VotersHaveTerm /\ VotersHaveVoted
  /\ OneVotePerTerm /\ LeaderHasVotes /\ OneLeaderPerTerm
  /\ EntriesArePositive /\ EntriesAreSeen /\ LogsAreSorted
  /\ EntriesHaveQuorum /\ NoEntriesBeforeWin /\ LeaderHasItsEntries /\ TermsStartTogether
  /\ CommittedOnQuorum /\ ElectedHasCommitted /\ LaterLogsHaveCommitted
=============================================================================
