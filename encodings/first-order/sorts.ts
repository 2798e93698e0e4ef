// The vocabulary of one first-order query: its sorts, functions and axioms, as SMT-LIB. The encoder declares symbols
// here as it meets them, and the query is `lines`, then `axioms`, then the encoded formula.
//
// Symbols are numbered: `set_0` is a parameter set, `Q0` a sort of quorums, `E0` an enumeration, `f1` an uninterpreted
// function, `d0` a named term, and `x1` the outermost bound variable.
import type { DefId } from "../../src/core/ir/ir.ts";
import type { Value } from "../../src/core/value/index.ts";
import { Auxiliaries, type Template } from "./auxiliaries.ts";
import { commonOffset, freeVariables } from "./bound-variables.ts";
import { haveCommonMembers } from "./free-sets.ts";
import { filtered } from "./sets.ts";
import { all, any, call, type Formula, no, yes } from "./formula.ts";
import {
  type Declare,
  foreignMember,
  isSet,
  type Lifted,
  type LiftedElement,
  type LiftedSet,
  notEncodable,
  NotLifted,
  same,
  setOf,
  type Single,
  termOf,
  test,
  within,
} from "./lifted.ts";

/** Returns whether the solver finds these lines of SMT-LIB unsatisfiable. */
export type Refuted = (lines: readonly string[]) => Promise<boolean>;

/** Subsets of a parameter set that the spec chooses by their cardinality, or that the configuration lists. */
export type Quorums =
  /** `condition` relates the size `q` of a quorum to the size `n` of the whole set. */
  | { readonly kind: "counted"; readonly condition: Formula }
  | { readonly kind: "listed"; readonly definition: DefId; readonly name: string; readonly sets: readonly Value[] };

/** `shared` names the terms that have more characters than this. */
const maxUnnamed = 200;

