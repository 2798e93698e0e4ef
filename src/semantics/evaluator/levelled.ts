import { isChangingRegister, onlyRecordsInRegisters } from "../../core/ir/changing-registers.ts";
import { writesRegister } from "../../core/ir/effects.ts";
import type { Program } from "../../core/ir/ir.ts";
import { printValue } from "../../core/value/print.ts";
import type { Value } from "../../core/value/value.ts";
import { EvaluationError } from "./evaluation-error.ts";
import { createEvaluator, type Evaluator, type EvaluatorOptions } from "./evaluator.ts";
import type { Registers } from "./runtime/surroundings.ts";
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

type LevelledOptions = Omit<EvaluatorOptions, "statistic"> & Pick<SearchConfig, "deadlock">;

/** Creates an evaluator whose level can be set. Each has its own registers (TLCSet), and starts with those that only
 *  ASSUMEs write.
 *
 *  By default the argument of `atLevel` is the level itself. With `momentOf`, it is the number of a state, from 1, and
 *  `momentOf` returns the level and the queue length that the search had there. */
export function createLevelled(
  program: Program,
  options: LevelledOptions = {},
  momentOf?: (state: number) => Moment,
): Levelled {
  const mayLackRegister = lackingRegisters(program, options);
  const levelled = createBeforeAssumptions(program, { mayLackRegister, ...options }, momentOf);
  setConstantRegisters(levelled.evaluator, program, options);
  return levelled;
}

/** The `mayLackRegister` of an evaluator other than the search's. The default of TLCGetOrDefault is right at first,
 *  unless an ASSUME has set the register. */
export function lackingRegisters(
  program: Program,
  options: LevelledOptions = {},
): (key: Value, hasDefault: boolean) => boolean {
  let assumed: Registers | undefined;
  return (key, hasDefault) => {
    if (!isChangingRegister(program, key)) return false;
    assumed ??= assumedRegisters(program, options);
    return !hasDefault || assumed.has(printValue(key));
  };
}

/** Like `createLevelled`, for a state in the middle of a behaviour. The steps before it may have set any changing
 *  register, so TLCGetOrDefault cannot give its default either, unless no result depends on that. */
export function createMidway(program: Program): Levelled {
  const mayLackRegister = (key: Value, hasDefault: boolean): boolean =>
    isChangingRegister(program, key) && !(hasDefault && onlyRecordsInRegisters(program));
  return createLevelled(program, { mayLackRegister });
}

/** Like `createLevelled`, with all registers that the ASSUMEs set. It is for a caller that evaluates the spec from Init
 *  on, or reads no changing register. */
export function createAfterAssumptions(
  program: Program,
  options: LevelledOptions = {},
  momentOf?: (state: number) => Moment,
): Levelled {
  const levelled = createBeforeAssumptions(program, options, momentOf);
  for (const [name, register] of assumedRegisters(program, options)) levelled.evaluator.registers.set(name, register);
  return levelled;
}

/** Like `createLevelled`, with no register set. It is for a caller that evaluates the ASSUMEs, which may test that. */
export function createBeforeAssumptions(
  program: Program,
  options: LevelledOptions = {},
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

/** Gives an evaluator the registers that only ASSUMEs write. If no result depends on the others, it gets their first
 *  values too, so that it can evaluate a step that counts. */
export function setConstantRegisters(evaluator: Evaluator, program: Program, options: LevelledOptions = {}): void {
  for (const [name, register] of assumedRegisters(program, options))
    if (!isChangingRegister(program, register.key) || onlyRecordsInRegisters(program))
      evaluator.registers.set(name, register);
}

/** Evaluates the ASSUMEs that write registers. It uses an evaluator of its own, so that no caller's output, probes or
 *  guards see them. */
export function assumedRegisters(program: Program, { seed, deadlock }: LevelledOptions): Registers {
  const writers = program.assumptions.filter(({ expr }) => writesRegister(program, expr));
  if (writers.length === 0) return new Map();
  const { evaluator } = createBeforeAssumptions(program, { seed, deadlock });
  for (const { expr } of writers) {
    try {
      evaluator.constant(expr);
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error; // `checkAssumptions` reports it
    }
  }
  return evaluator.registers;
}
