import { Unsupported } from "../../../encodings/tla/index.ts";
import type { LazySet } from "../../../encodings/tla/values/lazy-set.ts";
import { mergeAll } from "../../../encodings/tla/values/merge.ts";
import type { FunctionCell, FunctionSym, Guarded, Sym } from "../../../encodings/tla/values/sym.ts";
import { noSpan } from "../../base/span.ts";
import type { Value } from "../../core/value/index.ts";
import type { IntegerTerm } from "../../solver/term/integer-table.ts";
import { FALSE, nodeKind, not, type Term, TRUE } from "../../solver/term/term-table.ts";
import { type Circuit, type Input, type InputValue, integerTermOf, opaqueInteger } from "./circuit.ts";

/** The constants that replace parts of a circuit. */
export interface Substitution {
  readonly input?: (input: Input) => InputValue | undefined;
  /** The inputs that take the place of others, with the same range. */
  readonly renamed?: ReadonlyMap<Input, Input>;
  /** These two apply only within guarded values, so that the constraints which imply them stay. */
  readonly guards?: ReadonlyMap<Term, boolean>;
  readonly values?: ReadonlyMap<Sym, Value>;
}

/** Copies terms and guarded values into another circuit, and simplifies them under a substitution. Each part is copied
 *  once. A value that holds a closure, such as a filter of an infinite set, throws `Unsupported`. */
export class Copier {
  readonly #from: Circuit;
  readonly #to: Circuit;
  readonly #substitution: Substitution;
  readonly #terms = new Map<number, Term>([[0, TRUE]]);
  readonly #integers = new Map<IntegerTerm, IntegerTerm>();
  readonly #syms = new Map<Sym, Sym>();

  constructor(from: Circuit, to: Circuit, substitution: Substitution = {}) {
    this.#from = from;
    this.#to = to;
    this.#substitution = substitution;
  }

  term(term: Term): Term {
    const copy = this.#terms.get(term >> 1) ?? this.#node(term >> 1);
    this.#terms.set(term >> 1, copy);
    return (term & 1) === 1 ? not(copy) : copy;
  }

  sym(sym: Sym): Sym {
    const known = this.#syms.get(sym);
    if (known !== undefined) return known;
    const value = sym.kind === "ground" ? sym.value : this.#substitution.values?.get(sym);
    const copy = value === undefined ? this.#structure(sym) : this.#to.m.ground(value);
    this.#syms.set(sym, copy);
    return copy;
  }

