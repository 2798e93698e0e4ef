import { remember } from "../../base/remember.ts";
import type { Expr, Level, Program } from "../../core/ir/ir.ts";
import { StateMap } from "../../core/value/state-map.ts";
import type { Value } from "../../core/value/value.ts";
import { levelOf } from "../../frontend/lower/levels.ts";

/** Recognizes the subformulas that the instances of a temporal quantifier have in common, so that each is translated
 *  once.
 *
 *  An instance is the quantifier's body under LETs that bind its variables to literals. A subformula is closed by
 *  wrapping it in those LETs that it reads (see `close`). So two instances share a subformula if it reads only
 *  variables on which they agree. */
export class Instances {
  readonly #program: Program;
  readonly #levels = new Map<string, Level>();
  #count = 0;
  /** Numbers expressions by their identity. */
  readonly #numberOf = remember((_: Expr): number => this.#count++);
  /** Numbers values by equality. Their text would not do: `TLCModelValue("1")` prints as 1. */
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

  /** Like `keyOf`, but it ignores the values of literals, so the instances of a subformula share it. */
  shapeOf(closed: Expr): string {
    return this.#key(closed, () => 0);
  }

  /** Returns the level of a closed part. It is computed once for all instances. */
  levelOf(closed: Expr): Level {
    const key = this.shapeOf(closed);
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
