---- MODULE Upload ----
\* A client uploads a file in chunks, and may start again with new contents. The server stores chunks by offset, and
\* commits the file if its Adler-32 checksum matches. Bug: chunks do not name their attempt, so stale ones can mix in.
EXTENDS Integers, Sequences
VARIABLES attempt, file, finished, network, buffer, committed
Size == 8
Missing == -1

RECURSIVE Adler(_, _)
Adler(bytes, n) ==
  IF n = 0 THEN [a |-> 1, b |-> 0]
  ELSE LET before == Adler(bytes, n - 1)
           a == (before.a + bytes[n]) % 65521
       IN [a |-> a, b |-> (before.b + a) % 65521]

Init == /\ attempt = 1 /\ file = <<>> /\ finished = FALSE /\ network = {}
        /\ buffer = [i \in 1..Size |-> Missing] /\ committed = FALSE

SendChunk(byte) ==
  /\ Len(file) < Size
  /\ file' = Append(file, byte)
  /\ network' = network \cup {[type |-> "chunk", offset |-> Len(file) + 1, byte |-> byte]}
  /\ UNCHANGED <<attempt, finished, buffer, committed>>

Finish ==
  /\ Len(file) = Size /\ ~finished
  /\ finished' = TRUE
  /\ network' = network \cup {[type |-> "finish", checksum |-> Adler(file, Size)]}
  /\ UNCHANGED <<attempt, file, buffer, committed>>

Restart ==
  /\ attempt < 2 /\ ~finished
  /\ attempt' = attempt + 1 /\ file' = <<>>
  /\ buffer' = [i \in 1..Size |-> Missing]
  /\ UNCHANGED <<finished, network, committed>>

Store(m) ==
  /\ m.type = "chunk" /\ ~committed
  /\ buffer' = [buffer EXCEPT ![m.offset] = m.byte]
  /\ network' = network \ {m}
  /\ UNCHANGED <<attempt, file, finished, committed>>

Commit(m) ==
  /\ m.type = "finish"
  /\ \A i \in 1..Size : buffer[i] # Missing
  /\ Adler(buffer, Size) = m.checksum
  /\ committed' = TRUE
  /\ network' = network \ {m}
  /\ UNCHANGED <<attempt, file, finished, buffer>>

Next == \/ \E m \in network : Store(m) \/ Commit(m)
        \/ \E byte \in 0..255 : SendChunk(byte)
        \/ Finish
        \/ Restart

Intact == committed => buffer = file
====
