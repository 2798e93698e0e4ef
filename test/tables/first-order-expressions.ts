// Expressions over the variables of `fuzz/pinned-state.ts`. `both` is for both first-order encodings.
import { rows } from "./rows-of.ts";

/** The encoding determines their values. */
export const exact = {
  both: {
    integers: rows`
      n + k ;; k - n ;; -n ;; n * 3 ;; 7 \div n ;; (-7) \div n ;; (-7) % n ;; n + (-3)
      <<n < 2, n <= 2, n > 2, n >= 2>> ;; <<k < n, k <= n, k > n, k >= n>> ;; k..n ;; n..k ;; n + 2^70`,
  },
  arithmetic: {
    logic: rows`
      ~b ;; b => n = 1 ;; ~b => n = 1 ;; b <=> n = 2 ;; b <=> n = 1 ;; b /\ n = 1 ;; ~b \/ n = 2 ;; b = (n = 1)
      TRUE <=> b ;; b <=> TRUE ;; FALSE <=> b ;; b <=> FALSE ;; TRUE = ~b ;; ~b = TRUE ;; FALSE = ~b ;; ~b = FALSE
      b \/ ~b ;; b /\ ~b ;; TLCEval(n) ;; Assert(b, "no") ;; t # "a" ;; t = t ;; t \notin {"b"} ;; ToString(b)
      ToString(~b) ;; ToString(IF k = 1 THEN b ELSE 3) ;; k ^ 2 + 2 ^ k ;; IF b THEN n = 1 ELSE TRUE
      IF b THEN None ELSE n ;; IF ~b THEN None ELSE n ;; IF ~b THEN TRUE ELSE None ;; o = None ;; n = None
      CASE n = 1 -> "a" [] n > 0 -> "b" [] n = 2 -> "c" ;; CASE n = 1 -> 1 [] OTHER -> 7 ;; CASE n = 1 -> 1 [] b -> 7
      CASE b -> 1 [] TRUE -> 2 ;; CASE FALSE -> 1 [] b -> 2 [] n = 0 -> 3 ;; Twice(LAMBDA v : {v}, t)
      LET F(v, w) == <<w, v>> G == F(n, t) IN G ;; \E <<v, w>> \in {<<n, k>>} : v > w`,
    "guarded errors": rows`
      b \/ f[n + 1] = 0 ;; ~b /\ f[n + 1] = 0 ;; ~b => f[n + 1] = 0 ;; IF b THEN 1 ELSE f[n + 1]
      IF ~b THEN f[n + 1] ELSE 1 ;; CASE b -> 1 [] f[n + 1] = 0 -> 2 ;; CASE b -> 1 [] n = 2 -> f[n + 1]
      CASE ~b -> f[n + 1] [] b -> 1 [] OTHER -> f[n + 1] ;; \A v \in u : f[v - 1] >= 0 ;; LET v == f[n + 1] IN k
      (b \/ f[n + 1] = 0) => b ;; b => (b \/ f[n + 1] = 0) ;; \E v \in u : b \/ f[v] = 0`,
    functions: rows`
      f[n] ;; DOMAIN f ;; [f EXCEPT ![n] = @ + 1] ;; [f EXCEPT ![1] = 0, ![k] = @ + 2] ;; <<7, 8, 9>>[n]
      [<<f, f>> EXCEPT ![k][n] = 9] ;; [[c |-> n, a |-> k] EXCEPT !.c = @ + 1] ;; [c |-> 1, a |-> 2, b |-> 3][t]
      [[a |-> <<n>>] EXCEPT !.a = <<k, k>>, !.a[2] = 7] ;; [v \in u |-> v + k] ;; [v \in u, w \in {0, 1} |-> v - w]
      [<<v, w>> \in u \X {1} |-> v - w][3, k] ;; f = <<5>> ;; <<5>> = f ;; <<n>> = <<n, k>> ;; <<n, k>> = <<n, n>>
      [a |-> n] = [c |-> n] ;; [a |-> n, c |-> n] = [a |-> n, d |-> n] ;; f = [v \in 1..2 |-> 5] ;; <<5, 0>> = f
      f = [v \in {1} |-> 5] ;; (IF b THEN f ELSE <<1>>)[1] ;; DOMAIN (IF ~b THEN f ELSE <<1>>)
      LET h == [v \in {<<u>>, <<{k}>>} |-> v] IN <<h[<<u>>], h[<<{k}>>]>>
      LET h == [v \in u \X {1, 2} |-> v] IN <<h[n, k], h[n, n], h[3, 1], h[2, 1]>>`,
    "optional records": rows`
      opt[k].a ;; opt[k].c \union {n} ;; [opt EXCEPT ![k].a = @ + n] ;; [opt[k] EXCEPT !.c = {}] ;; opt[n] = None
      \A v \in 1..2 : opt[v] # None => 1 \in opt[v].c ;; (IF b THEN [c |-> u] ELSE [a |-> n]).c \ {n}`,
    membership: rows`
      f \in [1..2 -> {0, 5}] ;; f \in [1..2 -> {0, k}] ;; f \in [u -> {0, 5}] ;; f \in {5} \X {k - 1} ;; f \in u \X u
      f \in {5} \X {0} \X u ;; <<n, k>> \in u \X u ;; <<n, n, n>> \in u \X u ;; [a |-> n] \in [a : u, c : u]
      [c |-> n, a |-> k] \in [c : u, a : {1}] ;; None \in u \X u ;; None \in [u -> u] ;; {n} \in SUBSET u
      {k} \in SUBSET u ;; u = {n} ;; {n} = u ;; {k, n} = {1, 2} ;; {v - w : v \in u, w \in {0, k}} ;; u \X {t}
      [a : u, c : {t}] ;; IsFiniteSet(u)`,
    "wide integers": rows`
      7 \div (-n) ;; (-7) \div (-n) ;; n - 3 \in Nat ;; n - 2 \in Nat ;; -n \in Int ;; o + 1 ;; (IF b THEN None ELSE 1) \in Nat
      n \in 0..10^9 ;; 1..n = 1..k ;; 1..(-n) = 1..(-k) ;; 1..n = {1, 2} ;; 1..n = {2, 3} ;; 1..n = {1, 3} ;; 1..n = 2..n
      1..n = DOMAIN [v \in {2, 3} |-> n] ;; 1..n = DOMAIN [v \in {1, 2} |-> n]
      Cardinality(n..5) ;; Cardinality(5..n) ;; Cardinality((1..n) \union {k, 7}) ;; Cardinality({k, 7} \union (1..n))
      Cardinality((1..n) \ {k, 7}) ;; Cardinality(IF b THEN 1..n ELSE 0..n) ;; Cardinality(IF ~b THEN 1..n ELSE 0..n)
      Cardinality(s) > 0 ;; Cardinality({v \in n..n : v > k}) ;; Cardinality({v \in n..n : v < k})
      Cardinality({v \in n..k : v > 0}) ;; \A w \in {1, 2} \ {k} : Cardinality((w + 1)..4) = 2
      Cardinality(SUBSET u) ;; Cardinality(u \X {k, 1}) ;; Cardinality({1, 2, n, 7}) ;; Cardinality((1..n) \ UNION {s})
      Down(3, n) ;; LET h[v \in 0..2] == IF v = 0 THEN n ELSE 2 * h[v - 1] IN h[2]
      \A v \in {[a |-> n]} : ("c" \in DOMAIN v => v.c + 1 > 0) /\ ("c" \notin DOMAIN v \/ v.c)
      <<n, 3>> \in {<<v, v + 1>> : v \in 1..n} ;; <<n, 4>> \in {<<v, v + 1>> : v \in 1..n}
      <<3, 4>> \in {<<v, v + 1>> : v \in 1..n} ;; <<3, n>> \in {<<v + 1, v>> : v \in 1..n}
      None \in {<<v>> : v \in 1..n} ;; [c |-> n] \in {[a |-> v] : v \in 1..n}`,
    sequences: rows`
      Len(q) ;; Head(q) ;; Tail(q) ;; Append(q, n) ;; q \o <<n, k>> ;; <<n>> \o q ;; <<>> \o q ;; q \o <<>> ;; Len(f)
      SubSeq(q, 1, n) ;; SubSeq(q, 2, 3) ;; SubSeq(q, n, 3) ;; SubSeq(q, 9, n) ;; SubSeq(q, 0, -n) ;; SubSeq(q, n + 1, 3)
      SubSeq(q \o q \o q \o q, 11, 12) ;; Len([v \in 1..n |-> v]) ;; Len(IF ~b THEN q ELSE <<1>>) ;; Tail(<<n>>)
      q \in Seq(1..3) ;; q \in Seq(u) ;; <<>> \in Seq(u) ;; None \in Seq(u) ;; \E v \in 1..n : Tail(q)[v] = 3
      \E v \in 1..n : Tail(q)[v] = 2 ;; SelectSeq(<<n, k, 3>>, LAMBDA v : v > 1) ;; [q EXCEPT ![n] = 7]
      IF b THEN 0 ELSE Len(<<q>>[2])`,
    "optional sequences": rows`
      Len(seqs[k]) ;; Head(seqs[k]) ;; Tail(seqs[k]) ;; Append(seqs[k], None) ;; seqs[k] \o seqs[k] ;; SubSeq(seqs[k], n, 2)`,
    "unions of functions": rows`
      q \in UNION {[1..v -> Nat] : v \in 0..n} ;; q \in UNION {[1..v -> Nat] : v \in 1..(n + 1)} ;; f \in UNION {[1..n -> Nat]}
      <<>> \in UNION {[1..v -> 0..n] : v \in 0..n} ;; <<>> \in UNION {[1..v -> 0..n] : v \in 1..n}
      f \in UNION {[1..v -> 0..n] : v \in 0..n} ;; None \in UNION {[1..v -> 0..n] : v \in 0..n}`,
    selection: rows`SelectSeq(q, LAMBDA v : v > 3) ;; SelectSeq(q, LAMBDA v : v = 1)[1]`,
    "merged functions": rows`
      (1 :> n) @@ (1 :> k) @@ (2 :> k) ;; (n :> 7) @@ f ;; f @@ (n :> 7) ;; f @@ (n + 1 :> 7) ;; (1 :> 7) @@ (n :> 8)
      [a |-> n] @@ [a |-> 0, c |-> k] ;; Len((2 :> n) @@ (1 :> k) @@ (1 :> n)) ;; (IF b THEN <<n>> ELSE <<>>) @@ f
      IF b THEN f ELSE <<f>>[2] @@ f ;; IF b THEN f ELSE f @@ <<f>>[2]`,
    bags: rows`
      SetToBag(u) (+) SetToBag({k, n}) ;; SetToBag(u) (-) SetToBag({k, n}) ;; <<n, 1>> (-) <<1>> ;; BagToSet(<<n>>)
      BagIn(n, SetToBag(u)) ;; BagIn(k, SetToBag(u)) ;; CopiesIn(k, <<n>>) ;; CopiesIn(2, <<n>>) ;; IsABag(f) ;; IsABag(<<n>>)
      b \/ IsABag(<<f>>[2]) ;; b \/ CopiesIn(n, <<f>>[2]) = 0 ;; b \/ <<f>>[2] (+) f = f ;; b \/ f (+) <<f>>[2] = f
      b \/ IsABag(IF n = 1 THEN f ELSE <<f>>[2]) ;; b \/ BagToSet(IF n = 1 THEN f ELSE <<f>>[2]) = {}`,
    choices: rows`
      CHOOSE v \in u : TRUE ;; CHOOSE v \in {n + 1, n, 7} : v > k ;; CHOOSE v \in {n, n + 1, 7} : v > n
      CHOOSE v \in {3, 1, 2} : v > k ;; CHOOSE v \in {3, 1, 2} : v > n ;; CHOOSE v \in {"a", "b"} : v = t
      CHOOSE v \in {<<n>>, <<k>>, <<7>>} : v[1] = 1 ;; CHOOSE v \in SUBSET u : v = {3}
      CHOOSE v \in (1..n) \X {"a", "b"} : v = <<k, t>> ;; CHOOSE v \in [a : 1..n] \union [a : {7}] : v.a > n
      CHOOSE v \in IF b THEN {<<n>>} ELSE {<<k>>} : TRUE ;; CHOOSE v \in UNION {{<<n>>}, {<<k>>}} : v[1] = 1
      CHOOSE v \in {w \in {<<n>>, <<k>>} : w[1] > 1} : TRUE`,
    folds: rows`
      FoldSet(LAMBDA v, w : 10 * w + v, 0, u) ;; FoldSet(LAMBDA v, w : 10 * w + v, 0, {3, n, k, 2})
      FoldSet(LAMBDA v, w : w /\ v > n, TRUE, u) ;; FoldSet(LAMBDA v, w : w \union {v + k}, {}, u)
      FoldSet(LAMBDA v, w : w + f[v - 1], 0, u) ;; FoldSet(LAMBDA v, w : ~w, b, {3, n, k, n + 5} \ {3})
      FoldSet(LAMBDA v, w : IF v = n THEN "a" ELSE w, "c", {3, n, k, n + 5})
      Seqs!FoldLeft(LAMBDA w, v : 10 * w + v, k, <<>> \o <<n, 3>> \o <<>>)
      Seqs!FoldLeft(LAMBDA w, v : w + w - v, n, [v \in 1..11 |-> k])`,
    "bound variables": rows`
      \A i \in k..n : FoldSet(LAMBDA v, w : w + w + v, 0, {i, n, 7}) > 7 ;; <<n, k>> \in Pairs ;; \E v \in {<<1>>, <<2>>} : v[1] = n
      LET c == CHOOSE v \in {<<n>>, <<k>>} : v[1] = 1 IN (\A i \in k..n : c[1] <= i) /\ c[1] = k`,
    "infinite operands": rows`
      {<<n>>, <<0>>} \intersect Seq(u) ;; <<n>> \in Seq(u) \ {<<k>>} ;; {<<n>>, <<0>>} \ Seq(u) ;; Cardinality(Nat \intersect u)
      <<n>> \in Seq(u) \intersect {<<n>>} ;; <<n>> \in {v \in Seq(u) : Len(v) = k} ;; -n \in Nat \union {-2}`,
    "long and empty operands": rows`
      12345678901234567890 + n ;; Len(SubSeq(<<n>>, 12, 10)) ;; Cardinality((-1)..n) ;; Len([v \in 1..(-n) |-> v])
      \A w \in {10} : Cardinality({v \in w..12 : v > n + 9}) = 1 ;; \A w \in {3} : {v + n : v \in w..1} = {}
      b \/ (CHOOSE v \in {<<w>> : w \in {n} \ {n}} : TRUE) = <<1>>
      <<None>> \in {<<v>> : v \in 1..n} ;; <<n, 1>> \in {<<v, w>> : v \in 1..n, w \in {k}} ;; [v \in {"a"} |-> n] \in [a : Nat]
      \E v \in {"b", "d"} \X {n} : v[1] = t ;; [v \in {"a", "b", "c"} |-> v][t] ;; <<b, ~b>>[n] ;; <<{1}, u>>[n] \union {0}`,
    extremes: rows`
      FoldSet(LAMBDA v, w : IF v >= w THEN v ELSE w, 0, s) ;; FoldSet(LAMBDA v, w : IF v < w THEN v ELSE w, 9, s)
      FoldSet(LAMBDA v, w : IF v < w THEN w ELSE v, 9, s) ;; FoldSet(LAMBDA v, w : IF v >= w THEN w ELSE v, 9, n..k)`,
  },
  parameterized: {
    logic: rows`~b => g[None] = p ;; b \/ g[None] = p ;; Assert(b, "no") ;; IsFiniteSet(s) ;; {p} \in SUBSET s ;; Node \in SUBSET s`,
    elements: rows`
      g[p] ;; g[g[p]] ;; g[o] ;; p = o ;; p = p ;; p \in s ;; g[o] \in s ;; o \in Node ;; p \in Key ;; None \in s ;; n \in Node
      \E v \in Key : v = p ;; Node \ s ;; {g[v] : v \in s} ;; [g EXCEPT ![p] = p][A] ;; DOMAIN g ;; g \in [Node -> s]
      g \in [Node -> Node \ {p}] ;; [a |-> p, c |-> {o}] ;; s \X {p} ;; UNION {{v, g[v]} : v \in s} ;; p = t`,
    cardinalities: ["<", "<=", "=", "#", ">=", ">"].flatMap((relation) =>
      [1, 2, 3].flatMap((size) => [`Cardinality(s) ${relation} ${size}`, `${size} ${relation} Cardinality(s)`]),
    ),
  },
};

