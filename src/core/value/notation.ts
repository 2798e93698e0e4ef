// Lets the values of a Quint spec be displayed in Quint's syntax. The notation is an asynchronous context variable, so
// the printers of values and traces need no parameter for it.
import { asyncVariable } from "../../runtime/async-variable.node.ts";
import type { Value } from "./value.ts";

/** The syntax of a composite value: its labelled components, delimiters and separator. */
export interface Parts {
  readonly open: string;
  readonly close: string;
  readonly separator: string;
  readonly parts: readonly ValuePart[];
}

export interface ValuePart {
  readonly label: string; // `field |-> `, `key :> `, or empty
  readonly key: Value | null; // the key of a function entry
  readonly value: Value;
}

/** A syntax other than TLA+ for displaying values. */
export interface Notation {
  print(value: Value): string;
  partsOf(value: Value): Parts;
  /** Prints the expression that selects `path` in `outer`, which is a variable or a part of one. */
  place(outer: string, path: readonly Value[]): string;
  /** Returns a copy of the value at `place` that remembers its declared type, for `print` and `partsOf`. */
  typed(place: string, value: Value): Value;
}

const current = asyncVariable<Notation>();

/** Returns the notation in force; undefined for TLA+. */
export const notation = (): Notation | undefined => current.getStore();

/**
 * Attaches the type of the variable or part named by `place`, if known, for printing. The result is not in normal form.
 */
export const typedAs = (place: string, value: Value): Value => notation()?.typed(place, value) ?? value;

/** Runs `work` with a notation in force. `work` must not use `printValue` to generate TLA+ text. */
export const withNotation = <T>(chosen: Notation | undefined, work: () => T): T =>
  chosen === undefined ? work() : current.run(chosen, work);
