// Under SYMMETRY, an evaluation that depends on the order of values is repeated in other orders. A value that was
// cached in one order would then be wrong, so this file turns off the affected caches.
import type { Span } from "../../../base/span.ts";
import { mayDependOnOrder } from "../../../core/ir/equivariance.ts";
import type { Argument, Program } from "../../../core/ir/ir.ts";
import { reaches } from "../../../core/ir/reaches.ts";

/** Generated code reads a cached value of the guarded expression only while `isValid` is true. */
export interface CacheGuard {
  isValid: boolean;
}

/**
 * Keeps order-dependent values out of the caches that outlive an evaluation; see NOTE(orders). Once an operator has
 * depended on the order, every expression that can reach it is evaluated anew. The test is static because a cached lazy
 * set or function can evaluate the operator later, and then keeps the result inside itself.
 */
export class CacheGuards {
  readonly #program: Program;
  readonly #guards = new Map<Argument, CacheGuard>();
  /** For each operator that has depended on the order, whether an expression reaches it. */
  readonly #dependent = new Map<Span, ReturnType<typeof reaches>>();

  constructor(program: Program) {
    this.#program = program;
  }

  /** The number of operators that have depended on the order. */
  get invalidations(): number {
    return this.#dependent.size;
  }

  /** Returns the guard for the caches of an expression. Returns null if no order can affect it, apart from its free
   *  locals. */
  guardOf(e: Argument): CacheGuard | null {
    if (!mayDependOnOrder(this.#program, e)) return null;
    const guard = this.#guards.get(e) ?? {
      isValid: ![...this.#dependent.values()].some((isReached) => isReached(this.#program, e)),
    };
    this.#guards.set(e, guard);
    return guard;
  }

  /** Records that an operator has depended on the order. It is identified by the span object of its IR node. */
  invalidate(span: Span): void {
    if (this.#dependent.has(span)) return;
    const isReached = reaches((e) => e.span === span);
    this.#dependent.set(span, isReached);
    for (const [e, guard] of this.#guards) guard.isValid &&= !isReached(this.#program, e);
  }
}
