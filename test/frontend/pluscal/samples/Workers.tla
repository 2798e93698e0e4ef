---- MODULE Workers ----
EXTENDS Naturals, Sequences
CONSTANT N
(* PlusCal options (-noDoneDisjunct) *)
(* --algorithm workers
variables jobs = <<1, 2>>, lock = 0, x = [a |-> 1, lock |-> 2];
procedure acquire(who)
begin
  Try:+ await lock = 0;
        lock := who;
  Held: return;
end procedure
procedure both(a, who = 1) variables n = who;
begin
  One: call acquire(a);
  Two:- x.lock := who || x.a := a;
        return;
end procedure;
fair process worker \in 1..N variables n = self;
begin
  Get: while jobs # <<>> do
    call both(self, 3);
    Take:+ jobs := Tail(jobs);
    Free:- lock := 0;
    Rest:- skip;
  end while;
end process;
fair+ process boss \in {N + 1, N + 2} variables n \in {0, 1};
begin
  Get: call acquire(n);
  Add: jobs := Append(jobs, n);
end process;
fair process lone = <<0>> variables n = 5;
begin
  Get: n := n + 1;
  Take:- n := n + x.a;
end process;
end algorithm; *)
\* BEGIN TRANSLATION (chksum(pcal) = "a3e4c796" /\ chksum(tla) = "3a4cb7c8")
\* Label Get of process worker at line 21 col 8 changed to Get_
\* Label Take of process worker at line 23 col 12 changed to Take_
\* Label Get of process boss at line 30 col 8 changed to Get_b
\* Process variable n of process worker at line 19 col 40 changed to n_
\* Process variable n of process boss at line 28 col 49 changed to n_b
\* Process variable n of process lone at line 33 col 37 changed to n_l
\* Parameter who of procedure acquire at line 7 col 19 changed to who_
CONSTANT defaultInitValue
VARIABLES pc, jobs, lock, x, stack, who_, a, who, n, n_, n_b, n_l

vars == << pc, jobs, lock, x, stack, who_, a, who, n, n_, n_b, n_l >>

ProcSet == (1..N) \cup ({N + 1, N + 2}) \cup {<<0>>}

Init == (* Global variables *)
        /\ jobs = <<1, 2>>
        /\ lock = 0
        /\ x = [a |-> 1, lock |-> 2]
        (* Procedure acquire *)
        /\ who_ = [ self \in ProcSet |-> defaultInitValue]
        (* Procedure both *)
        /\ a = [ self \in ProcSet |-> defaultInitValue]
        /\ who = [ self \in ProcSet |-> 1]
        /\ n = [ self \in ProcSet |-> who[self]]
        (* Process worker *)
        /\ n_ = [self \in 1..N |-> self]
        (* Process boss *)
        /\ n_b \in [{N + 1, N + 2} -> {0, 1}]
        (* Process lone *)
        /\ n_l = 5
        /\ stack = [self \in ProcSet |-> << >>]
        /\ pc = [self \in ProcSet |-> CASE self \in 1..N -> "Get_"
                                        [] self \in {N + 1, N + 2} -> "Get_b"
                                        [] self = <<0>> -> "Get"]

Try(self) == /\ pc[self] = "Try"
             /\ lock = 0
             /\ lock' = who_[self]
             /\ pc' = [pc EXCEPT ![self] = "Held"]
             /\ UNCHANGED << jobs, x, stack, who_, a, who, n, n_, n_b, n_l >>

Held(self) == /\ pc[self] = "Held"
              /\ pc' = [pc EXCEPT ![self] = Head(stack[self]).pc]
              /\ who_' = [who_ EXCEPT ![self] = Head(stack[self]).who_]
              /\ stack' = [stack EXCEPT ![self] = Tail(stack[self])]
              /\ UNCHANGED << jobs, lock, x, a, who, n, n_, n_b, n_l >>

acquire(self) == Try(self) \/ Held(self)

One(self) == /\ pc[self] = "One"
             /\ /\ stack' = [stack EXCEPT ![self] = << [ procedure |->  "acquire",
                                                         pc        |->  "Two",
                                                         who_      |->  who_[self] ] >>
                                                     \o stack[self]]
                /\ who_' = [who_ EXCEPT ![self] = a[self]]
             /\ pc' = [pc EXCEPT ![self] = "Try"]
             /\ UNCHANGED << jobs, lock, x, a, who, n, n_, n_b, n_l >>

