--------------------------- MODULE RaftNetReworded ---------------------------
(* Three wordings of LogInv and of Inv, which mean the same.                 *)
EXTENDS RaftNetProof

\* The conjuncts in reverse order, but after the types and the lemma that lets them be evaluated.

ElectionLemmas == LeadersAreRecorded /\ LeadersAreElected /\ OneVotePerTerm /\ VotesBind /\ ElectionSafety

LogLemmas == AppendsQuoteLeader /\ HistoryIsFromLeaders /\ LogsAreFromLeaders /\ WinnersMoveOn /\ ElectionLemmas

ReorderedLogInv == TypeOK /\ LogLemmas

ReorderedInv ==
  /\ TypeOK /\ AcksAreInHistory /\ CommittedAreAcked /\ LaterLeadersKeep /\ CandidatesKeep /\ AckersKeep
  /\ VotesFollowPolls /\ PollsDescribeLog /\ HistoryIsNotAhead /\ LogsAreNotAhead /\ LogLemmas

\* Some lemmas are split in two.

VotersAreNotBehind == \A m \in Sent("vote") : term[m.from] >= m.term

VotersRemember == \A m \in Sent("vote") : term[m.from] = m.term => vote[m.from] = m.to

SplitElectionInv ==
  /\ TypeOK /\ ElectionSafety /\ VotersAreNotBehind /\ VotersRemember
  /\ OneVotePerTerm /\ LeadersAreElected /\ LeadersAreRecorded

FitsHistory(m) == m.term \in DOMAIN led /\ m.prev + Len(m.entries) <= Len(led[m.term])

AppendsFitHistory == \A m \in Sent("append") : FitsHistory(m) /\ m.prevTerm = TermAt(led[m.term], m.prev)

AppendsCopyHistory ==
  \A m \in Sent("append") : FitsHistory(m) => \A k \in DOMAIN m.entries : m.entries[k] = led[m.term][m.prev + k]

SplitLogInv ==
  /\ SplitElectionInv /\ WinnersMoveOn /\ LogsAreFromLeaders /\ HistoryIsFromLeaders
  /\ AppendsFitHistory /\ AppendsCopyHistory

CommittedAreInHistory == \A c \in committed : c.term \in DOMAIN led /\ Has(led[c.term], c.index, c.term)

CommittedHaveQuorum == \A c \in committed : \E Q \in Quorum : \A s \in Q : Acked(s, c.term, c.index)

SplitInv ==
  /\ SplitLogInv /\ LogsAreNotAhead /\ HistoryIsNotAhead /\ AcksAreInHistory /\ PollsDescribeLog /\ VotesFollowPolls
  /\ AckersKeep /\ CandidatesKeep /\ LaterLeadersKeep /\ CommittedAreInHistory /\ CommittedHaveQuorum

\* Some lemmas are negated, contraposed, or stated with other quantifiers.

NoDoubleVote == ~\E m, n \in Sent("vote") : m.to # n.to /\ m.term = n.term /\ m.from = n.from

UnelectedDoNotLead == \A s \in Server : ~Elected(s, term[s]) => role[s] # "leader"

RephrasedElectionInv ==
  TypeOK /\ ElectionSafety /\ VotesBind /\ NoDoubleVote /\ UnelectedDoNotLead /\ LeadersAreRecorded

LogsArePrefixesOfHistory ==
  \A s \in Server : \A i \in 1..Len(log[s]) :
    LET t == log[s][i].term
    IN t \in DOMAIN led /\ i \in DOMAIN led[t] /\ SubSeq(log[s], 1, i) = SubSeq(led[t], 1, i)

RephrasedLogInv ==
  RephrasedElectionInv /\ WinnersMoveOn /\ LogsArePrefixesOfHistory /\ HistoryIsFromLeaders /\ AppendsQuoteLeader

OmittedIsLost ==
  \A u, t \in DOMAIN led : \A i \in 1..Len(led[t]) : u > t /\ led[t][i].term = t /\ ~Has(led[u], i, t) => IsLost(t, i)

RephrasedInv ==
  /\ RephrasedLogInv /\ LogsAreNotAhead /\ HistoryIsNotAhead /\ AcksAreInHistory /\ PollsDescribeLog /\ VotesFollowPolls
  /\ AckersKeep /\ CandidatesKeep /\ OmittedIsLost /\ CommittedAreAcked
=============================================================================
