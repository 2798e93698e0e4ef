import { spend, ticks, tuning } from "../../../runtime/index.ts";
import { cone } from "../../../solver/term/cone.ts";
import { FALSE, nodeKind, TRUE, type Term } from "../../../solver/term/term-table.ts";
import { Clauses } from "../../../../encodings/finite-domains/clauses.ts";
import type { BadTerm, TransitionSystem } from "../../../../encodings/finite-domains/transition-system.ts";
import { bitsByNode, Gates } from "./gates.ts";

/** The steps of a system under one assignment of its inputs. That selects one branch of Next, so the gates are few. */
export interface Move {
  readonly guard: Gates;
  /** Its outputs: the step is bad, the search continues after it, and the next value of each bit of `writes`. */
  readonly effect: Gates;
  readonly writes: Int32Array;
}

/** Specializes the circuit of a system to the inputs of a solver's models, and collects the resulting moves. */
export class Moves {
  /** The moves of each action that has any. */
  readonly byAction: Move[][] = [];
  /** Over the bits alone: the state may have successors, and it is bad whatever the inputs are. */
  readonly isWithin: Term;
  readonly isBad: Term;
  /** The variable nodes other than the state bits, ascending. */
  readonly inputs: readonly number[];
  readonly #system: TransitionSystem;
  readonly #bits: ReadonlyMap<number, number>;
  /** Over bits and inputs, like the system's `step` and `bad`, but without the parts above. */
  readonly #step: Term;
  readonly #badStep: Term;
  /** The gates that depend on inputs, ascending. */
  readonly #gates: Int32Array;
  /** The cofactor of each node for the last inputs. */
  readonly #images: Int32Array;
  readonly #known = new Set<string>();
  readonly #actions = new Map<string | undefined, Move[]>();

