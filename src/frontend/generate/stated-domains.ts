import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Expr, Problem, Program, VariableId } from "../../core/ir/ir.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import { sameExpression } from "../../core/ir/same-expression.ts";
import { throughNames } from "../../core/ir/through-names.ts";
import { call, local, select } from "../../core/ir/build.ts";
import { isGenerator } from "./generator.ts";
import { isTotalSet } from "./is-total-set.ts";

/**
 * Returns the constant sets that conjuncts of Init state as the domains of a variable f, outermost first: S for
 * `DOMAIN f = S`, then T for `\A x \in S : DOMAIN f[x] = T`, and so on. Every initial state has these domains.
 *
 * It reads no further than the first other use of f, whose evaluation might fail for a function with another domain.
 */
export function statedDomains(
  { program, init }: Problem,
  f: Expr & { readonly variable: VariableId },
): readonly Expr[] {
  const domains: Expr[] = [];
  const uses = (init === null ? [] : conjunctsOf(program, init)).filter((e) =>
    mentionedVariables(program, e).has(f.variable),
  );
  const generator = uses.length === 0 ? null : equalTo(f, uses[0]);
  if (generator === null || !isGenerator(generator, program)) return [];
  for (const conjunct of uses.slice(1)) {
    const domain = domainIn(conjunct, f, domains);
    // `Gen` evaluates a domain before the conjuncts and quantifiers that guard it in Init
    if (domain === null || !isTotalSet(program, domain)) break;
    domains.push(domain);
  }
  return domains;
}

function conjunctsOf(program: Program, written: Expr): readonly Expr[] {
  const e = throughNames(program, written);
  return e.kind === "and" ? e.items.flatMap((item) => conjunctsOf(program, item)) : [e];
}

/** Returns the domain that `e` gives to every function that is nested in `f` below its `outer` domains. */
function domainIn(e: Expr, f: Expr, outer: readonly Expr[]): Expr | null {
  if (outer.length === 0) return equalTo(call("DOMAIN", f), e);
  if (e.kind !== "forall") return null;
  const [{ variable, set }, ...bindings] = e.bindings;
  if (set === null || ![outer[0], call("DOMAIN", f)].some((whole) => isSame(set, whole))) return null;
  return domainIn(bindings.length === 0 ? e.body : { ...e, bindings }, select(f, local(variable)), outer.slice(1));
}

/** Returns the other side, if `e` is an equation with this side. */
function equalTo(side: Expr, e: Expr): Expr | null {
  if (e.kind !== "builtin" || e.operator !== "=") return null;
  const [left, right] = e.arguments.filter((operand) => operand.kind !== "lambda");
  if (isSame(left, side)) return right;
  return isSame(right, side) ? left : null;
}

/** Compares two expressions in one scope. */
const isSame = (a: Expr, b: Expr): boolean =>
  sameExpression(a, b, new Map([...freeLocals(a).keys()].map((id) => [id, id])));