  #renamed(input: Input): Input {
    return this.#substitution.renamed?.get(input) ?? input;
  }

  #guard(guard: Term): Term {
    const truth = this.#substitution.guards?.get(guard);
    return truth === undefined ? this.term(guard) : truth ? TRUE : FALSE;
  }

  /** Copies the parts whose guards can still hold. */
  #parts(parts: readonly Guarded<Sym>[]): readonly Guarded<Sym>[] {
    return parts.flatMap(({ guard, value }) => {
      const copy = this.#guard(guard);
      return copy === FALSE ? [] : [{ guard: copy, value: this.sym(value) }];
    });
  }

  #structure(sym: Sym): Sym {
    const { m } = this.#to;
    switch (sym.kind) {
      case "bool":
        return m.bool(this.#guard(sym.term));
      case "integer":
        return m.integer(opaqueInteger(this.#integer(integerTermOf(sym.integer))));
      case "choice":
      case "union": {
        const parts = this.#parts(sym.alternatives);
        // without an alternative, the value lies below a guard that never holds
        if (parts.length === 0) return this.sym(sym.alternatives[0].value);
        if (sym.kind === "union") return parts.find(({ guard }) => guard === TRUE)?.value ?? mergeAll(m, parts);
        return m.choice(parts.flatMap(({ guard, value }) => (value.kind === "ground" ? [{ guard, value }] : [])));
      }
      case "set": {
        const guards = new Map<Sym, Term>();
        for (const { guard, value } of this.#parts(sym.cells))
          guards.set(value, m.terms.or(guards.get(value) ?? FALSE, guard));
        return m.set([...guards].map(([value, guard]) => ({ guard, value })));
      }
      case "function":
        return this.#function(sym);
      case "lazy":
        return m.lazy(this.#lazySet(sym.set));
      default:
        throw new Unsupported("a state holds a function that cannot be enumerated", noSpan);
    }
  }

  #function({ cells, sequence }: FunctionSym): Sym {
    const { m } = this.#to;
    const copies = new Map<Sym, FunctionCell>();
    for (const cell of cells) {
      const guard = this.#guard(cell.guard);
      if (guard === FALSE && sequence) break;
      if (guard === FALSE) continue;
      const copy = { key: this.sym(cell.key), guard, value: this.sym(cell.value) };
      const same = copies.get(copy.key); // never present together with this one
      const joined = same && { key: copy.key, guard: m.terms.or(same.guard, guard), value: mergeAll(m, [same, copy]) };
      copies.set(copy.key, joined ?? copy);
    }
    return m.function([...copies.values()], sequence);
  }

  #lazySet(set: LazySet): LazySet {
    switch (set.kind) {
      case "interval":
        return { ...set, low: this.sym(set.low), high: this.sym(set.high) };
      case "powerset":
        return { ...set, base: this.sym(set.base) };
      case "union":
        return { ...set, left: this.sym(set.left), right: this.sym(set.right) };
      default:
        throw new Unsupported("a state holds a set that cannot be enumerated", noSpan);
    }
  }

  #node(node: number): Term {
    const [from, to] = [this.#from.m.terms, this.#to.m.terms];
    switch (from.kind(node)) {
      case nodeKind.variable: {
        const input = this.#from.booleanInput(node);
        const value = this.#substitution.input?.(input);
        return value === undefined ? this.#to.term(this.#renamed(input)) : value === true ? TRUE : FALSE;
      }
      case nodeKind.and: {
        const first = this.term(from.first(node));
        return first === FALSE ? FALSE : to.and(first, this.term(from.second(node)));
      }
      case nodeKind.xor:
        return to.xor(this.term(from.first(node)), this.term(from.second(node)));
      case nodeKind.ite: {
        const [condition, then, otherwise] = [this.term(from.first(node)), from.second(node), from.third(node)];
        if (condition === TRUE || condition === FALSE) return this.term(condition === TRUE ? then : otherwise);
        return to.ite(condition, this.term(then), this.term(otherwise));
      }
      default: {
        const { relation, a, b } = from.integers.comparison(from.first(node));
        return to.integers[relation](this.#integer(a), this.#integer(b));
      }
    }
  }

  #integer(term: IntegerTerm): IntegerTerm {
    const copy = this.#integers.get(term) ?? this.#integerNode(term);
    this.#integers.set(term, copy);
    return copy;
  }

  #integerNode(term: IntegerTerm): IntegerTerm {
    const to = this.#to.m.terms.integers;
    const node = this.#from.m.terms.integers.node(term);
    switch (node.kind) {
      case "constant":
        return to.constant(node.value);
      case "variable": {
        const input = this.#from.integerInput(node.variable);
        const value = this.#substitution.input?.(input);
        return value === undefined ? this.#to.integer(this.#renamed(input)) : to.constant(BigInt(value));
      }
      case "ite": {
        const condition = this.term(node.condition);
        if (condition === TRUE || condition === FALSE) return this.#integer(condition === TRUE ? node.a : node.b);
        return to.ite(condition, this.#integer(node.a), this.#integer(node.b));
      }
      case "div":
      case "mod":
        // the copy of a divisor may have lost its positive range
        return to[node.kind](this.#integer(node.a), to.greatest(this.#integer(this.#unclamped(node.b)), 1n));
      default:
        return to[node.kind](this.#integer(node.a), this.#integer(node.b));
    }
  }

  /** Returns x for `greatest(x, 1)`, so that repeated copies do not nest it. */
  #unclamped(divisor: IntegerTerm): IntegerTerm {
    const { integers } = this.#from.m.terms;
    const node = integers.node(divisor);
    const mayBeClamped = node.kind === "ite" && integers.asConstant(node.b) === 1n;
    return mayBeClamped && integers.greatest(node.a, 1n) === divisor ? node.a : divisor;
  }
}
