// Which folds over sets depend on the order of the elements, and their values in every order.
import { expect, test } from "vitest";
import { rows } from "../../tables/rows-of.ts";
import { compileFormulas } from "./formulas.ts";

const prelude = `var x: int
  type Option = None | Some(int) | Other(int)
  pure val S = Set(1, 2)
  pure val T = Set(3)
  pure val R = { m: 0, mm: 0, ok: true }
  pure val M = Map(1 -> 0, 2 -> 0)
  pure def at(i) = [5, 6][i]
  pure def add(a, b) = a + b
  pure def first(a, b) = a
  pure def applied(f, a) = f(a)
  pure def over(f) = S.fold(0, f)
  pure def passOn(f) = over(f)
  pure def last(s) = s.fold(0, (_, i) => i)
  pure def lastBy(s, f, unused) = s.fold(0, (_, i) => f(i))
  pure val picked = last(S)
  action move(n) = x' = n
  action moveLast(n) = x' = n + last(S)
  action pick = x' = last(S)`;

/** Expands `start | step`, whose accumulator is `a` and whose element is `i`. */
const folded = (row: string): string => row.replace(/^([^|]+) \| (.*)/, "S.fold($1, (a, i) => $2)");

const commuting = rows`
  0 | a ;; 0 | i + a - x ;; 1 | i * a ;; T | Set(i).union(a) ;; T | a.intersect(S).exclude(Set(i)).filter(v => v > i)
  true | a and i > 0 ;; true | i > 0 or a ;; true | at(i) > 0 and a ;; true | if (i > 1) false else a and x > 0
  true | if (i > 1) a or x > 0 else true ;; 0 | if (i > 1) a + 1 else a ;; 0 | add(a, i) ;; 0 | applied(v => v + i, a)
  0 | { val v = a + i  v + 1 } ;; 0 | { def f(v) = a + v  f(i) } ;; 0 | { def f(v) = v + 1  a + applied(f, i) }
  0 | match Some(i) { | Some(v) => a + v | _ => a } ;; 0 | T.fold(a, (b, j) => b + j) ;; 0 | [i].foldl(a, add)
  0 | if (a < i) i else a ;; 0 | if (a <= i) a else i ;; 0 | if (i + 1 > a) i + 1 else a ;; 0 | if (a >= i) i else a
  0 | if (i > 1) (if (a < i) i else a) else (if (a >= x) a else x) ;; R | { ...a, m: a.m + i, mm: a.mm * i }
  R | { ...a, ok: false } ;; R | { val b = { ...a, m: a.m + 1 }  { ...b, m: b.m + i, mm: b.mm * i } } ;; M | a.put(i, x)
  M | a.set(i, x) ;; M | a.setBy(i, v => v * v) ;; M | a.setBy(1, v => v + i) ;; M | a.set(i % 2, a.get(i % 2) + i)
  M | a.set(i, a.get(i) + 1) ;; M | a.keys().mapBy(k => a.get(k) + i) ;; R | { ...a, m: if (a.m < i) i else a.m }
  0 | a + i * 100000000000000000000 ;; 0 | if (Set("a").contains("b")) a else a + Bool.size() ;; 1 | if (i > 1) a * i else a * 2
  T | if (i > 1) a.union(S) else a.union(T) ;; true | if (i > 1) a else false ;; 0 | { def via(f) = f(a, i)  via((v, w) => v + w) }
  Map(1 -> R) | a.setBy(1, r => { ...r, m: r.m + i }) ;; { f: M, n: 0 } | { ...a, f: a.f.put(i, 1), n: a.n + 1 }
  0 | match Some(i) { | None => a | Some(v) => a + v | Other(v) => a - v } ;; 0 | { val v = i + 1  if (a < v) v else a }
  S.fold(0, iadd) ;; over(add) + over((a, i) => a - i) ;; passOn(add) ;; T.map(v => S.fold(0, (a, i) => a + v))
  0 | { def via(f, v) = f(v, i)  via(add, a) } ;; [1].foldl(0, (_, i) => i)
  S.fold(S.fold(0, (_, i) => i), (a, i) => if (a < i) i else a)
  def larger(v, w) = if (v > w) v else w  S.fold(S.fold(0, (_, i) => i), larger)
  S.fold(S.fold(0, (_, i) => i), (a, i) => { val v = i  if (v <= a) v else a })
  val v = S.fold(0, (_, i) => i)  S.fold(v, (a, i) => if (a > i) i else a)`.map(folded);

