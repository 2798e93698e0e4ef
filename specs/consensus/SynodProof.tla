----------------------------- MODULE SynodProof ------------------------------
(* An inductive invariant of Synod that implies Agreement.                    *)
EXTENDS Synod

DecidedIsChosen ==
  \A v \in decided : \E p \in proposals :
    p.value = v /\ \E Q \in Quorum : \A a \in Q : p \in votes[a]

OneValuePerBallot == \A p, q \in proposals : p.ballot = q.ballot => p.value = q.value

\* No quorum can accept p any more.
Blocked(p) == \A Q \in Quorum : \E a \in Q : p \notin votes[a] /\ promised[a] > p.ballot

ProposalsSafe == \A p, q \in proposals : p.ballot < q.ballot /\ p.value # q.value => Blocked(p)

ProposalJoined == \A p \in proposals : \E Q \in Quorum : \A a \in Q : promised[a] >= p.ballot

PromiseKept ==
  \A a \in Acceptor : \A m \in promises[a] : m.lastBallot < m.ballot /\ m.ballot <= promised[a]

BallotsPositive == \A p \in proposals : p.ballot > 0

PromiseHidesNoVote ==
  \A a \in Acceptor : \A m \in promises[a], p \in votes[a] :
    p.ballot < m.ballot => p.ballot <= m.lastBallot

LastIsVote ==
  \A a \in Acceptor : last[a].ballot <= promised[a] /\ (last[a].ballot > 0 => last[a] \in votes[a])

VotesProposed == \A a \in Acceptor : votes[a] \subseteq proposals

LastIsLatest == \A a \in Acceptor : \A p \in votes[a] : p.ballot <= last[a].ballot

PromiseReportsVote ==
  \A a \in Acceptor : \A m \in promises[a] :
    m.lastBallot > 0 => [ballot |-> m.lastBallot, value |-> m.lastValue] \in votes[a]

Inv ==
  /\ TypeOK /\ Agreement /\ DecidedIsChosen
  /\ OneValuePerBallot /\ ProposalsSafe /\ ProposalJoined /\ BallotsPositive
  /\ PromiseKept /\ PromiseHidesNoVote /\ PromiseReportsVote
  /\ LastIsVote /\ LastIsLatest /\ VotesProposed
==============================================================================
