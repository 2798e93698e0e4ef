// The first-order encoding of integer, sequence and set operators, as a table with one rule for each operator. A rule
// takes lifted values (see lifted.ts) and builds SMT-LIB text. lift-builtin.ts has the other encodings.
import type { BuiltinName } from "../../src/core/ir/builtins.ts";
import type { Expr } from "../../src/core/ir/ir.ts";
import { bagToSet, combinedBags, copiesIn, isBag } from "./bags.ts";
import { cardinality, sizeAfter } from "./cardinality.ts";
import { enumerated } from "./enumeration.ts";
import { all, any, choose, type Formula, no, not, yes } from "./formula.ts";
import { optionalSequence } from "./function-cases.ts";
import { atMost, integer, integerOf, integers, interval, isInteger } from "./integers.ts";
import {
  type Branch,
  cases,
  each,
  functionOf,
  ground,
  type Lifted,
  groundCases,
  listed,
  notEncodable,
  nothing,
  restricted,
  setOf,
  type Single,
  truth,
  withKeys,
} from "./lifted.ts";
import { powerset } from "./powerset.ts";
import type { Lifter, FirstOrderScope } from "./lifter.ts";
import { concatenation, sequence, sequenceOf, sequences, withExactPick } from "./sequences.ts";
import { filtered, functions, union } from "./sets.ts";
import type { Vocabulary } from "./sorts.ts";

/** The value of an operator. It must be exact wherever the explicit evaluator has one, even if `fails` is true there:
 *  a hypothesis assumes the value and ignores `fails`. */
export interface Applied {
  readonly value: Lifted;
  readonly fails: Formula;
}

/** Encodes one operator. Returns null if the rule does not apply to these operands. */
type Rule = (operands: readonly Lifted[], vocabulary: Vocabulary) => Applied | null;

/** Applies an operator on unbounded integers, sequences or sets of them. Null for other operators. */
export function applyArithmetic(
  lifter: Lifter,
  e: Extract<Expr, { kind: "builtin" }>,
  scope: FirstOrderScope,
): Applied | null {
  const rule = rules[e.operator];
  if (rule === undefined) return null;
  const operands = e.arguments.flatMap((a) => (a.kind === "lambda" ? [] : [lifter.value(a, scope)]));
  return rule(operands, lifter.vocabulary);
}

/** The result of an operator that cannot fail. */
const total = (value: Lifted): Applied => ({ value, fails: no });

const notIntegers = (operands: readonly Lifted[]): Formula => not(all(operands.map(isInteger)));

/** Builds the rule of an integer operator. It fails if an operand is not an integer, or if `fails` holds of the second
 *  one. Concrete integers are left to the explicit evaluator. */
const onIntegers =
  (apply: (a: Formula, b: Formula) => Lifted, fails: (b: Formula) => Formula = () => no): Rule =>
  (operands) => {
    if (operands.every((operand) => operand.kind === "ground" && isInteger(operand) !== no)) return null;
    const [a, b] = operands.map(integerOf);
    return { value: apply(a, b), fails: any([notIntegers(operands), fails(b)]) };
  };

/** Builds the rule of an operator whose operands from the index `first` on are bags. It is taken to fail on any other
 *  function, but see `Applied` for its value there. Concrete operands are left to the explicit evaluator. */
const onBags =
  (first: number, apply: (operands: readonly Lifted[], vocabulary: Vocabulary) => Lifted): Rule =>
  (operands, vocabulary) =>
    operands.every((operand) => groundCases(operand) !== null)
      ? null
      : { value: apply(operands, vocabulary), fails: not(all(operands.slice(first).map(isBag))) };

/** Builds the rule of an operator whose first `count` operands are sequences. It fails on a model value. */
const onSequences =
  (count: number, apply: (operands: readonly Lifted[], vocabulary: Vocabulary) => Applied): Rule =>
  (operands, vocabulary) => {
    const present = operands.slice(0, count).map(optionalSequence);
    const { value, fails } = apply([...present.map((one) => one.value), ...operands.slice(count)], vocabulary);
    return { value, fails: any([...present.map(({ isMissing }) => isMissing), fails]) };
  };