/** Sets of integers, for each of `uses`. */
export const sets = {
  both: rows`
    u ;; u \union {k} ;; u \intersect {k, 3} ;; u \ {n} ;; {v \in u : v > n} ;; {v + k : v \in u}
    IF b THEN u ELSE {k} ;; IF ~b THEN {k} ELSE u ;; DOMAIN [v \in u |-> 0]`,
  arithmetic: rows`{n, 3, k + 1} ;; s \intersect u ;; u \intersect Nat ;; u \ (1..n) ;; LET F(v) == (v + 1)..(v + 2) IN F(1) \ {k}`,
  parameterized: rows`UNION {u, {k}}`,
};

export const uses = {
  both: rows`$ ;; {x \in 0..4 : x \in $} ;; \E x \in $ : x < 3 ;; $ \subseteq u ;; Cardinality($) = 2 ;; $ \union {0}`,
  arithmetic: rows`CHOOSE x \in $ : TRUE ;; Cardinality($) ;; IsFiniteSet($) ;; \E X \in SUBSET $ : X = {2, 3}`,
  parameterized: [],
};

/** They cannot be evaluated. */
export const failing = {
  both: rows`1 \div (n - 2) ;; t + 1 ;; {n} \union {t}`,
  arithmetic: rows`
    f[n + 1] ;; 1 % (k - n) ;; Assert(~b, "no") ;; CASE ~b -> 1 ;; n = t ;; {n, t} ;; n /\ b
    Len(seqs[n]) ;; Head(seqs[n]) ;; Tail(seqs[n]) ;; Append(seqs[n], 1) ;; q \o seqs[n] ;; SubSeq(seqs[n], 1, 1) ;; UNION {n}
    q \in UNION {[1..v -> Nat] : v \in 0..t} ;; q \in UNION {[1..v -> 0..f[n + 1]] : v \in 0..3}
    opt[n].a ;; [opt EXCEPT ![n].a = 1] ;; [opt[n] EXCEPT !.a = 1] ;; \A v \in 1..2 : opt[v].a > 0 ;; t[1]
    n[1] ;; 1 \in n ;; UNION {{n}, {t}} ;; {IF v = 2 THEN t ELSE v : v \in u} ;; {t} \ u ;; u \intersect {t}
    u = f ;; n \in u \X u ;; [a |-> n].c ;; \E <<v, w>> \in {<<n>>} : TRUE ;; CHOOSE v \in u : v < n ;; CHOOSE v : v = n
    IF b THEN 1 \div 0 ELSE 1 ;; [v \in u |-> v /\ b] ;; {v \in u : v} ;; 0 ^ (k - 1)
    q[0] ;; Head(SubSeq(q, n, 1)) ;; Tail(SubSeq(q, n, 1)) ;; SubSeq(q, 0, n) ;; SubSeq(q, n, 4) ;; SubSeq(q, 1, t)
    t..n ;; 1 % (n - 2) ;; Len([v \in u |-> v]) ;; Len([a |-> n]) ;; Len((1 :> n) @@ (3 :> n)) ;; Len([v \in {2, 3} |-> n])
    n @@ f ;; t \in Nat ;; n \in Seq(u) ;; SelectSeq(<<n, 3>>, LAMBDA v : f[v] > 0) ;; Cardinality({v \in Nat : v > n})
    FoldSet(LAMBDA v, w : f[v], 0, u) ;; FoldSet(LAMBDA v, w : IF v > w THEN v ELSE w, t, s) ;; f (+) <<n>>
    FoldSet(LAMBDA v, w : IF v > w THEN <<v, f[v]>>[1] ELSE w, 0, s) ;; Cardinality((1..n) \union Nat)`,
  parameterized: rows`g[IF b THEN None ELSE p] ;; p + 1 ;; Cardinality(p) > 1 ;; Cardinality(s) > "a" ;; Cardinality({g[None]}) < 2`,
};

