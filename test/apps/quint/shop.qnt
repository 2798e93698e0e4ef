module shop {
  type Item = Tea | Cups(List[int])
  var stock: str -> int
  var last: Item
  action init = {
    nondet start = Set(0, 1).oneOf()
    all { stock' = Map("tea" -> start), last' = Tea }
  }
  action store(count: int, ware: Item): bool = all { stock' = stock.set("tea", count), last' = ware }
  action sell(count: int): bool = {
    val left = stock.get("tea") - count
    nondet ware = Set(Tea, Cups([count])).oneOf()
    all { left >= 0, Set(1, 2).exists(n => n == count) or count == 9, store(left, ware) }
  }
  action order = match last {
    | Tea => store(2, Cups([]))
    | Cups(sizes) => store(2, Cups([sizes.length()]))
  }
  action refill = all { stock.get("tea") == 0, any { order } }
  action step = any {
    nondet amount = Set(1, 2).oneOf()
    any { sell(amount) },
    refill,
  }
  val scarce = stock.get("tea") < 2
}
