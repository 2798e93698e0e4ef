import { ticks } from "../../../runtime/tuning.ts";

/** The heads of loops and functions: generated code counts its work there. */
const repeats = /^(for|function) |=>$/;

const opensFunction = /^function |=>$/;

/** Statements of generated code, in order; a nested block can be filled in later. */
export class Block {
  readonly #parts: (string | Block)[] = [];
  /** Whether the function around it tells its caller by `return true` that an ENABLED has found a successor. */
  returnsFound = false;

  line(text: string): void {
    this.#parts.push(text);
  }

  /** A place in the middle of this block. */
  child(): Block {
    const block = new Block();
    block.returnsFound = this.returnsFound;
    this.#parts.push(block);
    return block;
  }

  /** The same, for the body of a statement such as `if (...) {`. */
  braced(head: string, tail = "}"): Block {
    this.line(`${head} {${repeats.test(head) ? ` spend(${ticks.explicitStep});` : ""}`);
    const block = this.child();
    if (opensFunction.test(head)) block.returnsFound = false;
    this.line(tail);
    return block;
  }

  /** The statement that ends the search of an ENABLED. A throw works everywhere, but takes microseconds. */
  get found(): string {
    return this.returnsFound ? "return true;" : "throw found;";
  }

  get isEmpty(): boolean {
    return this.#parts.every((part) => typeof part !== "string" && part.isEmpty);
  }

  toString(): string {
    const lines: string[] = [];
    this.#appendTo(lines);
    return lines.join("\n");
  }

  /** Joining at each level would copy a line once for each block around it. */
  #appendTo(lines: string[]): void {
    for (const part of this.#parts)
      if (typeof part === "string") lines.push(part);
      else part.#appendTo(lines);
  }
}
