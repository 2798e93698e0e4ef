import { restrictionText } from "../../../semantics/verdict/restriction.ts";
import type { Restriction } from "../../../semantics/verdict/verdict.ts";

/** The claim that a certificate's header comment states. */
export interface CertificateClaim {
  readonly spec: string;
  /** The k of k-induction: the invariant in this many consecutive states implies it in the next. */
  readonly length: number;
  /** The constraints without which the invariant need not hold. */
  readonly within: readonly Restriction[];
  /** The names of the properties that the invariant implies. */
  readonly properties: readonly string[];
}

/** Returns the lines of a certificate's header comment. */
export function certificateHead({ spec, length, within, properties }: CertificateClaim): readonly string[] {
  return [
    ...(length === 1 ? inductionText(spec, within) : kInductionText(spec, length)),
    ...wrapped(properties, 70).map((line) => `   ${line}`),
    ...(within.length === 0 ? [] : [`   This applies only to behaviours within ${restrictionText(within)}.`]),
    ...(length === 1 ? [] : [`   To validate it: talus induct --length ${length}`]),
    "*)",
  ];
}

function inductionText(spec: string, within: readonly Restriction[]): readonly string[] {
  const first = "(* Found by Talus. The invariant holds in all initial states of";
  return within.length === 0
    ? [first, `   ${spec}, every step preserves it, and it implies:`]
    : [first, `   ${spec}, every step ${restrictedSteps(within)}`, "   preserves it, and it implies:"];
}

function kInductionText(spec: string, length: number): readonly string[] {
  return [
    `(* Found by Talus. The invariant holds in the first ${length} states of each`,
    `   behaviour of ${spec}, and after any ${length} consecutive states`,
    "   that satisfy it (k-induction). It implies:",
  ];
}

/** Describes the steps that the constraints allow. A CONSTRAINT applies to a step's source state. */
function restrictedSteps(within: readonly Restriction[]): string {
  const of = (kind: Restriction["kind"]): string => restrictionText(within.filter((r) => r.kind === kind));
  return [of("CONSTRAINT"), of("ACTION_CONSTRAINT")]
    .flatMap((text, i) => (text === "" ? [] : [`${i === 0 ? "from a state " : ""}within ${text}`]))
    .join(" and ");
}

/** Lists the words with commas and a final full stop, in lines of up to `width` characters. */
function wrapped(words: readonly string[], width: number): readonly string[] {
  const lines: string[] = [];
  words.forEach((word, i) => {
    const piece = i + 1 < words.length ? `${word},` : `${word}.`;
    const last = lines[lines.length - 1];
    if (last !== undefined && last.length + 1 + piece.length <= width) lines[lines.length - 1] = `${last} ${piece}`;
    else lines.push(piece);
  });
  return lines;
}