Two(self) == /\ pc[self] = "Two"
             /\ x' = [x EXCEPT !.lock = who[self],
                               !.a = a[self]]
             /\ pc' = [pc EXCEPT ![self] = Head(stack[self]).pc]
             /\ n' = [n EXCEPT ![self] = Head(stack[self]).n]
             /\ a' = [a EXCEPT ![self] = Head(stack[self]).a]
             /\ who' = [who EXCEPT ![self] = Head(stack[self]).who]
             /\ stack' = [stack EXCEPT ![self] = Tail(stack[self])]
             /\ UNCHANGED << jobs, lock, who_, n_, n_b, n_l >>

both(self) == One(self) \/ Two(self)

Get_(self) == /\ pc[self] = "Get_"
              /\ IF jobs # <<>>
                    THEN /\ /\ a' = [a EXCEPT ![self] = self]
                            /\ stack' = [stack EXCEPT ![self] = << [ procedure |->  "both",
                                                                     pc        |->  "Take_",
                                                                     n         |->  n[self],
                                                                     a         |->  a[self],
                                                                     who       |->  who[self] ] >>
                                                                 \o stack[self]]
                            /\ who' = [who EXCEPT ![self] = 3]
                         /\ n' = [n EXCEPT ![self] = who'[self]]
                         /\ pc' = [pc EXCEPT ![self] = "One"]
                    ELSE /\ pc' = [pc EXCEPT ![self] = "Done"]
                         /\ UNCHANGED << stack, a, who, n >>
              /\ UNCHANGED << jobs, lock, x, who_, n_, n_b, n_l >>

Take_(self) == /\ pc[self] = "Take_"
               /\ jobs' = Tail(jobs)
               /\ pc' = [pc EXCEPT ![self] = "Free"]
               /\ UNCHANGED << lock, x, stack, who_, a, who, n, n_, n_b, n_l >>

Free(self) == /\ pc[self] = "Free"
              /\ lock' = 0
              /\ pc' = [pc EXCEPT ![self] = "Rest"]
              /\ UNCHANGED << jobs, x, stack, who_, a, who, n, n_, n_b, n_l >>

Rest(self) == /\ pc[self] = "Rest"
              /\ TRUE
              /\ pc' = [pc EXCEPT ![self] = "Get_"]
              /\ UNCHANGED << jobs, lock, x, stack, who_, a, who, n, n_, n_b, 
                              n_l >>

worker(self) == Get_(self) \/ Take_(self) \/ Free(self) \/ Rest(self)

Get_b(self) == /\ pc[self] = "Get_b"
               /\ /\ stack' = [stack EXCEPT ![self] = << [ procedure |->  "acquire",
                                                           pc        |->  "Add",
                                                           who_      |->  who_[self] ] >>
                                                       \o stack[self]]
                  /\ who_' = [who_ EXCEPT ![self] = n_b[self]]
               /\ pc' = [pc EXCEPT ![self] = "Try"]
               /\ UNCHANGED << jobs, lock, x, a, who, n, n_, n_b, n_l >>

Add(self) == /\ pc[self] = "Add"
             /\ jobs' = Append(jobs, n_b[self])
             /\ pc' = [pc EXCEPT ![self] = "Done"]
             /\ UNCHANGED << lock, x, stack, who_, a, who, n, n_, n_b, n_l >>

boss(self) == Get_b(self) \/ Add(self)

Get == /\ pc[<<0>>] = "Get"
       /\ n_l' = n_l + 1
       /\ pc' = [pc EXCEPT ![<<0>>] = "Take"]
       /\ UNCHANGED << jobs, lock, x, stack, who_, a, who, n, n_, n_b >>

Take == /\ pc[<<0>>] = "Take"
        /\ n_l' = n_l + x.a
        /\ pc' = [pc EXCEPT ![<<0>>] = "Done"]
        /\ UNCHANGED << jobs, lock, x, stack, who_, a, who, n, n_, n_b >>

lone == Get \/ Take

Next == lone
           \/ (\E self \in ProcSet: acquire(self) \/ both(self))
           \/ (\E self \in 1..N: worker(self))
           \/ (\E self \in {N + 1, N + 2}: boss(self))

Spec == /\ Init /\ [][Next]_vars
        /\ \A self \in 1..N : /\ WF_vars((pc[self] \notin {"Free", "Rest"}) /\ worker(self))
                              /\ SF_vars(Take_(self))
                              /\ WF_vars((pc[self] # "Two") /\ both(self))
                              /\ WF_vars(acquire(self)) /\ SF_vars(Try(self))
        /\ \A self \in {N + 1, N + 2} : SF_vars(boss(self)) /\ SF_vars(acquire(self))
        /\ WF_vars((pc[<<0>>] # "Take") /\ lone)

Termination == <>(\A self \in ProcSet: pc[self] = "Done")

\* END TRANSLATION 
====
