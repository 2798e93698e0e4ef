module gate {
  pure val CARS = Set("red", "blue")
  var inside: Set[str]
  var open: bool
  action init = all { inside' = Set(), open' = true }
  action enter(c) = all { open, inside' = inside.union(Set(c)), open' = false }
  action leave(c) = all { inside.contains(c), inside' = inside.exclude(Set(c)), open' = true }
  action step = { nondet c = CARS.oneOf() any { enter(c), leave(c) } }
  val alone = inside.size() <= 1
}

module desks {
  pure val DESKS = Set("a", "b")
  type Phase = Idle | Waiting | Served(int)
  var desk: str -> { phase: Phase, ticket: int }
  var issued: int
  action init = all { desk' = DESKS.mapBy(_ => { phase: Idle, ticket: 0 }), issued' = 0 }
  action draw(d) = all { desk' = desk.set(d, { phase: Waiting, ticket: issued + 1 }), issued' = issued + 1 }
  action serve(d) = all { desk' = desk.setBy(d, old => { ...old, phase: Served(old.ticket) }), issued' = issued }
  action step = { nondet d = DESKS.oneOf() any { draw(d), serve(d) } }
  val distinct = desk.get("a").ticket != desk.get("b").ticket or desk.get("a").ticket == 0
}

module ledger {
  var seen: int -> bool
  action init = seen' = Map()
  action step = { nondet k = 1.to(2).oneOf() seen' = seen.put(k, true) }
  val allTrue = seen.keys().forall(k => seen.get(k))
}

module late {
  var marks: int -> bool
  var clock: int
  action init = all { marks' = Map(0 -> true), clock' = 0 }
  action step = all { marks' = if (clock == 100000) marks.put(1, true) else marks, clock' = clock + 1 }
  val started = clock >= 0
}
