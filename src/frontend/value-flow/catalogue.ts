import { type Catalogue, diagnosticsOf } from "../../core/diagnostic/diagnostic.ts";

interface MissingString {
  /** The text of the other operand. */
  readonly subject: string;
  /** The string that it is compared with. */
  readonly tested: string;
  /** The values that it can have, in words. */
  readonly possible: string;
  /** A possible string that resembles the tested one. */
  readonly near: string | null;
  /** The property that the comparison weakens. */
  readonly property: string | null;
}

const missingString = ({ subject, tested, possible, near, property }: MissingString): string =>
  `${subject} is never ${tested}, only ${possible}` +
  (property === null ? "" : `, so ${property} may check less than intended`) +
  (near === null ? "" : `; did you mean ${near}?`);

interface Disputed {
  readonly symbol: string;
  /** A search has met such operands. */
  readonly isCertain: boolean;
}

const negativeOperand = ({ symbol, isCertain }: Disputed): string =>
  `an operand of this '${symbol}' ${isCertain ? "is negative in a checked behaviour" : "may be negative"}, and other tools then round differently`;

/** Comparisons that can never be true, checks that are true by accident, and values on which other tools disagree. */
export const valueFlowCatalogue = {
  W292: {
    kind: "housekeeping",
    text: (p: { symbol: string }) =>
      `this result has the value of \`quint verify\` for a negative operand of this '${p.symbol}'`,
    hint: "for x = -7, `quint verify` computes x / 2 = -4 and x % 2 = 1, and `quint run` -3 and -1; both must pass",
  },
  W360: {
    kind: "advice",
    text: missingString,
    hint: "one of the two strings is probably misspelled",
  },
  W361: {
    kind: "advice",
    text: (p: { left: string; right: string; isMembership: boolean }) =>
      p.isMembership
        ? `${p.left} is never a member of this set, where each element is ${p.right}`
        : `${p.left} is compared with ${p.right}, and never equals it`,
    hint: "look for a missing or misspelled field, or for swapped arguments",
  },
  W362: {
    kind: "advice",
    text: missingString,
    hint: "neither the initial predicate nor the next-state relation puts this string there",
  },
  W363: {
    kind: "advice",
    text: (p: { variable: string }) =>
      `${p.variable}' = ${p.variable} /\\ ... leaves ${p.variable} unchanged, and the rest is a guard of the action`,
    hint: "= binds tighter than /\\: to assign the conjunction, put it in parentheses",
  },
  W364: {
    kind: "advice",
    text: (p: { property: string }) =>
      `this formula of ${p.property} is satisfied by every initial state, so it checks no step`,
    hint: "<>P asks for P only once: write []<>P for again and again, or Q ~> P for after each Q",
  },
  W365: {
    kind: "advice",
    text: (p: { isExists: boolean; names: string }) =>
      `this ${p.isExists ? "disjunct" : "conjunct"} is inside the quantifier over ${p.names}, so it is lost when the set is empty`,
    hint: "a quantifier extends as far as possible: put it in parentheses, or use a bulleted list",
  },
  W366: {
    kind: "advice",
    text: negativeOperand,
    hint: "Talus rounds down; for 7 \\div (-2), which TLA+ leaves undefined, TLC stops and Apalache gives -3; it also rounds constants towards zero",
  },
  W367: {
    kind: "housekeeping",
    text: () => "this result has the value of `quint verify` for a key that this Map repeats",
    hint: "`quint verify` takes the first value, and `quint run` the last; both must pass",
  },
  W368: {
    kind: "advice",
    text: (p: { property: string }) =>
      `both sides of this comparison are the same expression, so ${p.property} may check less than intended`,
    hint: "one side probably has the wrong name or index",
  },
} as const satisfies Catalogue;

export const valueFlowDiagnostic = diagnosticsOf(valueFlowCatalogue);