const ordered = rows`
  0 | i ;; 0 | i - a ;; 0 | a + a + i ;; 0 | a * 2 + i ;; 0 | (a + i) / 2 ;; T | Set(i).exclude(a) ;; 0 | if (i > 1) 0 else a + 1
  T | a.union(Set(i)).intersect(Set(i)) ;; T | a.filter(v => v > a.size() + i) ;; T | S.filter(v => a.contains(v + i))
  true | (a and i > 1) or i == 0 ;; true | if (i > 1) true else a and i > 0 ;; true | a and at(i) > 0
  true | or { a, i > 0, at(i) > 0 } ;; T | a.filter(v => at(v + i) > 0) ;; 0 | if (a > 0) a else a + i ;; 0 | first(a + i, at(a))
  0 | if (i > 1) a + 1 else a * 2 ;; 0 | if (i > 1) a else a * a + i ;; 0 | match Some(a) { | Some(v) => a + v + i | _ => a }
  0 | match Some(i) { | Some(v) => a + v | _ => a * 2 } ;; 0 | a.to(3).fold(a, (b, j) => b + i) ;; 0 | [i].foldl(a + 1, imul)
  0 | if (a != i) i else a ;; 0 | if (a < i) i + 1 else a ;; 0 | if (a < i + 1) i - 1 else a ;; 0 | if (a < i) x else a
  0 | if (a < i + 1) i + 2 else a ;; 0 | if (a + 1 < i) i else a ;; 0 | if (a + 1 < i) i else a + 1 ;; 0 | if (a * a < i) i else a
  0 | if (i > 1) (if (a < i) i else a) else (if (a > i) i else a) ;; 0 | { val c = a < i  if (c) a + i else a }
  0 | if (i > 1) (if (a < i) i else a) else (if (a < i) a else i) ;; 0 | if (a < a * a - i) a * a - i else a
  R | { ...a, m: i } ;; R | { ...a, m: a.mm + i } ;; R | { ...a, m: if (a.mm < i) i else a.m } ;; R | { ...R, m: a.m * a.m + i }
  R | { val b = { ...a, m: a.m + i }  { ...b, m: b.m * 2 } } ;; M | a.put(1, i) ;; M | a.put(i, a.get(1) + 1)
  M | a.set(1, i) ;; M | a.setBy(i, v => v + a.get(1)) ;; M | a.set(1, a.get(2) + i) ;; M | a.set(a.get(1), i)
  M | a.put(i, 0).setBy(1, v => v + 1) ;; M | a.setBy(1, v => v + 1).put(i, 0) ;; M | Set(i).mapBy(k => a.get(k))
  M | if (i > 1) a.put(i, 0) else a.setBy(2, v => v + 1) ;; M | a.keys().mapBy(k => a.get(i) + 1)
  M | a.keys().exclude(Set(i)).mapBy(k => a.get(k) + 1) ;; 0 | { def f(v) = a * v  a + applied(f, i) + 1 }
  0 | { val v = a * a  a + v + i } ;; over(add) + over((_, i) => i) ;; passOn((a, i) => i - a)
  over(if (x > 0) ((_, i) => i) else add) ;; S.fold(S.fold(0, (_, i) => i), add)
  M | a.set(x, a.get(T.size()) + i) ;; M | T.fold(a, (b, j) => b.put(j, i)) ;; M | M.put(i, a.get(1)) ;; M | a.put(1, a.get(1) + i)
  M | a.keys().mapBy(k => T.fold(a.get(k), (b, j) => a.get(j) + i)) ;; 0 | T.fold(a, (b, j) => b + a + i) ;; 0 | T.fold(i, (b, j) => a)
  Map("a" -> 0) | a.set("a", a.get("b") + i) ;; 0 | { def f(v) = a * v  applied(f, i) + a } ;; 0 | applied(v => v * a + i, a)
  0 | if (a + 1 < a) a else a + 1 + i ;; 0 | { def f(v) = v + a  a + Set(i).map(f).size() } ;; 0 | match Some(i) { | Some(v) => v | _ => a }
  T.fold(S.fold(0, (_, i) => i), (a, i) => if (a < i) i else a)
  Set(0).fold(Set(1, 2).fold(0, (_, i) => i), (a, i) => if (a < i) i else a)
  S.fold(S.fold(0, (_, i) => i + 5), (a, i) => if (a < i) i else a)
  S.fold(S.fold(0, (_, i) => i), (a, i) => if (a < i / 10) i / 10 else a)
  S.fold(S.fold(0, (_, i) => i), (a, i) => if (a > x) x else a)
  S.filter(i => i < 2).fold(S.fold(0, (_, i) => i), (a, i) => if (a < i) i else a)
  S.fold(S.fold(0, (_, i) => i), (a, i) => Set(1).fold(a, (b, j) => if (b < j) j else b))
  def by(f) = S.fold(S.fold(0, (_, i) => i), f)  by((a, i) => if (a < i) i else a) + by((a, i) => if (a < 0) 0 else a)
  S.fold(S.fold(0, (_, i) => i), (a, i) => if (i == 1) (if (a < i) i else a) else a)
  S.fold(S.fold(0, (_, i) => i), (a, i) => match Some(i - 5) {| Some(v) => (if (a < v) v else a) | _ => a })
  S.fold(S.fold(0, (_, i) => i), (a, i) => Set(i).exclude(Set(2)).fold(a, (b, j) => if (b < i) i else b))
  def larger(v, w) = if (v > w) v else w  S.fold(S.fold(0, (_, i) => i), (a, i) => larger(a, -i))
  val v = S.fold(0, (_, i) => i)  v + S.fold(v, (a, i) => if (a > i) i else a)`.map(folded);

