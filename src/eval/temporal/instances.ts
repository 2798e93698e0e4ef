import { remember } from "../../base/remember.ts";
import type { Expr, Level, Program } from "../../core/ir/ir.ts";
import { exactText } from "../../core/value/print.ts";
import type { Value } from "../../core/value/value.ts";
import { levelOf } from "../../frontend/lower/levels.ts";

/** Recognizes the parts of a temporal formula that the instances of its quantifiers have in common. An instance is the
 *  body under LETs that bind the variables to literals, and `close` keeps only those that a part reads. */
export class Instances {
  readonly #program: Program;
  readonly #levels = new Map<string, Level>();
  #count = 0;
  readonly #numberOf = remember((_: Expr): number => this.#count++);
  readonly #textOf = remember(exactText);

  constructor(program: Program) {
    this.#program = program;
  }

  /** Returns a key that two closed parts share only if they are the same expression under the same definitions. */
  keyOf(closed: Expr): string {
    return this.#key(closed, this.#textOf);
  }

  /** Returns the level of a closed part. It is computed once for all instances. */
  levelOf(closed: Expr): Level {
    const key = this.#key(closed, () => "");
    const level = this.#levels.get(key) ?? levelOf(this.#program, closed);
    this.#levels.set(key, level);
    return level;
  }

  #key(e: Expr, textOf: (value: Value) => string): string {
    if (e.kind === "literal") return `=${textOf(e.value)}`;
    if (e.kind !== "let") return `#${this.#numberOf(e)}`;
    const definitions = e.definitions.map(({ id, body }) => `${id}${this.#key(body, textOf)}`);
    return `(${definitions.join(";")})${this.#key(e.body, textOf)}`;
  }
}
