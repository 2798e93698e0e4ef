// Turns statements into the kernel's instructions. Each gate is evaluated as late as possible: under the innermost test
// that contains all its uses. Registers are reused after their last use, so that those of a program fit in the cache.
import { IntList } from "../../../../base/int-list.ts";
import { spend, ticks } from "../../../../runtime/index.ts";
import type { Term } from "../../../../solver/term/term-table.ts";
import { exactDifference, wordsOf } from "../feature-hash.ts";
import { endOp, excludeOp, gatesOp, registerBytes, stepOp, testOp, trapOp } from "../format.ts";
import type { Gates } from "./gates.ts";
import { type NumberedStep, type Statement, termsOf } from "./statements.ts";

export interface Program {
  readonly words: Int32Array;
  /** The number of registers, with those of TRUE and the features. */
  readonly registers: number;
}

/** The position of a statement. */
interface Place {
  readonly statement: Statement;
  readonly parent: Place | null;
  readonly depth: number;
  /** Its number in the order of execution. */
  readonly order: number;
  readonly children: Place[];
  /** The gates that are evaluated just before it, the last one first. */
  readonly gates: number[];
  /** The gates and statements in its body. */
  weight: number;
}

/** A test costs about as much as so many gates, so a smaller body runs without one. */
const minWeight = 4;

/** `lower` returns the gates of some roots. */
export function writeProgram(statements: readonly Statement[], lower: (roots: readonly Term[]) => Gates): Program {
  const places = placesOf(statements);
  const gates = lower(places.flatMap(({ statement }) => termsOf(statement)));
  spend((gates.left.length + places.length) * ticks.term);
  const writer = new ProgramWriter(gates, placeGates(places, gates));
  for (const place of places.toReversed())
    if (place.parent !== null) place.parent.weight += place.weight + place.gates.length + 2;
  for (const place of places) if (place.parent === null) writer.write(place);
  return writer.finish();
}

function placesOf(statements: readonly Statement[]): readonly Place[] {
  const places: Place[] = [];
  const add = (statement: Statement, parent: Place | null): void => {
    const depth = parent === null ? 0 : parent.depth + 1;
    const place: Place = { statement, parent, depth, order: places.length, children: [], gates: [], weight: 0 };
    places.push(place);
    parent?.children.push(place);
    if (statement.kind === "test") for (const inner of statement.body) add(inner, place);
  };
  for (const statement of statements) add(statement, null);
  return places;
}

/** Fills the `gates` of the places, and returns the number of uses of each node. */
function placeGates(places: readonly Place[], { firstGate, left, right, literalOf }: Gates): Int32Array {
  const placeOf = Array<Place | undefined>(left.length).fill(undefined);
  const uses = new Int32Array(left.length);
  const use = (literal: number, at: Place): void => {
    const node = literal >> 1;
    uses[node]++;
    if (node >= firstGate) placeOf[node] = beforeBoth(placeOf[node] ?? at, at);
  };
  for (const place of places) for (const term of termsOf(place.statement)) use(literalOf(term), place);
  for (let node = left.length - 1; node >= firstGate; node--) {
    const place = placeOf[node];
    if (place === undefined) continue;
    place.gates.push(node);
    use(left[node], place);
    use(right[node], place);
  }
  return uses;
}

/** Returns the last place that is reached before both of two places, whichever tests fail. */
function beforeBoth(first: Place, second: Place): Place {
  let [a, b] = [first, second];
  while (a.parent !== b.parent) {
    if (a.depth >= b.depth) a = a.parent ?? a;
    else b = b.parent ?? b;
  }
  return a.order <= b.order ? a : b;
}

class ProgramWriter {
  readonly #words = new IntList();
  readonly #gates: Gates;
  readonly #usesLeft: Int32Array;
  readonly #registerOf: Int32Array;
  readonly #free: number[] = [];
  #registers: number;
  /** The index of the count of the last instruction, if that evaluates gates and may be extended. */
  #gateCountAt: number | null = null;

  constructor(gates: Gates, uses: Int32Array) {
    this.#gates = gates;
    this.#usesLeft = uses;
    this.#registerOf = Int32Array.from(uses.keys());
    this.#registers = gates.firstGate;
  }

  write({ statement, gates, children, weight }: Place): void {
    for (const node of gates.toReversed()) this.#writeGate(node);
    const operand = this.#read(statement.term);
    if (statement.kind === "step") return this.#writeStep(operand, statement.step);
    if (statement.kind !== "test") return this.#emit([statement.kind === "trap" ? trapOp : excludeOp, operand]);
    const isTested = weight >= minWeight;
    if (isTested) this.#emit([testOp, operand, 0]);
    const start = this.#words.length;
    for (const child of children) this.write(child);
    if (!isTested) return;
    this.#words.set(start - 1, this.#words.length - start);
    this.#gateCountAt = null;
  }

  finish(): Program {
    this.#emit([endOp]);
    return { words: this.#words.words(), registers: this.#registers };
  }

  #writeGate(node: number): void {
    const operands = [this.#operand(this.#gates.left[node]), this.#operand(this.#gates.right[node])];
    this.#registerOf[node] = this.#free.pop() ?? this.#registers++;
    if (this.#gateCountAt === null) this.#emit([gatesOp, 0]);
    this.#gateCountAt ??= this.#words.length - 1;
    for (const word of [this.#registerOf[node] * registerBytes, ...operands]) this.#words.push(word);
    this.#words.set(this.#gateCountAt, (this.#words.length - this.#gateCountAt - 1) / 3);
  }

  #writeStep(guard: number, { action, isExcluded, flips, writes, ways }: NumberedStep): void {
    this.#emit([
      ...[stepOp, guard, action, this.#read(isExcluded), ...wordsOf(exactDifference(flips))],
      ...[flips.length, writes.length, ways.length],
      ...flips,
      ...writes.flatMap(({ feature, term }) => [feature, this.#read(term)]),
      ...ways.map((bit) => this.#read(bit)),
    ]);
  }

  #emit(instruction: readonly number[]): void {
    this.#gateCountAt = null;
    for (const word of instruction) this.#words.push(word);
  }

  #read(term: Term): number {
    return this.#operand(this.#gates.literalOf(term));
  }

  /** Returns the operand for one use of a literal, and frees its register after the last. */
  #operand(literal: number): number {
    const node = literal >> 1;
    if (--this.#usesLeft[node] === 0 && node >= this.#gates.firstGate) this.#free.push(this.#registerOf[node]);
    return this.#registerOf[node] * registerBytes + (literal & 1);
  }
}