/** Steps, with the values of x that some order gives. */
const steps = rows`
  pick --> 1 2 ;; move(last(S)) --> 1 2 ;; moveLast(10 * last(S)) --> 11 12 21 22 ;; any { pick, pick, move(7) } --> 1 2 7
  all { last(S) == 1, move(7) } --> 7 ;; if (last(S) == 1) move(7) else pick --> 1 2 7 ;; x' = last(S) - last(S) --> -1 0 1
  x' = picked --> 1 2 ;; val v = 5  move(v + picked) --> 6 7 ;; x' = last(S.map(v => { val w = v + 1  w })) --> 2 3
  nondet v = S.oneOf()  x' = lastBy(S, i => 10 * v + i, 0) --> 11 12 21 22 ;; action a = move(7)  any { a, pick } --> 1 2 7
  x' = if (x == 2 or last(Set(at(x))) == 1) 1 else 0 --> 1 ;; x' = if (x < 2 implies last(Set(at(x))) == 1) 1 else 0 --> 1
  x' = match None { | None => 0 | _ => last(Set(at(x))) } --> 0 ;; x' = last(1.to(7)) --> error
  val v = last(S)  x' = v - v --> 0 ;; x' = { val v = last(S)  v + v } --> 2 4 ;; x' = add(last(S), 5) --> 6 7
  nondet v = Set(last(S)).oneOf()  moveLast(10 * v) --> 11 12 21 22 ;; x' = lastBy(S, v => v + x, 0) --> 3 4
  x' = lastBy(Set(0, 1), at, 0) --> 5 6 ;; x' = lastBy(S, v => v, at(x)) --> error
  def f(v) = v + last(S)  x' = f(0) + f(10) --> 12 13 14 ;; def f(v) = { val w = v  w + 5 }  x' = f(last(S)) --> 6 7
  x' = S.fold(last(S), (a, i) => 10 * a + i) --> 112 121 212 221 ;; x' = last(Set(last(S), 7)) --> 1 2 7
  x' = if (x == 2) last(S) else last(Set(at(x))) --> 1 2 ;; x' = if (x < 2) last(Set(at(x))) else last(S) --> 1 2
  x' = if (x < 2) (if (at(x) > 0) last(S) else 0) else 7 --> 7 ;; x' = if (x == 2 and last(S) == 1) 1 else 0 --> 0 1
  x' = if (x < 2 or last(S) == 1) 1 else 0 --> 0 1 ;; x' = if (x == 2 implies last(S) == 1) 1 else 0 --> 0 1
  x' = if (all { x == 2, last(S) == 1 }) 1 else 0 --> 0 1 ;; x' = if (x < 2 and last(Set(at(x))) == 1) 1 else 0 --> 0
  match Some(last(S)) { | Some(v) => moveLast(10 * v) | _ => move(0) } --> 11 12 21 22
  x' = match Some(7) { | None => last(Set(at(x))) | Some(v) => last(Set(v, 1)) | Other(v) => last(Set(v)) } --> 1 7
  x' = match Other(7) { | None => 0 | Some(v) => last(Set(v)) | Other(v) => last(Set(v, 1)) } --> 1 7
  x' = match None { | Some(v) => v | _ => last(S) } --> 1 2 ;; x' = match Some(at(x)) { | _ => last(S) } --> error`.map(
  (row) => row.split(" --> "),
);

