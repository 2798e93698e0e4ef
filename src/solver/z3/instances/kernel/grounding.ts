import { invariant } from "../../../../base/invariant.ts";
import type { Z3Module } from "../../z3-api.ts";
import { isGround, type Node, type Quantifier } from "./formula-table.ts";
import { GroundSolver } from "./ground-solver.ts";
import type { Query } from "./read-query.ts";

/**
 * A query with some instances of its quantifiers. It is the search's only access to Z3.
 *
 * NOTE(instances): Z3 gets the query, and the formulas of `instantiate` and `skolemize`. Take a model of the query. Let
 * each predicate have the value of its quantifier, and let each witness be a counterexample to that quantifier wherever
 * one exists. A body mentions only earlier predicates, so this is well defined. All those formulas are then true, for
 * any ground terms. So if Z3 refutes them, the query has no model, whichever of them the search has chosen.
 */
export class Grounding {
  readonly query: Query;
  readonly #solver: GroundSolver;
  readonly #asserted: Node[] = [];
  #core: readonly string[] | null = null;

  constructor(z3: Z3Module, query: Query, seed: number) {
    this.query = query;
    this.#solver = new GroundSolver(z3, query.enumerations, seed);
    this.#assert(query.formula);
  }

  /** The names of the assumptions that the refutation needs; null unless the query is refuted. */
  get core(): readonly string[] | null {
    return this.#core;
  }

  /** All that Z3 was given. */
  get asserted(): readonly Node[] {
    return this.#asserted;
  }

  /** Asserts `atom => body(term)`, and returns that body. */
  instantiate(atom: Node, term: Node): Node {
    const { table } = this.query;
    const instance = this.#bodyAt(atom, term);
    this.#assert(table.or([table.not(atom), instance]));
    return instance;
  }

  /** Asserts `~atom => ~body(witness)`, and returns that body. */
  skolemize(atom: Node): Node {
    const { table } = this.query;
    const instance = this.#bodyAt(atom, table.apply(quantifierOf(atom).witness, atom.operands));
    this.#assert(table.or([atom, table.not(instance)]));
    return instance;
  }

  /** Returns whether Z3 finds a model within so many steps. If it finds that there is none, `core` is set. */
  hasModel(maxSteps: number): boolean {
    const { assumptions } = this.query;
    const answer = this.#solver.check([...assumptions.values()], maxSteps);
    if (typeof answer === "string") return answer === "sat";
    this.#core = [...assumptions].filter(([, node]) => answer.includes(node)).map(([name]) => name);
    return false;
  }

  /** See `GroundSolver.valueOf`. */
  valueOf(node: Node): number {
    return this.#solver.valueOf(node);
  }

  steps(): number {
    return this.#solver.steps();
  }

  dispose(): void {
    this.#solver.dispose();
  }

  #bodyAt(atom: Node, term: Node): Node {
    const { sort, body } = quantifierOf(atom);
    invariant(isGround(atom) && isGround(term) && term.sort === sort, "an instance is ground and well sorted");
    return this.query.table.substitute(body, [...atom.operands, term]);
  }

  #assert(formula: Node): void {
    this.#asserted.push(formula);
    this.#solver.assert(formula);
  }
}

/** Precondition: the node is the atom of a quantifier. */
export function quantifierOf({ symbol }: Pick<Node, "symbol">): Quantifier {
  invariant(symbol?.quantifier != null, "the atom stands for a quantifier");
  return symbol.quantifier;
}
