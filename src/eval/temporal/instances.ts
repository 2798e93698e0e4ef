import { remember } from "../../base/remember.ts";
import type { Expr, Level, Program } from "../../core/ir/ir.ts";
import { StateMap } from "../../core/value/state-map.ts";
import type { Value } from "../../core/value/value.ts";
import { levelOf } from "../../frontend/lower/levels.ts";

/** Recognizes the parts of a temporal formula that the instances of its quantifiers have in common. An instance is the
 *  body under LETs that bind the variables to literals, and `close` keeps only those that a part reads. */
export class Instances {
  readonly #program: Program;
  readonly #levels = new Map<string, Level>();
  #count = 0;
  readonly #numberOf = remember((_: Expr): number => this.#count++);
  /** Values are compared, not printed: `TLCModelValue("1")` has the text of 1. */
  readonly #values = new StateMap<number>();
  readonly #numberOfValue = remember((value: Value): number => {
    const number = this.#values.get([value]) ?? this.#values.size;
    this.#values.set([value], number);
    return number;
  });

  constructor(program: Program) {
    this.#program = program;
  }

  /** Returns a key that two closed parts share only if they are the same expression under the same definitions. */
  keyOf(closed: Expr): string {
    return this.#key(closed, this.#numberOfValue);
  }

  /** Returns the level of a closed part. It is computed once for all instances. */
  levelOf(closed: Expr): Level {
    const key = this.#key(closed, () => 0);
    const level = this.#levels.get(key) ?? levelOf(this.#program, closed);
    this.#levels.set(key, level);
    return level;
  }

  #key(e: Expr, numberOfValue: (value: Value) => number): string {
    if (e.kind === "literal") return `=${numberOfValue(e.value)}`;
    if (e.kind !== "let") return `#${this.#numberOf(e)}`;
    const definitions = e.definitions.map(({ id, body }) => `${id}${this.#key(body, numberOfValue)}`);
    return `(${definitions.join(";")})${this.#key(e.body, numberOfValue)}`;
  }
}
