---- MODULE Links ----
\* All directed graphs. Many have nodes that look alike, although exchanging them changes the graph.
EXTENDS TLC
CONSTANT Node
VARIABLE links
Init == links = {}
Next == \E a, b \in Node : a # b /\ links' \in {links \cup {<<a, b>>}, links \ {<<a, b>>}}
Symmetry == Permutations(Node)
====