/** Declares the sorts and functions of one query as the encoding needs them. */
export class Vocabulary {
  readonly #lines: string[] = [];
  readonly #sets = new Map<string, LiftedSet>();
  readonly #quorums = new Map<string, { readonly sort: string; readonly of: string; readonly quorums: Quorums }>();
  /** The named elements of each sort. A sort that is not open has no others. */
  readonly #elements = new Map<string, { readonly named: Set<string>; readonly isOpen: boolean }>();
  readonly #enumerations = new Map<string, string>();
  readonly #setIds: DefId[] = [];
  #functionCount = 0;
  /** The enclosing bound variables x1, x2, ... */
  readonly #bound: { readonly sort: string }[] = [];
  /** Counts the calls of `enclosing`, whose results mention all bound variables. */
  #enclosingCalls = 0;
  readonly #definitions = new Map<string, string>();
  readonly auxiliaries = new Auxiliaries(this, (axiom) => {
    const line = `(assert ${axiom})`;
    if (!this.#lines.includes(line)) this.#lines.push(line);
  });
  /** Whether the subsets that are being chosen may be assumed finite. `take` sets this while it assigns a variable. */
  choosesFiniteSets = false;
  /** Whether integers and sequences are unbounded. All constants then have their configured values. */
  readonly hasArithmetic: boolean;

  constructor(hasArithmetic = false) {
    this.hasArithmetic = hasArithmetic;
  }

  /** Returns an enumeration sort with `size` constants, the same for the same key. */
  enumeration(key: string, size: number): { readonly sort: string; readonly constants: readonly Formula[] } {
    const sort = this.#enumerations.get(key) ?? `E${this.#enumerations.size}`;
    const constants = Array.from({ length: size }, (_, i) => `${sort}_${i}`);
    if (!this.#enumerations.has(key))
      this.#lines.push(`(declare-datatype ${sort} (${constants.map((c) => `(${c})`).join(" ")}))`);
    this.#enumerations.set(key, sort);
    return { sort, constants };
  }

  /** Returns the formula that some value of the sort satisfies `holds`. */
  exists(sort: string, holds: (term: Formula) => Formula): Formula {
    // named by its depth, so that a formula that a step leaves unchanged has the same text after it
    const name = `x${this.#bound.push({ sort })}`;
    try {
      const body = holds(name);
      if (body === yes || body === no) return body;
      const offset = sort === "Int" ? commonOffset(body, name) : null;
      const shifted = offset === null ? body : `(let ((${name} (- ${name} ${offset}))) ${body})`;
      return `(exists ((${name} ${sort})) ${shifted})`;
    } finally {
      this.#bound.pop();
    }
  }

  /** Encodes a formula or term once, for a variable of the sort. The result instantiates that text by a `let`, so its
   *  instances for equal terms are equal. It is valid until the innermost quantifier ends. */
  template(sort: string, encode: Template): Template {
    const name = `x${this.#bound.push({ sort })}`;
    try {
      const body = encode(name);
      return (term) => (body === yes || body === no || term === name ? body : `(let ((${name} ${term})) ${body})`);
    } finally {
      this.#bound.pop();
    }
  }

  /** Sorts are numbered: Z3's search depends on its symbols, and must not depend on what the spec calls a set. */
  #sortOf(id: DefId): string {
    if (!this.#setIds.includes(id)) this.#setIds.push(id);
    return `set_${this.#setIds.indexOf(id)}`;
  }

  /** Returns an uninterpreted sort without other uses. */
  indexSort(): string {
    const line = "(declare-sort Index 0)";
    if (!this.#lines.includes(line)) this.#lines.push(line);
    return "Index";
  }

  /** Returns the enclosing bound variables that the formula depends on, and their sorts. */
  parametersOf(formula: Formula): { readonly args: readonly Formula[]; readonly sorts: readonly string[] } {
    const args = freeVariables(formula);
    return { args, sorts: args.map((name) => this.#bound[Number(name.slice(1)) - 1].sort) };
  }

  /** The number of enclosing bound variables. */
  get depth(): number {
    return this.#bound.length;
  }

  /** Returns all enclosing bound variables, and their sorts. */
  enclosing(): { readonly args: readonly Formula[]; readonly sorts: readonly string[] } {
    this.#enclosingCalls++;
    return { args: this.#bound.map((_, i) => `x${i + 1}`), sorts: this.#bound.map(({ sort }) => sort) };
  }

  /** Returns the result of `make`, and a function that recalls it. A result that uses `enclosing` is forgotten when the
   *  innermost quantifier ends, because it mentions variables that its expression does not. */
  cached<T>(make: () => T): { readonly value: T; recall(): T | undefined } {
    const before = this.#enclosingCalls;
    const value = make();
    const binder = before === this.#enclosingCalls ? undefined : this.#bound.at(-1);
    const recall = (): T | undefined => {
      if (binder === undefined) return value;
      if (!this.#bound.includes(binder)) return undefined;
      this.#enclosingCalls++;
      return value;
    };
    return { value, recall };
  }

  /** Returns the term, or a name for it if it is long. Z3 shares the uses of a name. */
  shared(term: Formula, sort: string): Formula {
    if (term.length <= maxUnnamed) return term;
    const { args, sorts } = this.parametersOf(term);
    const definition = `(${args.map((name, i) => `(${name} ${sorts[i]})`).join(" ")}) ${sort} ${term}`;
    const name = this.#definitions.get(definition) ?? `d${this.#definitions.size}`;
    if (!this.#definitions.has(definition)) this.#lines.push(`(define-fun ${name} ${definition})`);
    this.#definitions.set(definition, name);
    return call(name, args);
  }

  /** The options for Z3, followed by the declarations. */
  get lines(): readonly string[] {
    if (!this.hasArithmetic) return this.#lines;
    const hasFunctions = this.#lines.some((line) => /^\(declare-fun \w+ \(\w/.test(line));
    return [
      // the fields of a record are bound one by one, and only all of them together have a trigger
      "(set-option :smt.pull_nested_quantifiers true)",
      // Z3's default tactic decides pure arithmetic, but otherwise spends the budget on contextual simplification
      `(set-option :combined_solver.ignore_solver1 ${hasFunctions})`,
      ...this.#lines,
    ];
  }

  /** Names of the quorums that the configuration lists. */
  get listed(): readonly string[] {
    return [...this.#quorums.values()].flatMap(({ quorums }) => (quorums.kind === "listed" ? [quorums.name] : []));
  }

  /** The named elements of the open sets. The query assumes that they exist, and are distinct. */
  get namedElements(): readonly string[] {
    return [...this.#elements.values()].flatMap(({ named, isOpen }) => (isOpen ? [...named] : []));
  }

  /** Returns the axioms that named elements are distinct, and that quorums intersect where they do at every size.
   *  Throws NotLifted if the set of quorums may be empty, since a sort never is, or if a superset of a quorum may not
   *  be a quorum. */
  async axioms(refuted: Refuted): Promise<readonly string[]> {
    const found = [...this.#elements].flatMap(([sort, { named, isOpen }]) => {
      const terms = [...named].map(termOfElement);
      const isMember = any(terms.map((t) => `(= x ${t})`));
      return [
        ...(terms.length < 2 ? [] : [`(assert (distinct ${terms.join(" ")}))`]),
        ...(isOpen ? [] : [`(assert (forall ((x ${sort})) ${isMember}))`]),
      ];
    });
    const list = [...this.#quorums.values()];
    for (const [i, a] of list.entries()) {
      if (!(await isUpwardClosed(a.quorums, refuted)))
        throw new NotLifted("the quorums may not be a non-empty family closed under supersets");
      for (const b of list.slice(i)) {
        if (a.of !== b.of || !(await alwaysIntersect(a.quorums, b.quorums, refuted))) continue;
        const both = all([call(`${a.sort}_has`, ["a", "x"]), call(`${b.sort}_has`, ["b", "x"])]);
        found.push(`(assert (forall ((a ${a.sort}) (b ${b.sort})) (exists ((x ${a.of})) ${both})))`);
      }
    }
    return found;
  }

  readonly declare: Declare = (parameters, result) => {
    const name = `f${++this.#functionCount}`;
    this.#lines.push(`(declare-fun ${name} (${parameters.join(" ")}) ${result})`);
    return (args) => call(name, args);
  };

  /** Returns a parameter set of model values or strings. It has at least `minSize` elements, or exactly those in
   *  `only`. */
  sized(id: DefId, only: readonly string[] | null = null, isString = false, minSize = 1): LiftedSet {
    const sort = this.#sortOf(id);
    const known = this.#sets.get(sort);
    if (known !== undefined) return known;
    const set = this.#declareSort(sort, () => null, null, isString);
    this.#sets.set(sort, set);
    this.#elements.set(sort, { named: new Set(), isOpen: only === null });
    only?.forEach((element) => this.named(id, element));
    if (minSize > 1) {
      const witnesses = Array.from({ length: minSize }, () => this.declare([], sort)([]));
      this.#lines.push(`(assert (distinct ${witnesses.join(" ")}))`);
    }
    return set;
  }

  /** Returns the element with this name of a set that `sized` has declared. */
  named(id: DefId, element: string): Lifted {
    const sort = this.#sortOf(id);
    const named = this.#elements.get(sort)?.named;
    const term = termOfElement(element);
    if (named?.has(element) === false) this.#lines.push(`(declare-const ${term} ${sort})`);
    named?.add(element);
    return { kind: "element", sort, term, members: null, isString: false };
  }

  /** Returns a sort of quorums over the parameter set `of`. */
  quorums(of: DefId, quorums: Quorums): LiftedSet {
    const base = this.sized(of);
    const key = [of, quorums.kind, quorums.kind === "listed" ? quorums.definition : quorums.condition].join(" ");
    const known = this.#sets.get(key);
    if (known !== undefined) return known;
    const sort = `Q${this.#quorums.size}`;
    const membersOf = (term: Formula): LiftedSet =>
      filtered(base, (v) => call(`${sort}_has`, [term, ...base.code().of(v)]));
    const set = this.#declareSort(sort, membersOf, (v) =>
      quorums.kind === "listed"
        ? set.some((q) => same(q, v))
        : all([within(setOf(v), base), set.some((q) => within(setOf(q), setOf(v)))]),
    );
    this.#lines.push(`(declare-fun ${sort}_has (${sort} ${this.#sortOf(of)}) Bool)`);
    this.#quorums.set(key, { sort, of: this.#sortOf(of), quorums });
    this.#sets.set(key, set);
    return set;
  }

  /** Declares an uninterpreted sort, and returns it as a set. For quorums, `hasSet` tests whether a set is one. */
  #declareSort(
    sort: string,
    membersOf: (term: Formula) => LiftedSet | null,
    hasSet: ((set: Lifted) => Formula) | null = null,
    isString = false,
  ): LiftedSet {
    this.#lines.push(`(declare-sort ${sort} 0)`);
    const someElement = this.declare([], sort)([]);
    const element = (term: Formula): Lifted => ({ kind: "element", sort, term, members: membersOf(term), isString });
    const isMember = (v: Single): v is LiftedElement => v.kind === "element" && v.sort === sort;
    const hasOther = (v: Single): Formula => {
      if (isString) return same(element(someElement), v); // throws unless they can be compared
      if (hasSet === null) return no; // an untyped model value differs from any other value
      return isSet(v) ? hasSet(v) : foreignMember(v);
    };
    const some: LiftedSet["some"] = (check) => this.exists(sort, (name) => check(element(name)));
    return {
      kind: "set",
      has: (value) => test(value, (v) => (isMember(v) ? yes : hasOther(v))),
      some,
      pick: some,
      sample: some,
      choose: () => notEncodable("choose depends on the number of elements"),
      arbitrary: (parameters) => {
        const chosen = this.declare(parameters, sort);
        return (args) => element(chosen(args));
      },
      code: () => ({
        sorts: [sort],
        of: (value) => [
          termOf(value, (v) => {
            if (hasSet !== null && isSet(v) && !isMember(v)) throw new NotLifted("a set may be a quorum");
            return isMember(v) ? v.term : someElement;
          }),
        ],
      }),
    };
  }
}

const termOfElement = (name: string): Formula => `|element ${name}|`;

/** Whether, at every size `n`, the whole set is a quorum and so is each superset of a quorum. In the query, `p` and `r`
 *  are the sizes of a quorum and of a superset. */
const isUpwardClosed = async (quorums: Quorums, refuted: Refuted): Promise<boolean> =>
  quorums.kind === "listed" ||
  refuted([
    "(declare-const n Int) (declare-const p Int) (declare-const r Int)",
    "(assert (and (< 0 n) (<= 0 p r n)))",
    `(assert (or (let ((q n)) (not ${quorums.condition}))`,
    `  (and (let ((q p)) ${quorums.condition}) (let ((q r)) (not ${quorums.condition})))))`,
  ]);

/** Whether every quorum of `a` intersects every quorum of `b`. In the query, `p` and `r` are their sizes. */
async function alwaysIntersect(a: Quorums, b: Quorums, refuted: Refuted): Promise<boolean> {
  if (a.kind === "listed" && b.kind === "listed") return haveCommonMembers(a.sets, b.sets);
  if (a.kind === "listed" || b.kind === "listed") return false;
  return refuted([
    "(declare-const n Int) (declare-const p Int) (declare-const r Int)",
    "(assert (and (<= 0 p n) (<= 0 r n) (<= (+ p r) n) (< 0 n)))", // sizes at which two subsets can be disjoint
    `(assert (let ((q p)) ${a.condition}))`,
    `(assert (let ((q r)) ${b.condition}))`,
  ]);
}
