import { remember } from "../../base/remember.ts";
import { children } from "../../core/ir/children.ts";
import type { Argument, LocalId, Problem, Program } from "../../core/ir/ir.ts";
import { partsByPolarity } from "../../core/ir/positive-binders.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";

/**
 * Polarity analysis for `Gen`. Returns the subexpressions that occur in a negative or mixed position: in a property,
 * under a negation, in a condition or in a value. A counterexample may need these to be false, so a `Gen` there cannot
 * be replaced by an \E.
 *
 * The body of a definition is negative if any one of its uses is. The action of an ENABLED is positive wherever it
 * stands, since ENABLED makes its own choices.
 */
export function negativeParts({ program, init, next, fairness, checks, liveness }: Problem): ReadonlySet<Argument> {
  const properties = [...checks.filter(({ role }) => role === "required"), ...liveness].map(({ expr }) => expr);
  const otherChecks = checks.filter(({ role }) => role !== "required").map(({ expr }) => expr);
  const roots = [init, next, ...fairness, ...otherChecks].filter((e) => e !== null);
  const all = new Set([...roots, ...properties].flatMap((e) => [...reachable(e, (p) => evaluatedParts(p, program))]));
  const bindings = bindingsOfLocals(program, all);
  /** Like `partsByPolarity`, but follows calls and locals to the expressions that they stand for. */
  const split = (e: Argument): readonly [monotone: readonly Argument[], others: readonly Argument[]] => {
    if (e.kind === "apply") return [[program.definitions[e.definition].body], []];
    if (e.kind === "local") return [bindings.get(e.id) ?? [], []];
    if (e.kind === "apply-local") return [bindings.get(e.id) ?? [], e.arguments];
    if (e.kind === "enabled") return [[], []];
    const isMonotone =
      e.kind === "lambda" ||
      (e.kind === "builtin" && e.operator === "\\cdot") ||
      (e.kind === "temporal" && e.operator.endsWith("fairness"));
    return isMonotone ? [children(e), []] : partsByPolarity(e);
  };
  const nonMonotone = [...all].flatMap((e) => split(e)[1]);
  const negative = new Set<Argument>([...properties, ...nonMonotone]);
  // everything below a negative expression is negative; the set grows while it is traversed
  for (const e of negative) for (const part of split(e).flat()) negative.add(part);
  return negative;
}

/** Returns the expressions that ENABLED or a fairness condition in these formulas may evaluate. It does not
 *  follow the arguments of LET definitions, which are among the `negativeParts`. */
export function partsUnderEnabled(program: Program, formulas: readonly Argument[]): ReadonlySet<Argument> {
  const all = formulas.flatMap((e) => [...reachable(e, (part) => evaluatedParts(part, program))]);
  const bindings = bindingsOfLocals(program, all);
  const parts = new Set(
    all.filter((e) => e.kind === "enabled" || (e.kind === "temporal" && e.operator.endsWith("fairness"))),
  );
  for (const e of parts) {
    const bound = e.kind === "local" || e.kind === "apply-local" ? (bindings.get(e.id) ?? []) : [];
    for (const part of [...evaluatedParts(e, program), ...bound]) parts.add(part);
  }
  return parts;
}

/** Maps each LET definition to its body, and each operator parameter to all the arguments passed for it. */
function bindingsOfLocals(program: Program, all: Iterable<Argument>): ReadonlyMap<LocalId, readonly Argument[]> {
  const bindings = new Map<LocalId, Argument[]>();
  const listOf = remember((_: LocalId): Argument[] => [], bindings);
  for (const e of all) {
    if (e.kind === "let") for (const { id, body } of e.definitions) listOf(id).push(body);
    if (e.kind === "apply")
      for (const [i, { id }] of program.definitions[e.definition].parameters.entries()) listOf(id).push(e.arguments[i]);
  }
  return bindings;
}
