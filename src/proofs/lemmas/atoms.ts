// The atomic formulas from which lemmas are mined. They are built for one scope, which is a quantifier prefix with the
// expressions that are defined under it (`integers/scopes.ts`). `uses` is always a bit mask of the prefix's binders
// that a formula mentions.
import { bind, call, junction, literal } from "../../core/ir/build.ts";
import { noSpan as span } from "../../base/span.ts";
import { expressionKey } from "../../core/ir/expression-key.ts";
import type { Expr } from "../../core/ir/ir.ts";
import { equalValues, isElement, isInteger, type Value } from "../../core/value/index.ts";
import { spend, ticks } from "../../runtime/index.ts";
import { finiteTests, type Test } from "../integers/literals.ts";
import {
  bindersOver,
  closure,
  elementsIn,
  isNumeric,
  type Operand,
  type Row,
  type QuantifierScope,
} from "../integers/scopes.ts";
import { isSubset } from "../integers/type-of.ts";
import type { Sort } from "./sorts.ts";
import type { SpecLanguage } from "./spec-language.ts";
import { isCollection, type Term, termsOf } from "./terms.ts";

/** A formula that a lemma may use as a literal. */
export interface Atom extends Test {
  /** 1 for a comparison; more for a formula that is harder to read, or more likely true by accident. */
  readonly cost: number;
  /**
   * Whether "all members of some quorum satisfy its negation" is a useful atom too. That holds for `<`, but not for
   * `=`.
   */
  readonly isTwoSided: boolean;
  /** Whether few proofs need it, so that the basic language omits it. */
  readonly isRare?: boolean;
}

/** If the spec uses more integer literals with a sort, it is not an enumeration, and is not compared with them. */
const maxConstants = 6;
/** The maximum number of patterns for the elements of one set. */
const maxPatterns = 24;
const maxTermsPerField = 3;

/** The amounts that each feature adds to the cost of an atom. */
const costs = { guard: 0.3, constant: 0.2, operator: 0.1, collection: 0.1, pattern: 0.8 };

/**
 * Returns the atoms over the terms of a scope. Two terms are compared only if they have the same sort. `rows` are a few
 * instances of the scope in reachable states.
 */
export function atomsOf(
  scope: Omit<QuantifierScope, "rows">,
  rows: readonly Row[],
  language: SpecLanguage,
): readonly Atom[] {
  const { values, predicates } = termsOf(scope, rows, language);
  const atoms = [
    ...finiteTests(scope, language.glossary).map((test) => ({
      ...test,
      cost: 1,
      isTwoSided: test.expr.kind !== "builtin" || test.expr.operator === "\\in",
    })),
    ...values.flatMap((a, i) => [...constantTests(a), ...values.slice(i + 1).flatMap((b) => comparisons(a, b))]),
    ...predicates.map(({ expr, uses, at }) => ({
      expr,
      negated: call("~", expr),
      uses,
      holds: (row: Row) => at(row) === true,
      cost: 1 + costs.operator,
      isTwoSided: true,
    })),
    ...(scope.binders.length > 3 ? [] : patternAtoms(scope, values, language)),
  ];
  const distinct = new Map<string, Atom>();
  for (const atom of atoms) if (!distinct.has(expressionKey(atom.expr))) distinct.set(expressionKey(atom.expr), atom);
  return [...distinct.values()].filter(({ isRare }) => isRare !== true || !language.isBasic);
}

/** The operator that negates each relation; null if there is none. */
const negations = { "=": "#", "<": "\\geq", "\\in": "\\notin", "\\subseteq": null } as const;

const meanings: Readonly<Record<keyof typeof negations, (x: Value, y: Value) => boolean>> = {
  "=": equalValues,
  "<": (x, y) => isInteger(x) && isInteger(y) && x < y,
  "\\in": (x, y) => typeof y === "object" && y.kind === "set" && isElement(x, y),
  "\\subseteq": (x, y) => elementsIn(x).every((v) => meanings["\\in"](v, y)),
};

/** One operand of a relation. It is defined only where its guard holds. */
type Side = Pick<Term, "expr" | "uses" | "guard" | "at">;

