/** Why a line cannot be checked, as a sentence. */
export const unknownProcess = (name: string): string =>
  `the spec has no process ${name}: correct the name, or use --field process=ignore if the spec's actions have no process argument`;
