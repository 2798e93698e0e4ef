---- MODULE IPaxos ----
EXTENDS Paxos
Ind ==
  /\ promised \in [A -> Int] /\ last \in [A -> [bal : Int, val : V]]
  /\ promises \subseteq [acc : A, bal : Nat, vbal : Int, val : V]
  /\ proposals \subseteq [bal : Nat, val : V] /\ votes \subseteq [acc : A, bal : Nat, val : V]
  /\ \A a \in A : last[a].bal <= promised[a] /\ (last[a].bal >= 0 => last[a] \in proposals)
  /\ \A p, q \in proposals : p.bal = q.bal => p = q
  /\ \A w \in votes : w.bal <= last[w.acc].bal /\ [bal |-> w.bal, val |-> w.val] \in proposals
  /\ \A m \in promises : /\ m.vbal < m.bal /\ m.bal <= promised[m.acc]
                         /\ m.vbal >= 0 => [bal |-> m.vbal, val |-> m.val] \in proposals
                         /\ \A w \in votes : w.acc = m.acc /\ w.bal < m.bal => w.bal <= m.vbal
  /\ \A p \in proposals : \E Q \in Quorum : \A a \in Q : promised[a] >= p.bal
  /\ \A p, q \in proposals : p.bal < q.bal /\ p.val # q.val =>
       \A Q \in Quorum : \E a \in Q : promised[a] > p.bal /\ ~Voted(a, p)
====
