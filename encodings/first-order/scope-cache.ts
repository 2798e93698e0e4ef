import type { Expr } from "../../src/core/ir/ir.ts";
import type { FirstOrderScope } from "./lifter.ts";
import type { Vocabulary } from "./sorts.ts";

interface Entry<T> {
  readonly scope: FirstOrderScope;
  /** Returns the encoding, or undefined if it mentions a bound variable whose quantifier has ended. */
  recall(): T | undefined;
}

/** Caches the first-order encodings of expressions within one query, so that a definition, an argument or a guard is
 *  encoded once for each scope. For each expression and set of locals, only the latest states are remembered. */
export class ScopeCache<T> {
  readonly #entries = new WeakMap<FirstOrderScope["locals"], Map<Expr, Entry<T>>>();

  /** Returns the cached encoding of `e` for the same locals and states. Otherwise calls `encode`, and caches its
   *  result. */
  get(e: Expr, scope: FirstOrderScope, vocabulary: Vocabulary, encode: () => T): T {
    const entries = this.#entries.get(scope.locals) ?? new Map<Expr, Entry<T>>();
    const known = entries.get(e);
    const hasSameStates =
      known?.scope.now === scope.now && known.scope.next === scope.next && known.scope.primed === scope.primed;
    const found = hasSameStates ? known.recall() : undefined;
    if (found !== undefined) return found;
    this.#entries.set(scope.locals, entries);
    const { value, recall } = vocabulary.cached(encode);
    entries.set(e, { scope, recall });
    return value;
  }
}
