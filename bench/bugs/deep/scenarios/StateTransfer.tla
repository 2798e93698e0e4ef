---- MODULE StateTransfer ----
\* vsr-state-transfer: the actions of the author's counterexample, in its order. The search finds their arguments.
EXTENDS VSR
VARIABLE step

ScriptInit == Init /\ step = 2
ScriptNext ==
  /\ step' = step + 1
  /\ \/ step \in {2, 8, 16} /\ ReceiveClientRequest
     \/ step \in {3, 4, 12} /\ TimerSendSVC
     \/ step = 5 /\ ReceivePrepareMsg
     \/ step = 6 /\ ReceivePrepareOkMsg
     \/ step = 7 /\ ExecuteOp
     \/ step \in {9, 18} /\ ReceiveHigherSVC
     \/ step \in {10, 19} /\ ReceiveMatchingSVC
     \/ step \in {11, 13, 20, 21} /\ SendDVC
     \/ step \in {14, 22} /\ ReceiveMatchingDVC
     \/ step \in {15, 23} /\ SendSV
     \/ step = 17 /\ SendGetState
     \/ step = 24 /\ ReceiveSV
====
