import type { Diagnostic, Sources } from "../../core/diagnostic/index.ts";
import type { Level, Problem } from "../../core/ir/ir.ts";
import { assemble } from "../config/assemble.ts";
import type { Config, Overrides } from "../config/config.ts";
import type { Lowered } from "../lower/lowered.ts";
import { impossibleTests } from "../value-flow/index.ts";
import type { Model } from "./model.ts";

const isStateOrTemporal = (level: Level): boolean => level === 1 || level === 3;

const cache = new WeakMap<Model, readonly Diagnostic[]>();

/**
 * Returns the warnings about comparisons that can never be true, such as `pc = "Dnoe"`. They are computed once for each
 * model. A mutant gets none, since the original has already reported them.
 */
export function valueWarnings(model: Model, problem: Problem): readonly Diagnostic[] {
  if (model.request.mutation !== undefined) return [];
  const warnings = cache.get(model) ?? impossibleTests(problem, model.sources);
  cache.set(model, warnings);
  return warnings;
}

/** Marks a worker's copy of a model as having no warnings, so that only the original is analysed. Returns the copy. */
export function withoutValueWarnings(copy: Model): Model {
  cache.set(copy, []);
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
    .filter(
      ({ parameters, level, instance }) =>
        parameters.length === 0 && isStateOrTemporal(level) && instance === undefined,
    )
    .map(({ body }) => body);
  return problem === null ? [] : impossibleTests(problem, sources, formulas);
}