  constructor(system: TransitionSystem) {
    const { table, bits, step, bad } = system;
    this.#system = system;
    this.#bits = bitsByNode(bits);
    const given = [...system.inputs, ...system.kept, ...system.next, ...system.labels.map(({ guard }) => guard)];
    const dependents = (roots: readonly Term[]): ReadonlySet<number> => {
      const found = new Set<number>();
      for (const node of cone(table, roots))
        if (
          table.kind(node) === nodeKind.variable
            ? !this.#bits.has(node)
            : this.#operands(node).some((t) => found.has(t >> 1))
        )
          found.add(node);
      return found;
    };
    const open = dependents([...step, ...bad.map(({ term }) => term)]);
    const isClosed = (t: Term): boolean => !open.has(t >> 1);
    this.isWithin = table.all(step.filter(isClosed));
    const isOfState = ({ about, term }: BadTerm): boolean => about === "state" && isClosed(term);
    this.isBad = table.any(bad.filter(isOfState).map(({ term }) => term));
    this.#step = table.all(step.filter((t) => !isClosed(t)));
    this.#badStep = table.any(
      withoutImpossible(
        system,
        bad.filter((b) => !isOfState(b)).map(({ term }) => term),
      ),
    );
    const nodes = [...dependents([...given, ...step, this.#step, this.#badStep, ...bad.map(({ term }) => term)])];
    this.inputs = nodes.filter((node) => table.kind(node) === nodeKind.variable);
    this.#gates = Int32Array.from(nodes.filter((node) => table.kind(node) !== nodeKind.variable));
    this.#images = Int32Array.from({ length: table.size }, (_, node) => 2 * node);
  }

  /** Compiles terms that depend on no input. */
  compile(terms: readonly Term[]): Gates {
    return new Gates(this.#system.table, this.#bits, terms);
  }

  /** Makes a solver try false for each input first, so that it selects nothing on branches that it does not take. */
  resetInputs({ sat, cnf }: Clauses): void {
    for (const node of this.inputs) if (cnf.variableOf(node) !== 0) sat.setPhase(cnf.variableOf(node), false);
  }

  /** Gives the inputs their values in the solver's last model, and adds that move if it is new. */
  choose({ sat, cnf }: Clauses): void {
    const { table } = this.#system;
    const images = this.#images;
    for (const node of this.inputs)
      images[node] = cnf.variableOf(node) !== 0 && sat.value(cnf.variableOf(node)) ? TRUE : FALSE;
    spend(this.#gates.length * ticks.specializedGate);
    for (const node of this.#gates) {
      const kind = table.kind(node);
      const a = this.chosen(table.first(node));
      const b = this.chosen(table.second(node));
      if (kind === nodeKind.and) images[node] = table.and(a, b);
      else images[node] = kind === nodeKind.xor ? table.xor(a, b) : table.ite(a, b, this.chosen(table.third(node)));
    }
    this.#add();
  }

  /** Returns a term of the system under the chosen inputs. */
  readonly chosen = (t: Term): Term => (this.#images[t >> 1] ^ (t & 1)) as Term;

  /** Returns literals of the chosen inputs that determine the move. */
  relevantInputs(): readonly Term[] {
    const { inputs, kept, next, table } = this.#system;
    const images = this.#images;
    // Selectors are younger than the choices on their branch, and one that is false makes all those irrelevant. So of
    // two reasons for a constant, the one with the younger inputs is taken.
    const ages = new Int32Array(images.length);
    // for each gate, a bit for each operand that it depends on
    const reasons = new Uint8Array(images.length);
    spend(this.#gates.length * 2 * ticks.specializedGate);
    for (const node of this.inputs) ages[node] = node;
    for (const node of this.#gates) {
      const a = table.first(node);
      const b = table.second(node);
      const kind = table.kind(node);
      const isA = this.chosen(a) === FALSE;
      const isB = this.chosen(b) === FALSE;
      if (kind === nodeKind.ite) reasons[node] = isA ? 0b101 : this.chosen(a) === TRUE ? 0b011 : 0b111;
      else if (kind === nodeKind.xor || !(isA || isB)) reasons[node] = 0b011;
      else reasons[node] = isA && (!isB || ages[a >> 1] >= ages[b >> 1]) ? 0b001 : 0b010;
      const first = (reasons[node] & 1) === 0 ? images.length : ages[a >> 1];
      ages[node] = (reasons[node] & 2) === 0 ? first : Math.min(first, ages[b >> 1]);
    }
    const isRelevant = new Uint8Array(images.length);
    const open = inputs.filter((t) => this.chosen(t) !== TRUE);
    for (const t of [this.#step, ...kept, ...next, ...open]) isRelevant[t >> 1] = 1;
    for (const node of this.#gates.toReversed()) {
      if (isRelevant[node] === 0) continue;
      isRelevant[table.first(node) >> 1] |= reasons[node] & 1;
      isRelevant[table.second(node) >> 1] |= (reasons[node] >> 1) & 1;
      isRelevant[table.third(node) >> 1] |= reasons[node] >> 2;
    }
    return this.inputs.filter((node) => isRelevant[node] === 1).map((node) => (2 * node + this.#images[node]) as Term);
  }

  #operands(node: number): readonly Term[] {
    const { table } = this.#system;
    const kind = table.kind(node);
    if (kind <= nodeKind.variable) return [];
    const [a, b] = [table.first(node), table.second(node)];
    return kind === nodeKind.ite ? [a, b, table.third(node)] : [a, b];
  }

  #add(): void {
    const { table, bits, inputs, kept, next, labels } = this.#system;
    const all = (terms: readonly Term[]): Term => table.all(terms.map(this.chosen).filter((t) => t !== TRUE));
    const guard = all([...inputs, this.#step]);
    const writes = bits.flatMap(({ term }, bit) => (this.chosen(next[bit]) === term ? [] : [bit]));
    const outputs = [this.chosen(this.#badStep), all(kept), ...writes.map((bit) => this.chosen(next[bit]))];
    const key = `${guard} ${writes} ${outputs}`;
    if (guard === FALSE || (writes.length === 0 && outputs[0] === FALSE) || this.#known.has(key)) return;
    this.#known.add(key);
    const name = labels.find((label) => this.chosen(label.guard) !== FALSE)?.value?.name;
    const moves = this.#actions.get(name) ?? [];
    if (moves.length === 0) this.byAction.push(moves);
    this.#actions.set(name, moves);
    moves.push({ guard: this.compile([guard]), effect: this.compile(outputs), writes: Int32Array.from(writes) });
  }
}

/** Drops the terms that are soon shown false in all states. Most evaluation errors are, and each move would have their
 *  gates. */
function withoutImpossible(system: TransitionSystem, terms: readonly Term[]): readonly Term[] {
  const clauses = new Clauses(system);
  for (const t of system.inputs) clauses.cnf.assert(t);
  const limits = { conflicts: tuning.samples.errorConflicts };
  return terms.filter((t) => clauses.sat.solve([clauses.literal(t)], limits) !== "unsat");
}
