import type { Argument, Check, DefId, Definition, Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { localLimit, shiftLocals } from "../../core/ir/shift-locals.ts";
import { levelOf } from "../lower/levels.ts";
import { isAssertion, keyOf, mutableParts, replacementsOf } from "./operators.ts";
import { hasEnabled, readsEnabled } from "./reads-enabled.ts";
import { sameFairness } from "./same-fairness.ts";

/**
 * Applies the mutation with this `key` (see `keyOf`) to Next, to fairness, and under each ENABLED of a property.
 * Returns null if neither Next nor fairness contains the expression that it changes.
 *
 * Each definition on the way to that expression is copied, so Init, the constraints and the rest of the properties keep
 * their meaning.
 */
export function applyMutation(problem: Problem, key: string): Problem | null {
  const { program, next, fairness } = problem;
  if (next === null) return null;
  const replacement = (e: Argument, parent: Argument | null): Expr | undefined =>
    e.kind === "lambda" ? undefined : replacementsOf(e, parent).find((item) => keyOf(item) === key)?.result;
  const parts = (e: Argument): readonly Argument[] => mutableParts(e, program);
  const containsTarget = reaches((e) => parts(e).some((part) => replacement(part, e) !== undefined), parts);
  const isAffected = (e: Expr): boolean => replacement(e, null) !== undefined || containsTarget(program, e);
  if (![next, ...fairness].some(isAffected)) return null;

  // Local ids must stay unique, so the copies for actions and those for properties each get a range of their own.
  const assumptions = program.assumptions.map(({ expr }) => expr);
  const actionOffset = localLimit(program, assumptions);
  const propertyOffset = 2 * actionOffset;
  const definitions: Definition[] = [...program.definitions];

  const copyOfAction = copier(definitions, actionOffset, (body) => mutate(body, null));
  const mutate = (original: Expr, parent: Expr | null): Expr => {
    if (isAssertion(original)) return original;
    const e = mapParts(replacement(original, parent) ?? original, (part) => mutate(part, original));
    if (e.kind !== "apply") return e;
    const definition = program.definitions[e.definition];
    return isAffected(definition.body) ? { ...e, definition: copyOfAction(definition) } : e;
  };

  const copyOfProperty = copier(definitions, propertyOffset, (body) => mutateUnderEnabled(body));
  const mutateUnderEnabled = (original: Expr): Expr => {
    if (!isAffected(original) || !hasEnabled(program, original)) return original;
    if (original.kind === "enabled") return mutate(original, null);
    // an action (level 2) within a state predicate is an argument or a LET definition that ends up under ENABLED
    const isStatePredicate = levelOf(program, original) <= 1;
    const e = mapParts(original, (part) =>
      isStatePredicate && levelOf(program, part) === 2 ? mutate(part, null) : mutateUnderEnabled(part),
    );
    return e.kind === "apply" ? { ...e, definition: copyOfProperty(program.definitions[e.definition]) } : e;
  };

  const mutateBehaviour = (e: Expr): Expr => (isAffected(e) ? shiftLocals(mutate(e, null), actionOffset) : e);
  const mutateProperty = <T extends NamedExpr>(property: T): T => {
    const expr = mutateUnderEnabled(property.expr);
    return expr === property.expr ? property : { ...property, expr: shiftLocals(expr, propertyOffset) };
  };
  return {
    ...problem,
    next: mutateBehaviour(next),
    fairness: fairness.map(mutateBehaviour),
    checks: problem.checks.map((check) => (check.role === "restriction" ? check : mutateProperty(check))),
    liveness: problem.liveness.map(mutateProperty),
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

/**
 * Builds the problem that tests whether a mutant is equivalent to the original. It takes the steps of both, and
 * requires `Next <=> MutantNext` of each. With temporal properties, it also requires the same fairness.
 *
 * Stuttering steps may differ, unless a check reads ENABLED and so could observe them. The mutant's stuttering steps
 * are then not taken, so a deadlock of the original that they would hide is still an error.
 */
export function comparingSteps(original: Problem, mutant: Problem): Problem {
  if (original.next === null || mutant.next === null) return mutant;
  const { span } = original.next;
  const elements = original.program.variables.map(({ id }): Expr => ({ kind: "variable", variable: id, span }));
  const stutters: Expr = { kind: "unchanged", body: { kind: "tuple", elements, span }, span };
  const moves: Expr = { kind: "builtin", operator: "~", arguments: [stutters], span };
  const agree: Expr = { kind: "builtin", operator: "<=>", arguments: [original.next, mutant.next], span };
  const comparesStuttering = readsEnabled(original);
  const expr: Expr = comparesStuttering ? agree : { kind: "or", items: [stutters, agree], span };
  const mutantSteps: Expr = comparesStuttering ? mutant.next : { kind: "and", items: [mutant.next, moves], span };
  const sameSteps: Check = { name: "SameSteps", expr, span, role: "required", about: "step" };
  const next: Expr = { kind: "or", items: [original.next, mutantSteps], span };
  const fairnessChecks = original.liveness.length === 0 ? [] : sameFairness(original, mutant);
  return {
    ...mutant,
    next,
    checks: [...mutant.checks, sameSteps, ...fairnessChecks],
    liveness: [],
    fairness: [],
    view: null,
  };
}
