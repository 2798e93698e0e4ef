import type { Argument, Definition, LocalId, Program, UnknownId } from "./ir.ts";
import { sameNode } from "./same-node.ts";
import { valueExpression } from "./value-expression.ts";

/** Where two expressions differ. */
export interface Difference {
  /** The definition of the first program whose body differs, or null if the compared expression itself does. */
  readonly definition: string | null;
}

/** Two expressions that must be equal. */
interface Pair extends Difference {
  readonly a: Argument;
  readonly b: Argument;
  readonly locals: Map<LocalId, LocalId>;
}

/**
 * Compares expressions of two programs structurally, with every definition and constant that they reach. Equal
 * expressions have the same meaning; the converse does not hold.
 * - Variables correspond by name. Ids, spans and the names of definitions and bound variables do not matter.
 * - A definition without parameters equals its body.
 * - A literal of the first program equals the expression that constructs it, such as `{1, 2}`.
 *
 * Each pair of definitions is compared once, so the cost is linear for programs that are equal.
 */
export class ProgramComparison {
  readonly #first: Program;
  readonly #second: Program;
  /** Pairs of bodies that are assumed equal until a pending pair fails. This makes recursive definitions terminate. */
  readonly #assumed = new Map<Argument, Set<Argument>>();
  readonly #pending: Pair[] = [];
  /** Pairs the fresh variables that ENABLED introduces for an INSTANCE. They must correspond one to one. */
  readonly #unknowns = new Map<UnknownId, UnknownId>();

  constructor(first: Program, second: Program) {
    this.#first = first;
    this.#second = second;
  }

  /** Returns null if `a` of the first program equals `b` of the second. `locals` maps the free locals of `a` to those
   *  of `b`. */
  difference(a: Argument, b: Argument, locals: ReadonlyMap<LocalId, LocalId> = new Map()): Difference | null {
    this.#pending.push({ a, b, locals: new Map(locals), definition: null });
    for (let pair = this.#pending.pop(); pair !== undefined; pair = this.#pending.pop()) {
      if (this.#same(pair.a, pair.b, pair)) continue;
      // the assumptions made so far are no longer justified
      this.#pending.length = 0;
      this.#assumed.clear();
      this.#unknowns.clear();
      return { definition: pair.definition };
    }
    return null;
  }

  /** Compares two expressions inside the pair `within`. The bodies of called definitions are queued, not compared. */
  #same(a: Argument, b: Argument, within: Pair): boolean {
    const calledByA = a.kind === "apply" ? this.#first.definitions[a.definition] : null;
    const calledByB = b.kind === "apply" ? this.#second.definitions[b.definition] : null;
    const sameOperands = (): boolean => sameNode(a, b, within.locals, (x, y) => this.#same(x, y, within));
    if (calledByA !== null && calledByB !== null && signatureOf(calledByA) === signatureOf(calledByB)) {
      const locals = new Map(calledByA.parameters.map(({ id }, i) => [id, calledByB.parameters[i].id]));
      this.#require({ a: calledByA.body, b: calledByB.body, locals, definition: calledByA.name });
      return sameOperands();
    }
    if (calledByA !== null && isAbbreviation(calledByA))
      return this.#require({ a: calledByA.body, b, locals: new Map(), definition: calledByA.name });
    if (calledByB !== null && isAbbreviation(calledByB))
      return this.#require({ a, b: calledByB.body, locals: new Map(), definition: within.definition });
    if (a.kind === "literal" && b.kind !== "literal") {
      const constructed = valueExpression(a.value);
      return constructed !== null && this.#same(constructed, b, within);
    }
    return calledByA === null && this.#sameVariable(a, b) && sameOperands();
  }

  /** False only if both nodes are variables, and these do not correspond. */
  #sameVariable(a: Argument, b: Argument): boolean {
    if (a.kind === "variable" && b.kind === "variable")
      return this.#first.variables[a.variable].name === this.#second.variables[b.variable].name;
    if (a.kind !== "replaced" || b.kind !== "replaced") return true;
    if (!this.#unknowns.has(a.unknown) && ![...this.#unknowns.values()].includes(b.unknown))
      this.#unknowns.set(a.unknown, b.unknown);
    return this.#unknowns.get(a.unknown) === b.unknown;
  }

  /** Postpones a pair, so that a long chain of definitions needs no deep stack. */
  #require(pair: Pair): true {
    const partners = this.#assumed.get(pair.a) ?? new Set();
    if (!partners.has(pair.b)) this.#pending.push(pair);
    this.#assumed.set(pair.a, partners.add(pair.b));
    return true;
  }
}

const signatureOf = ({ parameters }: Definition): string => parameters.map(({ arity }) => arity).join();

/**
 * Whether a definition may be unfolded on one side only. For a recursive one, that would never reach the other side.
 */
const isAbbreviation = ({ parameters, recursive }: Definition): boolean => parameters.length === 0 && !recursive;
