import type { Argument, Check, DefId, Definition, Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { localLimit, shiftLocals } from "../../core/ir/shift-locals.ts";
import { levelOf } from "../lower/levels.ts";
import { isAssertion, keyOf, mutableParts, replacementsOf } from "./operators.ts";
import { hasEnabled, readsEnabled } from "./reads-enabled.ts";
import { sameFairness } from "./same-fairness.ts";

/** Returns the problem with the mutation `key` in Next, in fairness, and under each ENABLED of a property; null if Next
 *  and fairness do not contain its place. Each definition on the way to that place is copied, so Init, the constraints
 *  and the rest of the properties keep their meaning. */
export function applyMutation(problem: Problem, key: string): Problem | null {
  const { program, next, fairness } = problem;
  if (next === null) return null;
  const replacement = (e: Argument, parent: Argument | null): Expr | undefined =>
    e.kind === "lambda" ? undefined : replacementsOf(e, parent).find((item) => keyOf(item) === key)?.result;
  const parts = (e: Argument): readonly Argument[] => mutableParts(e, program);
  const contains = reaches((e) => parts(e).some((part) => replacement(part, e) !== undefined), parts);
  const isAffected = (e: Expr): boolean => replacement(e, null) !== undefined || contains(program, e);
  if (![next, ...fairness].some(isAffected)) return null;

  const offset = localLimit(
    program,
    program.assumptions.map(({ expr }) => expr),
  );
  const definitions: Definition[] = [...program.definitions];
  const copyOfAction = copier(definitions, offset, (body) => mutated(body, null));
  const mutated = (original: Expr, parent: Expr | null): Expr => {
    if (isAssertion(original)) return original;
    const e = mapParts(replacement(original, parent) ?? original, (part) => mutated(part, original));
    if (e.kind !== "apply") return e;
    const definition = program.definitions[e.definition];
    return isAffected(definition.body) ? { ...e, definition: copyOfAction(definition) } : e;
  };
  const copyOfProperty = copier(definitions, 2 * offset, (body) => underEnabled(body));
  const underEnabled = (original: Expr): Expr => {
    if (!isAffected(original) || !hasEnabled(program, original)) return original;
    if (original.kind === "enabled") return mutated(original, null);
    // an action within a state predicate is an argument or a LET definition that ends up under ENABLED
    const isState = levelOf(program, original) <= 1;
    const e = mapParts(original, (part) =>
      isState && levelOf(program, part) === 2 ? mutated(part, null) : underEnabled(part),
    );
    return e.kind === "apply" ? { ...e, definition: copyOfProperty(program.definitions[e.definition]) } : e;
  };
  const root = (e: Expr): Expr => (isAffected(e) ? shiftLocals(mutated(e, null), offset) : e);
  const property = <T extends NamedExpr>(item: T): T => {
    const expr = underEnabled(item.expr);
    return expr === item.expr ? item : { ...item, expr: shiftLocals(expr, 2 * offset) };
  };
  return {
    ...problem,
    next: root(next),
    fairness: fairness.map(root),
    checks: problem.checks.map((check) => (check.role === "restriction" ? check : property(check))),
    liveness: problem.liveness.map(property),
    program: { ...program, definitions },
  };
}

/** Returns a function that appends one changed copy of a definition to `definitions`, and gives its id. */
function copier(definitions: Definition[], offset: number, change: (body: Expr) => Expr): (d: Definition) => DefId {
  const copies = new Map<DefId, DefId>();
  return (original) => {
    const known = copies.get(original.id);
    if (known !== undefined) return known;
    const id = (definitions.push(original) - 1) as DefId; // ids are indices
    copies.set(original.id, id);
    const { parameters, body } = original;
    definitions[id] = { ...original, id, ...shiftLocals({ parameters, body: change(body) }, offset) };
    return id;
  };
}

/** Returns a problem that has no error only if both relations allow the same steps from every reachable state.
 *  Stuttering steps are exempt unless a check reads ENABLED. Those of the mutant are then not taken, so a deadlock of
 *  the original that they hide is still an error. With temporal properties, so is a change to the fairness. */
export function comparingSteps(original: Problem, mutant: Problem): Problem {
  if (original.next === null || mutant.next === null) return mutant;
  const { span } = original.next;
  const elements = original.program.variables.map(({ id }): Expr => ({ kind: "variable", variable: id, span }));
  const stutters: Expr = { kind: "unchanged", body: { kind: "tuple", elements, span }, span };
  const moves: Expr = { kind: "builtin", operator: "~", arguments: [stutters], span };
  const agree: Expr = { kind: "builtin", operator: "<=>", arguments: [original.next, mutant.next], span };
  const isExact = readsEnabled(original);
  const expr: Expr = isExact ? agree : { kind: "or", items: [stutters, agree], span };
  const added: Expr = isExact ? mutant.next : { kind: "and", items: [mutant.next, moves], span };
  const same: Check = { name: "SameSteps", expr, span, role: "required", about: "step" };
  const next: Expr = { kind: "or", items: [original.next, added], span };
  const fair = original.liveness.length === 0 ? [] : sameFairness(original, mutant);
  return { ...mutant, next, checks: [...mutant.checks, same, ...fair], liveness: [], fairness: [], view: null };
}
