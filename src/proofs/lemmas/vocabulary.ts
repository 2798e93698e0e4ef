// The language of mined lemmas. A lemma is a clause of atoms under a prefix of universal quantifiers, called binders.
// In this file `uses` is a bit mask of the binders that something depends on, and a row holds the values of the
// variables followed by those of the binders.
import { bind, local } from "../../core/ir/build.ts";
import type { Binding, BoundVariable, Expr } from "../../core/ir/ir.ts";
import { substitute } from "../../core/ir/substitute.ts";
import { equalValues } from "../../core/value/index.ts";
import type { StateType } from "../../frontend/types/state-type.ts";
import { spend, ticks } from "../../runtime/index.ts";
import type { Glossary } from "../integers/glossary.ts";
import { type Binder, closure, elementsIn, type Row, type QuantifierScope, scopesOf } from "../integers/scopes.ts";
import { type Atom, atomsOf } from "./atoms.ts";
import { anyMessageScopes } from "./any-message-scopes.ts";
import type { Quorums, SpecLanguage } from "./spec-language.ts";

/** A quantifier prefix with the atoms that a lemma under it may use. */
export interface Vocabulary {
  readonly binders: readonly Binder[];
  readonly atoms: readonly Formula[];
  /** The number of binders that act as a literal, as `\A m \in votes[n]` acts as `m \in votes[n]`. */
  readonly memberships: number;
  /** A lemma uses at most one of the atoms at or after this index. */
  readonly exclusiveFrom: number;
  /** The index of the atom `n = p` for two binders over the same constant set; -1 if there is none. */
  readonly identity: number;
  /** Returns a bit vector over the atoms for each instance of the binders in a state. */
  readonly valuations: (state: Row) => readonly Int32Array[];
}

type Formula = Pick<Atom, "expr" | "negated" | "uses" | "cost">;

/** Some atoms, and a function that gives their truth values in a row. */
interface Group {
  readonly atoms: readonly Formula[];
  readonly truths: (row: Row) => readonly boolean[];
}

/** The maximum number of instances of a scope in one state. A lemma is also tested on the whole state, which covers the
 *  others. */
const maxRows = 400;
const maxAtoms = 400;
/** The number of rows on which an operator is evaluated to infer its result type. */
const trialRows = 24;
/** The amount that the quantifiers over a quorum add to the cost of a test. */
const quorumCost = 0.6;

/**
 * Returns the vocabularies, each with one prefix. Precondition: the `states`, a few reachable ones, have the types.
 */
export function vocabulariesOf(
  types: readonly StateType[],
  states: readonly Row[],
  language: SpecLanguage,
): readonly Vocabulary[] {
  const scopes = scopesOf(types, states, language.glossary, isOverParts);
  return [...(language.isAdvice ? anyMessageScopes(types, states, language.glossary) : []), ...scopes]
    .filter((scope) => membershipsOf(scope) <= (language.isBasic ? 0 : 1))
    .map((scope) => vocabularyOf(scope, language));
}

function vocabularyOf(scope: QuantifierScope, language: SpecLanguage): Vocabulary {
  const { binders } = scope;
  const memberships = membershipsOf(scope);
  const rows = spread(scope.rows, trialRows);
  const plain = atomsOf(scope, rows, language).slice(0, maxAtoms);
  const allowsQuorums = binders.length <= 2 && memberships === 0;
  const groups: readonly Group[] = [
    { atoms: plain, truths: (row) => plain.map(({ holds }) => holds(row)) },
    ...(allowsQuorums ? language.quorums.map((quorums) => quorumAtoms(scope, rows, quorums, language)) : []),
  ];
  const atoms = groups.flatMap((group) => group.atoms);
  const valuation = (row: Row): Int32Array => {
    spend(atoms.length * ticks.element);
    const bits = new Int32Array((atoms.length + 31) >> 5);
    let i = 0;
    for (const group of groups) for (const truth of group.truths(row)) bits[i >> 5] |= Number(truth) << i++;
    return bits;
  };
  const startsWithTwins = binders.length > 1 && binders[0].key === binders[1].key;
  return {
    binders,
    atoms,
    exclusiveFrom: language.isBasic ? plain.length : atoms.length,
    memberships,
    identity: startsWithTwins ? atoms.findIndex(({ expr, uses }) => uses === 0b11 && isIdentity(expr)) : -1,
    valuations: (state) => instancesIn(state, binders).map(valuation),
  };
}

