---- MODULE Tendermint ----
\* tendermint-2-faults: the faulty proposer of round 2 equivocates, and each correct process p decides the value p.
EXTENDS MCn4t1f2_tendermint_single_indinv
VARIABLE at

Votes(kind, v) == [id : {v}, kind : {kind}, round : {2}, src : Faulty]
Forge(v) ==
  /\ msgs_propose' = [msgs_propose EXCEPT ![2] = @ \cup {[proposal |-> v, round |-> 2, src |-> 2, valid_round |-> -1]}]
  /\ msgs_prevote' = [msgs_prevote EXCEPT ![2] = @ \cup Votes("PREVOTE_OF_VOTEKIND", v)]
  /\ msgs_precommit' = [msgs_precommit EXCEPT ![2] = @ \cup Votes("PRECOMMIT_OF_VOTEKIND", v)]

Is(phase, p) ==
  CASE phase = 0 -> Forge(p)
    [] phase = 1 -> round' = [round EXCEPT ![p] = 2] /\ last_action' = "ON_ROUND_CATCHUP" /\ UNCHANGED msgs_propose
    [] phase = 2 -> UponProposalInPropose(p)
    [] phase = 3 -> UponProposalInPrevoteOrCommitAndPrevote(p)
    [] phase = 4 -> UponProposalInPrecommitNoDecision(p)

ScriptInit == Init /\ at = 0
ScriptNext == at < 10 /\ at' = at + 1 /\ Is(at % 5, at \div 5) /\ Step
====
