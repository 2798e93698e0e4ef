/** Returns the message for a log line that names an unknown process. */
export const unknownProcess = (name: string): string =>
  `the spec has no process ${name}: correct the name, or use --field process=ignore if the spec's actions have no process argument`;
