// Declares the open constants of one query, and the quorums over them.
//
// NOTE(open constants): take any instance that meets the conditions of the constants. A parameter set's sort then stands
// for its elements, `c0` for the value of an open integer, a predicate for a set of integers, and a sort of quorums for
// all subsets that satisfy their condition. Each line that this file asserts is true under that reading. All those sets
// are finite, which the encodings of Cardinality, Max and Min use; infinite models can only lose proofs.
import type { DefId } from "../../src/core/ir/ir.ts";
import { printValue, type Value } from "../../src/core/value/index.ts";
import { all, call, type Formula, no, yes } from "./formula.ts";
import type { FreeSet } from "./free-sets.ts";
import { integers, isOverOpenIntegers, numeral } from "./integers.ts";
import {
  foreignMember,
  isSet,
  type Lifted,
  type LiftedElement,
  type LiftedSet,
  notEncodable,
  same,
  setOf,
  type Single,
  termOf,
  test,
  within,
} from "./lifted.ts";
import type { IntegerConstant, OpenInteger, OpenIntegerSet } from "./open-constants.ts";
import { quorumAxioms, type QuorumSort, type Quorums, type Refuted, type Universe } from "./quorum-axioms.ts";
import { filtered } from "./sets.ts";
import type { Vocabulary } from "./sorts.ts";

/** A string that a parameter set must not contain. */
export interface ExcludedString {
  readonly set: DefId;
  readonly text: string;
}

/** The symbols for the open constants of one query. Each is declared at its first use; see NOTE(open constants). */
export class OpenSets {
  readonly #vocabulary: Vocabulary;
  readonly #write: (line: string) => void;
  /** By the definition of a set, or by the bounds of an interval. */
  readonly #universes = new Map<DefId | string, Universe>();
  readonly #integers = new Map<DefId, Lifted>();
  /** The declarations and bounds of the open integers. */
  readonly #integerLines: string[] = [];
  readonly #quorums = new Map<string, QuorumSort & { readonly set: LiftedSet }>();
  /** For each sort, the constant of each named element. */
  readonly #named = new Map<string, Map<string, Formula>>();
  /** The strings that the query assumes not to be in a parameter set. */
  readonly excluded: ExcludedString[] = [];

  constructor(vocabulary: Vocabulary, write: (line: string) => void) {
    this.#vocabulary = vocabulary;
    this.#write = write;
  }