/** Returns the atom `a operator b`, conjoined with the guards of its operands. */
function relation(operator: keyof typeof negations, a: Side, b: Side, extraCost = 0): Atom {
  const guards = [a.guard, b.guard].filter((guard) => guard !== null);
  const expr = junction("and", [...guards, call(operator, a.expr, b.expr)]);
  const negation = guards.length > 0 ? null : negations[operator];
  const meaning = meanings[operator];
  const operators = [a, b].filter((side) => side.expr.kind === "apply").length;
  return {
    expr,
    negated: negation === null ? call("~", expr) : call(negation, a.expr, b.expr),
    uses: a.uses | b.uses,
    holds(row) {
      const [x, y] = [a.at(row), b.at(row)];
      return x !== undefined && y !== undefined && meaning(x, y);
    },
    cost: 1 + extraCost + costs.guard * guards.length + costs.operator * operators,
    isTwoSided: operator === "<" && guards.length === 0,
  };
}

const constantSide = (value: Value, expr: Expr = literal(value)): Side => ({
  expr,
  uses: 0,
  guard: null,
  at: () => value,
});

/** Returns the comparisons of a term with the constants of its sort. */
function constantTests(a: Term): readonly Atom[] {
  const [only] = a.type;
  if (only?.kind === "set" && a.type.length === 1) {
    const empty: Side = { expr: { kind: "set", elements: [], span }, uses: 0, guard: null, at: a.at };
    return [{ ...relation("=", a, empty, costs.constant), holds: (row) => isEmpty(a.at(row)) }];
  }
  const { constants, isOrdered } = a.sort.root;
  const isIndex = a.expr.kind === "local" && isNumeric(a.type);
  if (!isNumeric(a.type) || isIndex || constants.size > maxConstants) return [];
  return [...constants].map((c) => ({ ...relation("=", a, constantSide(c), costs.constant), isRare: isOrdered }));
}

const isEmpty = (set: Value | undefined): boolean => set !== undefined && elementsIn(set).length === 0;

/** Returns the memberships, equalities, orders and inclusions between two terms that their sorts allow. */
function comparisons(a: Term, b: Term): readonly Atom[] {
  const isSize = ({ expr }: Term): boolean => expr.kind === "builtin" && expr.operator === "Cardinality";
  if ((a.guard !== null && b.guard !== null) || (isSize(a) && isSize(b))) return [];
  const isMember = (x: Term, set: Term): boolean =>
    set.type.length === 1 && set.type[0].kind === "set" && set.sort.part("element") === x.sort.root;
  if (isMember(a, b)) return [relation("\\in", a, b)];
  if (isMember(b, a)) return [relation("\\in", b, a)];
  if (a.sort.root !== b.sort.root || a.type.length === 0 || b.type.length === 0) return [];
  if (isNumeric(a.type) && isNumeric(b.type))
    return [relation("=", a, b), ...(a.sort.root.isOrdered ? [relation("<", a, b), relation("<", b, a)] : [])];
  if (isCollection(a.type) && isCollection(b.type) && a.type[0].kind === b.type[0].kind) {
    const subsets = a.type[0].kind === "set" ? [[a, b] as const, [b, a] as const] : [];
    return [
      relation("=", a, b, costs.collection),
      ...subsets.map(([x, y]) => ({ ...relation("\\subseteq", x, y, 3 * costs.collection), isRare: true })),
    ];
  }
  // scalars without a guard are among the finite tests
  const isNew = a.guard !== null || b.guard !== null || a.type[0].kind === "record";
  return isNew && a.type[0].kind === b.type[0].kind ? [relation("=", a, b)] : [];
}

/**
 * Returns patterns for each set of records in the scope. A pattern says that some element has given values in some
 * fields, as in `\E m \in msgs : m.type = "ack" /\ m.from = n`.
 */
