--------------------------- MODULE MultiPaxosProof ---------------------------
(* An inductive invariant of MultiPaxos that implies Agreement. Acceptors    *)
(* forget their earlier proposals, so the lemmas compare only current ones.  *)
EXTENDS MultiPaxos

Reporters(r) == {a \in Acceptors : accepted[a][r] # NONE}
KeyOf(a, r) == accepted[a][r].key
ValueOf(a, r) == accepted[a][r].value

\* So no proposal is accepted after one with a later key.
ReportsHaveQuorum ==
  \A r \in Rounds : \A a \in Reporters(r) :
    \E Q \in Quorums : \A b \in Q : promised[b][r] # NONE /\ ~(promised[b][r] \prec KeyOf(a, r))

OneValuePerKey ==
  \A r \in Rounds : \A a, b \in Reporters(r) : KeyOf(a, r) = KeyOf(b, r) => ValueOf(a, r) = ValueOf(b, r)

HeldIsCarried ==
  \A r \in Rounds, Q \in Quorums : \A a, b \in Reporters(r) :
    KeyOf(a, r) \prec KeyOf(b, r) /\ (\A c \in Q : accepted[c][r] = accepted[a][r])
      => ValueOf(a, r) = ValueOf(b, r)

From(k, r) == {a \in Reporters(r) : ~(KeyOf(a, r) \prec k)}

\* From some key on, a quorum has accepted proposals, and all of them have the learned value.
LearnedIsCarried ==
  \A r \in Rounds : \A v \in learned[r] : \E k \in Keys, Q \in Quorums :
    Q \subseteq From(k, r) /\ \A a \in From(k, r) : ValueOf(a, r) = v

Inv == TypeOK /\ PromiseIntegrity /\ ReportsHaveQuorum /\ OneValuePerKey /\ HeldIsCarried /\ LearnedIsCarried
=============================================================================