/** Returns a row for each assignment to the binders in a state, or an evenly spaced selection if there are too many. */
function instancesIn(state: Row, binders: readonly Binder[]): readonly Row[] {
  let rows: readonly Row[] = [state];
  for (const { values } of binders) {
    const extended = rows.flatMap((row) => values(row).map((v) => [...row, v]));
    rows = spread(extended, maxRows);
  }
  return rows;
}

/** Counts the binders that range over a set which depends on an earlier binder, such as `\A m \in votes[n]`. */
const membershipsOf = ({ binders }: QuantifierScope): number =>
  binders.filter(
    ({ bound, uses, operands: [{ type, isKey }] }) =>
      bound !== null && uses !== 0 && isKey !== true && type[0].kind === "finite",
  ).length;

/** Returns at most `count` of the items, evenly spaced. */
export const spread = <T>(items: readonly T[], count: number): readonly T[] =>
  items.length <= count
    ? items
    : Array.from({ length: count }, (_, i) => items[Math.floor((i * items.length) / count)]);

/** Whether a third or fourth binder is allowed: it must range over a part of an earlier one, as an index ranges over
 *  the log of one of two nodes. If the first two binders range over the same set, the third depends on the first of
 *  them, and the fourth on the second. */
function isOverParts({ uses, bound }: Binder, outer: readonly Binder[]): boolean {
  const [first, second] = outer;
  if (bound === null || uses === 0) return false;
  if (first.key !== second.key) return outer.length === 2;
  if (outer.length === 2) return uses === 0b01;
  const usedByOuter = outer.reduce((mask, binder) => mask | binder.uses, 0);
  return usedByOuter === 0b01 && uses === 0b10;
}

/** The variables of `\E Q \in Quorum : \A n \in Q : test`, and the tests of the member `n`. */
interface MemberTests {
  readonly quorum: BoundVariable;
  readonly member: Binding;
  /** The bit of the member in `uses`. */
  readonly memberBit: number;
  readonly tests: readonly Atom[];
}

/** Extends the scope by a binder for the member of a quorum, and returns the atoms that mention it. */
function memberTests(
  scope: QuantifierScope,
  rows: readonly Row[],
  quorums: Quorums,
  language: SpecLanguage,
): MemberTests {
  const { glossary } = language;
  const { binders } = scope;
  const { elements } = quorums.members;
  const outer = binders.flatMap(({ bound }) => bound?.variable ?? []);
  const named = glossary.bound("q", outer);
  const quorum = { ...named, name: named.name.toUpperCase() };
  const member = { variable: glossary.bound("n", [...outer, named]), set: local(quorum) };
  const memberBit = 1 << binders.length;
  const slot = glossary.variables.length + binders.length;
  const type: StateType = [{ kind: "finite", values: quorums.members }];
  const operands = [
    { expr: local(member.variable), type, uses: memberBit, at: (row: Row) => row[slot], isKey: true as const },
  ];
  const binder: Binder = { key: "", bound: member, premises: [], operands, values: () => elements, uses: 0 };
  const variables = scope.operands.filter(({ expr }) => expr.kind === "variable").slice(0, glossary.variables.length);
  const innerBinders = [...binders, binder];
  const innerOperands = closure([...variables, ...innerBinders.flatMap((b) => b.operands)]);
  const innerRows = rows.map((row, i) => [...row, elements[i % elements.length]]);
  // Q is not a binder of the inner scope, but a variable that an atom binds must differ from it
  const bound: Glossary["bound"] = (after, within) => glossary.bound(after, [...within, named]);
  const innerLanguage = { ...language, glossary: { ...glossary, bound } };
  const isUseful = ({ uses, expr }: Atom): boolean =>
    (uses & memberBit) !== 0 && !isIdentity(expr) && (!language.isBasic || isBasic(expr, uses !== memberBit));
  const tests = atomsOf({ binders: innerBinders, operands: innerOperands }, innerRows, innerLanguage).filter(isUseful);
  return { quorum, member, memberBit, tests };
}

