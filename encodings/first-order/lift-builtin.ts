// The first-order encoding of the built-in operators. Logic and set operators are encoded by their structure. Any other
// operator is evaluated explicitly, once for each combination of the concrete values that its operands may have.
import { builtins } from "../../src/core/ir/builtins.ts";
import { freeLocals } from "../../src/core/ir/free-locals.ts";
import type { Argument, Expr } from "../../src/core/ir/ir.ts";
import { throughNames } from "../../src/core/ir/through-names.ts";
import { sameExpression } from "../../src/core/ir/same-expression.ts";
import type { Value } from "../../src/core/value/index.ts";
import { all, any, type Formula, iff, no, not } from "./formula.ts";
import { applyArithmetic } from "./arithmetic.ts";
import { lazyFunctions } from "../../src/core/ir/lazy-functions.ts";
import { partialFunctions } from "./bags.ts";
import { enumerated } from "./enumeration.ts";
import { isQuorum } from "./counted-quorums.ts";
import { applyHigherOrder } from "./higher-order.ts";
import type { Lifter, FirstOrderScope } from "./lifter.ts";
import { asFunction } from "./lifter.ts";
import {
  cases,
  each,
  ground,
  groundCases,
  type Lifted,
  type LiftedSet,
  nothing,
  NotLifted,
  same,
  truth,
  within,
} from "./lifted.ts";
import { filtered, functions, bigUnion, subsets, union } from "./sets.ts";
import { truthsUntil } from "./short-circuit.ts";

type Builtin = Extract<Expr, { kind: "builtin" }>;

/** The maximum number of operand combinations for which a built-in operator is evaluated one by one. */
const maxCombinations = 400;

/** The maximum number of disequalities that encode a bound on a cardinality. */
const maxDisequalities = 50_000;

/** Whether the operator cannot be evaluated ahead of time: its result may depend on more than its operands, or may be
 *  an element of a parameter set although no operand is. */
export const isOpaque = ({ operator, arguments: [name] }: Builtin): boolean =>
  "effect" in builtins[operator] ||
  (operator === "OutsideValue" && (name.kind !== "literal" || name.value === "TLCModelValue"));

/** Returns an argument as an expression. Throws NotLifted if it is an operator. */
export function operand(e: Argument): Expr {
  if (e.kind === "lambda") throw new NotLifted("an operator is passed as an argument");
  return e;
}

/** Returns the value of a built-in operator's application. Throws NotLifted if it has no encoding. */
export function liftBuiltin(lifter: Lifter, e: Builtin, scope: FirstOrderScope): Lifted {
  const applied = applyHigherOrder(lifter, e, scope) ?? applyArithmetic(lifter, e, scope);
  if (applied !== null) return applied.value;
  const { declare } = lifter.vocabulary;
  const arg = (i: number): Expr => operand(e.arguments[i]);
  const value = (i: number): Lifted => lifter.value(arg(i), scope);
  const holds = (i: number): Formula => lifter.truth(arg(i), scope);
  const set = (i: number): LiftedSet => lifter.set(arg(i), scope);
  switch (e.operator) {
    case "~":
      return truth(not(holds(0)));
    case "=>":
      return truth(any(truthsUntil(lifter, [arg(0), arg(1)], scope, no).map((f, i) => (i === 0 ? not(f) : f))));
    case "<=>":
      return truth(iff(holds(0), holds(1)));
    case "\\in":
      return truth(set(1).has(value(0)));
    case "\\notin":
      return truth(not(set(1).has(value(0))));
    case "\\subseteq":
      return truth(within(set(0), set(1)));
    case "\\union":
      return union(set(0), set(1), declare);
    case "\\intersect": {
      const other = set(1);
      return filtered(set(0), (v) => other.has(v));
    }
    case "\\": {
      const other = set(1);
      return filtered(set(0), (v) => not(other.has(v)));
    }
    case "SUBSET":
      return subsets(set(0), declare);
    case "UNION":
      return lazyUnion(lifter, e, scope) ?? bigUnion(set(0));
    case "->":
      return functions(set(0), set(1));
    case "DOMAIN":
      return each(value(0), (v) => asFunction(v).domain);
    case "TLCEval":
      return value(0);
    case "IsFiniteSet":
      set(0); // throws NotLifted for infinite sets and for other values
      return truth("true"); // a parameter set has any size, but a finite one
    case "Assert":
      return truth("true"); // `failures` covers the case that it is false
    case "=":
    case "#": {
      const counted = comparedCount(lifter, e, scope);
      if (counted !== null) return truth(counted);
      noteComparedItems(lifter, arg(0), arg(1), scope);
      const equal = same(value(0), value(1));
      return truth(e.operator === "=" ? equal : not(equal));
    }
    default:
      return overCombinations(lifter, e, scope);
  }
}

/** Returns the sets of keys and of values if `e` is a generated type of partial functions, and else null. */
export function partialType({ vocabulary }: Lifter, e: Builtin): readonly Expr[] | null {
  const type = vocabulary.hasArithmetic ? lazyFunctions(e) : null;
  if (type?.domains.kind !== "builtin" || type.domains.operator !== "SUBSET") return null;
  return [operand(type.domains.arguments[0]), type.range];
}

