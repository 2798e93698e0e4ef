// Clients write to a store under a lease. A lease can expire while a write is in flight,
// so the store must reject writes with an old token.
module lease {
  const CLIENTS: Set[str]
  const MAX_TOKEN: int
  const FENCING: bool

  type Phase = Idle | Holding(int)
  type Write = { client: str, token: int }

  var phase: str -> Phase
  var granted: bool
  var token: int
  var inFlight: Set[Write]
  var log: List[Write]

  action init = all {
    phase' = CLIENTS.mapBy(_ => Idle),
    granted' = false,
    token' = 0,
    inFlight' = Set(),
    log' = [],
  }

  action acquire(c: str): bool = all {
    not(granted) and token < MAX_TOKEN,
    phase' = phase.set(c, Holding(token + 1)),
    granted' = true,
    token' = token + 1,
    inFlight' = inFlight,
    log' = log,
  }

  action expire = all {
    granted,
    granted' = false,
    phase' = phase,
    token' = token,
    inFlight' = inFlight,
    log' = log,
  }

  action send(c: str): bool = all {
    phase.get(c) != Idle,
    inFlight' = match phase.get(c) {
      | Holding(t) => inFlight.union(Set({ client: c, token: t }))
      | Idle => inFlight
    },
    phase' = phase.set(c, Idle),
    granted' = granted,
    token' = token,
    log' = log,
  }

  def isFresh(w: Write): bool = log == [] or log[log.length() - 1].token < w.token

  action deliver(w: Write): bool = all {
    log' = if (FENCING implies isFresh(w)) log.append(w) else log,
    inFlight' = inFlight.exclude(Set(w)),
    phase' = phase,
    granted' = granted,
    token' = token,
  }

  action step = any {
    nondet c = CLIENTS.oneOf()
    any { acquire(c), send(c) },
    expire,
    nondet w = inFlight.oneOf()
    deliver(w),
  }

  val ordered = log.indices().forall(i => i == 0 or log[i - 1].token < log[i].token)
}

module fenced {
  import lease(CLIENTS = Set("ann", "bob"), MAX_TOKEN = 3, FENCING = true).*
}

module unfenced {
  import lease(CLIENTS = Set("ann", "bob"), MAX_TOKEN = 3, FENCING = false).*
}