/** Returns the atoms `\E Q \in Quorum : \A n \in Q : test`, for each test of the member `n` and some negations. */
function quorumAtoms(scope: QuantifierScope, rows: readonly Row[], quorums: Quorums, language: SpecLanguage): Group {
  const { compile } = language;
  const { elements } = quorums.members;
  const { quorum, member, memberBit, tests } = memberTests(scope, rows, quorums, language);
  const signed = tests
    .flatMap((test, i) => [{ test, i, isNegated: false }, ...(test.isTwoSided ? [{ test, i, isNegated: true }] : [])])
    .slice(0, maxAtoms / 2);
  const isMember = ({ type: [t], expr }: QuantifierScope["operands"][number]): boolean =>
    expr.kind === "local" && t?.kind === "finite" && equalValues(t.values, quorums.members);
  const { owner } = quorums;
  // the sets of quorums: one, or one for each bound node if it depends on a node as `Quorums(config[i])` does
  const families = (owner === null ? [null] : scope.operands.filter(isMember)).map((node) => {
    const set =
      node === null || owner === null ? quorums.expr : substitute(quorums.expr, new Map([[owner, node.expr]]));
    return { set, uses: node?.uses ?? 0, at: compile(set, scope) };
  });
  const atoms = families.flatMap(({ set, uses }) =>
    signed.map(({ test, isNegated }): Formula => {
      const [body, opposite] = isNegated ? [test.negated, test.expr] : [test.expr, test.negated];
      return {
        expr: bind("exists", [{ variable: quorum, set }], bind("forall", [member], body)),
        negated: bind("forall", [{ variable: quorum, set }], bind("exists", [member], opposite)),
        uses: (uses | test.uses) & ~memberBit,
        cost: test.cost + quorumCost,
      };
    }),
  );
  const truths = (row: Row): readonly boolean[] => {
    if (families.length === 0) return [];
    spend(tests.length * elements.length * ticks.element);
    // for each test, the bit mask of the members that pass it
    const masks = new Int32Array(tests.length);
    for (const [n, v] of elements.entries()) {
      const extended = [...row, v];
      for (let i = 0; i < tests.length; i++) if (tests[i].holds(extended)) masks[i] |= 1 << n;
    }
    return families.flatMap(({ at }) => {
      const quorumMasks = elementsIn(at(row) ?? false).map((q) =>
        elementsIn(q).reduce((mask: number, v) => mask | (1 << elements.indexOf(v)), 0),
      );
      return signed.map(({ i, isNegated }) => quorumMasks.some((q) => (q & (isNegated ? masks[i] : ~masks[i])) === 0));
    });
  };
  return { atoms, truths };
}

/** Whether specs commonly require this atom of a quorum's members: that they have reached a number, have an entry, or
 *  have sent a message. `isRelative` is true if the atom also mentions another binder. */
function isBasic(e: Expr, isRelative: boolean): boolean {
  if (e.kind === "builtin") return e.operator === "<" && isRelative;
  return (
    e.kind === "exists" || (e.kind === "and" && e.items.some((one) => one.kind === "builtin" && one.operator === "="))
  );
}

/** Whether the atom compares two bound variables. Such an atom is useless as a claim about a whole quorum. */
const isIdentity = (e: Expr): boolean =>
  e.kind === "builtin" && e.operator === "=" && e.arguments.every(({ kind }) => kind === "local");
