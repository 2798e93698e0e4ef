---- MODULE Countdown ----
EXTENDS Naturals
(* PlusCal options (version 1.5)
--algorithm Countdown {
  variable left = 3;
  fair { while (left > 0) { left := left - 1 } }
} *)
\* BEGIN TRANSLATION (chksum(pcal) = "45990e53" /\ chksum(tla) = "af258e20")
VARIABLES pc, left

vars == << pc, left >>

Init == (* Global variables *)
        /\ left = 3
        /\ pc = "Lbl_1"

Lbl_1 == /\ pc = "Lbl_1"
         /\ IF left > 0
               THEN /\ left' = left - 1
                    /\ pc' = "Lbl_1"
               ELSE /\ pc' = "Done"
                    /\ left' = left

(* Allow infinite stuttering to prevent deadlock on termination. *)
Terminating == pc = "Done" /\ UNCHANGED vars

Next == Lbl_1
           \/ Terminating

Spec == /\ Init /\ [][Next]_vars
        /\ WF_vars(Next)

Termination == <>(pc = "Done")

\* END TRANSLATION 
====
