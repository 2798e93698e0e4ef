// Neither evaluator enumerates Nat, so an invariant that quantifies over it would have no counterexample to show. Most
// such quantifiers are range-restricted, as in database queries: a premise confines the variable to a finite set.
import { bind, call, conditional, field, junction, literal, local } from "../../core/ir/build.ts";
import { hasEffect } from "../../core/ir/effects.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Binding, BoundVariable, Expr, LocalId, NamedExpr, Problem, Program } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { localLimit } from "../../core/ir/shift-locals.ts";
import { throughNames } from "../../core/ir/through-names.ts";
import { makeSet, type Value } from "../../core/value/index.ts";
import { factsIn } from "./implied-type.ts";

/** The formulas of an induction. */
export interface Formulas {
  readonly problem: Problem;
  readonly candidate: NamedExpr;
  readonly safety: readonly NamedExpr[];
}

interface Context {
  readonly program: Program;
  readonly fresh: () => BoundVariable;
  readonly margin: Expr | null;
}

/**
 * Returns equivalent formulas that enumerate fewer infinite sets, or the argument itself if no rule applies:
 * - `\A b \in Nat : <<b, v>> \in S => P` ranges over the first components of S;
 * - `\A i \in Nat : i <= n => P` ranges over `0..n`;
 * - likewise `\E` with such a conjunct;
 * - `{[type |-> "a", n |-> n] : n \in Nat}` is a set of records.
 *
 * Definitions keep their ids and names. Evaluation errors may differ, so the result serves only to find and to explain
 * violations, and never a proof. `margin` adds integers to each range, which changes no value: the cross-check tests
 * that.
 */
export function withFiniteRanges<T extends Formulas>(formulas: T, margin: Expr | null = null): T {
  const { problem, candidate, safety } = formulas;
  const { program } = problem;
  const roots = [candidate, ...safety].map(({ expr }) => expr);
  const partsOf = (e: Expr | null): readonly Argument[] =>
    e === null ? [] : [...reachable(e, (part) => evaluatedParts(part, program))];
  const used = new Set(roots.flatMap(partsOf));
  // there, \E may assign a variable
  const inActions = new Set([problem.init, problem.next].flatMap(partsOf));
  let nextId: number | undefined;
  const fresh = (): BoundVariable => {
    nextId ??= localLimit(program, [...roots, ...[problem.init, problem.next].filter((e) => e !== null)]);
    return { id: nextId++ as LocalId, name: "e", tuple: null }; // an unused id
  };
  const rewrite = (written: Expr): Expr => {
    if (!used.has(written)) return written;
    let hasChanged = false;
    const mapped = mapParts(written, (part) => {
      const changed = rewrite(part);
      hasChanged ||= changed !== part;
      return changed;
    });
    const e = hasChanged ? mapped : written;
    if (e.kind === "map") return asRecordSet(program, e.bindings, e.body) ?? e;
    return inActions.has(written) ? e : restricted({ program, fresh, margin }, e);
  };
  const definitions = program.definitions.map((d) => ({ ...d, body: rewrite(d.body) }));
  const named = [candidate, ...safety].map((p) => ({ ...p, expr: rewrite(p.expr) }));
  const isSame =
    definitions.every((d, i) => d.body === program.definitions[i].body) && named.every((p, i) => p.expr === roots[i]);
  if (isSame) return formulas;
  const rewritten = { ...problem, program: { ...program, definitions } };
  return { ...formulas, problem: rewritten, candidate: named[0], safety: named.slice(1) };
}

/** Returns the standard set of which `set` is a part, if it is written as Nat or Int, less some elements. */
function integersIn(program: Program, set: Argument): "Nat" | "Int" | null {
  const e = set.kind === "lambda" ? set : throughNames(program, set);
  if (e.kind === "filter") return integersIn(program, e.binding.set);
  if (e.kind !== "builtin") return null;
  if (e.operator === "\\") return integersIn(program, e.arguments[0]);
  return e.operator === "Nat" || e.operator === "Int" ? e.operator : null;
}

const mentions = (e: Argument, bindings: readonly Binding[]): boolean =>
  bindings.some(({ variable }) => freeLocals(e).has(variable.id));

const isUse = (e: Argument, { variable }: Binding): boolean => e.kind === "local" && e.id === variable.id;

