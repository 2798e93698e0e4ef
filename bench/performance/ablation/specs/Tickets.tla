---- MODULE Tickets ----
\* Each request takes a fresh identifier, and passes through a few stages. The identifiers are symmetric.
EXTENDS Naturals, TLC
CONSTANT Id
VARIABLE stage
Fresh == CHOOSE id \in Id : stage[id] = 0
Init == stage = [id \in Id |-> 0]
Open == (\E id \in Id : stage[id] = 0) /\ stage' = [stage EXCEPT ![Fresh] = 1]
Advance(id) == stage[id] > 0 /\ stage' = [stage EXCEPT ![id] = (@ + 1) % 10]
Next == Open \/ \E id \in Id : Advance(id)
TypeOK == stage \in [Id -> 0..9]
Symmetry == Permutations(Id)
====
