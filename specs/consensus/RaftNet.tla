------------------------------- MODULE RaftNet -------------------------------
(* Raft over an asynchronous network, with terms in Nat and logs of any      *)
(* length. A message stays in `sent`, so a server may handle it late, twice  *)
(* or never.                                                                 *)
EXTENDS Naturals, Sequences, FiniteSets, TLC
CONSTANTS Server, Value, None

VARIABLES
  term, role, log,
  vote,       \* vote[s]: None, or the candidate that s supports in its term
  sent,
  led,        \* history: led[t] is the latest log of the leader of term t
  committed   \* history: the entries that a leader has committed, each with all before it

Quorum == {Q \in SUBSET Server : 2 * Cardinality(Q) > Cardinality(Server)}

Vote(s, t, c) == [type |-> "vote", term |-> t, from |-> s, to |-> c]
Ack(s, t, n) == [type |-> "ack", term |-> t, from |-> s, length |-> n]
Sent(type) == {m \in sent : m.type = type}

TermAt(entries, i) == IF i = 0 THEN 0 ELSE entries[i].term
LastTerm(s) == TermAt(log[s], Len(log[s]))
Elected(c, t) == \E Q \in Quorum : \A s \in Q : Vote(s, t, c) \in sent
Acked(s, t, i) == \E m \in Sent("ack") : m.from = s /\ m.term = t /\ m.length >= i

Init ==
  /\ term = [s \in Server |-> 0] /\ role = [s \in Server |-> "follower"]
  /\ log = [s \in Server |-> <<>>] /\ vote = [s \in Server |-> None]
  /\ sent = {} /\ led = <<>> /\ committed = {}

Enter(s, t, as) ==
  /\ term' = [term EXCEPT ![s] = t]
  /\ role' = [role EXCEPT ![s] = as]
  /\ vote' = [vote EXCEPT ![s] = None]

Campaign(s) ==
  /\ Enter(s, term[s] + 1, "candidate")
  /\ sent' = sent \cup
       {[type |-> "poll", term |-> term[s] + 1, from |-> s, lastTerm |-> LastTerm(s), length |-> Len(log[s])]}
  /\ UNCHANGED <<log, led, committed>>

Observe(s, m) == m.term > term[s] /\ Enter(s, m.term, "follower") /\ UNCHANGED <<log, sent, led, committed>>

UpToDate(m, s) == m.lastTerm > LastTerm(s) \/ (m.lastTerm = LastTerm(s) /\ m.length >= Len(log[s]))

\* A candidate answers its own poll like any other.
Grant(s, m) ==
  /\ m.term = term[s] /\ vote[s] \in {None, m.from} /\ UpToDate(m, s)
  /\ vote' = [vote EXCEPT ![s] = m.from]
  /\ sent' = sent \cup {Vote(s, m.term, m.from)}
  /\ UNCHANGED <<term, role, log, led, committed>>

Win(s) ==
  /\ role[s] = "candidate" /\ Elected(s, term[s])
  /\ role' = [role EXCEPT ![s] = "leader"]
  /\ led' = led @@ (term[s] :> log[s])
  /\ UNCHANGED <<term, log, vote, sent, committed>>

Propose(s, v) ==
  /\ role[s] = "leader"
  /\ log' = [log EXCEPT ![s] = Append(@, [term |-> term[s], value |-> v])]
  /\ led' = [led EXCEPT ![term[s]] = log'[s]]
  /\ sent' = sent \cup {Ack(s, term[s], Len(log[s]) + 1)}
  /\ UNCHANGED <<term, role, vote, committed>>

\* The leader may send any part of its log, so it needs no guess of a follower's length.
Ship(s, prev, last) ==
  /\ role[s] = "leader" /\ prev <= last
  /\ sent' = sent \cup
       {[type |-> "append", term |-> term[s], prev |-> prev, prevTerm |-> TermAt(log[s], prev),
         entries |-> SubSeq(log[s], prev + 1, last)]}
  /\ UNCHANGED <<term, role, log, vote, led, committed>>

\* A follower that has the last of the entries keeps its log, since the message may be an old one.
Accept(s, m) ==
  LET last == m.prev + Len(m.entries)
      isKnown == last = m.prev \/ (last <= Len(log[s]) /\ log[s][last].term = m.entries[last - m.prev].term)
  IN /\ m.term = term[s] /\ role[s] # "leader"
     /\ m.prev <= Len(log[s]) /\ TermAt(log[s], m.prev) = m.prevTerm
     /\ log' = [log EXCEPT ![s] = IF isKnown THEN @ ELSE SubSeq(@, 1, m.prev) \o m.entries]
     /\ role' = [role EXCEPT ![s] = "follower"]
     /\ sent' = sent \cup {Ack(s, m.term, last)}
     /\ UNCHANGED <<term, vote, led, committed>>

\* A leader counts the replicas only of an entry of its own term.
Commit(s, i) ==
  /\ role[s] = "leader" /\ log[s][i].term = term[s]
  /\ \E Q \in Quorum : \A n \in Q : Acked(n, term[s], i)
  /\ committed' = committed \cup {[index |-> i, term |-> term[s]]}
  /\ UNCHANGED <<term, role, log, vote, sent, led>>

Restart(s) == role' = [role EXCEPT ![s] = "follower"] /\ UNCHANGED <<term, log, vote, sent, led, committed>>

Next == \E s \in Server :
  \/ Campaign(s) \/ Win(s) \/ Restart(s)
  \/ \E m \in sent : Observe(s, m)
  \/ \E m \in Sent("poll") : Grant(s, m)
  \/ \E m \in Sent("append") : Accept(s, m)
  \/ \E v \in Value : Propose(s, v)
  \/ \E prev, last \in 0..Len(log[s]) : Ship(s, prev, last)
  \/ \E i \in DOMAIN log[s] : Commit(s, i)

Log == Seq([term : Nat, value : Value])

Message ==
  [type : {"poll"}, term : Nat, from : Server, lastTerm : Nat, length : Nat]
    \cup [type : {"vote"}, term : Nat, from : Server, to : Server]
    \cup [type : {"append"}, term : Nat, prev : Nat, prevTerm : Nat, entries : Log]
    \cup [type : {"ack"}, term : Nat, from : Server, length : Nat]

TypeOK ==
  /\ term \in [Server -> Nat]
  /\ role \in [Server -> {"follower", "candidate", "leader"}]
  /\ log \in [Server -> Log]
  /\ vote \in [Server -> Server \cup {None}]
  /\ sent \subseteq Message
  /\ led \in UNION {[terms -> Log] : terms \in SUBSET Nat}
  /\ committed \subseteq [index : Nat, term : Nat]

Leaders == {s \in Server : role[s] = "leader"}
Has(entries, i, t) == i \in DOMAIN entries /\ entries[i].term = t

ElectionSafety == \A s, t \in Leaders : term[s] = term[t] => s = t

LogMatching ==
  \A s, t \in Server : \A i \in DOMAIN log[s] :
    Has(log[t], i, log[s][i].term) => SubSeq(log[s], 1, i) = SubSeq(log[t], 1, i)

LeaderCompleteness == \A c \in committed, s \in Leaders : term[s] >= c.term => Has(log[s], c.index, c.term)
=============================================================================
