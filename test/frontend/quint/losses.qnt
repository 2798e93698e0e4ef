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

module dropped {
  import A.two
  import B.four
  import positive(N = 0).*
  assume _ = two < four
  assume _ = four < two
}
