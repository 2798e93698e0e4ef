import { bind, call, field, junction, literal, local, select } from "../../core/ir/build.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Binding, Expr, LocalId, Program } from "../../core/ir/ir.ts";
import { localLimit } from "../../core/ir/shift-locals.ts";
import { substitute } from "../../core/ir/substitute.ts";
import { throughNames } from "../../core/ir/through-names.ts";
import { makeSet } from "../../core/value/index.ts";
import { isInfiniteValue } from "../../eval/explicit/evaluation-error.ts";
import { createEvaluator, EvaluationError, isUnlistable } from "../../eval/explicit/index.ts";
import { levelOf } from "../../frontend/lower/levels.ts";

/** Returns an equivalent of `\E A \in SUBSET S : x = F(A)` that enumerates no subsets, and any other formula unchanged.
 *
 *  Precondition, checked on the syntax: F is built by functions and records from sets that are additive, so that
 *  `G(A) = G({}) \union UNION {G({a}) : a \in A}`. Let W be the set of those `a` for which each set in F({a}) is a subset of
 *  the same part of x. Any witness A is a subset of W, and F(A) <= F(W) <= x, so W is a witness if there is one.
 *
 *  The result applies F to every element, while the formula stops at its first witness. So F(S) must be a constant
 *  without an evaluation error. The result may still fail where x is another kind of value than F(A). */
export function withGreatestWitness(program: Program, e: Expr): Expr {
  if (e.kind !== "exists") return e;
  const { span } = e;
  const body = e.body.kind === "and" && e.body.items.length === 1 ? e.body.items[0] : e.body;
  if (body.kind !== "builtin" || body.operator !== "=") return e;
  const ids = e.bindings.map(({ variable }) => variable.id);
  const isFree = (part: Argument): boolean => !ids.some((id) => freeLocals(part).has(id));
  const [x, made] = isFree(body.arguments[0]) ? body.arguments : body.arguments.toReversed();
  const bases = e.bindings.flatMap((binding) => baseOf(program, binding) ?? []);
  if (x.kind === "lambda" || made.kind === "lambda" || !isFree(x) || bases.length < ids.length) return e;
  const isBelow = below(made, x, isFree);
  if (isBelow === null || !bases.every(isFree)) return e;
  const whole = e.bindings.map((b, i): Binding => ({ ...b, set: { kind: "set", elements: [bases[i]], span } }));
  if (!isDefinedConstant(program, bind("map", whole, made))) return e;
  const first = localLimit(program, [e]);
  const bindings = e.bindings.map(({ variable }, i): Binding => {
    const element = { id: (first + i) as LocalId, name: "a", tuple: null }; // a number that no local has
    const only = new Map<LocalId, Expr>(
      ids.map((id) => [id, { kind: "set", elements: id === variable.id ? [local(element)] : [], span }]),
    );
    const binding = { variable: element, set: bases[i] };
    const witness: Expr = { kind: "filter", binding, body: substitute(isBelow, only), span };
    return { variable, set: { kind: "set", elements: [witness], span } };
  });
  return { ...e, bindings };
}

/** A set that is too large to enumerate is not an error here: the encoding that takes it reports its own failures. */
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

/** S, for a binding `A \in SUBSET S`. */
function baseOf(program: Program, { variable, set }: Binding): Expr | null {
  const named = throughNames(program, set);
  if (variable.tuple !== null || named.kind !== "builtin" || named.operator !== "SUBSET") return null;
  const [base] = named.arguments;
  return base.kind === "lambda" ? null : base;
}

type IsFree = (part: Argument) => boolean;

/** Returns the formula that each set in `made` is a subset of the same part of `x`; null unless all are additive. */
function below(made: Expr, x: Expr, isFree: IsFree): Expr | null {
  const { span } = made;
  if (isFree(made)) return literal(true);
  if (made.kind === "function") {
    const [{ variable, set }, ...others] = made.bindings;
    if (made.self !== null || others.length > 0 || !isFree(set)) return null;
    const body = below(made.body, select(x, local(variable)), isFree);
    if (body === null) return null;
    return junction("and", [
      call("=", call("DOMAIN", x), set),
      { kind: "forall", bindings: made.bindings, body, span },
    ]);
  }
  if (made.kind === "record") {
    const names = literal(makeSet(made.fields.map(({ name }) => name)));
    const parts = made.fields.flatMap(({ name, value }) => below(value, field(x, name), isFree) ?? []);
    return parts.length < made.fields.length ? null : junction("and", [call("=", call("DOMAIN", x), names), ...parts]);
  }
  return isAdditive(made, isFree) ? { ...call("\\subseteq", made, x), span } : null;
}

function isAdditive(set: Argument, isFree: IsFree): boolean {
  if (isFree(set) || set.kind === "local") return true;
  if (set.kind === "filter") return isFree(set.body) && isAdditive(set.binding.set, isFree);
  if (set.kind === "map")
    return set.bindings.length === 1 && isFree(set.body) && isAdditive(set.bindings[0].set, isFree);
  if (set.kind !== "builtin") return false;
  const [left, right] = set.arguments;
  if (set.operator === "\\union") return isAdditive(left, isFree) && isAdditive(right, isFree);
  return (set.operator === "\\intersect" || set.operator === "\\") && isAdditive(left, isFree) && isFree(right);
}
