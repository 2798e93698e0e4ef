---- MODULE Substrate ----
\* substrate-4: two servers finalize a block with an authority change, and only one has applied the change.
EXTENDS MC_mc4
VARIABLE at

ScriptInit == MCInitMC4 /\ at = 0
ScriptNext ==
  /\ at' = at + 1
  /\ \E s \in Server :
       IF at = 0 THEN MCProduceBlockWithStdChange(s, 1, 2, 0, Server)
       ELSE \/ MCPropose(s, 1, 2) \/ MCPrevote(s, 1, 2) \/ MCPrecommit(s, 1, 2)
            \/ MCByzantinePrevote(s, 1, 2) \/ MCByzantinePrecommit(s, 1, 2)
            \/ MCFinalizeBlock(s, 2) \/ MCApplyStandardChange(s)
  /\ UNCHANGED mc4Vars
====
