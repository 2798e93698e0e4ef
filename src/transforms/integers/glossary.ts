import type { Expr, Problem } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { levelOf } from "../../frontend/lower/levels.ts";
import { isInteger, type SetValue, type Value } from "../../core/value/index.ts";
import { createEvaluator } from "../../eval/explicit/index.ts";
import { unenumerated } from "../../eval/first-order/unenumerated.ts";
import { constantValues } from "../../eval/problem/constant-values.ts";
import type { NameSupply } from "../text/name-supply.ts";
import type { Names } from "../text/value-text.ts";

/** The parts of a spec from which candidate invariants are written. */
export interface Glossary {
  readonly variables: readonly string[];
  /** Small constant sets of scalars, smallest first. */
  readonly sets: readonly SetValue[];
  /** Positive constants, with their texts. */
  readonly numbers: ReadonlyMap<bigint, string>;
  /** The spec multiplies or divides by a value that is not constant. */
  readonly isNonlinear: boolean;
  readonly names: Names;
  readonly supply: NameSupply;
}

const maxSetSize = 12;
const maxNumbers = 8;
const maxEvaluations = 20_000;

/** Collects the constants that Init, Next and the checks mention. */
export function glossaryOf({ program, init, next, checks }: Problem, names: Names, supply: NameSupply): Glossary {
  const roots = [...checks.map((c) => c.expr), next, init].filter((e) => e !== null);
  const parts = [...new Set(roots.flatMap((root) => [...reachable(root, (e) => evaluatedParts(e, program))]))];
  const [constant, isLarge] = [constantValues(program, maxEvaluations), unenumerated(createEvaluator(program))];
  const valueOf = (e: Expr): Value | null => (levelOf(program, e) > 0 || isLarge(e) ? null : constant(e));
  const sets = new Set<SetValue>();
  const numbers = new Map<bigint, string>();
  const inConstants = new Set<unknown>();
  for (const e of parts) {
    const definition = e.kind === "apply" && e.arguments.length === 0 ? program.definitions[e.definition] : null;
    const expr = definition?.body ?? (e.kind === "literal" ? e : e.kind === "function" ? e.bindings[0].set : null);
    const value = expr === null || inConstants.has(e) ? null : valueOf(expr);
    if (expr === null || value === null) continue;
    for (const part of reachable(expr)) if (part.kind === "literal") inConstants.add(part);
    const isVisible = definition !== null && definition.local !== true && /^\w+$/.test(definition.name);
    if (isInteger(value) && value > 1 && numbers.size < maxNumbers && !numbers.has(BigInt(value)))
      numbers.set(BigInt(value), isVisible ? definition.name : String(value));
    if (typeof value === "object" && value.kind === "set" && value.elements.length <= maxSetSize)
      if (value.elements.every((v) => typeof v !== "object" || v.kind === "model")) sets.add(value);
  }
  const isNonlinear = parts.some(
    (e) =>
      e.kind === "builtin" &&
      ["*", "\\div", "%"].includes(e.operator) &&
      e.arguments.every((a) => a.kind !== "lambda" && valueOf(a) === null),
  );
  const bySize = [...sets].sort((a, b) => a.elements.length - b.elements.length);
  return { variables: program.variables.map((v) => v.name), sets: bySize, numbers, isNonlinear, names, supply };
}
