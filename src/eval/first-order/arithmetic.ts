import type { BuiltinName } from "../../core/ir/builtins.ts";
import type { Expr } from "../../core/ir/ir.ts";
import { enumerated } from "./enumeration.ts";
import { all, any, choose, type Formula, no, not } from "./formula.ts";
import { atMost, integer, integerOf, integers, interval, isInteger } from "./integers.ts";
import { type Lifted, type LiftedSet, noCode, same, setOf, truth } from "./lifted.ts";
import type { Lifter, Scope } from "./lifter.ts";
import { concatenation, sequence, sequenceOf, sequences, withExactPick } from "./sequences.ts";
import { filtered, functions, mapped, subsets, union } from "./sets.ts";
import type { Vocabulary } from "./sorts.ts";

/** The value of an operator, which is exact wherever `fails` is false. */
export interface Applied {
  readonly value: Lifted;
  readonly fails: Formula;
}

/** Null: the rule does not cover these operands. */
type Rule = (operands: readonly Lifted[], vocabulary: Vocabulary) => Applied | null;

/** Applies an operator on unbounded integers, sequences or sets of them. Null for other operators, and where the
 *  vocabulary has no arithmetic. */
export function applyArithmetic(lifter: Lifter, e: Extract<Expr, { kind: "builtin" }>, scope: Scope): Applied | null {
  const rule = lifter.vocabulary.hasArithmetic ? rules[e.operator] : undefined;
  if (rule === undefined) return null;
  const operands = e.arguments.flatMap((a) => (a.kind === "lambda" ? [] : [lifter.value(a, scope)]));
  return rule(operands, lifter.vocabulary);
}

const total = (value: Lifted): Applied => ({ value, fails: no });

const notIntegers = (operands: readonly Lifted[]): Formula => not(all(operands.map(isInteger)));

const onIntegers =
  (apply: (a: Formula, b: Formula) => Lifted, fails: (b: Formula) => Formula = () => no): Rule =>
  (operands) => {
    if (operands.every((v) => v.kind === "ground" && isInteger(v) !== no)) return null;
    const [a, b] = operands.map(integerOf);
    return { value: apply(a, b), fails: any([notIntegers(operands), fails(b)]) };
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
  "..": ([a, b], v) => ({ value: interval(v, integerOf(a), integerOf(b)), fails: notIntegers([a, b]) }),
  Nat: (_, v) => total(integers(v, (x) => atMost("0", x))),
  Int: (_, v) => total(integers(v, () => "true")),
  Seq: ([set], v) => total(sequences(v, enumerated(set, v))),
  Len: ([s]) => total(integer(sequenceOf(s).length)),
  Head: ([s]) => ({ value: sequenceOf(s).at("1"), fails: isNotPositive(sequenceOf(s).length) }),
  Tail: ([s], v) => {
    const { length, at } = sequenceOf(s);
    const value = sequence(v, { length: `(- ${length} 1)`, at: (i) => at(`(+ ${i} 1)`) });
    return { value, fails: isNotPositive(length) };
  },
  Append: ([s, item], v) => total(sequence(v, concatenation(sequenceOf(s), { length: "1", at: () => item }))),
  "\\o": ([a, b], v) => total(sequence(v, concatenation(sequenceOf(a), sequenceOf(b)))),
  SubSeq: ([s, ...bounds], v) => {
    const [whole, [from, to]] = [sequenceOf(s), bounds.map(integerOf)];
    const length = choose(atMost(from, to), `(+ (- ${to} ${from}) 1)`, "0");
    const isOutside = all([atMost(from, to), any([isNotPositive(from), not(atMost(to, whole.length))])]);
    const value = sequence(v, { length, at: (i) => whole.at(from === "1" ? i : `(+ ${i} ${from} (- 1))`) });
    return { value, fails: any([notIntegers(bounds), isOutside]) };
  },
  "->": ([a, b], v) => total(withExactPick(functions(enumerated(a, v), enumerated(b, v)))),
  SUBSET: ([set], v) => total(subsetsByParts(enumerated(set, v), v)),
  "\\union": (operands, v) => {
    const [a, b] = operands.map((set) => setOf(set, v.declare));
    const both = union(a, b, v.declare);
    if (a.isIntegers !== true || b.isIntegers !== true) return total({ ...both, parts: [a, b] });
    const { arbitrary, code } = integers(v, () => "true");
    return total({ ...both, arbitrary, code, isIntegers: true });
  },
  "\\": (operands, v) => {
    const [a, b] = operands.map((set) => setOf(set, v.declare));
    return total({ ...filtered(a, (x) => not(b.has(x))), arbitrary: a.arbitrary });
  },
  Cardinality: ([value]) => {
    const set = setOf(value);
    const cover = set.cover?.() ?? noCode("the cardinality of an unbounded set is needed");
    const isFirst = (x: Lifted, i: number): Formula => not(any(cover.slice(0, i).map((y) => same(x, y))));
    const ones = cover.map((x, i) => choose(all([set.has(x), isFirst(x, i)]), "1", "0"));
    return total(integer(`(+ 0 0 ${ones.join(" ")})`));
  },
  IsFiniteSet: ([set]) => (setOf(set).cover?.() === undefined ? noCode("a set may be infinite") : total(truth("true"))),
};

/** A subset of a union is a union of subsets, and a subset of an image is the image of a subset.
 *  With one predicate for each kind of message, Z3 finds its triggers. */
function subsetsByParts(set: LiftedSet, vocabulary: Vocabulary): LiftedSet {
  const whole = subsets(set, vocabulary.declare);
  const { parts, imageOf } = set;
  if (parts === undefined && imageOf === undefined) return whole;
  const arbitrary: LiftedSet["arbitrary"] = (parameters) => {
    if (imageOf !== undefined) {
      const chosen = subsetsByParts(imageOf.domain, vocabulary).arbitrary(parameters);
      return (args) => mapped([setOf(chosen(args))], ([x]) => imageOf.at(x));
    }
    const [a, b] = (parts ?? []).map((part) => subsetsByParts(part, vocabulary).arbitrary(parameters));
    return (args) => union(setOf(a(args)), setOf(b(args)), vocabulary.declare);
  };
  return { ...whole, arbitrary, pick: (check) => check(arbitrary([])([])) };
}