function patternAtoms(
  scope: Omit<QuantifierScope, "rows">,
  terms: readonly Term[],
  language: SpecLanguage,
): readonly Atom[] {
  const { glossary, sorts } = language;
  const messages = scope.binders.filter(({ operands: [{ type }] }) => type[0]?.kind === "record");
  // a third message would make the tables cubic
  if (language.isAdvice && messages.length > 1) return [];
  const scalars = terms.filter(({ guard, expr }) => guard === null && expr.kind !== "builtin" && expr.kind !== "apply");
  const sets = scope.operands.filter(({ type }) => type.length === 1 && type[0].kind === "set");
  return sets.flatMap((set) =>
    bindersOver(set, { ...scope, rows: [] }, glossary).flatMap(({ bound, premises, operands, values }) => {
      const [record] = operands[0].type;
      const whole = terms.find(({ expr }) => expressionKey(expr) === expressionKey(set.expr));
      if (bound === null || record.kind !== "record" || whole === undefined) return [];
      const element = new Map([[bound.variable.id, whole.sort.part("element")]]);
      const fields = closure(operands).filter(
        ({ expr }) => expr.kind === "select" && expr.function === operands[0].expr,
      );
      // each pattern has at most one equation for each field
      let patterns: (readonly Atom[])[] = [[]];
      const ordered: (readonly Atom[])[] = [];
      const byField = fields.map((field) => fieldEquations(field, sorts.of(field.expr, element), scalars));
      for (const [i, equations] of byField.entries()) {
        if (language.isAdvice && messages.length === 0)
          ordered.push(
            ...orderedPatterns(fields[i], sorts.of(fields[i].expr, element), scalars, byField.toSpliced(i, 1)),
          );
        patterns = patterns
          .flatMap((pattern) => [...equations.map((equation) => [...pattern, equation]), pattern])
          .slice(0, 4 * maxPatterns);
      }
      const useful = patterns.filter((pattern) => pattern.some(({ uses }) => uses !== 0));
      let last: { readonly row: Row; readonly extended: readonly Row[] } | undefined;
      return [...useful.slice(0, maxPatterns), ...ordered.slice(0, maxPatterns)].map((pattern): Atom => {
        const expr = bind("exists", [bound], junction("and", [...premises, ...pattern.map((test) => test.expr)]));
        const holds = (row: Row): boolean => {
          if (last?.row !== row) last = { row, extended: values(row).map((v) => [...row, v]) };
          if (language.isAdvice) spend(last.extended.length * ticks.element);
          return last.extended.some((inner) => pattern.every((test) => test.holds(inner)));
        };
        const uses = pattern.reduce((mask, test) => mask | test.uses, set.uses);
        return {
          expr,
          negated: call("~", expr),
          uses,
          holds,
          cost: 1 + costs.pattern,
          isTwoSided: ordered.includes(pattern),
        };
      });
    }),
  );
}

/** Returns the patterns that order one field, and have the best equation for each of the `others`. With them, a lemma can
 *  say that no member of a quorum has sent an older version. */
function orderedPatterns(
  field: Operand,
  sort: Sort,
  scalars: readonly Term[],
  others: readonly (readonly Atom[])[],
): readonly (readonly Atom[])[] {
  const equations = others.flatMap(([best]) => (best === undefined || best.uses === 0 ? [] : [best]));
  if (!isNumeric(field.type) || !sort.root.isOrdered || equations.length === 0) return [];
  const tags = others.find(([best]) => best?.uses === 0)?.map((tag) => [tag]) ?? [[]];
  const own: Side = { ...field, uses: 0, guard: null };
  return scalars
    .filter((term) => term.sort.root === sort.root && isNumeric(term.type))
    .flatMap((term) => [relation("<", own, term), relation("<", term, own)])
    .flatMap((order) => tags.map((tag) => [...tag, ...equations, order]));
}

/** Returns equations for a field in a pattern. A string field is compared with its values, any other with terms. */
function fieldEquations(field: Operand, sort: Sort, scalars: readonly Term[]): readonly Atom[] {
  const [type] = field.type;
  const fieldSide: Side = { ...field, uses: 0, guard: null };
  if (type?.kind === "finite" && type.values.elements.every((v) => typeof v === "string")) {
    const tags = type.values.elements.length > 1 ? type.values.elements : [];
    return tags.map((tag) => relation("=", fieldSide, constantSide(tag)));
  }
  const fits = ({ type: [other], sort: otherSort }: Term): boolean =>
    otherSort.root === sort.root ||
    (type?.kind === "finite" && other?.kind === "finite" && isSubset(other.values, type.values));
  // the latest binders first, since a smaller scope has the patterns of the others
  const matches = scalars.filter(fits).toSorted((x, y) => y.uses - x.uses);
  return matches.slice(0, maxTermsPerField).map((term) => relation("=", fieldSide, term));
}
