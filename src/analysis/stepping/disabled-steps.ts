// Finds the guards that keep actions from extending a behaviour.
import type { Sources } from "../../core/diagnostic/index.ts";
import type { Expr, Problem, Program } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import { labelActions, listActions } from "../../semantics/actions/index.ts";
import { close } from "../../frontend/config/part.ts";
import { disabledAction, labelText, visitActions } from "../explain/disabled.ts";
import { type DisabledAction, disabledInner, type Label, makeScene } from "../explain/index.ts";
import { type Choice, choicesNamed, isSameText } from "./list-choices.ts";

/** Returns the actions of Next that have no step for any arguments, each with the arguments that come closest. */
export function whollyDisabled(
  problem: Problem,
  sources: Sources,
  trace: Trace,
  enabled: readonly Choice[],
): readonly DisabledAction[] {
  const names = new Set(enabled.flatMap(({ action, state }) => [action?.name, state.action?.name]));
  const failing = disabledIn(problem.program, problem.next, sources, trace, ({ name }) => !names.has(name));
  return failing.filter(({ name }) => !hasInnerStep(problem, trace, enabled, name));
}

/** Whether a definition that chooses among actions has a step by one of them, which has that action's label. */
function hasInnerStep(problem: Problem, trace: Trace, enabled: readonly Choice[], name: string): boolean {
  const { program, next } = problem;
  if (next === null || labelActions(program, next).some((action) => action.name === name)) return false;
  return choicesNamed(problem, trace, enabled, name).length > 0;
}

/** Returns why the action of Next that `text` names, alone or with its arguments, has no step; null if there is none.
 *  Precondition: none of `enabled` takes it. */
export function disabledByName(
  problem: Problem,
  sources: Sources,
  trace: Trace,
  enabled: readonly Choice[],
  text: string,
): DisabledAction | null {
  const isWanted = (label: Label): boolean => label.name === text || isSameText(labelText(label), text);
  const failing = disabledIn(problem.program, problem.next, sources, trace, isWanted);
  const labelled = failing.find(({ name }) => !hasInnerStep(problem, trace, enabled, name));
  const last = trace.states.at(-1);
  if (labelled !== undefined || last === undefined || problem.next === null) return labelled ?? null;
  if (!listActions(problem).some(({ name }) => name === text)) return null;
  const scene = makeScene(problem.program, sources, last.values, null, trace.states.length);
  return disabledInner(scene, problem.next, text).at(0) ?? null;
}

/** Returns why each disjunct of an action formula has no step. */
export const disabledByFormula = (
  program: Program,
  formula: Expr,
  sources: Sources,
  trace: Trace,
): readonly DisabledAction[] => disabledIn(program, formula, sources, trace, () => true);

function disabledIn(
  program: Program,
  expr: Expr | null,
  sources: Sources,
  { states }: Trace,
  isWanted: (label: Label) => boolean,
): readonly DisabledAction[] {
  const last = states.at(-1);
  if (expr === null || last === undefined) return [];
  const scene = makeScene(program, sources, last.values, null, states.length);
  const found: DisabledAction[] = [];
  visitActions(scene, { expr, frames: [] }, { name: "Next", arguments: [], sets: [] }, (part, label) => {
    // the visit stops at an `\E` over the empty set, so it has not reached the names of the actions inside
    const inner = part.expr.kind === "exists" ? labelActions(program, close(part)) : [];
    const labels = inner.length === 0 ? [label] : inner.map(({ name }) => ({ ...label, name, arguments: [] }));
    found.push(...labels.filter(isWanted).flatMap((one) => disabledAction(scene, part, one) ?? []));
  });
  return [...Map.groupBy(found, ({ name }) => name).values()].map((same) => ({
    ...same.reduce((a, b) => (b.passed > a.passed ? b : a)),
    choices: same.length,
  }));
}
