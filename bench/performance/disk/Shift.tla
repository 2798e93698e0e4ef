---- MODULE Shift ----
\* A shift register modulo N: N distinct states, 2 * N + 1 generated. States are cheap, so storage dominates: the last
\* levels hold most states, and every state is reached a second time, most of them long after the first.
EXTENDS Naturals
CONSTANT N
VARIABLE x
Init == x = 0
Next == \E bit \in {0, 1} : x' = (2 * x + bit) % N
InRange == x < N
NotLast == x # N - 1
====
