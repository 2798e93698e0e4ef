import type { ActionLabel } from "../../core/trace/index.ts";
import { keyOf, type Path, type Step, StepPaths } from "../../semantics/actions/index.ts";
import type { WithNext } from "./goal.ts";
import { type Edge, wideChoices } from "./state-graph.ts";

/** Finds the inner actions that the steps of the state graph take. */
export class EdgeNames {
  /** The keys of the labels of steps whose paths may be incomplete. */
  readonly doubtfulLabels = new Set<string>();
  readonly #paths: StepPaths;
  readonly #variants = new WeakMap<Edge, readonly Edge[]>();

  constructor({ program, next }: WithNext) {
    this.#paths = new StepPaths(program, next);
  }

  /** Returns a copy of a step for each inner action that it takes, with the path to it; else the step itself. Two
   *  actions with the same successor thus are two steps, as they are if both are labels. */
  variantsOf(edge: Edge): readonly Edge[] {
    if (edge.path !== undefined || !this.#paths.hasInner(edge.action)) return [edge];
    const variants = this.#variants.get(edge) ?? this.#find(edge).map((path) => ({ ...edge, path }));
    this.#variants.set(edge, variants);
    return variants;
  }

  /** Returns the innermost action of a step. */
  actionOf(edge: Edge): ActionLabel {
    return this.variantsOf(edge)[0].path?.action ?? edge.action;
  }

  pathOf(edge: Edge): Path {
    return this.variantsOf(edge)[0].path ?? this.#paths.first(stepOf(edge));
  }

  #find(edge: Edge): readonly Path[] {
    const { failures } = this.#paths;
    const route = edge.to.observed?.route;
    const found = new Map<string, Path>();
    for (const path of this.#paths.of(stepOf(edge))) {
      // a walk has taken just one of them
      if (route?.some(({ expr }) => expr === path.call)) return [path];
      if (!found.has(keyOf(path.action))) found.set(keyOf(path.action), path);
    }
    if (this.#paths.failures > failures) this.doubtfulLabels.add(keyOf(edge.action));
    return [...found.values()];
  }
}

function stepOf({ from, action, to }: Edge): Step {
  return { before: from.values, after: to.values, label: action, level: from.depth + 1, witnesses: wideChoices(to) };
}
