import { encodingNamed } from "../../../encodings/index.ts";
import type { IntegerEncoding } from "../../../encodings/integer-encoding.ts";
import type { IntegerTerm as OpaqueInteger } from "../../../encodings/tla/values/sym.ts";
import { SymTable } from "../../../encodings/tla/values/sym-table.ts";
import { Evaluator } from "../../solver/term/evaluate.ts";
import type { IntegerTerm } from "../../solver/term/integer-table.ts";
import type { Range } from "../../solver/term/range.ts";
import { not, type Term, TermTable } from "../../solver/term/term-table.ts";

/** A free variable of a path's formulas. It is the same object in every circuit that mentions it. */
export interface Input {
  /** No move with a smaller index depends on it. */
  readonly birth: number;
  /** Null for a Boolean. An integer is within its range in every valuation, so no constraint needs to say so. */
  readonly range: Range | null;
}

export type InputValue = boolean | bigint;

/** An input without an entry has its `defaultOf`. */
export type Valuation = ReadonlyMap<Input, InputValue>;

/** Returns FALSE, or the integer of the range that is nearest to 0. */
export function defaultOf({ range }: Input): InputValue {
  if (range === null) return false;
  if (range.low !== null && range.low > 0n) return range.low;
  return range.high !== null && range.high < 0n ? range.high : 0n;
}

// A path uses the encoding "integers", in which the opaque integers of guarded values are integer terms.
export const integerTermOf = (integer: OpaqueInteger): IntegerTerm => integer as unknown as IntegerTerm;
export const opaqueInteger = (term: IntegerTerm): OpaqueInteger => term as unknown as OpaqueInteger;

function smallTable(): SymTable {
  const terms = new TermTable();
  return new SymTable(terms, encodingNamed("integers", terms) as unknown as IntegerEncoding<OpaqueInteger>);
}

/** Tables of terms and guarded values, with the `Input` that each of their variables stands for. */
export class Circuit {
  readonly m: SymTable;
  /** The conditions that keep the integer inputs in their ranges, for a solver that does not read ranges. */
  readonly sides: Term[] = [];
  readonly #birth: number;
  /** By the node of a Boolean variable, or by -1 - n for the integer variable n. */
  readonly #inputs = new Map<number, Input>();
  readonly #terms = new Map<Input, Term>();
  readonly #integers = new Map<Input, IntegerTerm>();

  /** A variable that an encoder adds to `m` becomes an input with this `birth`. */
  constructor(m: SymTable = smallTable(), birth = 0) {
    this.m = m;
    this.#birth = birth;
  }

  /** Returns the input of a Boolean variable node. */
  booleanInput(node: number): Input {
    const known = this.#inputs.get(node);
    if (known !== undefined) return known;
    const input = { birth: this.#birth, range: null };
    this.#inputs.set(node, input);
    this.#terms.set(input, (node * 2) as Term); // the positive literal of a node
    return input;
  }

  /** Returns the input of the integer variable with this number. */
  integerInput(variable: number): Input {
    const known = this.#inputs.get(-1 - variable);
    if (known !== undefined) return known;
    const { integers } = this.m.terms;
    const term = integers.variableTerm(variable);
    const input = { birth: this.#birth, range: integers.range(term) };
    this.#inputs.set(-1 - variable, input);
    this.#integers.set(input, term);
    return input;
  }

  /** Returns the variable of a Boolean input, which is added if necessary. */
  term(input: Input): Term {
    const known = this.#terms.get(input);
    if (known !== undefined) return known;
    const term = this.m.terms.fresh();
    this.#inputs.set(term >> 1, input);
    this.#terms.set(input, term);
    return term;
  }

  /** Like `term`, for an integer input. */
  integer(input: Input): IntegerTerm {
    const known = this.#integers.get(input);
    if (known !== undefined) return known;
    const { integers } = this.m.terms;
    this.#inputs.set(-1 - integers.variables, input);
    const { value, side } = integers.fresh("input", input.range ?? { low: null, high: null });
    this.sides.push(side);
    this.#integers.set(input, value);
    return value;
  }

  /** Returns the condition that an input has this value. */
  equals(input: Input, value: InputValue): Term {
    if (typeof value === "boolean") return value ? this.term(input) : not(this.term(input));
    const { integers } = this.m.terms;
    return integers.eq(this.integer(input), integers.constant(value));
  }

  /** Returns an evaluator of the terms under a valuation. */
  under(values: Valuation): Evaluator {
    const valueOf = (input: Input): InputValue => values.get(input) ?? defaultOf(input);
    return new Evaluator(this.m.terms, {
      boolean: (node) => valueOf(this.booleanInput(node)) === true,
      integer: (variable) => BigInt(valueOf(this.integerInput(variable))),
    });
  }
}