const isNotPositive = (term: Formula): Formula => atMost(term, "0");

const rules: Readonly<Partial<Record<BuiltinName, Rule>>> = {
  "+": onIntegers((a, b) => integer(`(+ ${a} ${b})`)),
  "-": onIntegers((a, b) => integer(`(- ${a} ${b})`)),
  "-.": onIntegers((a) => integer(`(- ${a})`)),
  "*": onIntegers((a, b) => integer(`(* ${a} ${b})`)),
  // SMT-LIB rounds down only for a positive divisor
  "\\div": onIntegers(
    (a, b) => integer(choose(isNotPositive(b), `(div (- ${a}) (- ${b}))`, `(div ${a} ${b})`)),
    (b) => `(= ${b} 0)`,
  ),
  "%": onIntegers((a, b) => integer(`(mod ${a} ${b})`), isNotPositive),
  "<": onIntegers((a, b) => truth(not(atMost(b, a)))),
  ">": onIntegers((a, b) => truth(not(atMost(a, b)))),
  "\\leq": onIntegers((a, b) => truth(atMost(a, b))),
  "\\geq": onIntegers((a, b) => truth(atMost(b, a))),
  "..": ([a, b], vocabulary) => ({
    value: interval(vocabulary, integerOf(a), integerOf(b)),
    fails: notIntegers([a, b]),
  }),
  Nat: (_, vocabulary) => total(integers(vocabulary, (x) => atMost("0", x))),
  Int: (_, vocabulary) => total(integers(vocabulary, () => "true")),
  Seq: ([set], vocabulary) => total(sequences(vocabulary, enumerated(set, vocabulary))),
  Len: onSequences(1, ([seq]) => total(integer(sequenceOf(seq).length))),
  Head: onSequences(1, ([seq]) => ({ value: sequenceOf(seq).at("1"), fails: isNotPositive(sequenceOf(seq).length) })),
  Tail: onSequences(1, ([seq], vocabulary) => {
    const { length, at } = sequenceOf(seq);
    const value = sequence(vocabulary, { length: `(- ${length} 1)`, at: (i) => at(`(+ ${i} 1)`) });
    return { value, fails: isNotPositive(length) };
  }),
  Append: onSequences(1, ([seq, item], vocabulary) =>
    total(sequence(vocabulary, concatenation(sequenceOf(seq), { length: "1", at: () => item }))),
  ),
  "\\o": onSequences(2, ([a, b], vocabulary) =>
    total(sequence(vocabulary, concatenation(sequenceOf(a), sequenceOf(b)))),
  ),
  SubSeq: onSequences(1, ([seq, ...bounds], vocabulary) => {
    const whole = sequenceOf(seq);
    const [from, to] = bounds.map(integerOf);
    const length = choose(atMost(from, to), `(+ (- ${to} ${from}) 1)`, "0");
    // a numeral is folded, so that `commonOffset` recognizes the shift
    const offset = /^[1-9]\d*$/.test(from) ? String(BigInt(from) - 1n) : `(- ${from} 1)`;
    const isOutside = all([atMost(from, to), any([isNotPositive(from), not(atMost(to, whole.length))])]);
    const value = sequence(vocabulary, { length, at: (i) => whole.at(from === "1" ? i : `(+ ${i} ${offset})`) });
    return { value, fails: any([notIntegers(bounds), isOutside]) };
  }),
  "->": ([a, b], vocabulary) => total(withExactPick(functions(enumerated(a, vocabulary), enumerated(b, vocabulary)))),
  SUBSET: ([set], vocabulary) => total(powerset(enumerated(set, vocabulary), vocabulary)),
  "\\union": (operands, vocabulary) => {
    const [a, b] = operands.map((set) => setOf(set, vocabulary.declare));
    const plain = union(a, b, vocabulary.declare);
    const joined = { ...plain, size: () => sizeAfter(a, b, plain)() ?? sizeAfter(b, a, plain)() };
    if (a.isIntegers !== true || b.isIntegers !== true) return total({ ...joined, parts: [a, b] });
    const { arbitrary, code } = integers(vocabulary, () => "true");
    return total({ ...joined, arbitrary, code, isIntegers: true });
  },
  "\\intersect": (operands, vocabulary) => {
    const [a, b] = operands.map((set) => setOf(set, vocabulary.declare));
    const isFinite = a.isFinite === true || b.isFinite === true;
    const both = filtered(a, (x) => b.has(x));
    const cover = (): readonly Branch[] | undefined => both.cover?.() ?? restricted(b.cover?.(), (x) => a.has(x));
    return total({ ...both, arbitrary: a.arbitrary, isFinite, cover });
  },
  "\\": (operands, vocabulary) => {
    const [a, b] = operands.map((set) => setOf(set, vocabulary.declare));
    const rest = filtered(a, (x) => not(b.has(x)));
    return total({ ...rest, arbitrary: a.arbitrary, size: sizeAfter(a, b, rest) });
  },
  Cardinality: ([set], vocabulary) => total(integer(cardinality(setOf(set), vocabulary))),
  IsFiniteSet: ([value]) => {
    const set = setOf(value);
    return set.isFinite === true || set.cover?.() !== undefined
      ? total(truth("true"))
      : notEncodable("a set may be infinite");
  },
  IsABag: onBags(1, ([value]) => truth(isBag(value))),
  SetToBag: onBags(1, ([set], { declare }) => ({
    kind: "function",
    keys: null,
    domain: setOf(set, declare),
    at: () => ground(1),
  })),
  BagToSet: onBags(0, ([bag]) => bagToSet(bag)),
  BagIn: onBags(1, ([key, bag], { declare }) => truth(setOf(bagToSet(bag), declare).has(key))),
  CopiesIn: onBags(1, ([key, bag]) => integer(copiesIn(key, bag))),
  "\\oplus": onBags(0, ([a, b], vocabulary) => combinedBags("+", a, b, vocabulary)),
  "\\ominus": onBags(0, ([a, b], vocabulary) => combinedBags("-", a, b, vocabulary)),
  ":>": ([key, value], vocabulary) =>
    total(
      key.kind === "ground"
        ? withKeys([key.value], [value])
        : { kind: "function", keys: null, domain: listed([key], vocabulary.declare), at: () => value },
    ),
  "@@": ([a, b], vocabulary) =>
    total(each(a, (f) => each(b, (g) => (f === nothing || g === nothing ? nothing : merged(f, g, vocabulary))))),
};

/** Returns `left @@ right`. Throws NotLifted unless both are functions whose keys can be compared. */
function merged(left: Single, right: Single, vocabulary: Vocabulary): Lifted {
  const [f, g] = [left, right].map(
    (operand) => functionOf(operand) ?? notEncodable("an operand of @@ is not a function"),
  );
  g.domain.sample((key) => f.domain.has(key)); // throws unless the keys can be compared
  const at = (key: Lifted): Lifted => {
    const isLeft = f.domain.has(key);
    if (isLeft === yes || isLeft === no) return (isLeft === yes ? f : g).at(key);
    return cases([
      { when: isLeft, value: f.at(key) },
      { when: not(isLeft), value: g.at(key) },
    ]);
  };
  if (f.keys === null || g.keys === null)
    return { kind: "function", keys: null, domain: union(f.domain, g.domain, vocabulary.declare), at };
  const keys = [...f.keys, ...g.keys.filter((key) => f.domain.has(ground(key)) === no)];
  return withKeys(keys, keys.map(ground).map(at));
}
