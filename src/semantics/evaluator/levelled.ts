import type { Program } from "../../core/ir/ir.ts";
import { createEvaluator, type Evaluator, type EvaluatorOptions } from "./evaluator.ts";
import { type SearchConfig, searchConfig } from "./search-config.ts";

/**
 * An evaluator that supports TLCGet("level"). The level is 0 without a state, as in Init and ASSUME, and otherwise the
 * state's position in the behaviour, from 1. A step has the level of its first state.
 */
export interface Levelled {
  readonly evaluator: Evaluator;
  /** Sets the level for the following evaluations; initially it is 0. */
  readonly atLevel: (level: number) => void;
}

/** The statistics of a search just after it expanded a state, as TLCGet returns them in a temporal property. */
export interface Moment {
  readonly level: number;
  /** The length of the queue; absent if no search has counted it. */
  readonly queue?: number;
}

/** Creates an evaluator whose level can be set. Each has its own registers (TLCSet).
 *
 *  By default the argument of `atLevel` is the level itself. With `momentOf`, it is the number of a state, from 1, and
 *  `momentOf` returns the level and the queue length that the search had there. */
export function createLevelled(
  program: Program,
  options: Omit<EvaluatorOptions, "statistic"> & Pick<SearchConfig, "deadlock"> = {},
  momentOf: (state: number) => Moment = (level) => ({ level }),
): Levelled {
  let current = 0;
  return {
    evaluator: createEvaluator(program, {
      narrowsIntervals: true,
      ...options,
      statistic: (name) => {
        if (name === "config") return searchConfig(options);
        const moment = current === 0 ? { level: 0 } : momentOf(current);
        return name === "level" ? moment.level : name === "queue" ? moment.queue : undefined;
      },
    }),
    atLevel: (level) => {
      current = level;
    },
  };
}
