/** Why nothing is said of a line, as a sentence. */
export const unknownProcess = (name: string): string =>
  `the spec has no process ${name}: leave it out where the spec does not say who takes the step`;
