---- MODULE _QuintFolds ----
LOCAL INSTANCE Naturals
LOCAL INSTANCE Sequences
LOCAL INSTANCE FiniteSets
LOCAL INSTANCE FiniteSetsExt

\* Each of the two tests implies that all orders of S give one value. It then has applied step to exactly the
\* arguments that some order gives it, so no order hides an evaluation error.

\* The fold selects an element, as a search or a maximum does. The accumulator is always the value of a single
\* element, and one of these values prevails over all others. This test takes quadratic time.
LOCAL Selects(step(_, _), start, S) ==
  LET Alone(x) == step(x, start)
      candidates == {x \in S : Alone(x) # start}
      KeepsOne(x, y) == step(y, Alone(x)) = Alone(x) \/ step(y, Alone(x)) = Alone(y)
      Prevails(x, y) == step(y, Alone(x)) = Alone(x) /\ step(x, Alone(y)) = Alone(x)
  IN  /\ \A x \in candidates : \A y \in S : x = y \/ KeepsOne(x, y)
      /\ candidates = {} \/ \E x \in candidates : \A y \in S : x = y \/ Prevails(x, y)

\* Each subset has the same value whichever element comes last, and so, by induction, in every order. Unlike SUBSET,
\* the recursion lets a symbolic evaluation stop at the largest size that S can have.
LOCAL Commutes(step(_, _), start, S) ==
  LET Value(s) == FoldSet(LAMBDA i, result : step(s[i], result), start, DOMAIN s)
      MoveToEnd(s, i) == Append(SubSeq(s, 1, i - 1) \o SubSeq(s, i + 1, Len(s)), s[i])
      RECURSIVE AllExtensions(_, _)
      AllExtensions(chosen, rest) ==
        \/ rest = {}
        \/ LET x == CHOOSE y \in rest : TRUE
               longer == Append(chosen, x)
               value == Value(longer)
           IN  /\ \A i \in DOMAIN longer : Value(MoveToEnd(longer, i)) = value
               /\ AllExtensions(longer, rest \ {x})
               /\ AllExtensions(chosen, rest \ {x})
  IN  Cardinality(S) <= 10 /\ AllExtensions(<<>>, S)

\* The value of a fold in every order; an evaluation error if neither test shows that there is one.
_CheckedFold(step(_, _), start, S) ==
  CASE Selects(step, start, S) \/ Commutes(step, start, S) -> FoldSet(step, start, S)
====
