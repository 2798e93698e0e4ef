import type { Diagnostic, Sources } from "../../core/diagnostic/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { assemble } from "../config/assemble.ts";
import type { Config, Overrides } from "../config/config.ts";
import type { Lowered } from "../lower/lowered.ts";
import { impossibleTests } from "../value-flow/index.ts";
import type { Model } from "./model.ts";

const known = new WeakMap<Model, readonly Diagnostic[]>();

/** The warnings about comparisons that are never true, computed once for each model. A mutant has none of its own. */
export function valueWarnings(model: Model, problem: Problem): readonly Diagnostic[] {
  if (model.request.mutation !== undefined) return [];
  const warnings = known.get(model) ?? impossibleTests(problem, model.sources);
  known.set(model, warnings);
  return warnings;
}

/** Returns a worker's copy of a model, marked so that only the original is analysed. */
export function withoutValueWarnings(copy: Model): Model {
  known.set(copy, []);
  return copy;
}

/**
 * Like `valueWarnings`, for a spec that is only parsed, so constants need no values. Without a configuration, every
 * state predicate and temporal formula without parameters is examined.
 */
export function valueWarningsOfSpec(
  lowered: Lowered,
  sources: Sources,
  config: Config | null = null,
  overrides: Overrides = {},
): readonly Diagnostic[] {
  const { problem } = assemble({ ...lowered, unassignedConstants: [] }, config, overrides);
  const formulas = (config === null ? lowered.names : [])
    .flatMap((name) => lowered.find(name) ?? [])
    .filter(({ parameters, level, instance }) => parameters.length === 0 && level % 2 === 1 && instance === undefined)
    .map(({ body }) => body);
  return problem === null ? [] : impossibleTests(problem, sources, formulas);
}
