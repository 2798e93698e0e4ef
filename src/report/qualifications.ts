// The notes that qualify a success: the solver or the encoding that it trusts, and the sizes for which it holds.
import { type Verdict, temporalOf } from "../eval/verdict/verdict.ts";
import { isProgram } from "../solver/names.ts";

/** Returns the external solver that a verdict trusts without confirmation, or null. A counterexample needs no trust,
 *  but the absence of one up to some depth is only the solver's claim. */
export function trustedProgram(verdict: Verdict, solver: string | null): string | null {
  const reliesOnSolver =
    verdict.kind === "holds" || verdict.kind === "proved" || (verdict.kind === "unknown" && verdict.depth >= 0);
  return reliesOnSolver && solver !== null && isProgram(solver) ? solver : null;
}

/** Returns the note about a trusted solver that is printed below the verdict. */
export function trustLines(program: string | null): readonly string[] {
  return program === null ? [] : [`  This result trusts ${program}: there was not enough time to confirm it.`];
}

/** Returns the lines that qualify a proof: the set sizes to which it generalizes ("This also holds for any number of
 *  elements in Node, ..."), and whether it rests on the first-order encoding. */
export function sizesLines(proof: Extract<Verdict, { kind: "proved" }>): readonly string[] {
  const { anySize, restsOn } = proof;
  const trust = restsOn === undefined ? [] : [firstOrderLine];
  if (anySize === undefined || anySize.sets.length === 0) return trust;
  const subject = temporalOf(proof).length === 0 ? "This also holds" : "The invariants also hold";
  const quorums = anySize.quorums.map((name) => `any ${name} whose sets intersect as these do`);
  const generalizations = [`any number of elements in ${list(anySize.sets)}`, ...quorums].join(", and ");
  return [`${subject} for ${generalizations}, as long as no set is empty.`, ...trust];
}

const firstOrderLine =
  "The certificate was validated for smaller sets only; at the configured size the proof rests on the first-order encoding and Z3.";

/** Joins names as in `A, B and C`. */
const list = (names: readonly string[]): string =>
  names.length < 2 ? names.join("") : `${names.slice(0, -1).join(", ")} and ${names[names.length - 1]}`;
