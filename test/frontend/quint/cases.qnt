// The main modules of cases.test.ts, each after the modules that it imports. They share one run of Quint's compiler.
module buffer {
  pure val LIMIT = 2
  pure def fits(n: int): bool = n <= LIMIT
}
module sender {
  import buffer.fits
  const LIMIT: int
  var inFlight: int
  action init = inFlight' = 0
  action step = any {
    all { inFlight < LIMIT, inFlight' = inFlight + 1 },
    all { inFlight > 0, inFlight' = inFlight - 1 },
  }
  val noOverflow = fits(inFlight)
}
module window {
  import sender(LIMIT = 5).*
}

module disk {
  pure val SLOTS = 2
  pure def within(n: int): bool = n <= SLOTS
  pure def fitsDisk(n: int): bool = within(n)
}
module writer {
  import disk.fitsDisk
  const WINDOW: int
  var queued: int
  pure def within(n: int): bool = n <= WINDOW
  action init = queued' = 0
  action step = any { all { within(queued + 1), queued' = queued + 1 }, queued' = 0 }
  val safe = fitsDisk(queued)
}
module queue { import writer(WINDOW = 4).* }

module A {
  pure val h = 1
  pure val f = h + 0
  pure def twice(n) = 2 * n
  pure val two = twice(1)
}

module B {
  pure val h = 2
  pure val g = h + 0
  pure def twice(n) = 2 * n
  pure val four = twice(2)
}

module merged {
  import A.f
  import B.g
  var x: int
  action init = x' = g
  action step = x' = x
  invariant wrong = x == f
}

module positive {
  const N: int
  assume isPositive = N > 0
  var p: int
  action init = p' = N
  action step = p' = p
}

module repeated {
  import A.two
  import B.four
  var x: int
  action init = x' = 0
  action step = x' = x
  assume _ = two < four
  assume _ = four < two
}

module library {
  const N: int
  assume isLarge = N > 9
  pure val one = 1
}

module exporter {
  import positive(N = 2) as P
  export P.*
}

module importer {
  import exporter.*
  invariant isTwo = p == 2
}

// uses a definition of a module without its constant
module borrower {
  import library.one
  import positive(N = 2).*
  invariant isTwo = p == one + one
}

module voting {
  const N: int
  const F: int
  assume tolerant = N > 3 * F
  var votes: int
  action init = votes' = 0
  action step = all { votes < N - F, votes' = votes + 1 }
  val counted = votes <= N
}
module cluster { import voting(N = 3, F = 1).* }

module fifo {
  var queue: List[int]
  pure def emptyOr(l: List[int], test: (List[int]) => bool): bool = l.length() == 0 or test(l)
  action init = queue' = []
  action step = all { queue.length() < 3, queue.emptyOr(l => l.head() == 1), queue' = queue.append(1) }
  val short = queue.length() <= 3
}

module retry {
  var n: int
  pure def twice(f: (int) => int, x: int): int = f(f(x))
  pure def advance(policy: ((int) => int, int) => int, x: int): int = policy(y => y + 1, x)
  action init = n' = 0
  action step = all { n < 4, n' = advance(twice, n) }
  val even = n % 2 == 0
}

module ledger {
  var balance: str -> int
  action init = balance' = Map("ann" -> 3)
  action step = balance' = balance.set("bob", -1)
  val solvent = balance.keys().forall(k => balance.get(k) >= 0)
}

module ring {
  var position: int
  action init = position' = 0
  action step = any { position' = (position + 1) % 4, position' = (position - 1) % 4 }
  val inside = position >= 0 and position < 4
}

module terms {
  pure val NODES = 1.to(6)
  var term: int -> int
  var committed: bool
  val close = NODES.forall(a => NODES.forall(b => term.get(a) <= term.get(b) + 1 or not(committed)))
  action init = all { term' = NODES.mapBy(_ => 0), committed' = false }
  action step = any {
    nondet n = NODES.oneOf()
    all { term.get(n) == 0, term' = term.set(n, 1), committed' = committed },
    all { close, not(committed), committed' = true, term' = term },
  }
  val bounded = NODES.forall(n => term.get(n) <= 1)
  val early = committed implies term.get(1) + term.get(6) < 2
}

module jars {
  var left: int
  var right: int
  action init = all { left' = 3, right' = 0 }
  action step = any {
    all { left > 0, left' = left - 1, right' = right + 1 },
    all { right > 0, left' = left + 1, right' = right - 1 },
  }
  val fits = right <= 3
  val conserved = left + right == 3 and left >= 0
}

module job {
  var done: bool
  action init = done' = false
  action step = done' = true
  temporal finishes = eventually(done)
}

// two instances of a module that has an instance of its own
module cell {
  const SIZE: int
  assume fits = SIZE < 9
  var used: int
  action start = used' = SIZE
  action keep = used' = used
}
module shelf {
  const SIZE: int
  import cell(SIZE = 2 * SIZE) as C
  action start = C::start
  action keep = C::keep
  val total = C::used
}
module shelves {
  import shelf(SIZE = 1) as L
  import shelf(SIZE = 4) as R
  action init = all { L::start, R::start }
  action step = all { L::keep, R::keep }
  val apart = L::total == 2 and R::total == 8
  val same = L::total == R::total
}
module overfull {
  import shelves.*
  import shelf(SIZE = 5) as Unused
}

// Quint checks the invariants that the main module sees without a qualifier
module inherited {
  import merged.*
}

module folds {
  var s: Set[int]
  action init = s' = Set(2, 1)
  action step = s' = s
  pure def max(a, b) = if (a > b) a else b
  pure def twice(f, n) = f(f(n))
  pure def viaTwice(f) = twice(f, 0)
  val commutative = and {
    s.fold(0, (n, e) => if (e > 1) n + e else n - 1) == 1,
    s.fold(0, max) == s.fold(0, (n, e) => max(e, n)),
    s.fold(Map(), (m, e) => m.put(e, 0)).keys() == s.fold(Set(), (t, e) => Set(e).union(t)),
    twice(n => n + 1, twice(n => n + 1, 0)) == 4,
  }
  val ordered = and {
    s.fold([], (l, e) => l.append(e)) == [1, 2],
    s.fold(0, (_, e) => e) == 2,
    s.fold(0, (n, e) => e - n) == 1,
    s.fold(1, (n, e) => if (e > 1) n * e else n + e) == 4,
    s.fold(Map(), (m, e) => m.put(0, e)).get(0) == 2,
  }
  pure def second(a: int, b: int): int = b
  val largest = s.fold(0, max) == second(0, 2)
  val endsWithOne = s.fold(0, second) == 1
  val reentrant = twice(n => 2 * n + twice(m => m, 2), s.size()) == 14 and viaTwice(n => twice(m => m + 1, n)) == 4
}

module listing {
  var n: int
  action init = n' = 1
  action step = n' = Set(2, 0).fold(0, (_, e) => e)
  invariant isShort = n.in(1.to(2))
}

module picking {
  var n: int
  pure def last(s: Set[int]): int = s.fold(0, (_, e) => e)
  action init = n' = 0
  action step = n' = last(Set(0, if (n < 3) n + 1 else 3))
  action guarded = all { last(Set(2, 1)) == 2, n' = n }
  pure val isWide = last(Set(1, 2)) > 5
  action switched = any { all { isWide, n' = 0 }, n' = if (isWide) 9 - last(Set(1, 9)) else 0 }
  val small = n <= 3
  val early = n < 3
  val consistent = n < 3 or last(Set(1, 2)) == last(Set(1, 2))
  temporal staysSmall = always(small)
  temporal grows = weakFair(step, n) implies eventually(n > 0)
}

module bounds {
  const LOW: int
  const HIGH: int
  assume isOrdered = LOW < HIGH and LOW > 0
  pure val low = LOW
}

// the assumption holds in one instance, and the other sets only the constant that makes it false
module halfSet {
  import bounds(LOW = 1, HIGH = 2) as Whole
  import bounds(LOW = 0) as Half
  var n: int
  action init = n' = Whole::low + Half::low
  action step = n' = n
}

// a module that is imported for a definition, and also instantiated
module both {
  import library.one
  import library(N = 10) as L
  var n: int
  action init = n' = one
  action step = n' = n
}

module simulated {
  var n: int
  action choose(c, a, b) = if (c) a else b
  action isSmall = {
    nondet m = 0.to(200).oneOf()
    m == n
  }
  action init = n' = 0
  action step = all { isSmall, n' = n }
  action chosen = choose(true, n' = 0, n' = 1)
  action tested = if (isSmall) n' = 0 else n' = 1
  invariant isZero = n == 0
  temporal neverFalls = next(n) >= n
  temporal rises = next(n) > n
}

// its text must not be read as PlusCal, a comment or the end of a module
module quoting {
  var text: str
  action init = text' = "(* --algorithm a begin skip end algorithm *) ==== \ é"
  action step = text' = "\n"
  invariant isKept = text != "
"
}
