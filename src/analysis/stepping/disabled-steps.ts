// Finds the guards that keep actions from extending a behaviour.
import { groupBy } from "../../base/group-by.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import type { Expr, Problem, Program } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import { disabledAction, labelText, visitActions } from "../explain/disabled.ts";
import { type DisabledAction, type Label, makeScene } from "../explain/index.ts";
import { type Choice, isSameText } from "./list-choices.ts";

/** Returns the actions of Next that have no step for any arguments, each with the arguments that come closest. */
export function whollyDisabled(
  { program, next }: Problem,
  sources: Sources,
  trace: Trace,
  enabled: readonly Choice[],
): readonly DisabledAction[] {
  const names = new Set(enabled.flatMap(({ action, state }) => [action?.name, state.action?.name]));
  return disabledIn(program, next, sources, trace, ({ name }) => !names.has(name));
}

/** Returns why the action of Next that `text` names, alone or with its arguments, has no step; null if there is none. */
export function disabledByName(
  { program, next }: Problem,
  sources: Sources,
  trace: Trace,
  text: string,
): DisabledAction | null {
  const isWanted = (label: Label): boolean => label.name === text || isSameText(labelText(label), text);
  return disabledIn(program, next, sources, trace, isWanted).at(0) ?? null;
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
    const inner = part.expr.kind === "exists" ? namesIn(program, part.expr) : null;
    const labels = inner?.map((name) => ({ ...label, name, arguments: [] })) ?? [label];
    found.push(...labels.filter(isWanted).flatMap((one) => disabledAction(scene, part, one) ?? []));
  });
  return [...groupBy(found, ({ name }) => name).values()].map((same) => ({
    ...same.reduce((a, b) => (b.passed > a.passed ? b : a)),
    choices: same.length,
  }));
}

/** Returns the names of the actions behind `\E` and `\/`; null if one of them has no name. */
function namesIn(program: Program, e: Expr): readonly string[] | null {
  if (e.kind === "apply") return [program.definitions[e.definition].name];
  if (e.kind === "exists") return namesIn(program, e.body);
  if (e.kind !== "or") return null;
  const names = e.items.map((item) => namesIn(program, item));
  return names.includes(null) ? null : names.flatMap((some) => some ?? []);
}
