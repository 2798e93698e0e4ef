// Random expressions and states for the fuzzers of the first-order encoding with arithmetic.
import * as fc from "fast-check";

export type Grammar = Readonly<Record<string, readonly string[]>>;

/** The lines that a spec with these expressions begins with. */
export const declarations = [
  "INSTANCE SequencesExt",
  "VARIABLES n, s, small, q, msgs",
  "RECURSIVE Total(_, _)",
  "Total(D, f) == IF D = {} THEN 0 ELSE LET d == CHOOSE d \\in D : TRUE IN f[d] - Total(D \\ {d}, f)",
];

export const types = [
  "n \\in Nat",
  "s \\subseteq Nat",
  "small \\subseteq 0..3",
  "q \\in Seq(Nat)",
  "msgs \\subseteq [term : Nat, log : Seq(Nat)]",
].join(" /\\ ");

/** Productions by sort: integer, Boolean, set, sequence, function. `<I>` is an integer, and so on. */
export const operators: Grammar = {
  I: [
    "CHOOSE k \\in <S> : k > <I>",
    "CHOOSE k \\in <S> : \\A j \\in <S> : j <= k",
    "(CHOOSE p \\in {<<k, <I>>> : k \\in <S>} : p[1] >= <I>)[2]",
    "(CHOOSE m \\in msgs : Len(m.log) >= <I>).term",
    "Max(<S>)",
    "Min(<S>)",
    "FoldSet(LAMBDA k, acc : 2 * acc - k, <I>, <S>)",
    "FoldSet(LAMBDA k, acc : acc + 4 \\div k, 0, <S>)",
    "FoldLeft(LAMBDA acc, k : 2 * acc + k, 0, <<<I>, <I>>>)",
    "Total({0, 1, 2}, <F>)",
    "Cardinality(<S>)",
    "Cardinality({k \\in <I>..<I> : k # <I>})",
    "Len(<Q>)",
    "<Q>[<I>]",
    "<F>[<I>]",
    "CASE <B> -> <I> [] <B> -> <I>",
    "IF <B> THEN <I> ELSE <I>",
  ],
  B: [
    "<I> < <I>",
    "<I> \\in <S>",
    "<Q> = <Q>",
    "<F> = <F>",
    "\\A i \\in <S> : (CHOOSE k \\in <S> : k >= i) = i",
    "\\E i \\in <S> : (CHOOSE p \\in {<<i, 1>>, <<1, 2>>} : TRUE)[2] = 2",
    "[term |-> <I>, log |-> <Q>] \\in msgs",
    "\\E m \\in msgs \\ {[term |-> <I>, log |-> <Q>]} : m.log = <Q>",
    "\\E T \\in SUBSET small : Cardinality(T) = <I>",
    "<B> /\\ <B>",
    "<B> \\/ <B>",
  ],
  S: [
    "{<I>, <I>}",
    "<S> \\union {<I>}",
    "<S> \\ {<I>}",
    "<S> \\intersect <S>",
    "{k \\in <S> : k # <I>}",
    "{2 - k : k \\in <S>}",
    "{m.term : m \\in msgs}",
    "<I>..<I>",
    "DOMAIN <F>",
  ],
  Q: [
    "SelectSeq(<Q>, LAMBDA k : k > <I>)",
    "SelectSeq(<Q>, LAMBDA k : 2 \\div k = 1)",
    "<<<I>, <I>>>",
    "Tail(<Q>)",
    "Append(<Q>, <I>)",
    "SubSeq(<Q>, <I>, <I>)",
  ],
  F: ["(<I> :> <I>) @@ <F>", "<F> @@ <F>", "[k \\in <S> |-> k + <I>]"],
};

