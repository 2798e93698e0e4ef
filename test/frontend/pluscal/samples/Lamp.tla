---- MODULE Lamp ----
(* --fair algorithm lamp
variable on = FALSE;
begin
  Press: while TRUE do
    on := ~on;
  end while;
end algorithm; *)
\* BEGIN TRANSLATION (chksum(pcal) = "7c28162a" /\ chksum(tla) = "f4ee6169")
VARIABLE on

vars == << on >>

Init == (* Global variables *)
        /\ on = FALSE

Next == on' = ~on

Spec == /\ Init /\ [][Next]_vars
        /\ WF_vars(Next)

\* END TRANSLATION 
====
