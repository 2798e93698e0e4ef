import type { Argument, Check, DefId, Definition, Expr, Problem } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { localLimit, shiftLocals } from "../../core/ir/shift-locals.ts";
import { isAssertion, keyOf, mutableParts, replacementsOf } from "./operators.ts";

/** Returns the problem with the mutation `key` in Next and fairness; null if they do not contain its place. Each
 *  definition on the way to that place is copied, so Init, the properties and the constraints keep their meaning. */
export function applyMutation(problem: Problem, key: string): Problem | null {
  const { program, next, fairness } = problem;
  if (next === null) return null;
  const replacement = (e: Argument, parent: Argument | null): Expr | undefined =>
    e.kind === "lambda" ? undefined : replacementsOf(e, parent).find((one) => keyOf(one) === key)?.result;
  const parts = (e: Argument): readonly Argument[] => mutableParts(e, program);
  const contains = reaches((e) => parts(e).some((part) => replacement(part, e) !== undefined), parts);
  const isAffected = (e: Expr): boolean => replacement(e, null) !== undefined || contains(program, e);
  if (![next, ...fairness].some(isAffected)) return null;

  const offset = localLimit(
    program,
    program.assumptions.map(({ expr }) => expr),
  );
  const definitions: Definition[] = [...program.definitions];
  const copies = new Map<DefId, DefId>();
  const copyOf = (original: Definition): DefId => {
    const known = copies.get(original.id);
    if (known !== undefined) return known;
    const id = (definitions.push(original) - 1) as DefId; // ids are indices
    copies.set(original.id, id);
    const { parameters, body } = original;
    definitions[id] = { ...original, id, ...shiftLocals({ parameters, body: mutated(body, null) }, offset) };
    return id;
  };
  const mutated = (original: Expr, parent: Expr | null): Expr => {
    if (isAssertion(original)) return original;
    const e = mapParts(replacement(original, parent) ?? original, (part) => mutated(part, original));
    if (e.kind !== "apply") return e;
    const definition = program.definitions[e.definition];
    return isAffected(definition.body) ? { ...e, definition: copyOf(definition) } : e;
  };
  const root = (e: Expr): Expr => (isAffected(e) ? shiftLocals(mutated(e, null), offset) : e);
  const behaviour = { next: root(next), fairness: fairness.map(root) };
  return { ...problem, ...behaviour, program: { ...program, definitions } };
}

/** Returns a problem that has no error only if both relations allow the same steps from every reachable state. */
export function comparingSteps(original: Problem, mutant: Problem): Problem {
  if (original.next === null || mutant.next === null) return mutant;
  const both = [original.next, mutant.next];
  const { span } = original.next;
  const expr: Expr = { kind: "builtin", operator: "<=>", arguments: both, span };
  const same: Check = { name: "SameSteps", expr, span, role: "required", about: "step" };
  const next: Expr = { kind: "or", items: both, span };
  return { ...mutant, next, checks: [...mutant.checks, same], liveness: [], fairness: [], view: null };
}
