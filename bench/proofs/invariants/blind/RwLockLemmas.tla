---------------------------- MODULE RwLockLemmas ----------------------------
(* An inductive invariant of the read-write lock of aiorwlock.               *)
EXTENDS aiorwlock

Types ==
  /\ Lock \in [Task -> {"Read", "Write", "WriteRead", "Waiting", "Finished"}]
  /\ RState \in Nat
  /\ WState \in Nat

CountsReaders == RState = Cardinality({t \in Task : Lock[t] \in {"Read", "WriteRead"}})

CountsWriters == WState = Cardinality({t \in Task : Lock[t] \in {"Write", "WriteRead"}})

Inv == Types /\ LockInv /\ CountsReaders /\ CountsWriters
=============================================================================
