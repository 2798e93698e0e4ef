---- MODULE Journal ----
\* A write-ahead log reuses its segment after a checkpoint. A record has a header and two words, which reach the disk in
\* any order. Recovery replays records while their epoch and checksum fit. Bug: the checksum of the words does not
\* cover the epoch, and is short, so a new header can validate a mix of old and new words.
EXTENDS Integers, Sequences
VARIABLES epoch, log, dirty, disk, mode, replayed
Slots == 4
Word == 0..65535
Sector == {"header", "first", "second"}

Checksum(first, second) == (first * 251 + second * 17 + 1) % 65521
Image(record) ==
  [header |-> [epoch |-> epoch, checksum |-> Checksum(record[1], record[2])], first |-> record[1], second |-> record[2]]

Init == /\ epoch = 1 /\ log = <<>> /\ dirty = {} /\ mode = "running" /\ replayed = <<>>
        /\ disk = [s \in 1..Slots |-> [header |-> [epoch |-> 0, checksum |-> 0], first |-> -1, second |-> -1]]

Write(first, second) ==
  /\ mode = "running" /\ dirty = {} /\ Len(log) < Slots
  /\ log' = Append(log, <<first, second>>)
  /\ dirty' = Sector
  /\ UNCHANGED <<epoch, disk, mode, replayed>>

Flush(sector) ==
  /\ mode = "running" /\ sector \in dirty
  /\ disk' = [disk EXCEPT ![Len(log)][sector] = Image(log[Len(log)])[sector]]
  /\ dirty' = dirty \ {sector}
  /\ UNCHANGED <<epoch, log, mode, replayed>>

Checkpoint ==
  /\ mode = "running" /\ dirty = {} /\ Len(log) = Slots /\ epoch < 3
  /\ epoch' = epoch + 1 /\ log' = <<>>
  /\ UNCHANGED <<dirty, disk, mode, replayed>>

Crash ==
  /\ mode = "running"
  /\ mode' = "recovering" /\ dirty' = {}
  /\ UNCHANGED <<epoch, log, disk, replayed>>

IsValid(slot) == /\ slot.header.epoch = epoch /\ slot.first >= 0 /\ slot.second >= 0
                 /\ slot.header.checksum = Checksum(slot.first, slot.second)

Recover ==
  LET at == Len(replayed) + 1 IN
  /\ mode = "recovering"
  /\ IF at <= Slots /\ IsValid(disk[at])
     THEN replayed' = Append(replayed, <<disk[at].first, disk[at].second>>) /\ UNCHANGED <<mode, log>>
     ELSE mode' = "running" /\ log' = replayed /\ replayed' = <<>>
  /\ UNCHANGED <<epoch, dirty, disk>>

Next == \/ \E first, second \in Word : Write(first, second)
        \/ \E sector \in Sector : Flush(sector)
        \/ Checkpoint \/ Crash \/ Recover

\* The first use of the segment is left aside: a record that was torn there is a fault of its own.
NoInventedRecord == epoch > 1 => \A i \in 1..Len(replayed) : i <= Len(log) /\ replayed[i] = log[i]
====
