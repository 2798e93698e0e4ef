---------------------------- MODULE FPaxosLemmas ----------------------------
(* An inductive invariant of Flexible Paxos that implies SafeValue.          *)
EXTENDS MCFPaxosFourAcc

VotesWereProposed == \A m \in 2bMsgs : Sent2a(m.val, m.bal) /\ m.bal <= maxVBal[m.acc]

LastVotesWereSent ==
  \A a \in Acceptor : maxVBal[a] <= maxBal[a] /\ (maxVBal[a] >= 0 => Sent2b(a, maxVal[a], maxVBal[a]))

OneProposalPerBallot == \A m, n \in 2aMsgs : m.bal = n.bal => m.val = n.val

PromisesAreKept ==
  \A m \in 1bMsgs :
    /\ m.mbal < m.bal /\ m.bal <= maxBal[m.acc]
    /\ m.mbal >= 0 => Sent2b(m.acc, m.mval, m.mbal)
    /\ \A n \in 2bMsgs : n.acc = m.acc => n.bal <= m.mbal \/ n.bal >= m.bal

\* No other value can be agreed in an earlier ballot.
ProposalsAreSafe ==
  \A m \in 2aMsgs, b \in Ballot, v \in Value, Q \in Quorum2 :
    b < m.bal /\ v # m.val => \E a \in Q : maxBal[a] > b /\ ~Sent2b(a, v, b)

Inv == TypeOK /\ VotesWereProposed /\ LastVotesWereSent /\ OneProposalPerBallot /\ PromisesAreKept /\ ProposalsAreSafe
=============================================================================
