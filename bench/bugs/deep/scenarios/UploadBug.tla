---- MODULE UploadBug ----
\* upload: three stale chunks differ from the new ones by +1, -2 and +1, which leaves both sums of Adler-32 unchanged.
EXTENDS Upload
VARIABLE step

First == <<1, 0, 1>>
Second == <<0, 2, 0, 0, 0, 0, 0, 0>>
Chunk(bytes, offset) == [type |-> "chunk", offset |-> offset, byte |-> bytes[offset]]

ScriptInit == Init /\ step = 1
ScriptNext ==
  /\ step' = step + 1
  /\ \/ step \in 1..3 /\ SendChunk(First[step])
     \/ step = 4 /\ Restart
     \/ step \in 5..12 /\ SendChunk(Second[step - 4])
     \/ step = 13 /\ Finish
     \/ step \in 14..16 /\ Store(Chunk(First, step - 13))
     \/ step \in 17..21 /\ Store(Chunk(Second, step - 13))
     \/ step = 22 /\ \E m \in network : Commit(m)
  /\ Next
====
