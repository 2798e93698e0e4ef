import { remember } from "../../../base/remember.ts";
import { atomsOf, type Formula, type FormulaTable } from "../../../semantics/temporal/formula.ts";
import type { Atom, Translator } from "../../../semantics/temporal/translate.ts";
import { FALSE, not, type Term, TRUE } from "../../../solver/term/term-table.ts";
import type { Circuit, Encoded, Transition } from "../circuit.ts";
import type { Edge } from "./workspace.ts";

/**
 * The predicates of temporal formulas as terms of the circuit. Each atom is encoded when it is first needed, which
 * throws `Unsupported`. The transition null stands for the stuttering step.
 */
export class Predicates {
  readonly table: FormulaTable;
  readonly atoms: readonly Atom[];
  readonly #circuit: Circuit;

  constructor(circuit: Circuit, { table, atoms }: Translator) {
    this.#circuit = circuit;
    this.table = table;
    this.atoms = atoms;
  }

  /** Returns the atoms that have been encoded for a transition. The state predicates are among those of null. */
  readonly encodedOn = remember((_: Transition | null) => new Map<number, Encoded>());

  readonly isOfStep = remember((f: Formula) => atomsOf(f).some((atom) => this.atoms[atom].ofStep));

  /** Like the explicit search, it evaluates from left to right, and stops once the result is known. */
  encode(f: Formula, transition: Transition | null): Encoded {
    if (f.kind === "literal") {
      const { holds, fails } = this.#atom(f.atom, transition);
      return { holds: f.negated ? not(holds) : holds, fails };
    }
    if (f.kind !== "and" && f.kind !== "or") return { holds: f.kind === "true" ? TRUE : FALSE, fails: FALSE };
    const { terms } = this.#circuit;
    let [goesOn, fails]: Term[] = [TRUE, FALSE];
    for (const item of f.items) {
      if (goesOn === FALSE) break;
      const encoded = this.encode(item, transition);
      fails = terms.or(fails, terms.and(goesOn, encoded.fails));
      goesOn = terms.and(goesOn, f.kind === "and" ? encoded.holds : not(encoded.holds));
    }
    return { holds: f.kind === "and" ? goesOn : not(goesOn), fails };
  }

  /** Returns the steps of the edges that satisfy a predicate. */
  restrict(edges: readonly Edge[], f: Formula): readonly Edge[] {
    const { terms } = this.#circuit;
    return edges
      .map((edge) => ({ ...edge, term: terms.and(edge.term, this.encode(f, edge.transition).holds) }))
      .filter(({ term }) => term !== FALSE);
  }

  #atom(index: number, given: Transition | null): Encoded {
    const transition = this.atoms[index].ofStep ? given : null;
    const known = this.encodedOn(transition);
    const encoded = known.get(index) ?? this.#encodeAtom(this.atoms[index], transition);
    known.set(index, encoded);
    return encoded;
  }

  #encodeAtom({ expr, ofStep, change }: Atom, transition: Transition | null): Encoded {
    const circuit = this.#circuit;
    const { terms, state } = circuit;
    if (!ofStep) return circuit.predicate(expr, null);
    if (transition === null)
      return change === null ? circuit.predicate(expr, state.values) : { holds: FALSE, fails: FALSE };
    if (change !== "every") return circuit.predicate(expr, transition.state);
    const changes = [...transition.writes].flatMap(([slot, conditions]) =>
      conditions.map((condition, value) => terms.and(condition, not(state.guardsOf(slot)[value]))),
    );
    return { holds: terms.any(changes), fails: FALSE };
  }
}
