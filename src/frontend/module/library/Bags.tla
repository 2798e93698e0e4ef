---- MODULE Bags ----
EXTENDS TLC
LOCAL INSTANCE Naturals
LOCAL INSTANCE TalusFolds

\* A bag is a function from its elements to how often each occurs, once at least.
SubBag(B) ==
  LET Extend(x, bags) == bags \union {bag @@ (x :> n) : bag \in bags, n \in 1..B[x]}
  IN  FoldElements(Extend, {EmptyBag}, DOMAIN B)
====
