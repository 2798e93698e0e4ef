import type { UserOptions } from "../task/user-options.ts";
import type { Reporter as EngineReporter } from "../../semantics/verdict/report.ts";

export type { StateProgress, StepProgress } from "../../semantics/verdict/report.ts";
export type { Options } from "../task/options.ts";
export type { PlainUserOptions, UserOptions } from "../task/user-options.ts";

/** The options of every command. */
export type RunOptions = Pick<
  UserOptions,
  "timeoutSeconds" | "signal" | "onProgress" | "onNote" | "poll" | "crossCheck"
>;

/** The library's type for the options of one command: those called `Name`, in addition to the `RunOptions`. */
export type OptionsOf<Name extends keyof UserOptions> = Pick<UserOptions, keyof RunOptions | Name>;

/** The options of the bounded search, which is all that `check` runs in a browser. */
export type BoundedOptionName =
  | "length"
  | "maxErrors"
  | "view"
  | "solver"
  | "encoding"
  | "seed"
  | "findVacuous"
  | "undefinedValues"
  | "explain"
  | "profile"
  | "onProfile"
  | "onDraft";

/** Shows the progress and the notes of a run in a client. */
export type Reporter = Pick<EngineReporter, "step" | "note">;
