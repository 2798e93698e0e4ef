// NOTE(transcript): a search that starts again from Init meets the same calls of Print, and each line must appear once.
// A state that prints traps, so the compiled search prints in the order of the interpreter with one thread. A line is
// therefore identified by the position of its state in the queue, and its number among the lines of that state.
// Several threads permute the states of a level, but each level keeps its range of positions.
import { tuning } from "../../../runtime/index.ts";
import { OverBudget } from "../compiled/failures.ts";

/** The position of the state that is expanded, which is -1 within Init, and a count of its lines. */
interface Place {
  readonly state: number;
  readonly lines: number;
}

const start: Place = { state: -1, lines: 0 };

const isAfter = (a: Place, b: Place): boolean => a.state > b.state || (a.state === b.state && a.lines > b.lines);

/** The output of Print across the searches of a hand-over. */
export class Transcript {
  readonly #print: (text: string) => void;
  /** All lines up to this one are printed or held. */
  #end = start;
  /** The lines of a search that has not taken over yet, and the end before them. */
  #held: { readonly lines: string[]; characters: number; readonly after: Place } | null = null;

  constructor(print: (text: string) => void) {
    this.#print = print;
  }

  /** The number of states that a search from Init has to expand with one thread, to skip the printed lines. */
  get states(): number {
    return this.#end.state + 1;
  }

  /** Records that the output of so many states is complete. Precondition: one thread has expanded them in the order of
   *  the queue, or they are whole levels. */
  complete(states: number): void {
    if (states > this.#end.state) this.#end = { state: states, lines: 0 };
  }

  /** Returns the output of a search that starts now. `position` returns that of the state which it expands. */
  printerFor(position: () => number): (text: string) => void {
    const printed = this.#end;
    let at = start;
    return (text) => {
      const state = position();
      at = { state, lines: state === at.state ? at.lines + 1 : 1 };
      if (!isAfter(at, printed)) return;
      this.#end = at;
      this.#emit(text);
    };
  }

  /** Keeps further lines back, until `release` or `discard`. A printer throws `OverBudget` if they are too many. */
  hold(): void {
    this.#held = { lines: [], characters: 0, after: this.#end };
  }

  release(): void {
    const lines = this.#held?.lines ?? [];
    this.#held = null;
    for (const text of lines) this.#print(text);
  }

  discard(): void {
    this.#end = this.#held?.after ?? this.#end;
    this.#held = null;
  }

  #emit(text: string): void {
    if (this.#held === null) return this.#print(text);
    this.#held.lines.push(text);
    this.#held.characters += text.length + 1;
    if (this.#held.characters > tuning.compiled.maxHeldCharacters) throw new OverBudget();
  }
}
