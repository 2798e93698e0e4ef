// The notes that qualify a success: the solver or the encoding that it trusts, and the sizes for which it holds.
import { withPlace } from "./place-of.ts";
import {
  type AnySize,
  type IntegerClaim,
  type SizeClaim,
  type SizeObstacle,
  type Verdict,
  temporalOf,
} from "../../semantics/verdict/verdict.ts";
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

/** Returns the lines that qualify a proof: the sizes to which it generalizes ("This also holds for any number of elements
 *  in Node, ..."), why it covers no others, and whether it rests on the first-order encoding. */
export function sizesLines(proof: Extract<Verdict, { kind: "proved" }>, answer: Checked): readonly string[] {
  const subject =
    isOnlySafety(answer) && temporalOf(proof).length === 0 ? "This also holds" : "The invariants also hold";
  return [...claimLines(subject, proof.anySize, answer), ...(proof.restsOn === undefined ? [] : [firstOrderLine])];
}

/** Returns the claim for other sizes, which continues `subject`, and the obstacles to a wider one. */
export function claimLines(subject: string, anySize: AnySize | undefined, answer: Checked): readonly string[] {
  const claim = anySize === undefined ? null : claimText(anySize);
  return [
    ...(claim === null ? [] : [`${subject} for ${claim}.`]),
    ...(anySize?.obstacles ?? []).map((obstacle) => obstacleLine(obstacle, answer)),
  ];
}

function claimText({ claim, integers }: AnySize): string | null {
  if (claim === undefined && integers === undefined) return null;
  const { sets = [], quorums = [] } = claim ?? {};
  const fixed = integers?.fixed ?? claim?.fixed ?? [];
  const generalizations = [
    ...(sets.length === 0 ? [] : [`any number of elements in ${list(sets.map(({ name }) => name))}`]),
    ...quorums.map((name) => `any subsets in ${name} that intersect as these do`),
    ...(integers?.values ?? []).map(({ name, min }) => `any ${name} >= ${min}`),
    ...(integers?.sets ?? []).map(({ name, min }) => `any finite set of integers >= ${min} as ${name}`),
  ];
  const ofSets = [...sets, ...(integers?.sets ?? [])].map(sizeCondition);
  const conditions = [
    ...ofSets.filter((text) => text !== ""),
    ...sets.flatMap(({ name, excludes }) => (excludes ? `${name} does not contain ${excludes.join(" or ")}` : [])),
    ...(quorums.length > 0 || ofSets.includes("") ? ["no set is empty"] : []),
    ...(fixed.length === 0 ? [] : [`${list(fixed)} ${fixed.length === 1 ? "keeps its value" : "keep their values"}`]),
  ];
  return `${generalizations.join(", and ")}${conditions.length === 0 ? "" : `, as long as ${conditions.join(", and ")}`}`;
}

function obstacleLine({ constants, kind, reason, span }: SizeObstacle, answer: Checked): string {
  const advice = kind === "limit" ? "; it gets more work with --advice full and a longer --timeout" : "";
  const subject = constants.length === 0 ? "" : ` of ${list(constants)}`;
  return `No claim for other sizes${subject}: ${withPlace(reason, span, answer)}${advice}.`;
}

/** Whether the answer has a claim for other sizes, but no proof of it for TLAPS. */
export const lacksTheorem = ({ verdict, details }: Checked): boolean =>
  verdict.kind === "proved" && (verdict.anySize?.claim ?? verdict.anySize?.integers) !== undefined && !details.theorem;

export const noTheoremLine =
  "There is no TLAPS proof of the claim for other sizes: it needs CHOOSE, a fold, the size of an unbounded set, an inferred type, or a definition that cannot be named.\n";

/** Whether the answer has no goal and no POSTCONDITION, which are decided for the configured constants only. */
const isOnlySafety = ({ obligations = [], details }: Checked): boolean =>
  (details.witnesses ?? []).length === 0 &&
  obligations.every((one) => !one.required || one.kind === "assumption" || isSafety(one));

/** Returns a condition such as "Node contains n1"; the empty string for a set that only must not be empty. */
function sizeCondition({ name, minSize, ...set }: (SizeClaim | IntegerClaim)["sets"][number]): string {
  const contains = set.contains.map(String);
  if (minSize === 1) return contains.length === 0 ? "" : `${name} contains ${list(contains)}`;
  return `${name} has at least ${minSize} elements${contains.length === 0 ? "" : `, including ${list(contains)}`}`;
}

const firstOrderLine =
  "The certificate was validated for smaller sets only; at the configured size the proof rests on the first-order encoding and Z3.";

/** Joins names as in `A, B and C`. */
const list = (names: readonly string[]): string =>
  names.length < 2 ? names.join("") : `${names.slice(0, -1).join(", ")} and ${names[names.length - 1]}`;
