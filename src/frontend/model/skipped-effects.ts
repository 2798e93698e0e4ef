import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Program } from "../../core/ir/ir.ts";
import { modelDiagnostic } from "./catalogue.ts";

/** Operators that write a file when TLC evaluates them, and are TRUE here. */
const fileWriters: ReadonlySet<string> = new Set([
  "JsonSerialize",
  "ndJsonSerialize",
  "IOSerialize",
  "CSVWrite",
  "CSVWriteRecord",
]);

/** Operators that start a program or write a file in TLC, and only report success here. */
const programRunners: ReadonlySet<string> = new Set([
  "IOExec",
  "IOEnvExec",
  "IOExecTemplate",
  "IOEnvExecTemplate",
  "Serialize",
]);

/**
 * Warns about the library operators in a spec that would write files or start programs in TLC, but have no effect here.
 */
export function skippedEffects(program: Program): readonly Diagnostic[] {
  const mentioned = program.definitions
    .filter((d) => d.span.file.startsWith("<"))
    .map((d) => d.name.slice(d.name.lastIndexOf("!") + 1))
    .filter((name) => program.outside.write === undefined || name.startsWith("IO")); // TLC's binary format, and programs
  return (["W711", "W713"] as const).flatMap((code) => {
    const names = mentioned.filter((name) => (code === "W711" ? fileWriters : programRunners).has(name));
    return names.length === 0 ? [] : [modelDiagnostic(code, { names: [...new Set(names)].sort() }, noSpan)];
  });
}
