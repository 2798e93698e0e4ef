---- MODULE Figure8 ----
\* raft-figure-8: a commits its entry of an old term by counting replicas, and then c wins without that entry.
EXTENDS Raft
VARIABLE script

Elect(i, voter) == << <<"stand", i>>, <<"term", voter>>, <<"vote", voter>>, <<"count", i>>, <<"lead", i>> >>
Replicate(i, reply) == << <<"append", i>>, <<reply, i>>, <<"ack", i>> >>

Is(name, i) ==
  CASE name = "stand" -> RequestVote(i)
    [] name = "term" -> UpdateTerm /\ currentTerm'[i] # currentTerm[i]
    [] name = "vote" -> HandleRequestVoteRequest /\ votedFor'[i] # votedFor[i]
    [] name = "count" -> HandleRequestVoteResponse
    [] name = "lead" -> BecomeLeader(i)
    [] name = "write" -> \E v \in Value : ClientRequest(i, v)
    [] name = "append" -> \E j \in Server : AppendEntries(i, j)
    [] name = "reject" -> RejectAppendEntriesRequest
    [] name = "accept" -> AcceptAppendEntriesRequest
    [] name = "ack" -> HandleAppendEntriesResponse
    [] name = "commit" -> AdvanceCommitIndex(i)

ScriptInit ==
  /\ Init
  /\ \E a, b, c \in Server :
       script = Elect(a, b) \o << <<"write", a>>, <<"term", c>> >>
             \o Elect(c, b) \o << <<"write", c>>, <<"term", a>> >>
             \o Elect(a, b) \o Replicate(a, "reject") \o Replicate(a, "accept") \o << <<"commit", a>>, <<"term", c>> >>
             \o Elect(c, b)
ScriptNext == script # <<>> /\ script' = Tail(script) /\ Is(script[1][1], script[1][2]) /\ Next
====
