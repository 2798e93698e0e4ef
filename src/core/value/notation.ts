import { asyncVariable } from "../../runtime/async-variable.node.ts";
import type { Value } from "./value.ts";

/** How a composite value is written: its parts with labels, and what stands around and between them. */
export interface Parts {
  readonly open: string;
  readonly close: string;
  readonly separator: string;
  readonly parts: readonly ValuePart[];
}

export interface ValuePart {
  readonly label: string; // `field |-> `, `key :> `, or empty
  readonly key: Value | null; // of `key :> `
  readonly value: Value;
}

/** Another syntax than TLA+ for the values that people read. */
export interface Notation {
  print(value: Value): string;
  partsOf(value: Value): Parts;
  /** Returns a place, such as a variable, with the keys of a path into its value. */
  place(outer: string, path: readonly Value[]): string;
  typed(place: string, value: Value): Value;
}

const current = asyncVariable<Notation>();

/** Returns the notation in force; undefined for TLA+. */
export const notation = (): Notation | undefined => current.getStore();

/** Returns a value that is printed by the type of a place, if the text names one. It is not in normal form. */
export const typedAs = (place: string, value: Value): Value => notation()?.typed(place, value) ?? value;

/** Runs `work`, in which `printValue` and traces use a notation. `work` must generate no TLA+ text from values. */
export const withNotation = <T>(chosen: Notation | undefined, work: () => T): T =>
  chosen === undefined ? work() : current.run(chosen, work);
