-------------------------- MODULE MultiPaxosReworded --------------------------
(* Three wordings of the invariant of MultiPaxosProof, which mean the same.  *)
EXTENDS MultiPaxosProof

ReorderedInv == TypeOK /\ LearnedIsCarried /\ HeldIsCarried /\ OneValuePerKey /\ ReportsHaveQuorum /\ PromiseIntegrity

ReportersHavePromised == \A r \in Rounds : \A a \in Reporters(r) : promised[a][r] # NONE

PromisesAdmitReports ==
  \A r \in Rounds : \A a \in Reporters(r) : promised[a][r] # NONE => Admits(KeyOf(a, r), promised[a][r])

SplitInv ==
  /\ TypeOK /\ ReportersHavePromised /\ PromisesAdmitReports
  /\ ReportsHaveQuorum /\ OneValuePerKey /\ HeldIsCarried /\ LearnedIsCarried

NoKeyHasTwoValues ==
  ~\E r \in Rounds : \E a, b \in Reporters(r) : ValueOf(a, r) # ValueOf(b, r) /\ KeyOf(a, r) = KeyOf(b, r)

OverriddenWasNotHeld ==
  \A a, b \in Acceptors, r \in Rounds :
    {a, b} \subseteq Reporters(r) /\ KeyOf(a, r) \prec KeyOf(b, r) /\ ValueOf(a, r) # ValueOf(b, r)
      => \A Q \in Quorums : \E c \in Q : accepted[c][r] # accepted[a][r]

RephrasedInv ==
  TypeOK /\ PromiseIntegrity /\ ReportsHaveQuorum /\ NoKeyHasTwoValues /\ OverriddenWasNotHeld /\ LearnedIsCarried
=============================================================================
