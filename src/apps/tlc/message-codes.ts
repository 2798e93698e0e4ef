import type { Diagnostic } from "../../core/diagnostic/index.ts";

/** The numbers of TLC's messages, from its class `tlc2.output.EC`. Clients of `-tool` recognize messages by them. */
export const messageCodes = {
  general: 1000,
  wrongCommandLine: 1102,
  assumptionFalse: 2104,
  assumptionEvaluationError: 2105,
  invariantViolatedInitially: 2107,
  propertyViolatedInitially: 2108,
  temporalPropertyViolated: 2116,
  starting: 2185,
  modeModelChecking: 2187,
  modeSimulation: 2188,
  computingInitialStates: 2189,
  initialStatesGenerated: 2190,
  success: 2193,
  searchDepth: 2194,
  checkpointStart: 2195,
  checkpointEnd: 2196,
  recoveryEnd: 2198,
  statistics: 2199,
  progress: 2200,
  coverageStart: 2201,
  coverageEnd: 2202,
  simulationProgress: 2209,
  simulationStatistics: 2210,
  sanyEnd: 2219,
  sanyStart: 2220,
  version: 2262,
  outdegree: 2268,
  postconditionFalse: 2404,
  coverageOfAction: 2772,
  coverageOfInit: 2773,
  coverageOfVariable: 2779,
  possibleUnwitnessed: 2780,
  parsingFailed: 3002,
} as const;

/** TLC's numbers for the syntax errors of a configuration, each with the diagnostics that stand for it. */
const configSyntax: Readonly<Record<number, readonly string[]>> = {
  2227: ["E315"], // both SPECIFICATION and INIT or NEXT
  5002: ["E308", "E340"], // any other error
  5003: ["E303"], // a keyword without its name
  5004: ["E302"], // a keyword given twice
  5005: ["E317"], // a missing name
  5006: ["E301", "E304", "E305", "E306", "E307", "E309", "E311", "E314", "E341", "E342", "E343"], // a missing symbol
  5007: ["E312", "E313"], // a lexical error
};

/** Returns the number of TLC's message for an error in the text of a spec or a configuration. */
export function messageCodeOf({ code }: Diagnostic): number {
  const [number] = Object.entries(configSyntax).find(([, codes]) => codes.includes(code)) ?? [messageCodes.general];
  return Number(number);
}
