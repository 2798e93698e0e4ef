import type { Diagnostic, Sources } from "../../core/diagnostic/index.ts";
import { children } from "../../core/ir/children.ts";
import type { Argument, VariableId } from "../../core/ir/ir.ts";
import { valueFlowDiagnostic } from "./catalogue.ts";
import type { KeptVariable } from "./collect-sites.ts";
import type { Interpreter } from "./interpreter.ts";
import { type FlowScope, unfold } from "./scope.ts";

/**
 * Reports `ok' = ok /\ P` where `ok' = (ok /\ P)` is meant (W363). The variable must be Boolean, and P must follow on
 * the same line and assign nothing. Since a whole action may stand on one line, there must be one more sign: the
 * equation follows a bullet, or the variable is not among those that some action changes.
 */
export function accidentalGuards(
  interpreter: Interpreter,
  kept: readonly KeptVariable[],
  changed: ReadonlySet<VariableId>,
  sources: Sources,
): readonly Diagnostic[] {
  const found = new Map<string, Diagnostic>();
  for (const { variable, equation, right, following, scope } of kept) {
    const { file, start, end } = equation.span;
    const text = sources.get(file) ?? "";
    if (following.span.file !== file || !/^ *(\/\\|\\land|∧)[ (]*$/.test(text.slice(end, following.span.start)))
      continue;
    const { atoms, size } = interpreter.flowOf(right, scope);
    if (size !== 1 || atoms.size !== 1 || !atoms.has("?") || mayAssign(interpreter, following, scope)) continue;
    const isBulleted = /(^|==)\s*(\/\\|∧) *$/.test(text.slice(text.lastIndexOf("\n", start) + 1, start));
    if (!isBulleted && changed.has(variable)) continue;
    const name = text.slice(right.span.start, end);
    const span = { file, start, end: following.span.end };
    found.set(`${start}:${file}`, valueFlowDiagnostic("W363", { variable: name }, span));
  }
  return [...found.values()];
}

function mayAssign(interpreter: Interpreter, e: Argument, scope: FlowScope | null): boolean {
  interpreter.step(0); // counts towards the analysis's work limit
  if (e.kind === "unchanged") return true;
  if (e.kind === "builtin" && (e.operator === "=" || e.operator === "\\in") && e.arguments[0].kind === "prime")
    return true;
  if (e.kind === "apply" && interpreter.program.definitions[e.definition].level >= 2) return true;
  const body = e.kind === "local" || e.kind === "apply-local" ? unfold(interpreter.program, e, scope) : null;
  if (body !== null && mayAssign(interpreter, body.expr, body.scope)) return true;
  return children(e).some((part) => mayAssign(interpreter, part, scope));
}
