import type { Expr } from "../../core/ir/ir.ts";
import type { Scope } from "./lifter.ts";
import type { Vocabulary } from "./sorts.ts";

interface Entry<T> {
  readonly scope: Scope;
  recall(): T | undefined;
}

/** The encodings of expressions in one query. A definition, an argument or a guard is encoded once for each scope. */
export class ScopeCache<T> {
  readonly #entries = new WeakMap<Scope["locals"], Map<Expr, Entry<T>>>();

  /** Returns the encoding of `e` for the same locals and states, or else that of `encode`. */
  get(e: Expr, scope: Scope, vocabulary: Vocabulary, encode: () => T): T {
    const entries = this.#entries.get(scope.locals) ?? new Map<Expr, Entry<T>>();
    const known = entries.get(e);
    const isSame =
      known?.scope.now === scope.now && known.scope.next === scope.next && known.scope.primed === scope.primed;
    const found = isSame ? known.recall() : undefined;
    if (found !== undefined) return found;
    this.#entries.set(scope.locals, entries);
    const { value, recall } = vocabulary.cached(encode);
    entries.set(e, { scope, recall });
    return value;
  }
}
