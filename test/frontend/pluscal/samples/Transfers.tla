---- MODULE Transfers ----
EXTENDS Integers, TLC
CONSTANT Clients
(* --algorithm transfers
variables
  account = [c \in Clients |-> 3], (* before *) log = <<>>,
  open \in BOOLEAN;
define
  Total == 3
  Poor(c) == /\ account[c] < 1
             /\ open
end define;
macro move(from, to, amount) begin
  account[from] := account[from] - amount || account[to] := account[to] + amount;
  log := <<from, to>>;
end macro;
macro give(target, value) begin
  if value > 0 then target := value; end if;
end macro;
fair process client \in Clients
variables left = 2, other \in Clients;
begin
  Choose:
    while left > 0 do
      with c \in Clients \ {self}, n = left - 1 do
        other := c;
        left := n;
      end with;
      Move:
        either
          await account[self] > 0;
          move(self, other, 1);
        or
          skip;
        or
          Wait: await ~open;
          open := TRUE;
          goto Choose;
        end either;
    end while;
  Last:
    assert Total = 3;
    give(account[self], account[self]);
    print <<"done", self>>;
end process;
process auditor = "auditor"
variables seen = 0;
begin
  Look:
    seen := seen + 1;
    if seen = 3 then
      goto Done;
    elsif ~open then
      open := TRUE;
    else
      Again: goto Look;
    end if;
end process;
end algorithm; *)
\* BEGIN TRANSLATION (chksum(pcal) = "5ccc01d4" /\ chksum(tla) = "3a1fd263")
VARIABLES pc, account, log, open

(* define statement *)
Total == 3
Poor(c) == /\ account[c] < 1
           /\ open

VARIABLES left, other, seen

vars == << pc, account, log, open, left, other, seen >>

ProcSet == (Clients) \cup {"auditor"}

Init == (* Global variables *)
        /\ account = [c \in Clients |-> 3]
        /\ log = <<>>
        /\ open \in BOOLEAN
        (* Process client *)
        /\ left = [self \in Clients |-> 2]
        /\ other \in [Clients -> Clients]
        (* Process auditor *)
        /\ seen = 0
        /\ pc = [self \in ProcSet |-> CASE self \in Clients -> "Choose"
                                        [] self = "auditor" -> "Look"]

Choose(self) == /\ pc[self] = "Choose"
                /\ IF left[self] > 0
                      THEN /\ \E c \in Clients \ {self}:
                                LET n == left[self] - 1 IN
                                  /\ other' = [other EXCEPT ![self] = c]
                                  /\ left' = [left EXCEPT ![self] = n]
                           /\ pc' = [pc EXCEPT ![self] = "Move"]
                      ELSE /\ pc' = [pc EXCEPT ![self] = "Last"]
                           /\ UNCHANGED << left, other >>
                /\ UNCHANGED << account, log, open, seen >>

Move(self) == /\ pc[self] = "Move"
              /\ \/ /\ account[self] > 0
                    /\ account' = [account EXCEPT ![self] = account[self] - 1,
                                                  ![other[self]] = account[other[self]] + 1]
                    /\ log' = <<self, other[self]>>
                    /\ pc' = [pc EXCEPT ![self] = "Choose"]
                 \/ /\ TRUE
                    /\ pc' = [pc EXCEPT ![self] = "Choose"]
                    /\ UNCHANGED <<account, log>>
                 \/ /\ pc' = [pc EXCEPT ![self] = "Wait"]
                    /\ UNCHANGED <<account, log>>
              /\ UNCHANGED << open, left, other, seen >>

Wait(self) == /\ pc[self] = "Wait"
              /\ ~open
              /\ open' = TRUE
              /\ pc' = [pc EXCEPT ![self] = "Choose"]
              /\ UNCHANGED << account, log, left, other, seen >>

Last(self) == /\ pc[self] = "Last"
              /\ Assert(Total = 3, 
                        "Failure of assertion at line 42, column 5.")
              /\ IF (account[self]) > 0
                    THEN /\ account' = [account EXCEPT ![self] = account[self]]
                    ELSE /\ TRUE
                         /\ UNCHANGED account
              /\ PrintT(<<"done", self>>)
              /\ pc' = [pc EXCEPT ![self] = "Done"]
              /\ UNCHANGED << log, open, left, other, seen >>

client(self) == Choose(self) \/ Move(self) \/ Wait(self) \/ Last(self)

Look == /\ pc["auditor"] = "Look"
        /\ seen' = seen + 1
        /\ IF seen' = 3
              THEN /\ pc' = [pc EXCEPT !["auditor"] = "Done"]
                   /\ open' = open
              ELSE /\ IF ~open
                         THEN /\ open' = TRUE
                              /\ pc' = [pc EXCEPT !["auditor"] = "Done"]
                         ELSE /\ pc' = [pc EXCEPT !["auditor"] = "Again"]
                              /\ open' = open
        /\ UNCHANGED << account, log, left, other >>

Again == /\ pc["auditor"] = "Again"
         /\ pc' = [pc EXCEPT !["auditor"] = "Look"]
         /\ UNCHANGED << account, log, open, left, other, seen >>

auditor == Look \/ Again

(* Allow infinite stuttering to prevent deadlock on termination. *)
Terminating == /\ \A self \in ProcSet: pc[self] = "Done"
               /\ UNCHANGED vars

Next == auditor
           \/ (\E self \in Clients: client(self))
           \/ Terminating

Spec == /\ Init /\ [][Next]_vars
        /\ \A self \in Clients : WF_vars(client(self))

Termination == <>(\A self \in ProcSet: pc[self] = "Done")

\* END TRANSLATION 
====
