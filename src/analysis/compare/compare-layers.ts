import { EvaluationError } from "../../semantics/evaluator/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { isUnsupported } from "../../../encodings/tla/index.ts";
import { type Budget, LimitReached } from "../../runtime/index.ts";
import type { Engines } from "./engines.ts";
import { explicitLayers } from "./explicit-layers.ts";
import { firstOnlyIn, type Listed, type LostState, lostStateText } from "./lost-state.ts";
import type { Point } from "./point.ts";
import { type Layer, type LayerSettings, NoAnswer } from "../../../encodings/unrolling/symbolic-states.ts";

/** What the layers say, and the first state that only one side has. */
export interface LayerComparison {
  readonly points: readonly Point[];
  readonly lost: LostState | null;
}

/** Steps, and states after as many steps, that are compared at most: each state is a question to the solver. */
const mostSteps = 4;
const limit = 150;

/** A point for each small depth: that the states after so many steps are the same, and that expanding them fails or
 *  deadlocks alike. Where there are too many states, what was listed of the symbolic ones has to be among the explicit
 *  ones, and the comparison ends. */
export async function compareLayers(
  problem: Problem,
  length: number,
  settings: LayerSettings,
  engines: Engines,
): Promise<LayerComparison> {
  const depth = Math.min(length, mostSteps);
  const listed = layersOrLimit(problem, depth, settings.budget?.child({ timeShare: 0.5 }));
  if (typeof listed === "string") return canNotTell("enumeration", listed);
  const cut = listed.at(-1)?.truncated === true;
  const explicit = cut ? listed.slice(0, -1) : listed;
  if (cut && explicit.length === 0) return { points: [], lost: null };
  const wide = explicit.findIndex((l) => l.states.length > limit);
  const reach = wide < 0 ? expandedDepth(explicit, depth, cut) : wide;
  try {
    return layerPoints(problem, await engines.layers(problem, reach, limit, settings), explicit, reach);
  } catch (error) {
    if (error instanceof NoAnswer || isUnsupported(error)) {
      return canNotTell("check", error.message);
    }
    throw error;
  }
}

function canNotTell(party: "check" | "enumeration", note: string): LayerComparison {
  return {
    points: [{ what: "states at small depths", said: { [party]: "cannot tell" }, agree: null, note }],
    lost: null,
  };
}

/** The explicit layers, or the limit that they meet. */
function layersOrLimit(problem: Problem, depth: number, budget?: Budget): readonly Layer[] | string {
  try {
    return explicitLayers(problem, depth, explicitLimit, budget);
  } catch (error) {
    if (error instanceof EvaluationError) return error.diagnostic.message;
    if (error instanceof LimitReached) return error.limit;
    throw error;
  }
}

/** Explicit states of a layer, at most. */
const explicitLimit = 20_000;

/** How many layers of the list were expanded: all but one at the bound, and one before a layer that was too wide to be
 *  listed. */
function expandedDepth(layers: readonly Layer[], depth: number, cut: boolean): number {
  const last = layers.length - 1;
  return last < 0 || last === depth || cut ? Math.max(0, last) : layers.length;
}

const empty: Layer = { states: [], truncated: false, fails: false, deadlocks: false };

/** `reach` is the first depth that the symbolic side was not asked to expand. */
function layerPoints(
  problem: Problem,
  symbolic: readonly Layer[],
  explicit: readonly Layer[],
  reach: number,
): LayerComparison {
  const points: Point[] = [];
  for (let k = 0; k <= reach; k++) {
    const [ours, theirs] = [symbolic[k] ?? empty, explicit[k] ?? empty];
    if (ours.states.length + theirs.states.length === 0) break;
    const lost = lostIn(problem, k, ours, theirs);
    points.push(layerPoint(k, ours, theirs, k < reach, lost));
    if (points[k].agree !== true || ours.truncated) return { points, lost };
  }
  return { points, lost: null };
}

/** A state that only one side has after `k` steps. */
function lostIn(problem: Problem, k: number, symbolic: Layer, explicit: Layer): LostState | null {
  const variables = problem.program.variables.map((v) => v.name);
  const listed = ({ states }: Layer): readonly Listed[] => states.map((values) => ({ values, depth: k }));
  const surplus = firstOnlyIn(listed(symbolic), listed(explicit));
  if (surplus !== null) return { foundBy: "check", missedBy: "enumeration", variables, ...surplus };
  const missing = symbolic.truncated ? null : firstOnlyIn(listed(explicit), listed(symbolic));
  return missing === null ? null : { foundBy: "enumeration", missedBy: "check", variables, ...missing };
}

function layerPoint(k: number, symbolic: Layer, explicit: Layer, expanded: boolean, lost: LostState | null): Point {
  const judged = expanded && !symbolic.truncated;
  const said = (l: Layer): string =>
    `${l.truncated ? "over " : ""}${l.states.length}${!judged ? "" : l.fails ? ", fails" : l.deadlocks ? ", deadlock" : ""}`;
  const alike = !judged || (symbolic.fails === explicit.fails && symbolic.deadlocks === explicit.deadlocks);
  return {
    what: name(k),
    said: { check: said(symbolic), enumeration: said(explicit) },
    agree: lost === null && alike,
    note: lost === null ? null : lostStateText(lost),
  };
}

function name(k: number): string {
  return `states after ${k} ${k === 1 ? "step" : "steps"}`;
}
