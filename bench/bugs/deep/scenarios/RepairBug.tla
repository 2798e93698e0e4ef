---- MODULE RepairBug ----
\* repair: each replica misses one key, and the three missing terms of the digests are equal: 38 * 6900 = 69 * 3800 = 100 * 2622.
EXTENDS Repair
VARIABLE step

Value == <<6900, 3800, 2622, 1, 1, 1>>
Coordinator == <<"b", "c", "a", "a", "a", "a">>
IsLost(u) == <<u.to, u.key>> \in {<<"a", 1>>, <<"b", 2>>, <<"c", 3>>}

ScriptInit == Init /\ step = 1
ScriptNext ==
  /\ step' = step + 1
  /\ IF step \in Key THEN Write(Coordinator[step], step, Value[step])
     ELSE IF updates # {} THEN LET u == CHOOSE u \in updates : TRUE IN IF IsLost(u) THEN Drop(u) ELSE Apply(u)
     ELSE Compare \/ \E r \in Replica : Validate(r)
  /\ Next
====
