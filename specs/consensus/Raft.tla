-------------------------------- MODULE Raft --------------------------------
(* Leader election, log replication and commitment of Raft, with terms in    *)
(* Nat and logs of any length. A request and its reply are one step. A log   *)
(* entry is the term in which it was created: with its index, that           *)
(* identifies the command.                                                   *)
EXTENDS Naturals, Sequences
CONSTANTS Server, Quorum

VARIABLES
  term,       \* term[s]: the latest term that s has seen
  role,
  voted,      \* voted[s]: whether s has voted in its current term
  votes,      \* votes[s]: the servers that granted its latest candidacy
  log,
  committed   \* the entries that a leader has committed, each with all before it

LastTerm(s) == IF Len(log[s]) = 0 THEN 0 ELSE log[s][Len(log[s])]
Has(s, i, t) == i \in DOMAIN log[s] /\ log[s][i] = t
UpToDate(c, s) ==
  \/ LastTerm(c) > LastTerm(s)
  \/ LastTerm(c) = LastTerm(s) /\ Len(log[c]) >= Len(log[s])
Follows(s, l) == s # l /\ role[l] = "leader" /\ term[s] = term[l]
\* The consistency check of AppendEntries: the last entry of s is also in the log of l.
Matches(s, l) == Len(log[s]) > 0 => Has(l, Len(log[s]), LastTerm(s))

Init ==
  /\ term = [s \in Server |-> 0]
  /\ role = [s \in Server |-> "follower"]
  /\ voted = [s \in Server |-> FALSE]
  /\ votes = [s \in Server |-> {}]
  /\ log = [s \in Server |-> <<>>]
  /\ committed = {}

Timeout(s) ==
  /\ term' = [term EXCEPT ![s] = @ + 1]
  /\ role' = [role EXCEPT ![s] = "candidate"]
  /\ voted' = [voted EXCEPT ![s] = TRUE]
  /\ votes' = [votes EXCEPT ![s] = {s}]
  /\ UNCHANGED <<log, committed>>

UpdateTerm(s, other) ==
  /\ term[other] > term[s]
  /\ term' = [term EXCEPT ![s] = term[other]]
  /\ role' = [role EXCEPT ![s] = "follower"]
  /\ voted' = [voted EXCEPT ![s] = FALSE]
  /\ UNCHANGED <<votes, log, committed>>

Vote(s, c) ==
  /\ role[c] = "candidate" /\ term[s] = term[c]
  /\ ~voted[s] /\ UpToDate(c, s)
  /\ voted' = [voted EXCEPT ![s] = TRUE]
  /\ votes' = [votes EXCEPT ![c] = @ \cup {s}]
  /\ UNCHANGED <<term, role, log, committed>>

Win(c) ==
  /\ role[c] = "candidate"
  /\ \E Q \in Quorum : Q \subseteq votes[c]
  /\ role' = [role EXCEPT ![c] = "leader"]
  /\ UNCHANGED <<term, voted, votes, log, committed>>

Request(l) ==
  /\ role[l] = "leader"
  /\ log' = [log EXCEPT ![l] = Append(@, term[l])]
  /\ UNCHANGED <<term, role, voted, votes, committed>>

Replicate(s, l) ==
  /\ Follows(s, l) /\ Matches(s, l) /\ Len(log[s]) < Len(log[l])
  /\ log' = [log EXCEPT ![s] = Append(@, log[l][Len(@) + 1])]
  /\ role' = [role EXCEPT ![s] = "follower"]
  /\ UNCHANGED <<term, voted, votes, committed>>

Truncate(s, l) ==
  /\ Follows(s, l) /\ ~Matches(s, l)
  /\ log' = [log EXCEPT ![s] = SubSeq(@, 1, Len(@) - 1)]
  /\ role' = [role EXCEPT ![s] = "follower"]
  /\ UNCHANGED <<term, voted, votes, committed>>

\* A leader counts the replicas only of an entry of its own term.
Commit(l, i) ==
  /\ role[l] = "leader" /\ log[l][i] = term[l]
  /\ \E Q \in Quorum : \A s \in Q : term[s] = term[l] /\ Has(s, i, term[l])
  /\ committed' = committed \cup {[index |-> i, term |-> term[l]]}
  /\ UNCHANGED <<term, role, voted, votes, log>>

Next == \E s \in Server :
  \/ Timeout(s) \/ Win(s) \/ Request(s)
  \/ \E t \in Server : UpdateTerm(s, t) \/ Vote(s, t) \/ Replicate(s, t) \/ Truncate(s, t)
  \/ \E i \in DOMAIN log[s] : Commit(s, i)

TypeOK ==
  /\ term \in [Server -> Nat]
  /\ role \in [Server -> {"follower", "candidate", "leader"}]
  /\ voted \in [Server -> BOOLEAN]
  /\ votes \in [Server -> SUBSET Server]
  /\ log \in [Server -> Seq(Nat)]
  /\ committed \subseteq [index : Nat, term : Nat]

\* No two different entries are committed at one index.
Agreement == \A c, d \in committed : c.index = d.index => c.term = d.term
=============================================================================
