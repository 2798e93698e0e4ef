// NOTE(digits): a slot has a feature for each of its values, which is too many for a checksum or a clock. At a *wide*
// position, an extended state therefore has the set of an integer's binary digits instead: 5 becomes {0, 2}. A negative
// number n has the digits of -1 - n, and the sign. Features, hashes and the kernel see an ordinary set.
//
// A position has the same form in all states of a search, so a new wide position starts the search again. It names only
// the fields on its path, and stands for all other keys. So a permutation of model values maps it to itself.
import type { Domains, Slot } from "../../../../encodings/finite-domains/domains.ts";
import type { Variable } from "../../../core/ir/ir.ts";
import type { WidePosition } from "../../../core/trace/hint-path.ts";
import { functionOfSorted, makeInteger, setOfSorted } from "../../../core/value/construct.ts";
import { domainList, isFunction, isInteger, rangeList, type Value } from "../../../core/value/index.ts";
import { spend, ticks, tuning } from "../../../runtime/index.ts";
import type { State } from "../../shared/states/expander.ts";
import { type NoCircuit, Outgrown } from "./failures.ts";

/** The element of a set of digits that makes the number negative. */
export const signDigit = -1;

/** The wide positions within a value. */
export interface PositionTree {
  isWide: boolean;
  /** By `stepOf` their keys. */
  readonly below: Map<string | null, PositionTree>;
}

export const stepOf = (key: Value): string | null => (typeof key === "string" ? key : null);

/** The search has to start again, with these further wide positions. */
export class NeedsDigits extends Outgrown {
  readonly positions: readonly WidePosition[];

  constructor(variable: Variable, positions: readonly WidePosition[]) {
    const { reason, ...more } = tooManyValues(variable).obstacle;
    super(reason, more);
    this.positions = positions;
  }
}

export const tooManyValues = ({ name, span }: Variable): NoCircuit =>
  new Outgrown(`${name} has too many values`, { span, remedy: "bound it, or use smaller constants" });

/** Returns the failure for domains that have outgrown their limits in a variable. If integers are the cause, the other
 *  slots with many integers change their form too, since they would soon follow. */
export function overflowOf({ slots }: Domains, variable: Variable): NoCircuit {
  const { maxLabels, digits } = tuning.compiled;
  const hasMany = ({ labels, composites }: Slot): boolean =>
    composites.size === 0 &&
    labels.filter((label) => typeof label !== "symbol" && isInteger(label)).length > digits.share * maxLabels;
  const wide = slots.filter(hasMany);
  if (!wide.some(({ labels }) => labels.length > maxLabels)) return tooManyValues(variable);
  const positions = wide.map(({ variable: { id }, path }): WidePosition => [id, ...path.map(stepOf)]);
  return new NeedsDigits(variable, [...new Map(positions.map((one) => [JSON.stringify(one), one])).values()]);
}

/** Converts the integers at the wide positions of a state to their digits, and back. */
export class Digits {
  /** By variable; the derived ones count too. */
  readonly trees = new Map<number, PositionTree>();
  readonly #variables: readonly Variable[];

  constructor(variables: readonly Variable[], positions: readonly WidePosition[]) {
    this.#variables = variables;
    for (const [variable, ...steps] of positions)
      steps.reduce((tree, step) => treeAt(tree.below, step), treeAt(this.trees, variable)).isWide = true;
  }

  /** Throws `NoCircuit` if a wide position has a set or a function, which could be taken for digits, or a huge number. */
  encode(state: State): State {
    return this.#convert(state, (value, variable) => {
      if (typeof value === "object" && value.kind !== "model") throw tooManyValues(variable);
      return isInteger(value) ? digitsOf(BigInt(value), variable) : value;
    });
  }

  decode(state: State): State {
    return this.#convert(state, (value) =>
      typeof value === "object" && value.kind === "set" ? integerOf(value.elements) : value,
    );
  }

  #convert(state: State, convert: (value: Value, variable: Variable) => Value): State {
    if (this.trees.size === 0) return state;
    return state.map((value, i) => convertAt(value, this.trees.get(i), (leaf) => convert(leaf, this.#variables[i])));
  }
}

function treeAt<Key>(trees: Map<Key, PositionTree>, key: Key): PositionTree {
  const tree = trees.get(key) ?? { isWide: false, below: new Map() };
  trees.set(key, tree);
  return tree;
}

function convertAt(value: Value, tree: PositionTree | undefined, convert: (leaf: Value) => Value): Value {
  if (tree?.isWide === true) return convert(value);
  if (tree === undefined || !isFunction(value)) return value;
  const keys = domainList(value);
  spend(keys.length * ticks.element);
  const parts = rangeList(value).map((part, i) => convertAt(part, tree.below.get(stepOf(keys[i])), convert));
  return functionOfSorted(keys, parts);
}

function digitsOf(n: bigint, variable: Variable): Value {
  const bits = [...(n < 0n ? -1n - n : n).toString(2)].reverse();
  if (bits.length > tuning.compiled.digits.max) throw tooManyValues(variable);
  spend(bits.length * ticks.element);
  return setOfSorted([...(n < 0n ? [signDigit] : []), ...bits.flatMap((bit, i) => (bit === "1" ? i : []))]);
}

function integerOf(digits: readonly Value[]): Value {
  spend(digits.length * ticks.element);
  const sum = digits.reduce<bigint>((n, digit) => (digit === signDigit ? n : n + (1n << BigInt(Number(digit)))), 0n);
  return makeInteger(digits[0] === signDigit ? -1n - sum : sum);
}
