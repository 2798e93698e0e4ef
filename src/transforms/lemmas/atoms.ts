import { bind, call, junction, literal } from "../../core/ir/build.ts";
import { noSpan as span } from "../../base/span.ts";
import { expressionKey } from "../../core/ir/expression-key.ts";
import type { Expr } from "../../core/ir/ir.ts";
import { equalValues, isElement, isInteger, type Value } from "../../core/value/index.ts";
import { finiteTests, type Test } from "../integers/literals.ts";
import { bindersOver, closure, elementsIn, isNumeric, type Row, type Scope } from "../integers/scopes.ts";
import { isSubset } from "../integers/type-of.ts";
import type { SpecLanguage } from "./spec-language.ts";
import { isCollection, type Term, termsOf } from "./terms.ts";

/** A formula that a lemma may use as a literal. */
export interface Atom extends Test {
  /** 1 for a comparison; more for a formula that is harder to read, or more likely true by accident. */
  readonly cost: number;
  /** Whether its negation is as informative about a quorum as the atom itself. This holds for `<`, but not for `=`. */
  readonly isTwoSided: boolean;
  /** Whether few proofs need it, so that the basic language omits it. */
  readonly isRare?: boolean;
}

/** A sort with more literals is not an enumeration. */
const maxConstants = 6;
/** The maximum number of patterns for the elements of one set. */
const maxPatterns = 24;

const costs = { guard: 0.3, constant: 0.2, operator: 0.1, collection: 0.1, pattern: 0.8 };

/** Returns the atoms over the terms of a scope. Values are compared only within a sort. `rows`: see `termsOf`. */
export function atomsOf(scope: Omit<Scope, "rows">, rows: readonly Row[], language: SpecLanguage): readonly Atom[] {
  const { values, predicates } = termsOf(scope, rows, language);
  const atoms = [
    ...finiteTests(scope, language.glossary).map((test) => ({
      ...test,
      cost: 1,
      isTwoSided: test.expr.kind !== "builtin" || test.expr.operator === "\\in",
    })),
    ...values.flatMap((a, i) => [...testsOf(a), ...values.slice(i + 1).flatMap((b) => comparisons(a, b))]),
    ...predicates.map(({ expr, uses, at }) => ({
      expr,
      negated: call("~", expr),
      uses,
      holds: (row: Row) => at(row) === true,
      cost: 1 + costs.operator,
      isTwoSided: true,
    })),
    ...(scope.binders.length > 3 ? [] : patterns(scope, values, language)),
  ];
  const distinct = new Map<string, Atom>();
  for (const atom of atoms) if (!distinct.has(expressionKey(atom.expr))) distinct.set(expressionKey(atom.expr), atom);
  return [...distinct.values()].filter(({ isRare }) => isRare !== true || !language.isBasic);
}

const negations = { "=": "#", "<": "\\geq", "\\in": "\\notin", "\\subseteq": null } as const;

const meanings: Readonly<Record<keyof typeof negations, (x: Value, y: Value) => boolean>> = {
  "=": equalValues,
  "<": (x, y) => isInteger(x) && isInteger(y) && x < y,
  "\\in": (x, y) => typeof y === "object" && y.kind === "set" && isElement(x, y),
  "\\subseteq": (x, y) => elementsIn(x).every((v) => meanings["\\in"](v, y)),
};

type Side = Pick<Term, "expr" | "uses" | "guard" | "at">;

function relation(operator: keyof typeof negations, a: Side, b: Side, extraCost = 0): Atom {
  const guards = [a.guard, b.guard].filter((guard) => guard !== null);
  const expr = junction("and", [...guards, call(operator, a.expr, b.expr)]);
  const [negation, meaning] = [guards.length > 0 ? null : negations[operator], meanings[operator]];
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

const fixed = (value: Value, expr: Expr = literal(value)): Side => ({ expr, uses: 0, guard: null, at: () => value });

/** Returns the comparisons of a term with the constants of its sort. */
function testsOf(a: Term): readonly Atom[] {
  const [only] = a.type;
  if (only?.kind === "set" && a.type.length === 1) {
    const empty: Side = { expr: { kind: "set", elements: [], span }, uses: 0, guard: null, at: a.at };
    return [{ ...relation("=", a, empty, costs.constant), holds: (row) => isEmpty(a.at(row)) }];
  }
  const { constants, isOrdered } = a.sort.root;
  const isIndex = a.expr.kind === "local" && isNumeric(a.type);
  if (!isNumeric(a.type) || isIndex || constants.size > maxConstants) return [];
  return [...constants].map((c) => ({ ...relation("=", a, fixed(c), costs.constant), isRare: isOrdered }));
}

const isEmpty = (set: Value | undefined): boolean => set !== undefined && elementsIn(set).length === 0;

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

/** Returns `\E m \in msgs : m.type = "ack" /\ m.from = n` for each set of records, with terms for some of the fields. */
function patterns(scope: Omit<Scope, "rows">, terms: readonly Term[], language: SpecLanguage): readonly Atom[] {
  const { glossary, sorts } = language;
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
      let choices: (readonly Atom[])[] = [[]];
      for (const field of fields) {
        const [type] = field.type;
        const sort = sorts.of(field.expr, element);
        const isTag = type?.kind === "finite" && type.values.elements.every((v) => typeof v === "string");
        const fits = ({ type: [other], ...term }: Term): boolean =>
          term.sort.root === sort.root ||
          (type?.kind === "finite" && other?.kind === "finite" && isSubset(other.values, type.values));
        const own: Side = { ...field, uses: 0, guard: null };
        // the latest binders first, since a smaller scope has the patterns of the others
        const matches = scalars.filter(fits).toSorted((x, y) => y.uses - x.uses);
        const tags = isTag && type.values.elements.length > 1 ? type.values.elements.map((v) => fixed(v)) : [];
        const options = [...tags, ...(isTag ? [] : matches.slice(0, 3))].map((side) => relation("=", own, side));
        choices = choices
          .flatMap((chosen) => [...options.map((one) => [...chosen, one]), chosen])
          .slice(0, 4 * maxPatterns);
      }
      const useful = choices.filter((chosen) => chosen.some(({ uses }) => uses !== 0));
      return useful.slice(0, maxPatterns).map((chosen): Atom => {
        const expr = bind("exists", [bound], junction("and", [...premises, ...chosen.map((one) => one.expr)]));
        const holds = (row: Row): boolean =>
          values(row).some((v) => {
            const inner = [...row, v];
            return chosen.every((one) => one.holds(inner));
          });
        const uses = chosen.reduce((all, one) => all | one.uses, set.uses);
        return { expr, negated: call("~", expr), uses, holds, cost: 1 + costs.pattern, isTwoSided: false };
      });
    }),
  );
}