function lazyUnion(lifter: Lifter, e: Builtin, scope: FirstOrderScope): LiftedSet | null {
  const sets = partialType(lifter, e)?.map((set) => enumerated(lifter.value(set, scope), lifter.vocabulary));
  return sets === undefined ? null : partialFunctions(sets[0], sets[1], lifter.vocabulary);
}

/** If `a` and `b` are items of one sequence, as in `s[j] # s[i]`, adds the axiom that each item has a first occurrence.
 *  Lemmas with such a comparison often need it. */
function noteComparedItems(lifter: Lifter, a: Expr, b: Expr, scope: FirstOrderScope): void {
  if (a.kind !== "select" || b.kind !== "select" || a.argument.kind !== "local" || b.argument.kind !== "local") return;
  const sameLocals = new Map([...freeLocals(a).keys()].map((id) => [id, id]));
  if (!sameExpression(a.function, b.function, sameLocals)) return;
  const f = lifter.value(a.function, scope);
  if (f.kind === "function") f.assumeFirstOccurrences?.();
}

const groundOr = (value: Value | null): Lifted => (value === null ? nothing : ground(value));

/** Encodes an operator as a case split over the concrete values of its operands. */
function overCombinations(lifter: Lifter, e: Builtin, scope: FirstOrderScope): Lifted {
  const counted = comparedCount(lifter, e, scope);
  if (counted !== null) return truth(counted);
  if (isOpaque(e)) throw new NotLifted(`${e.operator} has no fixed value`);
  return cases(
    combinations(lifter, e, scope).map(({ when, values }) => ({
      when,
      value: groundOr(lifter.applyBuiltin(e, values)),
    })),
  );
}

/** Concrete values of all operands, and the condition under which they have them. */
interface Combination {
  readonly when: Formula;
  readonly values: readonly Value[];
}

/** Returns each combination of the operands' ground values, with its condition. Throws NotLifted if an operand is not
 *  ground, or if there are too many. */
export function combinations(lifter: Lifter, e: Builtin, scope: FirstOrderScope): readonly Combination[] {
  let found: readonly Combination[] = [{ when: "true", values: [] }];
  for (const a of e.arguments) {
    const operandCases = groundCases(lifter.value(operand(a), scope));
    if (operandCases === null) throw new NotLifted(`${e.operator} depends on the number of elements`);
    found = found.flatMap((prefix) =>
      operandCases.map((branch) => ({
        when: all([prefix.when, branch.when]),
        values: [...prefix.values, branch.value],
      })),
    );
    if (found.length > maxCombinations) throw new NotLifted(`${e.operator} has operands with too many possible values`);
  }
  return found;
}

/** For each comparison, the one that holds with the operands swapped. */
const mirrored = { "<": ">", ">": "<", "\\leq": "\\geq", "\\geq": "\\leq", "=": "=", "#": "#" } as const;

/** Encodes a comparison of a cardinality with a constant, as in `Cardinality(S) <= 1`, or with that of a parameter set.
 *  Returns null for any other expression. */
export function comparedCount(lifter: Lifter, e: Builtin, scope: FirstOrderScope): Formula | null {
  const operator = e.operator as keyof typeof mirrored;
  if (!(operator in mirrored) || lifter.vocabulary.hasArithmetic) return null;
  const isCount = (x: Expr): x is Builtin => x.kind === "builtin" && x.operator === "Cardinality";
  const [a, b] = e.arguments.map(operand).map((x) => {
    const named = throughNames(lifter.evaluator.program, x);
    return isCount(named) && !lifter.isFixed(x) ? named : x;
  });
  if (isCount(b) && !isCount(a))
    return comparedCount(lifter, { ...e, operator: mirrored[operator], arguments: [b, a] }, scope);
  if (!isCount(a) || !lifter.isFixed(b)) return isQuorum(lifter, e, scope);
  const [size] = groundCases(lifter.value(b, scope)) ?? [];
  if (typeof size?.value !== "number") return null;
  const n = size.value;
  const elements = lifter.set(operand(a.arguments[0]), scope);
  // "there are `min` distinct elements", with one quantifier for each
  const atLeast = (min: number): Formula => {
    let disequalities = 0; // quadratic in `min`, and exponential for a union
    const visit = (found: readonly Lifted[]): Formula => {
      if (found.length >= min) return "true";
      return elements.some((v) => {
        disequalities += found.length;
        if (disequalities > maxDisequalities) throw new NotLifted("a cardinality is compared with too large a number");
        const isNew = found.map((other) => not(same(v, other)));
        return isNew.includes(no) ? no : all([...isNew, visit([...found, v])]);
      });
    };
    return visit([]);
  };
  const encodings: Readonly<Record<keyof typeof mirrored, () => Formula>> = {
    "<": () => not(atLeast(n)),
    "\\leq": () => not(atLeast(n + 1)),
    ">": () => atLeast(n + 1),
    "\\geq": () => atLeast(n),
    "=": () => all([atLeast(n), not(atLeast(n + 1))]),
    "#": () => any([not(atLeast(n)), atLeast(n + 1)]),
  };
  return encodings[operator]();
}
