---- MODULE Flicker ----
(* --algorithm flicker {
  variables lamp = "off", count = 0;
  process (switch \in 1..2) variable mine = 0; {
    Turn: while (TRUE) {
      await lamp # "broken";
      lamp := IF lamp = "on" THEN "off" ELSE "on";
      mine := 1 - mine;
      if (mine = 0) count := 0;
      else { count := 1; }
    }
  }
  process (hammer = 7) {
    Hit: while (TRUE) either { lamp := "broken"; } or { lamp := "on"; }
  }
} *)
\* BEGIN TRANSLATION (chksum(pcal) = "20931caf" /\ chksum(tla) = "a0703ff7")
VARIABLES lamp, count, mine

vars == << lamp, count, mine >>

ProcSet == (1..2) \cup {7}

Init == (* Global variables *)
        /\ lamp = "off"
        /\ count = 0
        (* Process switch *)
        /\ mine = [self \in 1..2 |-> 0]

switch(self) == /\ lamp # "broken"
                /\ lamp' = (IF lamp = "on" THEN "off" ELSE "on")
                /\ mine' = [mine EXCEPT ![self] = 1 - mine[self]]
                /\ IF mine'[self] = 0
                      THEN /\ count' = 0
                      ELSE /\ count' = 1

hammer == /\ \/ /\ lamp' = "broken"
             \/ /\ lamp' = "on"
          /\ UNCHANGED << count, mine >>

Next == hammer
           \/ (\E self \in 1..2: switch(self))

Spec == Init /\ [][Next]_vars

\* END TRANSLATION 
====
