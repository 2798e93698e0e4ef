import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { fromTlcJson, matchesTlcJson, type TlcJsonTrace } from "../../core/trace/from-tlc-json.ts";
import { fromItf, type Trace } from "../../core/trace/index.ts";
import { resolveTlcJson } from "../../semantics/replay/resolve-tlc-json.ts";
import { runDiagnostic } from "../task/catalogue.ts";

/** Reads a trace in TLC's JSON format. That format is ambiguous: it writes sets and tuples alike, for example. The
 *  exact values come from the field `itf` that Talus adds, unless the states were edited since. Otherwise they are
 *  inferred from the spec. Returns E709 if a variable is missing, and E759 if the trace cannot be read. */
export function readTlcTrace(
  path: string,
  file: Readonly<Record<string, unknown>>,
  problem: Problem,
): Trace | Diagnostic {
  const { variables, modelValues, outside } = problem.program;
  const json = fromTlcJson(file["counterexample"]);
  if (json === null) return runDiagnostic("E759", { path, reason: "its states are not numbered from 1" }, noSpan);
  const exact = fromItf(file["itf"], modelValues, outside.environment);
  if (exact.kind === "trace" && agrees(exact.trace, json)) return exact.trace;
  const missing = variables
    .map(({ name }) => name)
    .filter((name) => json.states.some((state) => !Object.hasOwn(state, name)));
  if (missing.length > 0) return runDiagnostic("E709", { path, names: missing.join(", ") }, noSpan);
  const resolved = resolveTlcJson(problem, json);
  return typeof resolved === "string" ? runDiagnostic("E759", { path, reason: resolved }, noSpan) : resolved;
}

/** Whether the exact trace still has the states and the loop of the JSON one. */
function agrees({ variables, states, loop }: Trace, json: TlcJsonTrace): boolean {
  if (loop !== json.loop || states.length !== json.states.length) return false;
  return states.every(({ values }, i) =>
    Object.entries(json.states[i]).every(
      ([name, value]) => variables.includes(name) && matchesTlcJson(values[variables.indexOf(name)], value),
    ),
  );
}
