import type { Value } from "../../../core/value/value.ts";
import type { Outcome } from "./lazy.ts";

/**
 * NOTE(reads): generated code can report which parts of the states an evaluation depends on. A chain of applications
 * such as `x[i].f` is a read of that element, and any other use of a variable is a read of all of it. The exception is
 * an action that gives `x'` the value of `x`, or of `x` under EXCEPT: it reads only the elements that it replaces.
 * Likewise a variable that holds a set is read by element in `e \in x`, `x \subseteq T`, `x' = x \union T` and
 * `x' = x \ T`, and where a quantifier, a filter or a CHOOSE over it begins with a simple test of the element.
 */
export interface ReadObserver {
  /** `path` may lead outside the variable's domains, and may hold lazy values. */
  read(variable: number, isPrimed: boolean, path: readonly Outcome[]): void;
  /** Like `read`, if only the element's domain is read. */
  readDomain(variable: number, isPrimed: boolean, path: readonly Outcome[]): void;
  /** A read of whether `element`, which may be lazy, is in the variable. */
  readMember(variable: number, isPrimed: boolean, element: Outcome): void;
  /** A read of which elements that pass `test` are in the variable. `test` may be given any value and may fail, so call
   *  it through `attempt`. */
  readWhere(variable: number, isPrimed: boolean, test: (element: Value) => boolean): void;
  /** A read of the elements that are added to the variable's current value, or removed from it. */
  readChanged(variable: number, elements: Outcome): void;
  /** By variable: 1 while its next value is carried over from the current one, apart from elements that were read. */
  readonly carried: Uint8Array;
  /** Called if the reported reads do not fully determine the evaluation. */
  discard(): void;
}
