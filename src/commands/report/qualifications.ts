// The notes that qualify a success: the solver or the encoding that it trusts, and the sizes for which it holds.
import { type SizeClaim, type Verdict, temporalOf } from "../../semantics/verdict/verdict.ts";
import type { Checked } from "../answer/index.ts";
import { isSafety } from "../../semantics/verdict/obligation.ts";
import { isProgram } from "../../solver/names.ts";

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
 *  elements in Node, ..."), their conditions, and whether it rests on the first-order encoding. */
export function sizesLines(proof: Extract<Verdict, { kind: "proved" }>, answer: Checked): readonly string[] {
  const trust = proof.restsOn === undefined ? [] : [firstOrderLine];
  const claim = proof.anySize?.claim;
  if (claim === undefined) return trust;
  const { sets, fixed } = claim;
  const subject =
    isOnlySafety(answer) && temporalOf(proof).length === 0 ? "This also holds" : "The invariants also hold";
  const quorums = claim.quorums.map((name) => `any subsets in ${name} that intersect as these do`);
  const generalizations = [`any number of elements in ${list(sets.map(({ name }) => name))}`, ...quorums];
  const mayBeEmpty = quorums.length > 0 || sets.some((set) => sizeCondition(set) === "");
  const conditions = [
    ...sets.map(sizeCondition).filter((text) => text !== ""),
    ...(mayBeEmpty ? ["no set is empty"] : []),
    ...(fixed.length === 0 ? [] : [`${list(fixed)} ${fixed.length === 1 ? "keeps its value" : "keep their values"}`]),
  ];
  return [`${subject} for ${generalizations.join(", and ")}, as long as ${conditions.join(", and ")}.`, ...trust];
}

/** Whether the answer has no goal and no POSTCONDITION, which are decided for the configured constants only. */
const isOnlySafety = ({ obligations = [], details }: Checked): boolean =>
  (details.witnesses ?? []).length === 0 &&
  obligations.every((one) => !one.required || one.kind === "assumption" || isSafety(one));

/** Returns a condition such as "Node contains n1"; the empty string for a set that only must not be empty. */
function sizeCondition({ name, minSize, contains }: SizeClaim["sets"][number]): string {
  if (minSize === 1) return contains.length === 0 ? "" : `${name} contains ${list(contains)}`;
  return `${name} has at least ${minSize} elements${contains.length === 0 ? "" : `, including ${list(contains)}`}`;
}

const firstOrderLine =
  "The certificate was validated for smaller sets only; at the configured size the proof rests on the first-order encoding and Z3.";

/** Joins names as in `A, B and C`. */
const list = (names: readonly string[]): string =>
  names.length < 2 ? names.join("") : `${names.slice(0, -1).join(", ")} and ${names[names.length - 1]}`;
