// Random, well-typed Quint expressions that have a value in every state. In a rule, `<T>` is an expression of type T.
// Quint's tools differ on negative division, and its simulator from its manual on reentrant calls (W294). So the rules
// divide natural numbers only, and the operator that is passed to `twice` has no nonterminal, which could call `twice`.

/** The nonterminals of the grammar, with their Quint types. STATE tests a field name that is a keyword of TLA+. */
export const types = {
  I: "int",
  B: "bool",
  S: "Set[int]",
  L: "List[int]",
  M: "int -> int",
  W: "str -> int",
  R: "{ a: int, STATE: List[int] }",
  T: "(int, bool)",
  V: "Shape",
  P: "Set[(int, int)]",
  K: "Set[str]",
} as const;

type Sort = keyof typeof types;

/** Definitions that the rules use. */
export const prelude = `
  type Shape = Dot | Line(int) | Box((int, bool))
  pure def abs(n) = if (n < 0) -n else n
  pure def odd(n) = abs(n) % 2 == 1
  pure def plus(a, b) = a + b
  pure def twice(f, Len) = f(f(Len))
  pure def seven = 7`;

/** Expressions without nonterminals, over the integers `i` and `j` and the set `s`. */
const leaves: Readonly<Record<Sort, readonly string[]>> = {
  I: ["i", "j", "2", "0"],
  B: ["(i < j)", "true", "odd(j)"],
  S: ["s", "Set(i, j)"],
  L: ["[i, j, 3]", "[j]"],
  M: ["Map(1 -> i, 2 -> j)", "s.mapBy(k => k + i)"],
  W: ['Map("a" -> i, "b\\c" -> j)'],
  R: ["{ a: i, STATE: [j] }"],
  T: ["(i, i < j)"],
  V: ["(if (i < 0) Dot else if (odd(j)) Line(i) else Box((j, true)))"],
  P: ["Set((i, j))"],
  K: ['Set("a")'],
};

// biome-ignore format: the productions of each nonterminal, several on a line
const rules: Readonly<Record<Sort, readonly string[]>> = {
  I: [
    "<I> + <I>", "<I> - <I>", "<I> * <I>", "-<I>", "abs(<I>) / (abs(<I>) + 1)", "abs(<I>) % (abs(<I>) + 1)",
    "(abs(<I>) + 1) ^ (abs(<I>) % 3)", "<I> + 18446744073709551617 - 18446744073709551616", "<S>.size()", "<L>.length()",
    "<L>.append(<I>).head()", "[<I>, <I>, <I>][abs(<I>) % 3]", "<M>.put(5, <I>).get(5)", "<R>.a", "<T>._1",
    "<S>.fold(<I>, (sum, e) => sum + e * e)", "<S>.fold(0, plus)", "<L>.foldl(<I>, (sum, e) => 2 * sum - e)",
    "<L>.foldr(<I>, (e, sum) => 2 * sum - e)", "if (<B>) <I> else <I>", "Set(<I>).getOnlyElement()", "twice(n => n * 2 + i, <I>)",
    "twice(abs, <I>)", "seven + <I>", "val n = <I> { n * n }", "def f(n) = n + <I> { f(f(<I>)) }", 'q::debug("", <I>)',
    "match <V> { | Line(n) => n | Box(t) => t._1 | Dot => <I> }", "match <V> { | Line(_) => <I> | _ => <I> }",
    "Set(i, j).powerset().size()", "Set(i, j).setOfMaps(Set(0, j)).size()", "Set(i, j).allListsUpTo(2).size()",
  ],
  B: [
    "<I> == <I>", "<L> != <L>", "<M> == <M>", "<V> == <V>", "<B> iff <B>", "<B> implies <B>", "not(<B>)", "<B> and <B>", "<B> or <B>",
    "and { <B>, <B>, <B> }", "or { <B>, <B>, <B> }", "<I> < <I>", "<I> > <I>", "<I> <= <I>", "<I> >= <I>", "<I>.in(<S>)", "<S>.contains(<I>)",
    "<S>.subseteq(<S>)", "<S>.exists(e => e > <I>)", "<S>.forall(odd)", "<P>.forall(((a, b)) => a < b)", "<S>.isFinite()", "<T>._2",
    "<I>.in(Nat)", "<I>.in(Int)", "<B>.in(Bool)", "val l = <L> { l == [] or l.head() > <I> }",
  ],
  S: [
    "Set(<I>, <I>)", "Set().union(<S>)", "<S>.union(<S>)", "<S>.intersect(<S>)", "<S>.exclude(<S>)", "<S>.filter(e => e != <I>)", "<S>.map(e => e * <I>)",
    "Set(<S>, <S>).flatten()", "(-2).to(abs(<I>) % 4)", "<M>.keys()", "<L>.indices()", "<S>.map(e => <S>.map(e => e + 1).size() + e)",
  ],
  L: [
    "[<I>, <I>]", "List().concat(<L>)", "<L>.append(<I>)", "<L>.concat(<L>)", "<L>.append(<I>).tail()", "<L>.select(odd)", "range(j - 1, j + abs(<I>) % 3)",
    "[i, j].concat(<L>).replaceAt(abs(<I>) % 2, <I>)", "[i, j, 7].concat(<L>).slice(abs(<I>) % 2, 1 + abs(<I>) % 3)", "<R>.STATE",
  ],
  M: [
    "Map(<I> -> <I>, <I> -> <I>)", "Map(i -> 1, i -> 2)", "val p = (<I>, <I>) { Map(p) }", "Map().put(<I>, <I>)", "<M>.put(<I>, <I>)", "<M>.put(i, 0).set(i, <I>)",
    "<M>.put(i, j).setBy(i, old => old + Map(1 -> 2).setBy(1, inner => inner + old).get(1))", "<S>.mapBy(k => k - <I>)", "<S>.map(k => (k, k + <I>)).setToMap()",
  ],
  W: ['<W>.put("z", <I>)', "<K>.mapBy(_ => <I>)"],
  R: ["{ STATE: <L>, a: <I> }", "{ ...<R>, a: <I> }", '<R>.with("STATE", <L>)'],
  T: ["(<I>, <B>)"],
  V: ["Line(<I>)", "Box(<T>)", "if (<B>) Dot else <V>"],
  P: [
    "tuples(<S>, <S>).map(((a, b)) => { y: b, x: a }).map(r => (r.x, r.y))", "tuples(<S>, <S>).map(t => { x: t._2, y: t._1 }).map(r => (r.x, r.y))",
    "tuples(Set(i, j), <S>).map(((a, b)) => { x: a, y: a }).map(r => (r.x, r.y))", "tuples(<S>, <S>).map(((a, b)) => { x: a, y: i }).map(r => (r.x, r.y))",
    "tuples(<S>, <S>)"],
  K: ["<R>.fieldNames()", "<W>.keys()"],
};

/** Returns one expression for each rule, with random operands of up to `depth` further levels. */
export function randomExpressions(random: () => number, depth: number): readonly { type: string; text: string }[] {
  const pick = (all: readonly string[]): string => all[Math.floor(random() * all.length)];
  const expand = (rule: string, levelsLeft: number): string =>
    rule.replace(/<([A-Z])>/g, (_, sort: Sort) =>
      levelsLeft === 0 || random() < 0.5 ? `(${pick(leaves[sort])})` : `(${expand(pick(rules[sort]), levelsLeft - 1)})`,
    );
  const sorts = Object.keys(types) as Sort[];
  return sorts.flatMap((sort) => rules[sort].map((rule) => ({ type: types[sort], text: expand(rule, depth) })));
}
