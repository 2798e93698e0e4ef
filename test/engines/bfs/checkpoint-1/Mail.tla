---- MODULE Mail ----
\* The folders beside this module are checkpoints in format 1, at depth 2. They must keep opening: do not rewrite them.
\* The states hold every kind of value, and steps lead back to stored states.
EXTENDS Integers, TLC
CONSTANT Node
VARIABLES sent, count, fixed
ASSUME TLCSet(1, 0)
Init == sent = {} /\ count = [n \in Node |-> 0] /\ fixed = <<TRUE, FALSE, -7, 2^40, 2^70, 1..3, <<>>>>
Send(n) == sent' = sent \cup {[from |-> n, text |-> "hello"]} /\ UNCHANGED <<count, fixed>>
Tick(n) == count' = [count EXCEPT ![n] = (@ + 1) % 3] /\ UNCHANGED <<sent, fixed>>
Next == \E n \in Node : Send(n) \/ Tick(n)
Counted == TLCSet(1, TLCGet(1) + 1)
Low == \A n \in Node : count[n] < 2
AllCounted == TLCGet(1) = TLCGet("distinct")
Symmetry == Permutations(Node)
====
