// The terms that atoms compare. A scope is a quantifier prefix, and its operands are the expressions that are always
// defined under it (`integers/scopes.ts`). A row holds the values of the variables and of the binders.
import { noSpan as span } from "../../base/span.ts";
import { call, field, select } from "../../core/ir/build.ts";
import { expressionKey } from "../../core/ir/expression-key.ts";
import type { Expr, LocalId } from "../../core/ir/ir.ts";
import { applyFunction, isFunction, isInteger, type Value } from "../../core/value/index.ts";
import type { StateType } from "../../frontend/types/state-type.ts";
import type { Row, QuantifierScope } from "../integers/scopes.ts";
import type { Sort } from "./sorts.ts";
import type { SpecLanguage } from "./spec-language.ts";

/** An operand of a scope, a lookup that may be undefined, or a use of an operator of the spec. */
export interface Term {
  readonly expr: Expr;
  readonly type: StateType;
  readonly sort: Sort;
  /** Bit i is set if it depends on binder i. */
  readonly uses: number;
  /** The condition under which it is defined; null if it always is. */
  readonly guard: Expr | null;
  /** Returns its value in a row; undefined where it has none. */
  readonly at: (row: Row) => Value | undefined;
}

/** The terms of a scope, and the uses of the spec's operators that are Boolean. */
export interface Terms {
  readonly values: readonly Term[];
  readonly predicates: readonly Pick<Term, "expr" | "uses" | "at">[];
}

/** The maximum number of applications of one operator in one scope. */
const maxUses = 6;

/** Returns the terms of a scope. `rows` are a few of its instances in reachable states, from which the result types of
 *  the operators are inferred. */
export function termsOf(scope: Omit<QuantifierScope, "rows">, rows: readonly Row[], language: SpecLanguage): Terms {
  const { sorts, operators, compile } = language;
  const bound = new Map<LocalId, Sort>();
  for (const binder of scope.binders)
    if (binder.bound !== null) bound.set(binder.bound.variable.id, sorts.of(binder.bound.set, bound).part("element"));
  const operands = scope.operands
    .filter(({ isSum }) => isSum !== true)
    .map(({ expr, type, uses, at }) => ({
      expr,
      type,
      uses,
      at: cached(at),
      guard: null,
      sort: sorts.of(expr, bound),
    }));
  const values: Term[] = [...operands, ...operands.flatMap((f) => lookups(f, operands))];
  const predicates: Terms["predicates"][number][] = [];
  const args = operands.filter(({ expr, type }) => expr.kind === "local" || isCollection(type));
  for (const definition of rows.length === 0 ? [] : operators) {
    const lists = sorts.argumentsOf(definition).flatMap((wanted) => argumentLists(wanted, args));
    const distinct = new Map(lists.map((list) => [list.map(({ expr }) => expressionKey(expr)).join(), list]));
    for (const list of [...distinct.values()].slice(0, maxUses)) {
      const expr: Expr = { kind: "apply", definition: definition.id, arguments: list.map((a) => a.expr), span };
      const application = { expr, uses: list.reduce((uses, a) => uses | a.uses, 0), at: cached(compile(expr, scope)) };
      if (rows.every((row) => typeof application.at(row) === "boolean")) predicates.push(application);
      else if (rows.every((row) => isInteger(application.at(row) ?? false)))
        values.push({ ...application, type: [{ kind: "integers" }], guard: null, sort: sorts.of(expr, bound) });
    }
  }
  // the operands of a variant come last, and replace those of the whole type
  return { values: [...new Map(values.map((term) => [expressionKey(term.expr), term])).values()], predicates };
}

export const isCollection = ([only, other]: StateType): boolean =>
  other === undefined && (only?.kind === "set" || only?.kind === "sequence");

/** Returns all lists of distinct terms that have the wanted sorts. */
function argumentLists(wanted: readonly Sort[], terms: readonly Term[]): readonly (readonly Term[])[] {
  return wanted.reduce<readonly (readonly Term[])[]>(
    (lists, sort) =>
      lists.flatMap((list) =>
        terms.filter((t) => t.sort.root === sort.root && !list.includes(t)).map((t) => [...list, t]),
      ),
    [[]],
  );
}

/**
 * If `f` is a sequence or a partial function, returns `f[k]` and its fields for each term `k` of the key's sort. They
 * are guarded by `k \in DOMAIN f`.
 */
function lookups(f: Term, terms: readonly Term[]): readonly Term[] {
  const [only, other] = f.type;
  const isPartial = only?.kind === "sequence" || (only?.kind === "function" && only.isPartial === true);
  if (!isPartial || other !== undefined) return [];
  const type = only.kind === "sequence" ? only.element : only.range;
  const known = new Set(terms.map(({ expr }) => expressionKey(expr)));
  const keys = terms.filter(({ sort, expr }) => sort.root === f.sort.part("key") && expr.kind !== "builtin");
  const apply = (g: Value | undefined, key: Value | undefined): Value | undefined =>
    g !== undefined && key !== undefined && isFunction(g) ? applyFunction(g, key) : undefined;
  return keys.flatMap((key) => {
    const whole: Term = {
      expr: select(f.expr, key.expr),
      type,
      sort: f.sort.part("value"),
      uses: f.uses | key.uses,
      guard: call("\\in", key.expr, call("DOMAIN", f.expr)),
      at: cached((row) => apply(f.at(row), key.at(row))),
    };
    if (known.has(expressionKey(whole.expr))) return [];
    const [record] = type;
    if (type.length !== 1 || record.kind !== "record") return [whole];
    const fields = record.keys.map(
      (name, i): Term => ({
        ...whole,
        expr: field(whole.expr, name),
        type: record.fields[i],
        sort: whole.sort.part(`.${String(name)}`),
        at: cached((row) => apply(whole.at(row), name)),
      }),
    );
    return [whole, ...fields];
  });
}

/** Caches a term's value for the last row, since many atoms read it in the same row one after another. */
function cached(at: Term["at"]): Term["at"] {
  let last: Row | null = null;
  let value: Value | undefined;
  return (row) => {
    if (row !== last) {
      value = at(row);
      last = row;
    }
    return value;
  };
}
