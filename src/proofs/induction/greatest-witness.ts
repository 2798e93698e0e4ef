import { bind, call, field, junction, literal, local, select } from "../../core/ir/build.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Binding, Expr, LocalId, Program } from "../../core/ir/ir.ts";
import { localLimit } from "../../core/ir/shift-locals.ts";
import { substitute } from "../../core/ir/substitute.ts";
import { throughNames } from "../../core/ir/through-names.ts";
import { makeSet } from "../../core/value/index.ts";
import { isInfiniteValue } from "../../semantics/evaluator/evaluation-error.ts";
import { createEvaluator, EvaluationError, isUnlistable } from "../../semantics/evaluator/index.ts";
import { levelOf } from "../../frontend/lower/levels.ts";

/**
 * Rewrites `\E A \in SUBSET S : x = F(A)` so that it tests a single witness instead of all subsets. Returns any other
 * formula unchanged.
 *
 * F must be built by functions and records from additive sets, which is checked on the syntax. A set G is additive if
 * `G(A) = G({}) \union UNION {G({a}) : a \in A}`. Let W be the set of those `a` for which each set in F({a}) is a
 * subset of the same part of x. Any witness A is a subset of W, and F(A) <= F(W) <= x, so W is a witness if there is
 * one.
 *
 * The result applies F to every element, while the original stops at its first witness. So F(S) must be a constant
 * without an evaluation error. The result may still fail where x is another kind of value than F(A).
 */
export function withGreatestWitness(program: Program, e: Expr): Expr {
  if (e.kind !== "exists") return e;
  const { span } = e;
  const body = e.body.kind === "and" && e.body.items.length === 1 ? e.body.items[0] : e.body;
  if (body.kind !== "builtin" || body.operator !== "=") return e;
  const ids = e.bindings.map(({ variable }) => variable.id);
  // whether a part mentions none of the quantified subsets
  const isIndependent = (part: Argument): boolean => !ids.some((id) => freeLocals(part).has(id));
  const [x, image] = isIndependent(body.arguments[0]) ? body.arguments : body.arguments.toReversed();
  const bases = e.bindings.flatMap((binding) => baseOf(program, binding) ?? []);
  if (x.kind === "lambda" || image.kind === "lambda" || !isIndependent(x) || bases.length < ids.length) return e;
  const containment = containmentOf(image, x, isIndependent);
  if (containment === null || !bases.every(isIndependent)) return e;
  const fullSets = e.bindings.map((b, i): Binding => ({ ...b, set: { kind: "set", elements: [bases[i]], span } }));
  if (!isDefinedConstant(program, bind("map", fullSets, image))) return e;
  const firstFreeId = localLimit(program, [e]);
  // each `A \in SUBSET S` becomes `A \in {W}`
  const bindings = e.bindings.map(({ variable }, i): Binding => {
    const element = { id: (firstFreeId + i) as LocalId, name: "a", tuple: null }; // an unused id
    const singleton = new Map<LocalId, Expr>(
      ids.map((id) => [id, { kind: "set", elements: id === variable.id ? [local(element)] : [], span }]),
    );
    const binding = { variable: element, set: bases[i] };
    const witness: Expr = { kind: "filter", binding, body: substitute(containment, singleton), span };
    return { variable, set: { kind: "set", elements: [witness], span } };
  });
  return { ...e, bindings };
}

/** Whether `e` is a constant that evaluates without an error. A set that is too large to enumerate is accepted, because
 *  its encoding reports its own failures. */
function isDefinedConstant(program: Program, e: Expr): boolean {
  if (levelOf(program, e) > 0) return false;
  try {
    createEvaluator(program).constant(e);
    return true;
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    return isUnlistable(error.diagnostic) || isInfiniteValue(error.diagnostic);
  }
}

/** Returns S for a binding `A \in SUBSET S`, and null for any other binding. */
function baseOf(program: Program, { variable, set }: Binding): Expr | null {
  const named = throughNames(program, set);
  if (variable.tuple !== null || named.kind !== "builtin" || named.operator !== "SUBSET") return null;
  const [base] = named.arguments;
  return base.kind === "lambda" ? null : base;
}

type IsIndependent = (part: Argument) => boolean;

/** Returns a formula stating that each set in `image` is a subset of the corresponding part of `x`; null unless all
 *  those sets are additive. */
function containmentOf(image: Expr, x: Expr, isIndependent: IsIndependent): Expr | null {
  const { span } = image;
  if (isIndependent(image)) return literal(true);
  if (image.kind === "function") {
    const [{ variable, set }, ...others] = image.bindings;
    if (image.self !== null || others.length > 0 || !isIndependent(set)) return null;
    const body = containmentOf(image.body, select(x, local(variable)), isIndependent);
    if (body === null) return null;
    return junction("and", [
      call("=", call("DOMAIN", x), set),
      { kind: "forall", bindings: image.bindings, body, span },
    ]);
  }
  if (image.kind === "record") {
    const names = literal(makeSet(image.fields.map(({ name }) => name)));
    const parts = image.fields.flatMap(({ name, value }) => containmentOf(value, field(x, name), isIndependent) ?? []);
    return parts.length < image.fields.length ? null : junction("and", [call("=", call("DOMAIN", x), names), ...parts]);
  }
  return isAdditive(image, isIndependent) ? { ...call("\\subseteq", image, x), span } : null;
}

/** Whether the set distributes over unions of the quantified subsets, as far as its syntax shows. */
function isAdditive(set: Argument, isIndependent: IsIndependent): boolean {
  if (isIndependent(set) || set.kind === "local") return true;
  if (set.kind === "filter") return isIndependent(set.body) && isAdditive(set.binding.set, isIndependent);
  if (set.kind === "map")
    return set.bindings.length === 1 && isIndependent(set.body) && isAdditive(set.bindings[0].set, isIndependent);
  if (set.kind !== "builtin") return false;
  const [left, right] = set.arguments;
  if (set.operator === "\\union") return isAdditive(left, isIndependent) && isAdditive(right, isIndependent);
  return (
    (set.operator === "\\intersect" || set.operator === "\\") && isAdditive(left, isIndependent) && isIndependent(right)
  );
}
