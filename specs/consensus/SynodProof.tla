----------------------------- MODULE SynodProof ------------------------------
(* An inductive invariant of Synod that implies Agreement.                    *)
EXTENDS Synod

BallotsArePositive == \A p \in proposals : p.ballot # 0

Chosen(p) == \E Q \in Quorum : \A a \in Q : p \in votes[a]

DecidedIsChosen == \A v \in decided : \E p \in proposals : p.value = v /\ Chosen(p)

OneValuePerBallot == \A p, q \in proposals : p.ballot = q.ballot => p = q

ReportsAreEarlier == \A a \in Acceptor : \A m \in promises[a] : m.lastBallot < m.ballot

LastIsPromised == \A a \in Acceptor : promised[a] >= last[a].ballot

VotesAreProposed == \A a \in Acceptor : votes[a] \subseteq proposals

\* A quorum has accepted p, or may still accept it.
Choosable(p) == \E Q \in Quorum : \A a \in Q : p \in votes[a] \/ promised[a] <= p.ballot

ChoosableIsKept ==
  \A p, q \in proposals : Choosable(p) /\ p.ballot < q.ballot => q.value = p.value

ProposalsHaveQuorum ==
  \A p \in proposals : \E Q \in Quorum : \A a \in Q : promised[a] >= p.ballot

PromisesAreRecorded == \A a \in Acceptor : \A p \in promises[a] : promised[a] >= p.ballot

ReportsAreLatest ==
  \A a \in Acceptor : \A m \in promises[a], p \in votes[a] :
    p.ballot < m.ballot => p.ballot <= m.lastBallot

ReportsAreVotes ==
  \A a \in Acceptor : \A m \in promises[a] :
    m.lastBallot # 0 => [ballot |-> m.lastBallot, value |-> m.lastValue] \in votes[a]

LastIsLatest == \A a \in Acceptor : \A p \in votes[a] : p.ballot <= last[a].ballot

LastIsVote == \A a \in Acceptor : last[a] \notin votes[a] => last[a].ballot = 0

Inv ==
  /\ TypeOK /\ Agreement
  /\ LastIsVote
  /\ ReportsAreVotes /\ LastIsLatest
  /\ ReportsAreLatest
  /\ ProposalsHaveQuorum /\ PromisesAreRecorded
  /\ LastIsPromised /\ VotesAreProposed /\ ChoosableIsKept
  /\ OneValuePerBallot /\ ReportsAreEarlier
  /\ BallotsArePositive /\ DecidedIsChosen
==============================================================================
