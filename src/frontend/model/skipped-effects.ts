import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Program } from "../../core/ir/ir.ts";
import { modelDiagnostic } from "./catalogue.ts";

/** Operators that write a file when TLC evaluates them, and only report success here. */
const fileWriters: ReadonlySet<string> = new Set([
  "JsonSerialize",
  "ndJsonSerialize",
  "IOSerialize",
  "Serialize",
  "CSVWrite",
  "CSVWriteRecord",
]);

/** Operators that start a program in TLC, and have no known result here. */
const programRunners: ReadonlySet<string> = new Set(["IOExec", "IOEnvExec", "IOExecTemplate", "IOEnvExecTemplate"]);

/**
 * Warns about the library operators in a spec that would write files or start programs in TLC, but have no effect here.
 */
export function skippedEffects(program: Program): readonly Diagnostic[] {
  const libraryOperators = program.definitions
    .filter(({ span }) => span.file.startsWith("<")) // the files of built-in modules, such as <Json>
    .map(({ name }) => name.slice(name.lastIndexOf("!") + 1));
  // even if writing is allowed, the IO operators start no program and do not write TLC's binary format
  const canWrite = program.outside.write !== undefined;
  const skipped = libraryOperators.filter((name) => !canWrite || name.startsWith("IO"));
  const warning = (code: "W711" | "W713", operators: ReadonlySet<string>): readonly Diagnostic[] => {
    const names = skipped.filter((name) => operators.has(name));
    return names.length === 0 ? [] : [modelDiagnostic(code, { names: [...new Set(names)].sort() }, noSpan)];
  };
  return [...warning("W711", fileWriters), ...warning("W713", programRunners)];
}