/** Productions over a bag `net` and an optional message `opt`. M is a message, O one or None, and G a bag. */
export const idioms: Grammar = {
  I: ["<O>.term", "<G>[<M>]", "Len(<O>.log)", "CopiesIn(<M>, <G>)", "IF <B> THEN <I> ELSE <I>"],
  B: [
    "<M> \\in DOMAIN <G>",
    "<G> = <G>",
    "<O> = <O>",
    "<O> # None => <I> > 0",
    "\\A m \\in DOMAIN <G> : <G>[m] = <I>",
    "\\E m \\in DOMAIN net : m \\in DOMAIN Remove1(m, <G>)",
    "\\E m \\in DOMAIN net : Put1(m, <G>)[<M>] = <I>",
    "\\E m \\in DOMAIN net : [m EXCEPT !.term = <I>] \\in DOMAIN <G>",
    "\\A m, p \\in DOMAIN <G> : m.term = p.term => m = p",
  ],
  M: ["[term |-> <I>]", "[term |-> <I>, log |-> <<<I>>>]", "CHOOSE m \\in DOMAIN <G> : m.term >= <I>"],
  O: ["<M>", "[<O> EXCEPT !.term = @ + 1]", "[<<<O>, <O>>> EXCEPT ![1].term = <I>][<I>]", "IF <B> THEN <O> ELSE <O>"],
  G: ["Put1(<M>, <G>)", "Remove1(<M>, <G>)", "<G> (+) <G>", "<G> (-) SetToBag({<M>})", "IF <B> THEN <G> ELSE <G>"],
};

const leaves: Grammar = {
  M: ["[term |-> n]", "[term |-> n, log |-> <<>>]", "[term |-> 0, log |-> <<1>>]"],
  O: ["opt", "opt", "None"],
  G: ["net"],
  I: ["n", "0", "1", "2"],
  B: ["n > 0", "TRUE"],
  S: ["s", "small", "{}", "{0, 1, 2}"],
  Q: ["q", "<<>>"],
  F: ["q", "[k \\in 0..2 |-> n]", "(0 :> n)"],
  W: ["{{n}}"],
  R: ["{[key |-> n, cost |-> 1]}", "[key : small, cost : {n}]"],
};

/** Generates an expression of a sort. Bound variables get the depth as a suffix, since TLA+ has no shadowing. */
export function expression(sort: string, depth: number, grammar = operators): fc.Arbitrary<string> {
  const leaf = fc.constantFrom(...leaves[sort]);
  if (depth === 0) return leaf;
  return fc.constantFrom(...grammar[sort]).chain((production) => {
    const pieces = production.replaceAll(/\b(?:[ijkmpT]|acc)\b/g, `$&${depth}`).split(/<([A-Z])>/);
    const part = (piece: string, i: number): fc.Arbitrary<string> =>
      i % 2 === 0 ? fc.constant(piece) : fc.oneof(expression(piece, 0), expression(piece, depth - 1, grammar));
    return fc.tuple(...pieces.map(part)).map((texts) => `(${texts.join("")})`);
  });
}

const number = fc.integer({ min: 0, max: 3 });
const listOf = (item: fc.Arbitrary<number | string>): fc.Arbitrary<string> =>
  fc.array(item, { maxLength: 3 }).map((items) => items.join(", "));
const message = fc.tuple(number, listOf(number)).map(([term, log]) => `[term |-> ${term}, log |-> <<${log}>>]`);
/** Generates a predicate that gives each variable a small value. */
export const states = fc
  .tuple(number, listOf(number), listOf(number), listOf(number), listOf(message))
  .map(
    ([n, s, small, q, msgs]) => `n = ${n} /\\ s = {${s}} /\\ small = {${small}} /\\ q = <<${q}>> /\\ msgs = {${msgs}}`,
  );

const bit = fc.integer({ min: 0, max: 1 });
const idiomMessage = fc
  .tuple(bit, fc.constantFrom("", ", log |-> <<>>", ", log |-> <<1>>"))
  .map(([term, log]) => `[term |-> ${term}${log}]`);
/** Generates a predicate that gives values to the variables of `idioms`. */
export const idiomStates = fc
  .tuple(bit, fc.option(idiomMessage, { freq: 3 }), fc.array(fc.tuple(idiomMessage, bit), { maxLength: 3 }))
  .map(([n, opt, bag]) => {
    const net = [...bag.map(([key, extra]) => `(${key} :> ${1 + extra})`), "<<>>"].join(" @@ ");
    return `n = ${n} /\\ opt = ${opt ?? "None"} /\\ net = ${net}`;
  });
