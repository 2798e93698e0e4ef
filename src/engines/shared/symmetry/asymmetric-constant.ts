import { absurd } from "../../../base/invariant.ts";
import { noSpan } from "../../../base/span.ts";
import { Analysis } from "../../../semantics/evaluator/compile/analysis.ts";
import { typeOf } from "../../../semantics/evaluator/compile/static-type.ts";
import { buildsLazySet } from "../../../core/ir/builds-lazy-set.ts";
import { Asymmetry, EvaluationError, type Evaluator } from "../../../semantics/evaluator/index.ts";
import { children } from "../../../core/ir/children.ts";
import type { Argument, DefId, Expr, Problem } from "../../../core/ir/ir.ts";
import { equivariance } from "../../../core/ir/equivariance.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import { returnsPlainData } from "../../../core/outside/index.ts";
import { modelType } from "../../../core/value/construct.ts";
import { isFixedBy, type Permutation } from "./symmetry.ts";

/** The static analysis behind all symmetry reduction: returns the first part of the problem that is not invariant under
 *  `group`, or null. A search may skip permuted behaviours only if this returns null and no run-time guard fires (see
 *  `ir/equivariance.ts`). Constant expressions are compared by value where they have one, so `{a, b, c}` is invariant
 *  although it names values. A set that may be lazy is not, since the errors of a membership test depend on how it is
 *  written: `[a : {p}, b : Nat, c : {}]` is empty, but looks at `x.b` only if `x.a = p`. */
export function asymmetricConstant(
  problem: Problem,
  evaluator: Evaluator,
  group: readonly Permutation[],
): Asymmetry | null {
  // Whether a comparison is an error depends on the type of a model value.
  if (group.some((p) => [...p].some(([from, to]) => modelType(from) !== modelType(to))))
    return new Asymmetry("their type prefix", problem.symmetry?.span ?? noSpan);
  const { definitions } = problem.program;
  const analysis = new Analysis(problem.program);
  const cache = new Map<DefId, Asymmetry | null>();
  const visiting = new Set<DefId>();
  const isFixedAsWhole = (e: Expr): boolean => {
    if (!analysis.isConstant(e) || mayBeLazy(analysis, e)) return false;
    try {
      return isFixedBy(group, evaluator.constant(e));
    } catch (error) {
      if (error instanceof EvaluationError) return false;
      throw error;
    }
  };
  // `name` says in the message where a literal occurs
  const findIn = (e: Argument, name: string): Asymmetry | null => {
    if (e.kind === "literal") return isFixedBy(group, e.value) ? null : new Asymmetry(name, e.span);
    let found = e.kind === "apply" ? findInDefinition(e.definition) : null;
    if (e.kind === "builtin" && !allowsSymmetry(e))
      found = new Asymmetry(e.operator === "OutsideValue" ? name : e.operator, e.span);
    // an asymmetry inside a built-in module is reported at the spec's call
    if (found?.span.file.startsWith("<") === true) found = new Asymmetry(found.construct, e.span);
    for (const part of children(e)) found ??= findIn(part, name);
    return found === null || (e.kind !== "lambda" && isFixedAsWhole(e)) ? null : found;
  };
  const findInDefinition = (id: DefId): Asymmetry | null => {
    const cached = cache.get(id);
    if (cached !== undefined) return cached;
    if (visiting.has(id)) return null; // a recursion adds nothing
    visiting.add(id);
    const found = findIn(definitions[id].body, `'${definitions[id].name}'`);
    visiting.delete(id);
    if (!definitions[id].recursive) cache.set(id, found);
    return found;
  };
  for (const e of rootsOf(problem)) {
    const found = findIn(e, "the spec");
    if (found !== null) return found;
  }
  return null;
}

/** An enumeration of lazy sets counts too, since `UNION {S, T}` keeps them lazy. */
const mayBeLazy = (analysis: Analysis, e: Expr): boolean =>
  ["any", "set"].includes(typeOf(e, analysis)) && buildsLazySet(analysis.program, e);

const usesRegisters = reaches((e) => e.kind === "builtin" && equivariance[e.operator] === "register");

/**
 * Returns all expressions on which the verdict of a search depends. The type forces an entry for each field of
 * `Problem`.
 */
function rootsOf(problem: Problem): readonly Expr[] {
  const { program } = problem;
  const roots: { readonly [Field in keyof Problem]-?: readonly (Expr | null)[] } = {
    init: [problem.init],
    next: [problem.next],
    view: [problem.view?.expr ?? null],
    checks: problem.checks.map(({ expr }) => expr),
    liveness: problem.liveness.map(({ expr }) => expr),
    fairness: problem.liveness.length === 0 ? [] : problem.fairness, // safety does not depend on fairness
    postcondition: [problem.postcondition?.expr ?? null],
    program: program.assumptions.map(({ expr }) => expr).filter((e) => usesRegisters(program, e)),
    alias: [], // only formats a trace
    symmetry: [], // only proposes the group
    periodic: [],
    checkDeadlock: [],
  };
  return Object.values(roots)
    .flat()
    .filter((e) => e !== null);
}

/** False if the operator may single out a model value even when its operands contain none. */
function allowsSymmetry({ operator, arguments: [first] }: Extract<Expr, { kind: "builtin" }>): boolean {
  if (operator === "OutsideValue")
    return first.kind === "literal" && typeof first.value === "string" && returnsPlainData(first.value);
  const kind = equivariance[operator];
  switch (kind) {
    case "equivariant":
    case "guarded":
    case "register":
      return true;
    case "random":
      return false;
    default:
      return absurd(kind);
  }
}
