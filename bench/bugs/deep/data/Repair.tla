---- MODULE Repair ----
\* Three replicas load a table. Any of them coordinates the write of a key, and its updates to the others may be lost.
\* Then a repair compares digests, and streams the data only if they differ. Bug: the digest is a weighted sum.
EXTENDS Integers, FiniteSets
VARIABLES store, loaded, updates, digest, phase
Replica == {"a", "b", "c"}
Keys == 6
Key == 1..Keys
Absent == 0
Unknown == -1

RECURSIVE Digest(_, _)
Digest(table, k) == IF k = 0 THEN 0 ELSE (Digest(table, k - 1) + (31 * k + 7) * table[k]) % 65521

Init == /\ store = [r \in Replica |-> [k \in Key |-> Absent]] /\ loaded = {} /\ updates = {}
        /\ digest = [r \in Replica |-> Unknown] /\ phase = "loading"

Write(r, k, v) ==
  /\ k \notin loaded
  /\ store' = [store EXCEPT ![r][k] = v]
  /\ loaded' = loaded \cup {k}
  /\ updates' = updates \cup {[to |-> other, key |-> k, value |-> v] : other \in Replica \ {r}}
  /\ UNCHANGED <<digest, phase>>

Apply(u) ==
  /\ store' = [store EXCEPT ![u.to][u.key] = u.value]
  /\ updates' = updates \ {u}
  /\ UNCHANGED <<loaded, digest, phase>>

Drop(u) == updates' = updates \ {u} /\ UNCHANGED <<store, loaded, digest, phase>>

Validate(r) ==
  /\ loaded = Key /\ updates = {} /\ digest[r] = Unknown
  /\ digest' = [digest EXCEPT ![r] = Digest(store[r], Keys)]
  /\ UNCHANGED <<store, loaded, updates, phase>>

Merged(k) == LET holder == CHOOSE r \in Replica : store[r][k] # Absent IN store[holder][k]

Compare ==
  /\ phase = "loading" /\ \A r \in Replica : digest[r] # Unknown
  /\ phase' = "repaired"
  /\ store' = IF \A r, s \in Replica : digest[r] = digest[s] THEN store ELSE [r \in Replica |-> [k \in Key |-> Merged(k)]]
  /\ UNCHANGED <<loaded, updates, digest>>

Next == \/ \E r \in Replica, k \in Key, v \in 1..9999 : Write(r, k, v)
        \/ \E u \in updates : Apply(u) \/ Drop(u)
        \/ \E r \in Replica : Validate(r)
        \/ Compare

Converged == phase = "repaired" => \A r, s \in Replica : store[r] = store[s]
====
