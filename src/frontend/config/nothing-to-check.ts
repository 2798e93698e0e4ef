import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { reaches } from "../../core/ir/reaches.ts";
import type { Lowered } from "../lower/lowered.ts";
import { configDiagnostic } from "./catalogue.ts";
import type { Config } from "./config.ts";
import { propertyCandidates } from "./property-candidates.ts";

/** The maximum number of names to suggest. */
const maxNames = 5;

const containsAssert = reaches((e) => e.kind === "builtin" && e.operator === "Assert");

/**
 * Warns if a run could succeed without checking any property: W310, with suggested invariants, if it checks only for
 * deadlocks and evaluation errors, and W311 if the spec has neither variables nor assumptions.
 */
export function nothingToCheck(lowered: Lowered, config: Config | null, problem: Problem): readonly Diagnostic[] {
  const { program, next, checkDeadlock, liveness, postcondition, periodic } = problem;
  const span = config === null ? (program.variables[0]?.span ?? noSpan) : { file: config.file, start: 0, end: 0 };
  const hasOnlyConstraints = problem.checks.length === checksOf(problem, "restriction").length;
  const isChecked =
    !hasOnlyConstraints ||
    liveness.length > 0 ||
    postcondition !== null ||
    periodic !== null ||
    (next !== null && containsAssert(program, next));
  if (isChecked) return [];
  // look at the spec as written: `problem` may have turned constants into variables, and assumptions into checks
  const { variables, assumptions } = lowered.program;
  if (variables.length === 0)
    return assumptions.length > 0 ? [] : [configDiagnostic("W311", { name: program.name }, span)];
  return [configDiagnostic("W310", { checkDeadlock, names: suggestedInvariants(lowered, problem) }, span)];
}

/** Returns the definitions that look like invariants. Those that a theorem claims to be invariants come first. */
function suggestedInvariants(lowered: Lowered, problem: Problem): readonly string[] {
  const behaviour = [problem.init, problem.next, ...problem.checks.map(({ expr }) => expr), problem.view?.expr].filter(
    (e) => e != null,
  );
  // the behaviour calls copies of the definitions that contain a choice operator
  const copies = problem.program.definitions.slice(lowered.program.definitions.length);
  const program = { ...lowered.program, definitions: [...lowered.program.definitions, ...copies] };
  const names = propertyCandidates({ ...lowered, program }, behaviour)
    .filter(({ name, kind, doubt }) => kind === "invariant" && doubt === null && !copies.some((d) => d.name === name))
    .map(({ name }) => name);
  return [...new Set([...lowered.theorems.filter((name) => names.includes(name)), ...names])].slice(0, maxNames);
}
