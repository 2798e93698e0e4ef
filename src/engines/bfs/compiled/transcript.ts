// NOTE(transcript): a state that prints traps, so only the explicit evaluator prints. But both searches of a race expand
// the same states, and each line must appear once. So each level has one speaker. The interpreter prints at once, and
// finishes a level in which it has printed before it lends a turn. The compiled search keeps the lines of a level until
// it has finished that, since it may be discarded before.
import { tuning } from "../../../runtime/index.ts";
import { NoCircuit } from "./failures.ts";

/** The output of Print in a race. A level is given by the steps of the states that are expanded; -1 stands for Init. */
export class Transcript {
  readonly #print: (text: string) => void;
  /** The last level for which each search has printed. */
  #byInterpreter = -Infinity;
  #byCompiled = -Infinity;
  #kept: string[] = [];
  #keptLevel = -Infinity;

  constructor(print: (text: string) => void) {
    this.#print = print;
  }

  /** Whether the interpreter has to finish this level. */
  hasBegun(level: number): boolean {
    return this.#byInterpreter === level;
  }

  fromInterpreter(level: number, text: string): void {
    if (level <= this.#byCompiled) return;
    this.#byInterpreter = level;
    this.#print(text);
  }

  /** Throws `NoCircuit` if a level has too many lines to keep. */
  fromCompiled(level: number, text: string): void {
    if (this.#isPrinted(level)) return;
    this.#keptLevel = level;
    if (this.#kept.push(text) > tuning.compiled.maxKeptLines)
      throw new NoCircuit("the spec prints in too many states", { remedy: "print less" });
  }

  /** The compiled search has finished its level, or has ended the race. */
  flush(): void {
    const lines = this.#kept;
    this.discard();
    if (lines.length === 0 || this.#isPrinted(this.#keptLevel)) return;
    this.#byCompiled = this.#keptLevel;
    for (const line of lines) this.#print(line);
  }

  discard(): void {
    this.#kept = [];
  }

  #isPrinted(level: number): boolean {
    return level <= Math.max(this.#byInterpreter, this.#byCompiled);
  }
}
