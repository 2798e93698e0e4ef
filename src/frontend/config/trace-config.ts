import type { Config, ConstantAssignment, ConstantReplacement } from "./config.ts";
import { printValue } from "../../core/value/index.ts";

/** The TLC configuration that replays the module of `toTlaModule`: the constants of the model, `more`
 *  lines about constants, the trace as behaviour, and the invariants that were checked; or
 *  for a behaviour that does not end (`toTlaLasso`) the `property` that it violates. `own`: see `freshNames`. */
export function traceConfig(
  config: Config | null,
  more: readonly string[],
  invariants: readonly string[],
  property: string | null = null,
  own: (usual: string) => string = String,
): string {
  const constants = [
    ...(config?.constants ?? []).map(assignmentText),
    ...(config?.replacements ?? []).map(replacementText),
    ...more,
  ];
  return [
    ...section("CONSTANTS", constants),
    ...(property === null
      ? [`INIT ${own("TraceInit")}`, `NEXT ${own("TraceNext")}`, `VIEW ${own("TraceView")}`]
      : [`SPECIFICATION ${own("TraceSpec")}`, "PROPERTIES", `  ${property}`]),
    ...section("INVARIANTS", property === null ? invariants : []),
    ...section("CONSTRAINTS", config?.constraints.map((c) => c.text) ?? []),
    ...section("ACTION_CONSTRAINTS", config?.actionConstraints.map((c) => c.text) ?? []),
    "CHECK_DEADLOCK FALSE",
    "",
  ].join("\n");
}

/** Returns the lines of a section of a configuration; none if it has no entries. */
export const section = (keyword: string, entries: readonly string[]): readonly string[] =>
  entries.length === 0 ? [] : [keyword, ...entries.map((entry) => `  ${entry}`)];

/** `C = v`, `Op(a, b) = v`, as a configuration has it. */
export function assignmentText(c: ConstantAssignment): string {
  const parameters = c.arguments === null ? "" : `(${c.arguments.map(printValue).join(", ")})`;
  return `${c.name.text}${parameters} = ${c.module === null ? "" : `[${c.module.text}] `}${c.written ?? printValue(c.value)}`;
}

/** `C <- D`, as a configuration has it. */
export function replacementText(r: ConstantReplacement): string {
  return `${r.name.text} <- ${r.module === null ? "" : `[${r.module.text}] `}${r.target.text}`;
}
