import type { Lowered } from "../../../frontend/lower/index.ts";
import { localLimit } from "../../../core/ir/shift-locals.ts";
import { call, literal } from "../../../core/ir/build.ts";
import type { Argument, BoundVariable, Expr, LocalId, Problem, Program } from "../../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../../core/ir/reachable.ts";
import { levelOf } from "../../../frontend/lower/levels.ts";
import type { TypeSetOptions } from "../../../frontend/types/type-set.ts";
import { isInteger, type SetValue, type Value } from "../../../core/value/index.ts";
import { createEvaluator } from "../../../semantics/evaluator/index.ts";
import { unenumerated } from "../../../../encodings/first-order/unenumerated.ts";
import { constantValues } from "../../../semantics/problem/constant-values.ts";
import type { NameSupply } from "../../../frontend/print/name-supply.ts";

/** The parts of a spec from which candidate invariants are written. */
export interface Glossary extends TypeSetOptions {
  readonly variables: readonly Expr[];
  /** Small constant sets of scalars, smallest first. */
  readonly sets: readonly SetValue[];
  /** Integer constants above 1, each with the expression that names it, or else its literal. */
  readonly numbers: ReadonlyMap<bigint, Expr>;
  /** The spec multiplies or divides by a value that is not constant. */
  readonly isNonlinear: boolean;
  /**
   * Returns a new variable to bind inside the variables of `scope`. Its name is derived from `after`, which is a letter
   * or the set that it ranges over. Its id depends only on the nesting depth.
   */
  readonly bound: (after: string | Expr, scope: readonly BoundVariable[]) => BoundVariable;
}

const maxSetSize = 12;
const maxNumbers = 8;
const maxWorkSeconds = 0.01;

/** Collects the constants that Init, Next and the checks mention. */
export function glossaryOf(
  { program, init, next, checks }: Problem,
  overridden: Lowered["overridden"],
  textOf: (e: Expr) => string,
  supply: NameSupply,
): Glossary {
  const roots = [...checks.map((c) => c.expr), next, init].filter((e) => e !== null);
  const parts = [...new Set(roots.flatMap((root) => [...reachable(root, (e) => evaluatedParts(e, program))]))];
  const constant = constantValues(program, maxWorkSeconds);
  const isLarge = unenumerated(createEvaluator(program));
  const valueOf = (e: Expr): Value | null => (levelOf(program, e) > 0 || isLarge(e) ? null : constant(e));
  const { sets, numbers } = constantsIn(program, parts, valueOf);
  const isNonlinear = parts.some(
    (e) =>
      e.kind === "builtin" &&
      ["*", "\\div", "%"].includes(e.operator) &&
      e.arguments.every((a) => a.kind !== "lambda" && valueOf(a) === null),
  );
  const bySize = [...sets].sort((a, b) => a.elements.length - b.elements.length);
  const firstId = localLimit(program, roots);
  return {
    variables: program.variables.map(({ id, span }) => ({ kind: "variable", variable: id, span })),
    sets: bySize,
    numbers,
    isNonlinear,
    standard(name, ...args) {
      const definition = overridden.find(({ entry }) => entry.name.text === name)?.replacement ?? null;
      const builtinCall = call(name, ...args);
      return definition === null ? builtinCall : { kind: "apply", definition, arguments: args, span: builtinCall.span };
    },
    bound(after, scope) {
      const preferred = typeof after === "string" ? after : textOf(after).replace(/^(\w+!)+/, "");
      const name = supply.bound(
        preferred,
        scope.map((outer) => outer.name),
      );
      return { id: (firstId + scope.length) as LocalId, name, tuple: null }; // the brand's constructor
    },
  };
}

/** Collects the small sets of scalars and the integers among the parts. `valueOf` is null for all but constants. */
function constantsIn(
  program: Program,
  parts: readonly Argument[],
  valueOf: (e: Expr) => Value | null,
): { readonly sets: ReadonlySet<SetValue>; readonly numbers: ReadonlyMap<bigint, Expr> } {
  const sets = new Set<SetValue>();
  const numbers = new Map<bigint, Expr>();
  // a literal within a constant does not count on its own
  const coveredLiterals = new Set<unknown>();
  for (const e of parts) {
    const expr = possibleConstant(program, e);
    const value = expr === null || coveredLiterals.has(e) ? null : valueOf(expr);
    if (expr === null || value === null) continue;
    for (const part of reachable(expr)) if (part.kind === "literal") coveredLiterals.add(part);
    const hasName = e.kind === "apply" && program.namespace.definitions.has(e.definition);
    if (isInteger(value) && value > 1 && numbers.size < maxNumbers && !numbers.has(BigInt(value)))
      numbers.set(BigInt(value), hasName ? e : literal(value));
    if (typeof value === "object" && value.kind === "set" && value.elements.length <= maxSetSize)
      if (value.elements.every((v) => typeof v !== "object" || v.kind === "model")) sets.add(value);
  }
  return { sets, numbers };
}

/** Returns the body of a name, a literal itself, or the domain of a function constructor; null for anything else. */
function possibleConstant(program: Program, e: Argument): Expr | null {
  if (e.kind === "apply" && e.arguments.length === 0) return program.definitions[e.definition].body;
  if (e.kind === "literal") return e;
  return e.kind === "function" ? e.bindings[0].set : null;
}
