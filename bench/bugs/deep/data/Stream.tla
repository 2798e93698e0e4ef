---- MODULE Stream ----
\* A byte stream with sequence numbers modulo 4096 and a window of two segments. The network keeps copies of segments
\* for any time. Bug: there are no timestamps, so after a wrap-around an old copy can have the expected number.
EXTENDS Integers, Sequences
VARIABLES written, unacked, segments, acks, expected, delivered, isOrdered
Modulus == 4096
MaxSegment == 500
Window == 2

Init == /\ written = 0 /\ unacked = <<>> /\ segments = {} /\ acks = {}
        /\ expected = 0 /\ delivered = 0 /\ isOrdered = TRUE

\* `offset` stands for the payload: it is the true position of the bytes in the stream.
Send(length) ==
  /\ Len(unacked) < Window /\ written < 2 * Modulus
  /\ segments' = segments \cup {[number |-> written % Modulus, length |-> length, offset |-> written]}
  /\ unacked' = Append(unacked, (written + length) % Modulus)
  /\ written' = written + length
  /\ UNCHANGED <<acks, expected, delivered, isOrdered>>

Receive(s) ==
  /\ s.number = expected
  /\ expected' = (expected + s.length) % Modulus
  /\ delivered' = delivered + s.length
  /\ isOrdered' = (isOrdered /\ s.offset = delivered)
  /\ acks' = acks \cup {expected'}
  /\ UNCHANGED <<written, unacked, segments>>

Acknowledge ==
  /\ unacked # <<>> /\ Head(unacked) \in acks
  /\ unacked' = Tail(unacked)
  /\ acks' = acks \ {Head(unacked)}
  /\ UNCHANGED <<written, segments, expected, delivered, isOrdered>>

Next == \/ \E length \in 1..MaxSegment : Send(length)
        \/ \E s \in segments : Receive(s)
        \/ Acknowledge

InOrder == isOrdered
====
