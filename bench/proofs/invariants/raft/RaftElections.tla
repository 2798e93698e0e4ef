---------------------------- MODULE RaftElections ----------------------------
(* An inductive invariant of raft.tla (github.com/ongardie/raft.tla) that     *)
(* implies election safety.                                                   *)
EXTENDS raft

Entry == [term : Nat, value : Value]
Log == Seq(Entry)
VoterLogs == UNION {[voters -> Log] : voters \in SUBSET Server}

Message ==
  [mtype : {RequestVoteRequest}, mterm : Nat, msource : Server, mdest : Server,
   mlastLogTerm : Nat, mlastLogIndex : Nat]
  \cup
  [mtype : {RequestVoteResponse}, mterm : Nat, msource : Server, mdest : Server,
   mvoteGranted : BOOLEAN, mlog : Log]
  \cup
  [mtype : {AppendEntriesRequest}, mterm : Nat, msource : Server, mdest : Server,
   mprevLogIndex : Nat, mprevLogTerm : Nat, mentries : Log, mlog : Log, mcommitIndex : Nat]
  \cup
  [mtype : {AppendEntriesResponse}, mterm : Nat, msource : Server, mdest : Server,
   msuccess : BOOLEAN, mmatchIndex : Nat]

TypeOK ==
  /\ messages \in UNION {[sent -> Nat] : sent \in SUBSET Message}
  /\ elections \subseteq
       [eterm : Nat, eleader : Server, elog : Log, evotes : SUBSET Server, evoterLog : VoterLogs]
  /\ allLogs \subseteq Log
  /\ currentTerm \in [Server -> Nat]
  /\ state \in [Server -> {Follower, Candidate, Leader}]
  /\ votedFor \in [Server -> Server \cup {Nil}]
  /\ log \in [Server -> Log]
  /\ commitIndex \in [Server -> Nat]
  /\ votesResponded \in [Server -> SUBSET Server]
  /\ votesGranted \in [Server -> SUBSET Server]
  /\ voterLog \in [Server -> VoterLogs]
  /\ nextIndex \in [Server -> [Server -> Nat \ {0}]]
  /\ matchIndex \in [Server -> [Server -> Nat]]

ElectionSafety == \A e, f \in elections : e.eterm = f.eterm => e.eleader = f.eleader

OneLeaderPerTerm ==
  \A s, t \in Server : state[s] = Leader /\ state[t] = Leader /\ currentTerm[s] = currentTerm[t] => s = t

-----------------------------------------------------------------------------
\* A vote is recorded in up to three places: a message, the votes of a candidate, and an election.

Grants == {m \in DOMAIN messages : m.mtype = RequestVoteResponse /\ m.mvoteGranted}
Standing == {c \in Server : state[c] = Candidate}

\* The voter can give no other vote in that term.
Bound(voter, term, c) == currentTerm[voter] > term \/ (currentTerm[voter] = term /\ votedFor[voter] = c)

GrantsBind == \A m \in Grants : Bound(m.msource, m.mterm, m.mdest)
VotesBind == \A c \in Standing : \A v \in votesGranted[c] : Bound(v, currentTerm[c], c)
ElectionsBind == \A e \in elections : \A v \in e.evotes : Bound(v, e.eterm, e.eleader)

GrantsAgree == \A m, n \in Grants : m.msource = n.msource /\ m.mterm = n.mterm => m.mdest = n.mdest
GrantsAgreeWithVotes ==
  \A m \in Grants, c \in Standing : m.msource \in votesGranted[c] /\ m.mterm = currentTerm[c] => m.mdest = c
GrantsAgreeWithElections ==
  \A m \in Grants, e \in elections : m.msource \in e.evotes /\ m.mterm = e.eterm => m.mdest = e.eleader
VotesAgree ==
  \A c, d \in Standing : \A v \in votesGranted[c] :
    v \in votesGranted[d] /\ currentTerm[c] = currentTerm[d] => c = d
VotesAgreeWithElections ==
  \A c \in Standing, e \in elections : \A v \in votesGranted[c] :
    v \in e.evotes /\ currentTerm[c] = e.eterm => c = e.eleader

ElectionsHaveQuorum == \A e \in elections : e.evotes \in Quorum
LeadersAreElected ==
  \A s \in Server : state[s] = Leader => \E e \in elections : e.eleader = s /\ e.eterm = currentTerm[s]

-----------------------------------------------------------------------------
\* AppendEntries reads the log before nextIndex, so that index must stay within it.

Appends == {m \in DOMAIN messages : m.mtype = AppendEntriesRequest}
Acks == {m \in DOMAIN messages : m.mtype = AppendEntriesResponse /\ m.msuccess}

\* The server has led in that term, with a log of at least that length.
HasLed(s, term, length) ==
  \/ currentTerm[s] > term
  \/ currentTerm[s] = term /\ state[s] = Follower
  \/ currentTerm[s] = term /\ state[s] = Leader /\ length <= Len(log[s])

NextIndexInLog == \A s, t \in Server : state[s] = Leader => nextIndex[s][t] <= Len(log[s]) + 1
AppendsInLog == \A m \in Appends : HasLed(m.msource, m.mterm, m.mprevLogIndex + Len(m.mentries))
AcksInLog == \A m \in Acks : HasLed(m.mdest, m.mterm, m.mmatchIndex)

ElectionInv ==
  /\ TypeOK /\ ElectionSafety
  /\ GrantsBind /\ VotesBind /\ ElectionsBind
  /\ GrantsAgree /\ GrantsAgreeWithVotes /\ GrantsAgreeWithElections /\ VotesAgree /\ VotesAgreeWithElections
  /\ ElectionsHaveQuorum /\ LeadersAreElected
  /\ NextIndexInLog /\ AppendsInLog /\ AcksInLog
=============================================================================
