/** Statements of generated code, in order; a nested block can be filled in later. */
export class Block {
  readonly #parts: (string | Block)[] = [];
  readonly #isMetered: boolean;

  /** `isMetered`: entering a braced block spends a tick, see `runtime/work.ts`. */
  constructor(isMetered = false) {
    this.#isMetered = isMetered;
  }

  line(text: string): void {
    this.#parts.push(text);
  }

  /** A place in the middle of this block. */
  child(): Block {
    const block = new Block(this.#isMetered);
    this.#parts.push(block);
    return block;
  }

  /** The same, for the body of a statement such as `if (...) {`. */
  braced(head: string, tail = "}"): Block {
    this.line(`${head} {${this.#isMetered ? " spend(1);" : ""}`);
    const block = this.child();
    this.line(tail);
    return block;
  }

  get isEmpty(): boolean {
    return this.#parts.every((part) => typeof part !== "string" && part.isEmpty);
  }

  toString(): string {
    return this.#parts.map(String).join("\n");
  }
}
