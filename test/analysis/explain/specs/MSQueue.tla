------------------------------ MODULE MSQueue ------------------------------
(* The Michael-Scott queue with a free list and no version counters. *)
EXTENDS Naturals, Sequences, FiniteSets, TLC
CONSTANTS Producers, Consumers, N, Ops
Nodes == 1..N
Nil == 0

(* --algorithm msqueue
variables
  head = 1, tail = 1,
  next = [n \in Nodes |-> Nil],
  val = [n \in Nodes |-> 0],
  free = Nodes \ {1},
  fresh = 1,
  ghost = <<>>;

define
  RECURSIVE Chain(_, _)
  Chain(n, fuel) == IF n = Nil \/ fuel = 0 THEN <<>> ELSE <<val[n]>> \o Chain(next[n], fuel - 1)
  Linearizable == Chain(next[head], N) = ghost
  HeadAllocated == head \notin free
end define;

fair process prod \in Producers
variables node = Nil, t = Nil, nx = Nil, sent = 0;
begin
P0: while sent < Ops do
      await free # {};
      with n \in free do
        node := n; free := free \ {n};
        val[n] := fresh; next[n] := Nil;
      end with;
      fresh := fresh + 1;
P1:   t := tail;
P2:   nx := next[t];
P3:   if t # tail then goto P1;
      elsif nx # Nil then
P4:     if tail = t then tail := nx; end if;
        goto P1;
      end if;
P5:   if next[t] = Nil then
        next[t] := node; ghost := Append(ghost, val[node]);
      else goto P1;
      end if;
P6:   if tail = t then tail := node; end if;
      sent := sent + 1;
    end while;
end process;

fair process cons \in Consumers
variables h = Nil, ct = Nil, cn = Nil, got = 0;
begin
C0: while TRUE do
      h := head;
C1:   ct := tail;
C2:   cn := next[h];
C3:   if h # head then goto C0;
      elsif h = ct then
        if cn = Nil then goto C0;
        else
C4:       if tail = ct then tail := cn; end if;
          goto C0;
        end if;
      end if;
C5:   got := val[cn];
C6:   if head = h then
        head := cn;
        assert ghost # <<>> /\ Head(ghost) = got;
        ghost := Tail(ghost);
      else goto C0;
      end if;
C7:   free := free \cup {h};
    end while;
end process;
end algorithm; *)

WaitFree == \A c \in Consumers : pc[c] = "C1" ~> pc[c] = "C7"
AllSent == <>(\A p \in Producers : pc[p] = "Done")
Drained == <>[](ghost = <<>>)
=============================================================================