/** Each evaluates its operand `$`, an integer. */
export const strictContexts = rows`
  b /\ $ = 0 ;; ~b \/ $ = 0 ;; b => $ = 0 ;; $ = 0 => b ;; IF $ = 0 THEN 1 ELSE 1 ;; IF b THEN $ ELSE 1 ;; IF ~b THEN 1 ELSE $
  CASE ~b -> 1 [] $ = 0 -> 1 [] OTHER -> 1 ;; CASE ~b -> 1 [] b -> $ ;; CASE ~b -> 1 [] OTHER -> $ ;; {$} ;; <<$>> ;; [a |-> $]
  {$} \X u ;; [a : {$}] ;; \E v \in {$} : TRUE ;; \A v \in u : $ = 0 ;; {$ : v \in u} ;; {v \in {$} : TRUE} ;; {v \in u : $ = 0}
  [v \in {$} |-> 1] ;; [v \in u |-> $] ;; <<1, $>>[1] ;; f[<<1, $>>[1]] ;; [f EXCEPT ![1] = $] ;; [<<1, $>> EXCEPT ![1] = 1]
  [f EXCEPT ![1] = 0, ![<<1, $>>[1]] = 1] ;; LET F(v) == v IN F($) ;; Twice(LAMBDA v : $, 1) ;; $ + 1 ;; ToString($)
  Assert($ = $, "no") ;; Cardinality({$}) = 1 ;; CHOOSE v \in u : $ = $ ;; FoldSet(LAMBDA v, w : v, $, u)`;

