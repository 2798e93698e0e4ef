import type { Program } from "../../core/ir/ir.ts";
import { createEvaluator, type Evaluator, type EvaluatorOptions } from "./evaluator.ts";
import { type SearchConfig, searchConfig } from "./search-config.ts";

/** An evaluator that knows what TLCGet("level") is: 0 where no state is, as in Init and ASSUME, then the number of the
 *  state, from 1; of a step that of its first state. */
export interface Levelled {
  readonly evaluator: Evaluator;
  /** Tells the level of what is evaluated next; before the first call it is 0. */
  readonly atLevel: (level: number) => void;
}

/** What a search knew about itself when it was done with a state, as TLCGet tells it to a property of whole behaviours. */
export interface Moment {
  readonly level: number;
  /** States that waited; absent where no search has counted them. */
  readonly queue?: number;
}

/** Makes an evaluator that is told the level. No two share registers (TLCSet). `momentOf`: where a search has found the
 *  states, what it knew at each, numbered from 1; `atLevel` is told these numbers then. */
export function createLevelled(
  program: Program,
  options: Omit<EvaluatorOptions, "statistic"> & Pick<SearchConfig, "deadlock"> = {},
  momentOf: (state: number) => Moment = (level) => ({ level }),
): Levelled {
  let current = 0;
  return {
    evaluator: createEvaluator(program, {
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
