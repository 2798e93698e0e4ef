// encodings: TLA+ as formulas. `tla` is the symbolic evaluator, `unrolling` repeats its step k times, `finite-domains`
// builds a transition system over bits, and `first-order` encodes sets of any size. Start at `tla/actions/step.ts`.
// This file exports the encodings of integers and cardinalities, which are held to the laws of `test/encodings/`.
import { absurd, invariant } from "../src/base/invariant.ts";
import type { TermTable } from "../src/solver/term/term-table.ts";
import { BitsEncoding } from "./bits/index.ts";
import { IntegersEncoding } from "./integers/index.ts";
import { MixedEncoding, type MixedInteger } from "./mixed/index.ts";

export type { IntegerEncoding } from "./integer-encoding.ts";
export type { Assignment } from "../src/solver/term/assignment.ts";
export type { Range } from "../src/solver/term/range.ts";
export { Unsupported } from "../src/solver/unsupported.ts";
export { BitsEncoding, type BitVector } from "./bits/index.ts";
export { IntegersEncoding } from "./integers/index.ts";
export { MixedEncoding, type MixedInteger } from "./mixed/index.ts";
export { atMostOne, counter, exactlyOne } from "./cardinality/index.ts";

/** The names that `--encoding` accepts: bits for finite ranges only, integers of the solver for everything, or bits
 *  for narrow ranges and integers for the rest. */
export const encodingNames = ["mixed", "bits", "integers"] as const;
export type EncodingName = (typeof encodingNames)[number];

export const isEncodingName = (name: string): name is EncodingName => encodingNames.some((known) => known === name);

/** Solvers that know no integers. */
const propositional: ReadonlySet<string> = new Set(["sat", "cadical", "kissat", "minisat"]);

/** Returns the encoding for the options `--encoding` and `--solver`. */
export function chooseEncoding(encoding: string, solver: string): EncodingName {
  if (encoding === "auto" || encoding === "mixed") return propositional.has(solver) ? "bits" : "mixed";
  invariant(isEncodingName(encoding), "the encoding is one of the known ones");
  return encoding;
}

/** What an integer is in any of the encodings. */
export type AnyInteger = MixedInteger;

/** The encoding with this name over `table`. */
export function encodingNamed(name: "bits", table: TermTable): BitsEncoding;
export function encodingNamed(name: "integers", table: TermTable): IntegersEncoding;
export function encodingNamed(name: "mixed", table: TermTable): MixedEncoding;
export function encodingNamed(name: EncodingName, table: TermTable): BitsEncoding | IntegersEncoding | MixedEncoding;
export function encodingNamed(name: EncodingName, table: TermTable): BitsEncoding | IntegersEncoding | MixedEncoding {
  switch (name) {
    case "mixed":
      return new MixedEncoding(table);
    case "bits":
      return new BitsEncoding(table);
    case "integers":
      return new IntegersEncoding(table);
    default:
      return absurd(name);
  }
}
