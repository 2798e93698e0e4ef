---- MODULE Calls ----
EXTENDS Integers, Sequences, TLC
(* --algorithm calls {
  variables result = 1, trace = <<>>;
  procedure Factorial(n = 0, unit) variables half = 2, rest; {
    Begin: if (n <= 1) { Base: result := unit; return; };
    Step: rest := n - 1;
    Again: call Factorial(rest, unit);
    Back: result := n * result;
      call Note(result); return;
  }
  procedure Note(value) {
    Write: trace := Append(trace, value);
    if (Len(trace) > 2) call Factorial(0, 1);
    Leave: return;
  }
  procedure Twice(n_) { First: call Note(n_); return; Second: call Twice(n_); return; }
  {
    Start: call Factorial(3, 1);
    Middle: call Twice(result); goto Final;
    Skipped: result := 0;
    Final: assert result = 6;
  }
} *)
\* BEGIN TRANSLATION (chksum(pcal) = "41e73a25" /\ chksum(tla) = "ba9dbb9a")
CONSTANT defaultInitValue
VARIABLES pc, result, trace, stack, n, unit, half, rest, value, n_

vars == << pc, result, trace, stack, n, unit, half, rest, value, n_ >>

Init == (* Global variables *)
        /\ result = 1
        /\ trace = <<>>
        (* Procedure Factorial *)
        /\ n = 0
        /\ unit = defaultInitValue
        /\ half = 2
        /\ rest = defaultInitValue
        (* Procedure Note *)
        /\ value = defaultInitValue
        (* Procedure Twice *)
        /\ n_ = defaultInitValue
        /\ stack = << >>
        /\ pc = "Start"

Begin == /\ pc = "Begin"
         /\ IF n <= 1
               THEN /\ pc' = "Base"
               ELSE /\ pc' = "Step"
         /\ UNCHANGED << result, trace, stack, n, unit, half, rest, value, n_ >>

Base == /\ pc = "Base"
        /\ result' = unit
        /\ pc' = Head(stack).pc
        /\ half' = Head(stack).half
        /\ rest' = Head(stack).rest
        /\ n' = Head(stack).n
        /\ unit' = Head(stack).unit
        /\ stack' = Tail(stack)
        /\ UNCHANGED << trace, value, n_ >>

Step == /\ pc = "Step"
        /\ rest' = n - 1
        /\ pc' = "Again"
        /\ UNCHANGED << result, trace, stack, n, unit, half, value, n_ >>

Again == /\ pc = "Again"
         /\ /\ n' = rest
            /\ stack' = << [ procedure |->  "Factorial",
                             pc        |->  "Back",
                             half      |->  half,
                             rest      |->  rest,
                             n         |->  n,
                             unit      |->  unit ] >>
                         \o stack
            /\ unit' = unit
         /\ half' = 2
         /\ rest' = defaultInitValue
         /\ pc' = "Begin"
         /\ UNCHANGED << result, trace, value, n_ >>

Back == /\ pc = "Back"
        /\ result' = n * result
        /\ /\ half' = Head(stack).half
           /\ rest' = Head(stack).rest
           /\ stack' = << [ procedure |->  "Note",
                            pc        |->  Head(stack).pc,
                            value     |->  value ] >>
                        \o Tail(stack)
           /\ value' = result'
        /\ pc' = "Write"
        /\ UNCHANGED << trace, n, unit, n_ >>

Factorial == Begin \/ Base \/ Step \/ Again \/ Back

Write == /\ pc = "Write"
         /\ trace' = Append(trace, value)
         /\ IF Len(trace') > 2
               THEN /\ /\ n' = 0
                       /\ stack' = << [ procedure |->  "Factorial",
                                        pc        |->  "Leave",
                                        half      |->  half,
                                        rest      |->  rest,
                                        n         |->  n,
                                        unit      |->  unit ] >>
                                    \o stack
                       /\ unit' = 1
                    /\ half' = 2
                    /\ rest' = defaultInitValue
                    /\ pc' = "Begin"
               ELSE /\ pc' = "Leave"
                    /\ UNCHANGED << stack, n, unit, half, rest >>
         /\ UNCHANGED << result, value, n_ >>

Leave == /\ pc = "Leave"
         /\ pc' = Head(stack).pc
         /\ value' = Head(stack).value
         /\ stack' = Tail(stack)
         /\ UNCHANGED << result, trace, n, unit, half, rest, n_ >>

Note == Write \/ Leave

First == /\ pc = "First"
         /\ /\ stack' = << [ procedure |->  "Note",
                             pc        |->  Head(stack).pc,
                             value     |->  value ] >>
                         \o Tail(stack)
            /\ value' = n_
         /\ pc' = "Write"
         /\ UNCHANGED << result, trace, n, unit, half, rest, n_ >>

Second == /\ pc = "Second"
          /\ n_' = n_
          /\ pc' = "First"
          /\ UNCHANGED << result, trace, stack, n, unit, half, rest, value >>

Twice == First \/ Second

Start == /\ pc = "Start"
         /\ /\ n' = 3
            /\ stack' = << [ procedure |->  "Factorial",
                             pc        |->  "Middle",
                             half      |->  half,
                             rest      |->  rest,
                             n         |->  n,
                             unit      |->  unit ] >>
                         \o stack
            /\ unit' = 1
         /\ half' = 2
         /\ rest' = defaultInitValue
         /\ pc' = "Begin"
         /\ UNCHANGED << result, trace, value, n_ >>

Middle == /\ pc = "Middle"
          /\ /\ n_' = result
             /\ stack' = << [ procedure |->  "Twice",
                              pc        |->  "Final",
                              n_        |->  n_ ] >>
                          \o stack
          /\ pc' = "First"
          /\ UNCHANGED << result, trace, n, unit, half, rest, value >>

Skipped == /\ pc = "Skipped"
           /\ result' = 0
           /\ pc' = "Final"
           /\ UNCHANGED << trace, stack, n, unit, half, rest, value, n_ >>

Final == /\ pc = "Final"
         /\ Assert(result = 6, "Failure of assertion at line 22, column 12.")
         /\ pc' = "Done"
         /\ UNCHANGED << result, trace, stack, n, unit, half, rest, value, n_ >>

(* Allow infinite stuttering to prevent deadlock on termination. *)
Terminating == pc = "Done" /\ UNCHANGED vars

Next == Factorial \/ Note \/ Twice \/ Start \/ Middle \/ Skipped \/ Final
           \/ Terminating

Spec == Init /\ [][Next]_vars

Termination == <>(pc = "Done")

\* END TRANSLATION 
====
