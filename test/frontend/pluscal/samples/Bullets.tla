---- MODULE Bullets ----
EXTENDS Integers
(* PlusCal options (-labelRoot step -label, wf) *)
(* --algorithm bullets {
  variables long_name = 1, ok = /\ 1 = 1
                                /\ \/ 2 = 2
                                   \/ 3 = 4,
    table = [i \in 1..2 |-> [j \in 1..2 |-> 0]];
  define {
    Fine == /\ ok
            /\ \A i \in 1..2, j \in 1..2 : table[i][j] >= 0
  }
  macro check(p, q) {
    ok := \/ /\ p
             /\ q
          \/ /\ ~p /\ q
             /\ ok;
  }
  process (Counter \in 1..2)
    variables local = 0, set = {}; {
    local := local + 1;
    check(local = 1, \E x \in set :
                       x > local);
    table[self][1] := 2 || table[self][2] := local;
    local := long_name + (IF /\ local > 1 /\ ok
                             /\ set = {}
                          THEN local ELSE 0);
  }
} *)
\* BEGIN TRANSLATION (chksum(pcal) = "72250dfc" /\ chksum(tla) = "c8c6423a")
VARIABLES pc, long_name, ok, table

(* define statement *)
Fine == /\ ok
        /\ \A i \in 1..2, j \in 1..2 : table[i][j] >= 0

VARIABLES local, set

vars == << pc, long_name, ok, table, local, set >>

ProcSet == (1..2)

Init == (* Global variables *)
        /\ long_name = 1
        /\ ok = (/\ 1 = 1
                 /\ \/ 2 = 2
                    \/ 3 = 4)
        /\ table = [i \in 1..2 |-> [j \in 1..2 |-> 0]]
        (* Process Counter *)
        /\ local = [self \in 1..2 |-> 0]
        /\ set = [self \in 1..2 |-> {}]
        /\ pc = [self \in ProcSet |-> "step1"]

step1(self) == /\ pc[self] = "step1"
               /\ local' = [local EXCEPT ![self] = local[self] + 1]
               /\ ok' = (\/ /\ (local'[self] = 1)
                            /\ (\E x \in set[self] :
                                  x > local'[self])
                         \/ /\ ~(local'[self] = 1) /\ (\E x \in set[self] :
                                                         x > local'[self])
                            /\ ok)
               /\ table' = [table EXCEPT ![self][1] = 2,
                                         ![self][2] = local'[self]]
               /\ pc' = [pc EXCEPT ![self] = "step2"]
               /\ UNCHANGED << long_name, set >>

step2(self) == /\ pc[self] = "step2"
               /\ local' = [local EXCEPT ![self] = long_name + (IF /\ local[self] > 1 /\ ok
                                                                   /\ set[self] = {}
                                                                THEN local[self] ELSE 0)]
               /\ pc' = [pc EXCEPT ![self] = "Done"]
               /\ UNCHANGED << long_name, ok, table, set >>

Counter(self) == step1(self) \/ step2(self)

(* Allow infinite stuttering to prevent deadlock on termination. *)
Terminating == /\ \A self \in ProcSet: pc[self] = "Done"
               /\ UNCHANGED vars

Next == (\E self \in 1..2: Counter(self))
           \/ Terminating

Spec == /\ Init /\ [][Next]_vars
        /\ \A self \in 1..2 : WF_vars(Counter(self))

Termination == <>(\A self \in ProcSet: pc[self] = "Done")

\* END TRANSLATION 
====
