import { type Catalogue, diagnosticsOf } from "../../core/diagnostic/diagnostic.ts";
import type { Level } from "../../core/ir/ir.ts";

const names = ["a constant", "a state function", "an action", "a temporal formula"] as const;

/** How a message calls an expression of this level. */
export function levelName(level: Level): string {
  return names[level];
}

/** Findings about levels (*Specifying Systems*, 17.2). */
export const levelCatalogue = {
  E401: {
    text: (p: { level: string }) => `the operand of ' is ${p.level}; only a constant or a state function can be primed`,
    hint: "is a prime written twice, perhaps once in a definition that is used here?",
  },
  E402: {
    text: (p: { operator: string; level: string; max: string }) =>
      `an operand of ${p.operator} is ${p.level}, but can be at most ${p.max}`,
  },
  E403: {
    text: (p: { operator: string; parameter: string; level: string; max: string }) =>
      `'${p.parameter}' of ${p.operator} is given ${p.level}, but can be at most ${p.max}`,
  },
  E404: {
    text: (p: { level: string }) => `an ASSUME must be a constant formula, but this is ${p.level}`,
    hint: "an assumption cannot mention variables",
  },
  E405: {
    text: () => "[] is followed by an action that is not of the form [A]_v",
    hint: "write [][A]_v, which allows stuttering steps",
  },
  E406: { text: () => "<> is followed by an action that is not of the form <<A>>_v", hint: "write <><<A>>_v" },
  E407: {
    text: (p: { operator: string }) =>
      `an operand of ${p.operator} is an action, where a temporal formula or a state predicate is needed`,
  },
  E408: { text: () => "the bounding set of a quantified temporal formula must not contain a prime" },
  E409: {
    text: (p: { module: string; name: string; level: string; max: string }) =>
      `INSTANCE ${p.module} replaces '${p.name}' by ${p.level}, but it can be at most ${p.max}`,
  },
  E410: {
    text: (p: { operator: string }) => `${p.operator} has both an action and a temporal formula as operands`,
    hint: "an action inside a temporal formula is written [][A]_v or <><<A>>_v",
  },
  E411: {
    text: (p: { operator: string; parameter: string }) =>
      `the RECURSIVE operator ${p.operator} primes its parameter '${p.parameter}'`,
    hint: "pass the primed value as an argument instead",
  },
  E412: {
    text: (p: { module: string; name: string; operator: string }) =>
      `INSTANCE ${p.module} replaces the operator '${p.name}' by ${p.operator}, which is non-Leibniz: it refers to states other than the current one`,
  },
  E413: {
    text: (p: { step: string; level: string }) =>
      `${p.step} has ${p.level}, but must be constant-level because the goal is a temporal formula`,
  },
} as const satisfies Catalogue;

/** The hints of E405 for `[]<<A>>_v`, and of E406 for `<>[A]_v`: the brackets show which operator is missing. */
export const missingOperatorHints = {
  E405: 'for "infinitely often", write []<><<A>>_v; for "in every step that changes v", write [][A]_v',
  E406: 'for "in every step from some point on", write <>[][A]_v; for "in some step", write <><<A>>_v',
} as const;

export const levelDiagnostic = diagnosticsOf(levelCatalogue);
