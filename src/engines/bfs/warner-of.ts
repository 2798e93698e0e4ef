import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";

const keyOf = ({ code, span }: Diagnostic): string => `${code} ${span.file} ${span.start}`;

/** Returns a function that adds a warning once for each location: a checkpoint may have it already. */
export function warnerOf(warnings: Diagnostic[]): (warning: Diagnostic) => void {
  return (warning) => {
    if (!warnings.map(keyOf).includes(keyOf(warning))) warnings.push(warning);
  };
}
