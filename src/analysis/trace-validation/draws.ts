// A real run may get any value from a random operator, so a log is validated against a spec whose draws are choices; see
// NOTE(random choices). If the evaluator still draws, as in a constant definition, no rejection is conclusive.
import type { Problem } from "../../core/ir/ir.ts";
import type { ActionLabel } from "../../core/trace/index.ts";
import { withRandomChoices } from "../../frontend/generate/random/index.ts";

/** No variable of a spec can have this name. */
export const drawName = "random value";

/** Returns the problem with choices for its draws; the same object if it has none. */
export const withChosenDraws = (problem: Problem): Problem =>
  withRandomChoices(problem, "once", drawName)?.problem ?? problem;

/** Returns a label without the choices that stand for draws, which a log does not count as arguments. */
export function withoutDraws(label: ActionLabel): ActionLabel {
  const own = label.arguments.filter(({ name }) => name !== drawName);
  return own.length === label.arguments.length ? label : { ...label, arguments: own };
}

/** Thrown when the choices for draws give a state more successors than the search may keep. */
export class TooManyDraws {}
