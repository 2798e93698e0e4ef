// A static analysis of a query, which says where the values for each bound variable come from.
import { type FunctionSymbol, isGround, type Node } from "./kernel/formula-table.ts";
import { quantifierOf } from "./kernel/grounding.ts";
import type { Query } from "./kernel/read-query.ts";

/** The position of a function's result. Its arguments count from 0. */
export const result = -1;

/** The variable plus `offset` is an argument of `symbol`, or is compared with its result. In `s(i + 1)`, the values of
 *  i are those at which the model has `s`, minus 1. */
export interface Occurrence {
  readonly symbol: FunctionSymbol;
  readonly position: number;
  readonly offset: Node;
}

/** The uses of a variable in the body of a quantifier. Their terms are over the arguments of its atom. */
export interface Uses {
  readonly occurrences: Occurrence[];
  /** The terms that it equals, or that are at the edge of one of its inequalities. True for the former. */
  readonly limits: Map<Node, boolean>;
}

/** A position of a function, or a variable of a quantifier. */
type Slot = string;

const slotOf = (symbol: FunctionSymbol, position: number): Slot => `${symbol.id} ${position}`;

const branchesOf = (node: Node): readonly Node[] =>
  node.operator === "ite" ? [...new Set(node.operands.slice(1).flatMap(branchesOf))] : [node];

/** Divides the slots into classes between which no value flows, as sort inference does: terms and indices are both
 *  integers, but an index is a poor value for a term. */
export class ValueFlow {
  readonly #query: Query;
  readonly #parents = new Map<Slot, Slot>();
  /** For each quantifier, the uses of its arguments, and last those of its variable. */
  readonly #uses = new Map<FunctionSymbol, readonly Uses[]>();
  readonly #classes = new Map<FunctionSymbol, Slot[]>();

  constructor(query: Query) {
    this.#query = query;
    for (const predicate of query.table.predicates) {
      const { body, witness } = quantifierOf({ symbol: predicate });
      const { length } = predicate.domain;
      const uses = Array.from({ length: length + 1 }, (): Uses => ({ occurrences: [], limits: new Map() }));
      this.#scan(body, predicate, uses);
      this.#unite(slotOf(predicate, length), slotOf(witness, result));
      this.#uses.set(predicate, uses);
    }
    this.#scan(query.formula, null, []);
  }

  /** Returns the class of a position. The variable of a quantifier comes after its arguments. */
  classOf(symbol: FunctionSymbol, position: number): Slot {
    const known = this.#classes.getOrInsertComputed(symbol, () => []);
    return (known[position - result] ??= this.#root(slotOf(symbol, position)));
  }

  usesOf(predicate: FunctionSymbol, position = predicate.domain.length): Uses {
    return this.#uses.get(predicate)?.[position] ?? { occurrences: [], limits: new Map() };
  }

  #scan(root: Node, owner: FunctionSymbol | null, uses: readonly Uses[]): void {
    const slots = new Map<Node, Slot | null>();
    const equations: Node[] = [];
    const visit = (node: Node): Slot | null => {
      if (slots.has(node)) return slots.get(node) ?? null;
      const slot = this.#flow(node, node.operands.map(visit), owner);
      if (!isGround(node)) this.#noteUses(node, uses);
      if (node.operator === "=" && node.operands.every(({ operator }) => operator === "variable")) equations.push(node);
      slots.set(node, slot);
      return slot;
    };
    visit(root);
    for (const { operands } of equations) shareOccurrences(operands.map(({ number }) => uses[number]));
  }

  /** Unites the slots that the node connects, and returns its own. */
  #flow(
    { operator, symbol, number }: Node,
    operands: readonly (Slot | null)[],
    owner: FunctionSymbol | null,
  ): Slot | null {
    if (symbol !== null) {
      operands.forEach((slot, position) => this.#unite(slotOf(symbol, position), slot));
      return slotOf(symbol, result);
    }
    if (operator === "variable") return owner && slotOf(owner, number);
    if (operator === "and" || operator === "not") return null;
    if (operator === "abs") return `abs ${operands[0]}`;
    return operands.slice(operator === "ite" ? 1 : 0).reduce((a, b) => this.#unite(a, b), null);
  }

  #noteUses({ operator, operands, symbol }: Node, uses: readonly Uses[]): void {
    const { table } = this.#query;
    const bound = uses.length - 1;
    if (symbol !== null)
      for (const [position, operand] of operands.entries())
        for (const { index, offset } of this.#variablesIn(operand, bound)) {
          addOccurrence(uses[index], { symbol, position, offset });
          for (const inner of this.usesOf(symbol, position).occurrences)
            addOccurrence(uses[index], { ...inner, offset: table.sum(0, [offset, inner.offset], [1, 1]) });
        }
    if (operator !== "=" && operator !== "<=") return;
    for (const side of [0, 1])
      for (const { index, offset } of this.#variablesIn(operands[side], bound))
        for (const other of branchesOf(operands[1 - side])) {
          const hasBound = other.variables.has(bound);
          if (index !== bound && hasBound && other.symbol !== null)
            addOccurrence(uses[index], { symbol: other.symbol, position: result, offset });
          if (index !== bound || hasBound) continue;
          // x <= t changes its value between t and t + 1
          for (const step of operator === "=" ? [0] : [0, 1 - 2 * side]) {
            const limit = other.sort === "Int" ? table.sum(step, [other, offset], [1, -1]) : other;
            uses[index].limits.getOrInsert(limit, operator === "=");
          }
        }
  }

  /** Returns each way to read a branch of the term as `variable + offset`. Only the offset of the variable `bound` may
   *  mention other variables. */
  #variablesIn(term: Node, bound: number): readonly { readonly index: number; readonly offset: Node }[] {
    const { table } = this.#query;
    return branchesOf(term).flatMap((branch) => {
      const summands =
        branch.operator === "sum" ? branch.operands.filter((_, i) => branch.coefficients[i] === 1) : [branch];
      return summands.flatMap((x) => {
        if (x.operator !== "variable") return [];
        const offset = x.sort === "Int" ? table.sum(0, [branch, x], [1, -1]) : table.sum(0);
        const isUsable = isGround(offset) || (x.number === bound && !offset.variables.has(bound));
        return isUsable ? [{ index: x.number, offset }] : [];
      });
    });
  }

  #root(slot: Slot): Slot {
    let root = slot;
    for (let parent = this.#parents.get(root); parent !== undefined; parent = this.#parents.get(root)) root = parent;
    if (root !== slot) this.#parents.set(slot, root);
    return root;
  }

  #unite(a: Slot | null, b: Slot | null): Slot | null {
    if (a !== null && b !== null && this.#root(a) !== this.#root(b)) this.#parents.set(this.#root(a), this.#root(b));
    return a ?? b;
  }
}

/** In `\E m \in msgs : m.bal = b`, only the field is an argument of a function, but its values are those for b. */
function shareOccurrences(equated: readonly Uses[]): void {
  const shared = equated.flatMap(({ occurrences }) => occurrences.filter(({ offset }) => isGround(offset)));
  for (const uses of equated) for (const occurrence of shared) addOccurrence(uses, occurrence);
}

function addOccurrence({ occurrences }: Uses, added: Occurrence): void {
  const isSame = ({ symbol, position, offset }: Occurrence): boolean =>
    symbol === added.symbol && position === added.position && offset === added.offset;
  if (!occurrences.some(isSame)) occurrences.push(added);
}
