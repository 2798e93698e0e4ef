import type { Diagnostic } from "../../../core/diagnostic/diagnostic.ts";
import type { Value } from "../../../core/value/value.ts";

/** The registers that TLCSet has written, indexed by the printed key. */
export type Registers = Map<string, { readonly key: Value; readonly value: Value }>;

/** The environment of the operators of module TLC: output, randomness, the clock and statistics. */
export interface Surroundings {
  /** Text of Print and PrintT. */
  readonly print: (text: string) => void;
  /** False while an evaluation repeats an earlier one, whose files are written already. */
  readonly writesFiles: () => boolean;
  readonly warn: (warning: Diagnostic) => void;
  readonly seed: number;
  /** Added to what is drawn from, for walks that are to differ. */
  readonly salt: () => number;
  /** Called whenever a random operator draws a number. */
  readonly onDraw?: (() => void) | undefined;
  /** Seconds since 1970, for JavaTime. */
  readonly now: () => number;
  /** TLCGet of a name that the engine knows ("level", "distinct", ...): undefined where it has no value. */
  readonly statistic: (name: string, registers: Registers) => Value | undefined;
  /** Whether the search may have set a register that has no value here. Reading it is then a limit, and gives
   *  neither an error nor the default of TLCGetOrDefault. */
  readonly mayLackRegister?: ((key: Value, hasDefault: boolean) => boolean) | undefined;
}
