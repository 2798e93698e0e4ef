// The first-order encoding of the built-in operators. Logic and set operators are encoded by their structure. Any other
// operator is evaluated explicitly, once for each combination of the concrete values that its operands may have.
import { builtins } from "../../src/core/ir/builtins.ts";
import { freeLocals } from "../../src/core/ir/free-locals.ts";
import type { Argument, Expr } from "../../src/core/ir/ir.ts";
import { sameExpression } from "../../src/core/ir/same-expression.ts";
import type { Value } from "../../src/core/value/index.ts";
import { all, any, type Formula, iff, no, not } from "./formula.ts";
import { applyArithmetic } from "./arithmetic.ts";
import { comparedCount } from "./compared-count.ts";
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
import { bigUnion } from "./sets.ts";
import { truthsUntil } from "./short-circuit.ts";
import { unionOfFunctions } from "./union-of-functions.ts";

type Builtin = Extract<Expr, { kind: "builtin" }>;

/** The maximum number of operand combinations for which a built-in operator is evaluated one by one. */
const maxCombinations = 400;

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
  const counted = comparedCount(lifter, e, scope);
  if (counted !== null) return truth(counted.holds());
  const applied = applyHigherOrder(lifter, e, scope) ?? applyArithmetic(lifter, e, scope);
  if (applied !== null) return applied.value;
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
    case "UNION": {
      const type = unionOfFunctions(e);
      return (
        type?.build(
          type.operands.map((x) => lifter.set(x, scope)),
          lifter.vocabulary,
        ) ?? bigUnion(set(0))
      );
    }
    case "DOMAIN":
      return each(value(0), (v) => asFunction(v).domain);
    case "TLCEval":
      return value(0);
    case "Assert":
      return truth("true"); // `failures` covers the case that it is false
    case "=":
    case "#": {
      noteComparedItems(lifter, arg(0), arg(1), scope);
      const equal = same(value(0), value(1));
      return truth(e.operator === "=" ? equal : not(equal));
    }
    default:
      return overCombinations(lifter, e, scope);
  }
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
    if (operandCases === null) throw new NotLifted(`${e.operator} is not supported for operands of unbounded size`);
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
