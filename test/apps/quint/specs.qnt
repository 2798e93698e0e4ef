module ring {
  var n: int
  action init = n' = 0
  action step = n' = (n + 1) % 6
  action climb = all { n < 3, n' = n + 1 }
  action fork = any { all { n == 0, n' = -1 }, all { n >= 0, n' = n + 1 } }
  action nowhere = all { false, n' = 0 }
  val inRange = n.in(0.to(5))
  val wide = n.in(0.to(9))
  val few = n.in(0.to(3))
  val positive = n.in(1.to(5))
  val small = n < 4
  val notSeven = n != 7
  val lookup = Map(0 -> true).get(n)
  temporal grows = next(n) > n
  temporal reachesFive = eventually(n == 5)
  temporal reachesNine = eventually(n == 9)
  action rest = n' = if (n < 2) n + 1 else n
  temporal alwaysGrows = always(grows)
  temporal growsOrStays = always(grows.orKeep(n))
  temporal leaves(k) = always(n == k implies next(n) != k)
  temporal moves = 0.to(5).forall(k => leaves(k))
  temporal leavesStart = Set(n).forall(k => leaves(k))
  temporal movesLocally = 0.to(5).forall(k => { temporal from(j) = leaves(j)  temporal own = from(k)  own })
  temporal localParts = { temporal own = always(next(n) != n)  temporal later = reachesNine  own and later }
  temporal henceforth(p) = always(p)
  temporal shrinks = henceforth(next(n) < n)
  temporal mixed = Set(2).forall(k => leaves(k) and always(n < 9))
  temporal movesToNine = and { moves, reachesNine }
}

module declared {
  import ring.*
  invariant belowFive = n < 5
  temporal skipsFour = always(next(n) != 4)
  observation two = n == 2
  observation four = n == 4
  observation nine = n == 9
}

module sized {
  const N: int
  assume large = N > 5
  var k: int
  action init = k' = 0
  action step = k' = (k + 1) % N
  invariant belowTwo = k < 2
}

module instance {
  import sized(N = 3).*
}

module assuming {
  import ring.*
  assume wrong = 1 > 2
}

module seats {
  var taken: Set[{ seat: int, guest: str }]
  var last: str

  // At most one element matches, so the order cannot matter.
  pure def guestAt(s, n) = s.fold("nobody", (found, t) => if (t.seat == n) t.guest else found)

  action init = all { taken' = Set(), last' = "nobody" }
  action step = {
    nondet n = 1.to(2).oneOf()
    nondet g = Set("a", "b").oneOf()
    all {
      last' = guestAt(taken, n),
      taken' = taken.filter(t => t.seat != n).union(Set({ seat: n, guest: g })),
    }
  }
  val fits = taken.size() <= 2
  val seated = taken.forall(t => guestAt(taken, t.seat) == t.guest)
  action overbook = {
    nondet g = Set("a", "b").oneOf()
    all { last' = last, taken' = taken.union(Set({ seat: 1, guest: g })) }
  }
  val isLastGuest = taken.forall(t => t.guest == "b" implies guestAt(taken, t.seat) == "b")
  action confirm = all { isLastGuest, last' = last, taken' = taken }
  temporal canConfirm = always(enabled(confirm))
  temporal settles = eventually(always(isLastGuest))
  val indexed = taken.forall(t => taken.fold(Map(), (m, u) => m.put(u.seat, u.guest)).keys().contains(t.seat))
}

module folding {
  var last: int
  action init = last' = 0
  action step = last' = Set(1, 2).fold(0, (_, e) => e)
  action mapped = last' = Set(1).map(i => Set(i, 2).fold(0, (_, e) => e)).size()
  val notOne = last != 1
  val bounded = last.in(0.to(2))
  val even = last.in(Set(0, 2))
  observation one = last == 1
}

module values {
  type Slot = Empty | Full({ id: int, tags: Set[str] })
  var slots: int -> Slot
  var log: List[(int, bool)]
  action init = all {
    slots' = Map(1 -> Empty, 2 -> Full({ id: 2^70, tags: Set("a rather long name", "another long name") })),
    log' = [(1, true)],
  }
  action step = all { slots' = slots, log' = log }
  invariant isEmpty = log == []
}
