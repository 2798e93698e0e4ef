// The symbolic side of NOTE(digits): the spec sees an integer term where the features have a set of digits.
import { SymbolicState, type Update } from "../../../../../encodings/finite-domains/symbolic-state.ts";
import { type Machine, Unsupported } from "../../../../../encodings/tla/index.ts";
import { cellsOfFunction, cellsOfSet } from "../../../../../encodings/tla/values/cells.ts";
import { integerOf } from "../../../../../encodings/tla/values/integer-of.ts";
import { mergeAll, scalarsOf } from "../../../../../encodings/tla/values/merge.ts";
import {
  isFunction,
  isInteger,
  isScalar,
  isSequence,
  isSet,
  partsOf,
} from "../../../../../encodings/tla/values/parts.ts";
import type { Guarded, IntegerTerm, PlainSym, Sym } from "../../../../../encodings/tla/values/sym.ts";
import type { SymTable } from "../../../../../encodings/tla/values/sym-table.ts";
import { remember } from "../../../../base/remember.ts";
import { noSpan } from "../../../../base/span.ts";
import { FALSE } from "../../../../solver/term/term-table.ts";
import { type PositionTree, signDigit, stepOf } from "../digits.ts";
import type { Features } from "../features.ts";

/** An arbitrary extended state, with the values that the spec sees. */
export class CircuitState {
  readonly values: readonly Sym[];
  readonly atoms: SymbolicState["atoms"];
  readonly guardsOf: SymbolicState["guardsOf"];
  readonly #m: SymTable;
  readonly #stored: SymbolicState;
  readonly #trees: ReadonlyMap<number, PositionTree>;
  /** The stored form of each value at a position. A part that a step leaves alone thus keeps its terms. */
  readonly #forms = remember((_: PositionTree) => new Map<Sym, Sym>());

  constructor(machine: Machine, { domains, view }: Features) {
    this.#m = machine.m;
    this.#stored = new SymbolicState(machine, domains);
    this.#trees = view.digits.trees;
    this.atoms = this.#stored.atoms;
    this.guardsOf = this.#stored.guardsOf;
    this.values = this.#stored.values.map((value, i) => this.#decode(value, this.#trees.get(i)));
  }

  /** Throws `Unsupported` if a wide position may get a set or a function. */
  updateTo(values: readonly Sym[]): Update {
    return this.#stored.updateTo(values.map((value, i) => this.#encode(value, this.#trees.get(i))));
  }

  #decode(stored: Sym, tree: PositionTree | undefined): Sym {
    if (tree === undefined) return stored;
    const m = this.#m;
    const value = mapParts(m, stored, (part) => {
      if (!tree.isWide) return mapCells(m, part, tree, (cell, below) => this.#decode(cell, below));
      return isSet(part) ? integerOfDigits(m, cellsOfSet(m, part)) : part;
    });
    this.#forms(tree).set(value, stored);
    return value;
  }

  #encode(value: Sym, tree: PositionTree | undefined): Sym {
    if (tree === undefined) return value;
    const m = this.#m;
    const stored =
      this.#forms(tree).get(value) ??
      mapParts(m, value, (part) =>
        tree.isWide ? withDigits(m, part) : mapCells(m, part, tree, (cell, below) => this.#encode(cell, below)),
      );
    this.#forms(tree).set(value, stored);
    return stored;
  }
}

const mapParts = (m: SymTable, value: Sym, convert: (part: PlainSym) => Sym): Sym =>
  mergeAll(
    m,
    partsOf(value).map(({ guard, value: part }) => ({ guard, value: convert(part) })),
  );

/** A key that is not ground is an integer or a composite, and so no field. */
function mapCells(
  m: SymTable,
  part: PlainSym,
  { below }: PositionTree,
  convert: (value: Sym, tree: PositionTree | undefined) => Sym,
): Sym {
  if (!isFunction(part)) return part;
  const cells = cellsOfFunction(m, part).map(({ key, guard, value }) => {
    const step = key.kind === "ground" ? stepOf(key.value) : null;
    return { key, guard, value: convert(value, below.get(step)) };
  });
  return m.function(cells, isSequence(part));
}

/** The powers of two have no bit in common, so the adders fold to wires. */
function integerOfDigits(m: SymTable, digits: readonly Guarded<Sym>[]): Sym {
  const { integers } = m;
  const zero = integers.constant(0n);
  let [sum, isNegative] = [zero, FALSE];
  for (const { guard, value } of digits) {
    const digit = value.kind === "ground" ? Number(value.value) : Number.NaN; // the domains have ground elements
    if (digit === signDigit) isNegative = guard;
    else sum = integers.add(sum, integers.ite(guard, integers.constant(1n << BigInt(digit)), zero));
  }
  return m.integer(integers.ite(isNegative, complement(m, sum), sum));
}

const complement = ({ integers }: SymTable, n: IntegerTerm): IntegerTerm =>
  integers.subtract(integers.constant(-1n), n);

function withDigits(m: SymTable, part: PlainSym): Sym {
  if (part.kind === "integer") return digitsOfInteger(m, part.integer);
  if (!isScalar(part)) throw new Unsupported("a variable with many integers may become a set or a function", noSpan);
  const stored = scalarsOf(m, part).map(({ guard, value }) => ({
    guard,
    value: isInteger(value.value) ? digitsOfInteger(m, integerOf(m, value)) : value,
  }));
  return mergeAll(m, stored);
}

function digitsOfInteger(m: SymTable, n: IntegerTerm): Sym {
  const { integers } = m;
  const { low, high } = integers.range(n);
  if (low === null || high === null) throw new Unsupported("an integer has no bounds", noSpan);
  const [one, two] = [integers.constant(1n), integers.constant(2n)];
  const isNegative = integers.less(n, integers.constant(0n));
  const magnitude = integers.ite(isNegative, complement(m, n), n);
  const cells: Guarded<Sym>[] = [{ guard: isNegative, value: m.ground(signDigit) }];
  for (let digit = 0, power = 1n; power <= high || power <= -1n - low; digit++, power *= 2n) {
    const bit = integers.mod(integers.div(magnitude, integers.constant(power)), two);
    cells.push({ guard: integers.equal(bit, one), value: m.ground(digit) });
  }
  return m.set(cells);
}
