---- MODULE Unlabelled ----
EXTENDS Integers
(* --algorithm unlabelled
variables a \in 1..3, b = 0, c;
begin
  b := a;
  while b > 0 do
    b := b - 1;
    if b = 1 then c := 2; b := 0; else skip; end if;
    c := 3;
  end while;
  c := 4 || b := a;
  with x \in {a, b} do
    either a := x; or skip; end either;
  end with;
end algorithm; *)
\* BEGIN TRANSLATION (chksum(pcal) = "92c8f7fa" /\ chksum(tla) = "bc7b5060")
CONSTANT defaultInitValue
VARIABLES pc, a, b, c

vars == << pc, a, b, c >>

Init == (* Global variables *)
        /\ a \in 1..3
        /\ b = 0
        /\ c = defaultInitValue
        /\ pc = "Lbl_1"

Lbl_1 == /\ pc = "Lbl_1"
         /\ b' = a
         /\ pc' = "Lbl_2"
         /\ UNCHANGED << a, c >>

Lbl_2 == /\ pc = "Lbl_2"
         /\ IF b > 0
               THEN /\ b' = b - 1
                    /\ IF b' = 1
                          THEN /\ c' = 2
                               /\ pc' = "Lbl_3"
                          ELSE /\ TRUE
                               /\ pc' = "Lbl_4"
                               /\ c' = c
                    /\ a' = a
               ELSE /\ /\ b' = a
                       /\ c' = 4
                    /\ \E x \in {a, b'}:
                         \/ /\ a' = x
                         \/ /\ TRUE
                            /\ a' = a
                    /\ pc' = "Done"

Lbl_4 == /\ pc = "Lbl_4"
         /\ c' = 3
         /\ pc' = "Lbl_2"
         /\ UNCHANGED << a, b >>

Lbl_3 == /\ pc = "Lbl_3"
         /\ b' = 0
         /\ pc' = "Lbl_4"
         /\ UNCHANGED << a, c >>

(* Allow infinite stuttering to prevent deadlock on termination. *)
Terminating == pc = "Done" /\ UNCHANGED vars

Next == Lbl_1 \/ Lbl_2 \/ Lbl_4 \/ Lbl_3
           \/ Terminating

Spec == Init /\ [][Next]_vars

Termination == <>(pc = "Done")

\* END TRANSLATION 
====
