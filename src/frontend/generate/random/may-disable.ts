// A draw is a call of a random operator such as RandomElement. Once draws are rewritten to choices, a state counts as
// having a successor if some outcome has one. That hides a deadlock if another outcome disables the action, so this
// syntactic check tells whether that can happen.
import { children } from "../../../core/ir/children.ts";
import { freeLocals } from "../../../core/ir/free-locals.ts";
import type { Argument, Expr, LocalId, Program, VariableId } from "../../../core/ir/ir.ts";
import { mentionsPrime } from "../../../core/ir/mentions-prime.ts";
import { evaluatedParts, reachable } from "../../../core/ir/reachable.ts";
import type { Hoisted } from "../index.ts";
import { throughNames } from "../../../core/ir/through-names.ts";

/**
 * Whether the outcome of a draw may decide if a state has a successor. The result is false only if draws affect nothing
 * but the right sides of assignments `x' = e`, and no branch of Next mentions such an `x'` twice.
 */
export function mayDisable({ problem: { program, next }, chosen }: Hoisted): boolean {
  if (next === null) return false;
  // the locals whose values depend on a draw
  const drawn = new Set(chosen);
  const assigned = new Set<VariableId>();
  const mentionsDraw = (e: Argument): boolean => [...freeLocals(e).keys()].some((id) => drawn.has(id));
  const bindsDraw = (e: Argument): boolean => e.kind === "exists" && e.bindings.some((b) => chosen.has(b.variable.id));
  const hasDraw = (e: Argument): boolean =>
    mentionsDraw(e) || [...reachable(e, (part) => evaluatedParts(part, program))].some(bindsDraw);
  const trackLocal = (id: LocalId, value: Argument): void => {
    if (hasDraw(value)) drawn.add(id);
  };
  /** Whether the draws of an action reach only the right sides of assignments. Adds their targets to `assigned`. */
  const drawsOnlyData = (e: Argument): boolean => {
    if (!hasDraw(e)) return true;
    switch (e.kind) {
      case "and":
      case "or":
        return e.items.every(drawsOnlyData);
      case "exists":
        return (
          !e.bindings.some(({ set, variable }) => hasDraw(set) || variable.tuple !== null) && drawsOnlyData(e.body)
        );
      case "if":
        return !hasDraw(e.condition) && drawsOnlyData(e.then) && drawsOnlyData(e.else);
      case "let":
        for (const { id, body } of e.definitions) trackLocal(id, body);
        return !e.definitions.some(({ recursive }) => recursive) && drawsOnlyData(e.body);
      case "apply": {
        const { parameters, body, recursive } = program.definitions[e.definition];
        parameters.forEach(({ id }, i) => trackLocal(id, e.arguments[i]));
        return !recursive && drawsOnlyData(body);
      }
      default: {
        const [left] = e.kind === "builtin" && e.operator === "=" ? e.arguments : [];
        const target = left?.kind === "prime" ? throughNames(program, left.body) : null;
        if (target?.kind !== "variable") return false;
        assigned.add(target.variable);
        return true;
      }
    }
  };
  return !drawsOnlyData(next) || [...assigned].some((variable) => primedUses(program, next, variable) > 1);
}

/**
 * Returns an upper bound on how often one branch of the action mentions the primed variable. Any result above 1 only
 * means "more than once", so 2 also stands for an unknown number.
 */
function primedUses(program: Program, action: Expr, variable: VariableId): number {
  const mayRead = (e: Argument): boolean =>
    [...reachable(e, (part) => evaluatedParts(part, program))].some(
      (part) =>
        (part.kind === "variable" && part.variable === variable) || (part.kind === "local" && !bound.has(part.id)),
    );
  const bound = new Set<LocalId>();
  const uses = (e: Argument): number => {
    if (!mentionsPrime(program, e)) return 0;
    const sum = (parts: readonly Argument[]): number => parts.reduce((n, part) => n + uses(part), 0);
    // these parts may be evaluated several times
    const repeated = (parts: readonly Argument[]): number => 2 * sum(parts);
    switch (e.kind) {
      case "prime":
      case "unchanged":
        return mayRead(e.body) ? 1 : 0;
      case "or":
        return Math.max(...e.items.map(uses));
      case "if":
        return uses(e.condition) + Math.max(uses(e.then), uses(e.else));
      case "exists":
        for (const b of e.bindings) bound.add(b.variable.id);
        return sum(children(e));
      case "let":
        return repeated(e.definitions.map(({ body }) => body)) + uses(e.body);
      case "apply": {
        const { body, recursive } = program.definitions[e.definition];
        return recursive ? 2 : repeated(e.arguments) + uses(body);
      }
      case "and":
        return sum(e.items);
      case "builtin":
        return e.operator === "\\cdot" ? 2 : sum(e.arguments);
      case "box-action":
      case "angle-action":
        return 2;
      default:
        return repeated(children(e));
    }
  };
  return uses(action);
}
