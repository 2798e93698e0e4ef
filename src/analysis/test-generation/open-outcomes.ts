// States the outcomes that no step has had as formulas, for the bounded search.
import { call, literal } from "../../core/ir/build.ts";
import type { BuiltinName } from "../../core/ir/builtins.ts";
import type { Expr } from "../../core/ir/ir.ts";
import { equalValues, makeSet } from "../../core/value/index.ts";
import type { Example } from "./outcome-probes.ts";
import type { Target } from "./target-steps.ts";

/** An outcome of an expression, as a formula and as a test of an evaluation. */
interface Outcome extends Omit<Target, "expr"> {
  readonly isShownBy: (example: Example) => boolean;
}

/** The differences of the operands at which a comparison is just true, and just false. */
const boundaries: Partial<Record<BuiltinName, readonly [number, number]>> = {
  "<": [-1, 0],
  "\\leq": [0, 1],
  ">": [1, 0],
  "\\geq": [0, -1],
};

/** Returns the outcomes of an expression that none of its examples shows. Precondition: it has an example. */
export function openOutcomes(expr: Expr, examples: readonly Example[]): readonly Target[] {
  const outcomes = typeof examples[0].value === "boolean" ? outcomesOfCondition(expr) : outcomesOfSet(expr);
  return outcomes.flatMap(({ isShownBy, ...outcome }) => (examples.some(isShownBy) ? [] : { ...outcome, expr }));
}

/** A name or a connective has none: its truth follows from that of other conditions. */
function outcomesOfCondition(e: Expr): readonly Outcome[] {
  const isAtom = e.kind === "builtin" ? !["~", "=>"].includes(e.operator) : ["exists", "forall"].includes(e.kind);
  if (!isAtom) return [];
  const gaps = (e.kind === "builtin" && boundaries[e.operator]) || [];
  const atBoundary = (wanted: number, i: number): Outcome => ({
    test: call("=", call("-", ...operandsOf(e)), literal(wanted)),
    isFalse: i === 1,
    isShownBy: ({ gap }) => gap === BigInt(wanted),
  });
  return [
    { test: e, isShownBy: ({ value }) => value === true },
    { test: call("~", e), isFalse: true, isShownBy: ({ value }) => value === false },
    ...gaps.map(atBoundary),
  ];
}

/** The result of an operation on sets is empty or not, and equal to its first operand or not. */
function outcomesOfSet(e: Expr): readonly Outcome[] {
  if (e.kind !== "builtin" || !["\\union", "\\intersect", "\\"].includes(e.operator)) return [];
  const empty = makeSet([]);
  const bothWays = (other: Expr, isEqual: Outcome["isShownBy"]): readonly Outcome[] => [
    { test: call("=", e, other), isShownBy: isEqual },
    { test: call("#", e, other), isShownBy: (example) => !isEqual(example) },
  ];
  return [
    ...bothWays(literal(empty), ({ value }) => equalValues(value, empty)),
    ...bothWays(operandsOf(e)[0], ({ value, left }) => left !== undefined && equalValues(value, left)),
  ];
}

const operandsOf = (e: Expr): readonly Expr[] =>
  e.kind === "builtin" ? e.arguments.filter((argument) => argument.kind !== "lambda") : [];