/** Precondition, checked here: each bound variable is one whole field, and occurs in no other. */
function asRecordSet(program: Program, bindings: readonly Binding[], body: Expr): Expr | null {
  if (bindings.every(({ set }) => integersIn(program, set) === null) || hasEffect(program, body)) return null;
  const [record] = factsIn(program, body);
  if (record?.kind !== "record" || bindings.some(({ variable }) => variable.tuple !== null)) return null;
  const isOneField = (binding: Binding): boolean => {
    const uses = record.fields.filter(({ value }) => mentions(value, [binding]));
    return uses.length === 1 && isUse(uses[0].value, binding);
  };
  if (!bindings.every(isOneField)) return null;
  const { span } = body;
  const setOf = (e: Expr): Expr => bindings.find((b) => isUse(e, b))?.set ?? { kind: "set", elements: [e], span };
  return { kind: "record-set", fields: record.fields.map((f) => ({ ...f, value: setOf(f.value) })), span };
}

/** Moves the variables of a quantifier that range over integers innermost, each with its finite range. */
function restricted(cx: Context, e: Expr): Expr {
  if (e.kind !== "forall" && e.kind !== "exists") return e;
  const { program, margin } = cx;
  const { kind, span } = e;
  if (e.bindings.every(({ set }) => integersIn(program, set) === null) || hasEffect(program, e)) return e;
  const bindings = [...e.bindings];
  let { body } = e;
  for (; body.kind === kind; body = body.body) bindings.push(...body.bindings);
  const open = bindings.filter(({ set }) => integersIn(program, set) !== null);
  if (bindings.some(({ set }) => mentions(set, open))) return e;
  const guards = kind === "exists" ? factsIn(program, body) : premisesOf(program, body);
  const ordered = bindings.filter((binding) => !open.includes(binding));
  for (const [i, binding] of open.entries()) {
    const range = rangeOf(cx, binding, guards, open.slice(i));
    if (range === null) return e;
    const wider = margin === null ? range : call("\\union", range, margin);
    ordered.push({ ...binding, set: filter(cx, wider, (x) => call("\\in", x, binding.set)) });
  }
  return ordered.reduceRight((inner, binding): Expr => ({ kind, bindings: [binding], body: inner, span }), body);
}

/** Returns formulas that are all true where `e` is false. */
function premisesOf(program: Program, e: Argument): readonly Expr[] {
  const [only, other] = e.kind === "lambda" ? [] : factsIn(program, e);
  if (other !== undefined || only?.kind !== "builtin" || !["=>", "~"].includes(only.operator)) return [];
  const [premise, ...conclusion] = only.arguments;
  if (premise.kind === "lambda") return [];
  return [...factsIn(program, premise), ...conclusion.flatMap((rest) => premisesOf(program, rest))];
}

/** Returns a set with each value of the variable that satisfies the guards. It mentions none of the `unbound`. */
function rangeOf(cx: Context, binding: Binding, guards: readonly Expr[], unbound: readonly Binding[]): Expr | null {
  for (const [i, guard] of guards.entries()) {
    const range = rangeByGuard(cx, binding, guard);
    if (range === null || mentions(range, unbound)) continue;
    // the range may be undefined where an earlier guard is false
    const earlier = guards.slice(0, i).filter((other) => !mentions(other, unbound));
    return earlier.length === 0 ? range : conditional(junction("and", earlier), range, literal(makeSet([])));
  }
  return null;
}

function rangeByGuard(cx: Context, binding: Binding, guard: Expr): Expr | null {
  if (guard.kind !== "builtin" || guard.arguments.length !== 2) return null;
  const { operator } = guard;
  const [left, right] = operator === ">" || operator === "\\geq" ? guard.arguments.toReversed() : guard.arguments;
  if (right.kind === "lambda") return null;
  if (["<", "\\leq", ">", "\\geq"].includes(operator))
    return isUse(left, binding) && integersIn(cx.program, binding.set) === "Nat" ? call("..", literal(0), right) : null;
  if (operator !== "\\in" || integersIn(cx.program, right) !== null) return null;
  if (isUse(left, binding)) return right;
  const key = componentsOf(left).find(({ value }) => isUse(value, binding))?.name;
  if (key === undefined) return null;
  const variable = cx.fresh();
  const set = filter(cx, right, (x) => call("\\in", literal(key), call("DOMAIN", x)));
  return bind("map", [{ variable, set }], field(local(variable), key));
}

function componentsOf(e: Argument): readonly { readonly name: Value; readonly value: Expr }[] {
  if (e.kind === "tuple") return e.elements.map((value, i) => ({ name: i + 1, value }));
  return e.kind === "record" ? e.fields : [];
}

function filter({ fresh }: Context, set: Expr, test: (element: Expr) => Expr): Expr {
  const variable = fresh();
  return { kind: "filter", binding: { variable, set }, body: test(local(variable)), span: set.span };
}
