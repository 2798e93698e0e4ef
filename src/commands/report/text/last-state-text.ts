import { propertyOf } from "../../../analysis/explain/index.ts";
import type { Checked } from "../../answer/answer.ts";
import { paintFor } from "../../../core/diagnostic/index.ts";
import { mentionedVariables } from "../../../core/ir/mentioned-variables.ts";
import { printLastState, type Trace, withoutVariables } from "../../../core/trace/index.ts";
import type { Counterexample } from "../../../semantics/verdict/verdict.ts";
import { plain, type Section, titled } from "./section.ts";
import type { Style } from "./style.ts";

/** Shows the last state of a displayed trace, so that the reader need not add up its changes. If `error` is about an
 *  invariant or an action property, it shows only the variables of that check. Empty if the trace shows them already. */
export function lastStateSections(
  answer: Checked,
  trace: Trace,
  error: Counterexample | null,
  style: Style,
): readonly Section[] {
  if (style.full === true || trace.states.length < 2) return [];
  const check = error && failedCheckOf(answer, error);
  const unread = check === null ? [] : trace.variables.filter((name) => !check.variables.includes(name));
  // a trace invariant reads only a variable that the trace does not show
  const hidden = unread.length < trace.variables.length ? unread : [];
  if (isShownByLastStep(withoutVariables(trace, hidden))) return [];
  const paint = paintFor(style.color);
  const note = check === null || hidden.length === 0 ? "" : paint.faint(` (the variables that ${check.name} reads)`);
  const { sources, algorithms } = answer.model;
  const state = printLastState(trace, hidden, { ...style, sources }, algorithms);
  const hasCycle = trace.loop !== undefined && trace.loop < trace.states.length - 1;
  const title = hasCycle ? "Last state of the loop" : "Last state";
  return [plain("\n"), titled(`${paint.strong(title)}${note}\n${state}`)];
}

/** Returns the failed check with the variables that it mentions. Null if there is none, or if an ALIAS replaces them. */
function failedCheckOf(
  { problem }: Checked,
  error: Counterexample,
): { readonly name: string; readonly variables: readonly string[] } | null {
  if (problem === null || problem.alias !== null || error.trace.loop !== undefined) return null;
  if (error.kind === "violated" && error.of === "liveness") return null;
  const name = propertyOf(problem, error)?.property.name;
  if (name === undefined) return null;
  const { program, checks } = problem;
  const conjuncts = checks.filter((check) => check.name === name);
  const ids = conjuncts.flatMap(({ expr }) => [...mentionedVariables(program, expr)]);
  return { name, variables: ids.map((id) => program.variables[id].name) };
}

/** Whether the last step gives each variable a new scalar value, which is printed whole. */
function isShownByLastStep({ states }: Trace): boolean {
  const [before, after] = states.slice(-2);
  return after.values.every((value, v) => typeof value !== "object" && value !== before.values[v]);
}