/** Sets that are infinite in the state. */
export const infiniteSets = rows`
  IF b THEN Nat ELSE u ;; u \union Nat ;; Nat \union u ;; Nat \ u ;; (Nat \ u) \intersect Int ;; {v \in Nat : v > n}
  {v + w : v \in Nat, w \in u} ;; SUBSET (Nat \ u) ;; u \X Nat ;; Seq(u) ;; UNION {u, Nat}`;

/** Finite sets without a list of their possible elements. */
export const finiteSets = rows`
  IF b THEN s ELSE u ;; s \union (1..n) ;; s \ u ;; s \intersect Nat ;; Nat \intersect s ;; {v \in s : v > n}
  {v + w : v \in s, w \in u} ;; SUBSET s ;; DOMAIN q`;

/** The encoding determines their successors, and proves that they have one, unless they fail. */
export const actions = {
  both: rows`
    y' \in u \union {k} ;; y' \in {v \in u : v > n} ;; y' \in {v - w : v \in u, w \in {0, 2}} ;; y' \in UNION {u, {k}}
    y' \in IF b THEN u ELSE {k} ;; y' \subseteq u ;; y' \in [{1, 2} -> {k, 7, 8}] ;; y' = 1 \/ y' = n
    IF b THEN y' = 1 ELSE y' = 2 ;; CASE ~b -> y' = 1 [] n = 1 -> y' = 2 [] OTHER -> y' = 3 ;; y' \in u /\ y' = n
    \E v \in u : LET F(w) == Assign(Alias, w) IN F(v) ;; Keep(<<Alias, n>>) ;; y' \in 0..2 /\ [y' = n]_y
    y' \in 0..2 /\ <<y' < n>>_y ;; y' \in 0..2 /\ UNCHANGED (y % 2) ;; (b \/ n = 1) /\ y' = n' ;; ~b /\ y' = f[n + 1]`,
  arithmetic: rows`
    y' \in k..n ;; LET G == y' = n IN \E v \in BOOLEAN : v /\ G ;; y' \in [{1} -> {<<1>>, <<2>>}]
    y' \subseteq {<<v, v + w>> : v \in k..n, w \in {1}} ;; y' \subseteq [a : {n}] \union [c : {"a", "b"}]
    y' \in [{"a", "b"} -> (k..n) \ {1}] ;; y' \in [{1} -> (k..n) \union {None}] ;; y' \in [SUBSET {1} -> {k, n}]
    y' \in UNION {[1..v -> {k}] : v \in 0..k}
    y' \in [{1} -> (k..n) \intersect Nat] ;; \E v \in {1, 2} : y' = Tail(q)[v]
    \E h \in [{"a", "b", "c"} -> BOOLEAN] : y' = <<h[t], h["b"], h["c"]>> ;; \E h \in [{1, 2} -> BOOLEAN] : y' = <<h[n], h[2], h[k]>>
    y' \in [{v + k : v \in u} -> {k, n}] ;; \E h \in {g \in [{v % 2 : v \in s} -> u] : g[1] > n} : y' = h[k]
    y' \in {} \/ (y' \in u /\ y' < k) ;; y' = f[n + 1] ;; y' \in {f[n + 1]} ;; \E v \in {f[n + 1]} : y' = 1
    IF f[n + 1] = 0 THEN y' = 1 ELSE y' = 2 ;; CASE ~b -> y' = 1 ;; (b \/ f[n + 1] = 0) /\ y' = 1 ;; y' = 3 /\ (f[y] = f[y])'`,
  parameterized: rows`
    y' \in Node \ {p} ;; y' \subseteq {p} \union {None} ;; y' \subseteq s \X {1} ;; y' \subseteq {1, 2, n + 1}
    \E h \in [Node -> Node \union {None}] : y' = <<h[p], h[o]>> ;; y' \subseteq Node /\ y' = {p} ;; y' \subseteq s /\ y' = s
    \E h \in [{g[v] : v \in s} -> BOOLEAN] : y' = <<h[g[p]], h[o], h[g[o]]>>
    y' \in [{1} -> [a : BOOLEAN, c : SUBSET {p}]]`,
};
