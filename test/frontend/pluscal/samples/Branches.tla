---- MODULE Branches ----
EXTENDS Integers, TLC
(* --algorithm branches
variables x = 0, y \in 0..2, done = FALSE;
begin
  A: if x = 0 then
       x := 1;
       if y = 0 then y := 1; else goto C; end if;
     end if;
  B: while x < 3 do
       x := x + 1;
       if y = 1 then
         B1: y := 2;
       elsif y = 2 then
         y := 0;
         B2: either x := 0; B3: y := 1; or goto D; end either;
       end if;
       B4: while y > 0 do y := y - 1; end while;
     end while;
     x := 7;
  C: either with z \in {1, 2} do x := z; goto D; end with; or when x > 0; end either;
  D: done := x = 7;
end algorithm; *)
\* BEGIN TRANSLATION (chksum(pcal) = "e17b239e" /\ chksum(tla) = "9166c955")
VARIABLES pc, x, y, done

vars == << pc, x, y, done >>

Init == (* Global variables *)
        /\ x = 0
        /\ y \in 0..2
        /\ done = FALSE
        /\ pc = "A"

A == /\ pc = "A"
     /\ IF x = 0
           THEN /\ x' = 1
                /\ IF y = 0
                      THEN /\ y' = 1
                           /\ pc' = "B"
                      ELSE /\ pc' = "C"
                           /\ y' = y
           ELSE /\ pc' = "B"
                /\ UNCHANGED << x, y >>
     /\ done' = done

B == /\ pc = "B"
     /\ IF x < 3
           THEN /\ x' = x + 1
                /\ IF y = 1
                      THEN /\ pc' = "B1"
                           /\ y' = y
                      ELSE /\ IF y = 2
                                 THEN /\ y' = 0
                                      /\ pc' = "B2"
                                 ELSE /\ pc' = "B4"
                                      /\ y' = y
           ELSE /\ x' = 7
                /\ pc' = "C"
                /\ y' = y
     /\ done' = done

B4 == /\ pc = "B4"
      /\ IF y > 0
            THEN /\ y' = y - 1
                 /\ pc' = "B4"
            ELSE /\ pc' = "B"
                 /\ y' = y
      /\ UNCHANGED << x, done >>

B1 == /\ pc = "B1"
      /\ y' = 2
      /\ pc' = "B4"
      /\ UNCHANGED << x, done >>

B2 == /\ pc = "B2"
      /\ \/ /\ x' = 0
            /\ pc' = "B3"
         \/ /\ pc' = "D"
            /\ x' = x
      /\ UNCHANGED << y, done >>

B3 == /\ pc = "B3"
      /\ y' = 1
      /\ pc' = "B4"
      /\ UNCHANGED << x, done >>

C == /\ pc = "C"
     /\ \/ /\ \E z \in {1, 2}:
                /\ x' = z
                /\ pc' = "D"
        \/ /\ x > 0
           /\ pc' = "D"
           /\ x' = x
     /\ UNCHANGED << y, done >>

D == /\ pc = "D"
     /\ done' = (x = 7)
     /\ pc' = "Done"
     /\ UNCHANGED << x, y >>

(* Allow infinite stuttering to prevent deadlock on termination. *)
Terminating == pc = "Done" /\ UNCHANGED vars

Next == A \/ B \/ B4 \/ B1 \/ B2 \/ B3 \/ C \/ D
           \/ Terminating

Spec == Init /\ [][Next]_vars

Termination == <>(pc = "Done")

\* END TRANSLATION 
====