const invariants = rows`last(S) > 0 --> TRUE ;; last(S) == 2 --> FALSE ;; val v = last(S)  v == v --> TRUE`.map((row) =>
  row.split(" --> "),
);

/** Steps whose fold may run several times, or is only tested. */
const unsupported = rows`
  x' = applied(v => last(S), 0) ;; x' = applied(last, S) ;; pick.then(pick) ;; all { enabled(pick), move(0) }
  action a = pick  a ;; all { { nondet v = S.oneOf()  v == last(S) }, move(0) }
  def f(v) = last(S)  x' = applied(f, 0) ;; action f(v) = x' = last(S)  f(0)`;

/** Folds that only an evaluation can decide, with their value if all orders agree. */
const checked = rows`
  last(Set()) --> 0 ;; last(T) --> 3 ;; last(S) --> error ;; S.map(v => last(Set(v))) --> {1, 2}
  1.to(40).fold(0, (a, i) => if (i == 7) i else a) --> 7 ;; 1.to(40).fold(0, (a, i) => if (i % 20 == 7) i else a) --> error
  1.to(40).fold(0, (a, i) => if (i / 10 > a / 10) i else a) --> 40 ;; 1.to(3).fold(0, (_, i) => i % 2) --> error
  1.to(10).fold(Map(), (a, i) => a.put(i + 1, i)).get(3) --> 2 ;; 1.to(11).fold(Map(), (a, i) => a.put(i + 1, i)) --> error
  1.to(4).fold(0, (a, i) => if (a == 6 and i == 1) 0 else a + i) --> error ;; S.fold([], (a, i) => a.append(0)) --> <<0, 0>>
  1.to(3).fold(0, (a, i) => if (a == 0 or i == a % 3 + 1) i else a) --> error ;; S.fold(true, (a, i) => a and at(i) > 9) --> error
  x == 2 or last(S) == 1 --> TRUE`.map((row) => row.split(" --> "));

const texts = [
  ...commuting,
  ...ordered,
  ...unsupported,
  ...[...steps, ...invariants, ...checked].map(([text]) => text),
];
const { evaluate, warnings } = compileFormulas(prelude, texts);

test.each(commuting)("%s is the same in every order", (text) => {
  expect(warnings(text, "invariant")).not.toContain("W293");
});

test.each(ordered)("%s may depend on the order", (text) => {
  expect(warnings(text, "invariant")).toContain("W293");
});

test.each(steps)("in every order, %s gives %s", (text, expected) => {
  const values = new Set(evaluate(text, "step", "every order").split(" "));
  expect([[...values].join(" "), warnings(text, "step", "every order")]).toEqual([expected, []]);
});

test.each(invariants)("in every order, %s is %s", (text, expected) => {
  expect([evaluate(text, "invariant", "every order"), warnings(text, "invariant", "every order")]).toEqual([
    expected,
    [],
  ]);
});

test.each(unsupported)("%s fails, since its orders cannot be searched", (text) => {
  expect(evaluate(text, "step", "every order")).toBe("error");
});

test.each(checked)("when checked, %s is %s", (text, expected) => {
  expect([evaluate(text, "invariant", "checked"), warnings(text, "invariant", "checked")]).toEqual([expected, []]);
});
