---- MODULE Etcd ----
\* etcd-12136, etcd-124 and etcd-76f1249. Each violation needs ApplyEntries, which the models leave out of their Next:
\* ScriptNext reaches none, and ScriptNextWithApply reaches all three.
EXTENDS MCetcdraft
VARIABLE script

a == CHOOSE i \in InitServer : TRUE
b == CHOOSE i \in InitServer : i # a
c == CHOOSE i \in Server : i \notin {a, b}

Answer(i) == << <<"receive", i>>, <<"ready", i>>, <<"receive", a>> >>
RoundTrip == << <<"ready", a>>, <<"receive", a>> >> \o Answer(b)
Elect == << <<"stand", a>>, <<"canvass", a>>, <<"canvass", b>> >> \o RoundTrip \o << <<"lead", a>> >>
Commit == << <<"self", a>>, <<"append", b>> >> \o RoundTrip \o << <<"commit", a>>, <<"apply", a>> >>
Compact == << <<"write", a>>, <<"write", a>> >> \o Commit \o << <<"compact", a>> >>

Is(name, i) ==
  CASE name = "stand" -> MCTimeout(i)
    [] name = "canvass" -> etcd!RequestVote(a, i)
    [] name = "ready" -> etcd!Ready(i)
    [] name = "receive" -> \E m \in DOMAIN messages : m.mdest = i /\ etcd!Receive(m)
    [] name = "lead" -> etcd!BecomeLeader(i)
    [] name = "write" -> \E v \in Value : MCClientRequest(i, v)
    [] name = "self" -> etcd!AppendEntriesToSelf(i)
    [] name = "append" -> etcd!AppendEntries(a, i, <<nextIndex[a][i], LastIndex(log[a]) + 1>>)
    [] name = "commit" -> etcd!AdvanceCommitIndex(i)
    [] name = "compact" -> MCCompactLog(i, commitIndex[i])
    [] name = "snapshot" -> MCSendSnapshotWithCompaction(a, i, 1)
    [] name = "propose" -> MCChangeConf(i)
    [] name = "reconfigure" -> config'[i] # config[i]

ScriptInit ==
  /\ MCInit
  /\ \/ script = Elect \o << <<"propose", a>> >> \o Commit \o << <<"reconfigure", a>> >>
     \/ script = Elect \o << <<"snapshot", c>> >> \o Compact \o << <<"receive", c>> >> \o Answer(c)
     \/ script = Elect \o Compact \o << <<"append", c>> >>

Follow(apply) ==
  /\ script # <<>>
  /\ script' = Tail(script)
  /\ IF script[1][1] = "apply" THEN apply /\ UNCHANGED faultVars ELSE MCNextDynamic /\ Is(script[1][1], script[1][2])
ScriptNext == Follow(UNCHANGED vars)
ScriptNextWithApply == Follow(etcd!ApplyEntries(a, commitIndex[a]))
====
