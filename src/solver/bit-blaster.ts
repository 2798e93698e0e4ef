// Bit-blasting: translates integer terms to bit vectors, so that a SAT solver can decide them. A `Term` is a node of
// the term table times two, plus one if it is negated.
import { BitsEncoding, type BitVector } from "../../encodings/bits/index.ts";
import type { Assignment } from "./term/assignment.ts";
import type { Range } from "./term/range.ts";
import { absurd, invariant } from "../base/invariant.ts";
import { cone } from "./term/cone.ts";
import { Evaluator } from "./term/evaluate.ts";
import type { IntegerTerm } from "./term/integer-table.ts";
import { nodeKind, not, type Term, TermTable, TRUE } from "./term/term-table.ts";
import { intersection, point } from "./term/interval.ts";
import { Unsupported } from "./unsupported.ts";
import { tuning } from "../runtime/index.ts";

/** How faithfully integers are translated.
 *  - "exact": each vector is as wide as its range, which must be finite.
 *  - "small": an under-approximation that keeps only the values nearest to 0, so only "sat" carries over.
 *  - "skeleton": an over-approximation in which comparisons are free variables, so only "unsat" carries over. */
export type Precision = "exact" | "small" | "skeleton";

/** Translates terms with integers into propositional terms of another table. Throws `Unsupported` for an unbounded
 *  variable or a huge multiplier. */
export class BitBlaster {
  readonly target = new TermTable();
  /** Side conditions that keep the variables within their ranges; the caller must assert them. */
  readonly sides: Term[] = [];
  readonly #source: TermTable;
  readonly #precision: Precision;
  readonly #bits = new BitsEncoding(this.target);
  /** The translation of each source node. Node 0 is TRUE. */
  readonly #nodes = new Map<number, Term>([[0, TRUE]]);
  readonly #vectors = new Map<IntegerTerm, BitVector>();
  readonly #tried: (range: Range) => Range;

  /** `tried` returns the values of a variable that are translated. */
  constructor(source: TermTable, precision: Precision, tried = precision === "small" ? nearZero : (all: Range) => all) {
    this.#tried = tried;
    this.#precision = precision;
    this.#source = source;
  }

  /** Returns the translations of the terms. Nodes that earlier calls have translated are reused. */
  blast(roots: readonly Term[]): readonly Term[] {
    for (const node of cone(this.#source, roots, (n) => this.#nodes.has(n))) this.#nodes.set(node, this.#gate(node));
    return roots.map((term) => this.#literal(term));
  }

  /** Converts a model of the target table to one of the source. Untranslated variables are false or 0. */
  lift(model: Assignment): Assignment {
    const values = Array.from({ length: this.#source.integers.variables }, (_, variable) => {
      const vector = this.#vectors.get(this.#source.integers.variableTerm(variable));
      return vector === undefined ? 0n : this.#bits.decode(vector, model);
    });
    return new Evaluator(this.#source, {
      boolean: (node) => model.truth(this.#nodes.get(node) ?? not(TRUE)),
      integer: (variable) => values[variable] ?? 0n,
    });
  }

  #literal(term: Term): Term {
    const positive = this.#nodes.get(term >> 1);
    invariant(positive !== undefined, "arguments are translated before their gate");
    return (term & 1) === 0 ? positive : not(positive);
  }

  /** Translates one Boolean node, whose arguments are already translated. */
  #gate(node: number): Term {
    const source = this.#source;
    const kind = source.kind(node);
    if (kind === nodeKind.variable) return this.target.fresh("blasted");
    if (kind === nodeKind.atom) {
      if (this.#precision === "skeleton") return this.target.fresh("comparison");
      const { relation, a, b } = source.integers.comparison(source.first(node));
      const [x, y] = [this.#vector(a), this.#vector(b)];
      return relation === "eq" ? this.#bits.equal(x, y) : not(this.#bits.less(y, x));
    }
    const [a, b] = [this.#literal(source.first(node)), this.#literal(source.second(node))];
    if (kind === nodeKind.and) return this.target.and(a, b);
    return kind === nodeKind.xor ? this.target.xor(a, b) : this.target.ite(a, b, this.#literal(source.third(node)));
  }

  /**
   * Translates an integer term. It works bottom-up, because a long unrolling nests deeper than the call stack allows.
   */
  #vector(root: IntegerTerm): BitVector {
    const known = this.#vectors.get(root);
    if (known !== undefined) return known;
    const missing = new Set([root]);
    for (const term of missing) {
      const node = this.#source.integers.node(term);
      if ("a" in node) for (const argument of [node.a, node.b]) if (!this.#vectors.has(argument)) missing.add(argument);
    }
    for (const term of [...missing].sort((a, b) => a - b)) this.#vectors.set(term, this.#operation(term));
    return this.#vector(root);
  }

  /** Translates one integer node, whose arguments are already translated. */
  #operation(term: IntegerTerm): BitVector {
    const { integers } = this.#source;
    const node = integers.node(term);
    switch (node.kind) {
      case "constant":
        return this.#bits.constant(node.value);
      case "variable": {
        const range = integers.range(term);
        const { value, side } = this.#bits.fresh(node.name, this.#tried(range));
        this.sides.push(side);
        return value;
      }
      case "ite":
        return this.#bits.ite(this.#literal(node.condition), this.#vector(node.a), this.#vector(node.b));
      case "add":
        return this.#bits.add(this.#vector(node.a), this.#vector(node.b));
      case "multiply":
      case "div":
      case "mod": {
        const [a, b] = [this.#vector(node.a), this.#vector(node.b)];
        if (a.bits.length * b.bits.length > tuning.integers.maxMultiplier)
          throw new Unsupported("a product or quotient is too wide for bit-blasting");
        return integers.asConstant(node.b) === -1n ? this.#bits.negate(a) : this.#bits[node.kind](a, b);
      }
      default:
        return absurd(node);
    }
  }
}

/** Returns the few values of a range that are nearest to 0. */
function nearZero({ low, high }: Range): Range {
  const radius = BigInt(tuning.integers.smallRadius);
  const centre = low !== null && low > 0n ? low : high !== null && high < 0n ? high : 0n;
  return intersection({ low, high }, { low: centre - radius, high: centre + radius }) ?? point(centre);
}
