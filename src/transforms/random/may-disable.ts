import { children } from "../../core/ir/children.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Expr, LocalId, Program, VariableId } from "../../core/ir/ir.ts";
import { mentionsPrime } from "../../core/ir/mentions-prime.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import type { Rewritten } from "./with-random-choices.ts";
import { throughNames } from "../../core/ir/through-names.ts";

/** Whether the outcome of a draw may decide if a state has a successor. False only if draws reach nothing but the right
 *  sides of assignments `x' = e`, and no branch of Next mentions such an `x'` twice. */
export function mayDisable({ problem: { program, next }, chosen }: Rewritten): boolean {
  if (next === null) return false;
  const drawn = new Set(chosen);
  const assigned = new Set<VariableId>();
  const mentionsDraw = (e: Argument): boolean => [...freeLocals(e).keys()].some((id) => drawn.has(id));
  const binds = (e: Argument): boolean => e.kind === "exists" && e.bindings.some((b) => chosen.has(b.variable.id));
  const hasDraw = (e: Argument): boolean =>
    mentionsDraw(e) || [...reachable(e, (part) => evaluatedParts(part, program))].some(binds);
  const name = (id: LocalId, value: Argument): void => void (hasDraw(value) && drawn.add(id));
  const isData = (e: Argument): boolean => {
    if (!hasDraw(e)) return true;
    switch (e.kind) {
      case "and":
      case "or":
        return e.items.every(isData);
      case "exists":
        return !e.bindings.some(({ set, variable }) => hasDraw(set) || variable.tuple !== null) && isData(e.body);
      case "if":
        return !hasDraw(e.condition) && isData(e.then) && isData(e.else);
      case "let":
        for (const { id, body } of e.definitions) name(id, body);
        return !e.definitions.some(({ recursive }) => recursive) && isData(e.body);
      case "apply": {
        const { parameters, body, recursive } = program.definitions[e.definition];
        parameters.forEach(({ id }, i) => name(id, e.arguments[i]));
        return !recursive && isData(body);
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
  return !isData(next) || [...assigned].some((variable) => primedUses(program, next, variable) > 1);
}

/** An upper bound on how often one branch of the action mentions the primed variable; any number above 1 means "more". */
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