  /** Names of the quorums that the configuration lists. */
  get listed(): readonly string[] {
    return [...this.#quorums.values()].flatMap(({ quorums }) => (quorums.kind === "listed" ? [quorums.name] : []));
  }

  /** The named elements of the parameter sets. The query assumes that they exist, and are distinct. */
  get namedElements(): readonly string[] {
    return [...this.#named.values()].flatMap((constants) => [...constants.keys()]);
  }

  /** Returns the axioms about named elements and quorums. Throws NotLifted if some quorums cannot be a sort. */
  async axioms(refuted: Refuted): Promise<readonly string[]> {
    const inUniverse = ({ set, sort }: Universe, term: Formula): Formula =>
      sort === "Int" ? set.has({ kind: "integer", term }) : yes;
    const withIntegers: Refuted = (lines) => refuted([...this.#integerLines, ...lines]);
    return [
      ...[...this.#named.values()].flatMap((constants) => distinct([...constants.values()])),
      ...(await quorumAxioms([...this.#quorums.values()], inUniverse, withIntegers)),
    ];
  }

  /** Returns a parameter set as an uninterpreted sort. Sorts are numbered: Z3's search depends on its symbols, and must
   *  not depend on what the spec calls a set. */
  parameterSet(free: FreeSet): Universe {
    const { definition, minSize = 1 } = free;
    const known = this.#universes.get(definition);
    if (known !== undefined) return known;
    const sort = `set_${this.#named.size}`;
    this.#named.set(sort, new Map());
    const set = this.#declareSort(sort, () => null, null, this.#stringsOf(free));
    if (minSize > 1) distinct(this.#constants(sort, minSize)).forEach(this.#write);
    return this.#addUniverse(definition, set, sort, minSize);
  }

  /** Returns the constant for a configured element of a parameter set. */
  named(set: FreeSet, element: Value): Lifted {
    const { sort } = this.parameterSet(set);
    const constants = this.#named.get(sort);
    const term = constants?.get(printValue(element)) ?? this.#vocabulary.declare([], sort)([]);
    constants?.set(printValue(element), term);
    return { kind: "element", sort, term, members: null, ...this.#stringsOf(set) };
  }

  #stringsOf({ definition, elements }: FreeSet): Strings {
    const exclude = (text: string): boolean => {
      if (elements.includes(text)) return false;
      if (!this.excluded.some((one) => one.set === definition && one.text === text))
        this.excluded.push({ set: definition, text });
      return true;
    };
    return typeof elements[0] === "string" ? { isString: true, exclude } : { isString: false };
  }

  /** Returns the value of an open integer, or of an open set of integers. */
  valueOf(constant: IntegerConstant): Lifted {
    const value =
      this.#integers.get(constant.definition) ??
      (constant.kind === "integer" ? this.#integer(constant) : this.#integerSet(constant));
    this.#integers.set(constant.definition, value);
    return value;
  }

  #integer({ min }: OpenInteger): Lifted {
    const term = `c${this.#integers.size}`;
    const line = `(declare-const ${term} Int) (assert (<= ${numeral(min)} ${term}))`;
    this.#integerLines.push(line);
    this.#write(line);
    return { kind: "integer", term };
  }

  /** A finite set that is not empty has a least and a greatest element. */
  #integerSet({ definition, minSize, min, contains }: OpenIntegerSet): Lifted {
    const member = this.#vocabulary.declare(["Int"], "Bool");
    const [least, greatest] = this.#constants("Int", 2);
    const witnesses = minSize > Math.max(1, contains.length) ? this.#constants("Int", minSize) : [];
    const members = [least, greatest, ...witnesses, ...contains.map(numeral)];
    this.#write(`(assert ${all([`(<= ${numeral(min)} ${least})`, ...members.map((x) => member([x]))])})`);
    this.#write(`(assert (forall ((x Int)) (=> ${member(["x"])} (<= ${least} x ${greatest}))))`);
    distinct(witnesses).forEach(this.#write);
    const set = integers(this.#vocabulary, (x) => member([x]), `set ${definition}`);
    return this.#addUniverse(definition, set, "Int", minSize).set;
  }

  #addUniverse(key: DefId, elements: LiftedSet, sort: string, minSize: number): Universe {
    let count: Formula | undefined;
    const size = (): Formula => (count ??= `(+ ${minSize} (abs ${this.#constants("Int", 1)[0]}))`);
    const universe = { set: { ...elements, isFinite: true, size }, sort, sizes: `(<= ${minSize} n)` };
    this.#universes.set(key, universe);
    return universe;
  }

  /** Returns the universe that the value is; null for any other value. An interval is one if only open integers occur in
   *  its bounds. */
  universeOf(value: Lifted): Universe | null {
    const known = [...this.#universes.values()].find(({ set }) => set === value);
    if (known !== undefined || value.kind !== "set" || value.bounds === undefined) return known ?? null;
    const { low, high } = value.bounds;
    const key = `${low} ${high}`;
    if (!isOverOpenIntegers(key)) return null;
    const size = `(ite (<= ${low} ${high}) (+ (- ${high} ${low}) 1) 0)`;
    const universe = this.#universes.get(key) ?? { set: value, sort: "Int", sizes: `(= n ${size})`, size };
    this.#universes.set(key, universe);
    return universe;
  }

  /** Returns the first interval among the universes whose size depends on an open integer of the term. */
  intervalFor(term: Formula): Universe | null {
    const mentioned: readonly string[] = term.match(/\bc\d+\b/g) ?? [];
    const depends = ({ size }: Universe): boolean =>
      size?.match(/\bc\d+\b/g)?.some((c) => mentioned.includes(c)) === true;
    return [...this.#universes.values()].find(depends) ?? null;
  }

  /** Returns a sort of quorums over the universe. */
  quorums(of: Universe, quorums: Quorums): LiftedSet {
    const index = [...this.#universes.values()].indexOf(of);
    const key = [index, quorums.kind, quorums.kind === "listed" ? quorums.definition : quorums.condition].join(" ");
    const known = this.#quorums.get(key);
    if (known !== undefined) return known.set;
    const sort = `Q${this.#quorums.size}`;
    const base = of.set;
    const membersOf = (term: Formula): LiftedSet =>
      filtered(base, (v) => call(`${sort}_has`, [term, ...base.code().of(v)]));
    const set = this.#declareSort(sort, membersOf, (v) =>
      quorums.kind === "listed"
        ? set.some((q) => same(q, v))
        : all([within(setOf(v), base), set.some((q) => within(setOf(q), setOf(v)))]),
    );
    this.#write(`(declare-fun ${sort}_has (${sort} ${of.sort}) Bool)`);
    this.#quorums.set(key, { sort, of, quorums, set });
    return set;
  }

  #constants(sort: string, count: number): readonly Formula[] {
    return Array.from({ length: count }, () => this.#vocabulary.declare([], sort)([]));
  }

  /** Declares an uninterpreted sort, and returns it as a set. For quorums, `hasSet` tests whether a set is one. */
  #declareSort(
    sort: string,
    membersOf: (term: Formula) => LiftedSet | null,
    hasSet: ((set: Lifted) => Formula) | null = null,
    strings: Strings = { isString: false },
  ): LiftedSet {
    const vocabulary = this.#vocabulary;
    this.#write(`(declare-sort ${sort} 0)`);
    const [someElement] = this.#constants(sort, 1);
    const element = (term: Formula): Lifted => ({ kind: "element", sort, term, members: membersOf(term), ...strings });
    const isMember = (v: Single): v is LiftedElement => v.kind === "element" && v.sort === sort;
    const hasOther = (v: Single): Formula => {
      if (strings.isString) return same(element(someElement), v); // throws unless they can be compared
      if (hasSet === null) return no; // an untyped model value differs from any other value
      return isSet(v) ? hasSet(v) : foreignMember(v);
    };
    const some: LiftedSet["some"] = (check) => vocabulary.exists(sort, (name) => check(element(name)));
    return {
      kind: "set",
      isFinite: true,
      has: (value) => test(value, (v) => (isMember(v) ? yes : hasOther(v))),
      some,
      pick: some,
      sample: some,
      choose: (check, { witness }) => element(witness(sort, (term) => check(element(term)))),
      arbitrary: (parameters) => {
        const chosen = vocabulary.declare(parameters, sort);
        return (args) => element(chosen(args));
      },
      code: () => ({
        sorts: [sort],
        of: (value) => [
          termOf(value, (v) => {
            if (hasSet !== null && isSet(v) && !isMember(v)) notEncodable("a set may be a quorum");
            return isMember(v) ? v.term : someElement;
          }),
        ],
      }),
    };
  }
}

type Strings = Pick<LiftedElement, "isString" | "exclude">;

const distinct = (terms: readonly Formula[]): readonly string[] =>
  terms.length < 2 ? [] : [`(assert (distinct ${terms.join(" ")}))`];
