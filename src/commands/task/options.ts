import type { InternalOptions, PlainInternalOptions } from "./internal-options.ts";
import type { PlainUserOptions, UserOptions } from "./user-options.ts";

/** The options of one query: the user's, and the signals that Talus has added on the way. They are passed whole to the
 *  code that honours an option, which also applies its default. */
export interface Options extends UserOptions, InternalOptions {}

/** The options that are plain data, and so can be sent to a worker or stored in a job. */
export interface PlainOptions extends PlainUserOptions, PlainInternalOptions {}

type LiveOption = Exclude<
  keyof Options,
  keyof PlainOptions | `on${Capitalize<string>}` | "poll" | "elsewhere" | "watchGoals"
>;

/** The options that are neither plain data nor functions. The type forces an entry for each of them. */
const liveOptions: Readonly<Record<LiveOption, true>> = {
  signal: true,
  keptResults: true,
  hints: true,
  knownHints: true,
  turn: true,
};

/** Returns the options without callbacks, signals and absent values. Any function is dropped, since a caller in
 *  JavaScript may pass an object with further members. */
export function plainOptions(options: Options): PlainOptions {
  const given = Object.entries(options).filter(([, value]) => value != null && typeof value !== "function");
  return Object.fromEntries(given.filter(([name]) => !Object.hasOwn(liveOptions, name)));
}

/** The default bound of `check`, in steps. */
export const defaultLength = 10;

/** Returns the length beyond which an error is only a warning, or undefined if errors at any depth count. */
export const boundOf = ({ length, beyondLength }: Options): number | undefined => (beyondLength ? undefined : length);

/** Whether the user has given no length that matters, so that a complete answer is worth waiting for. */
export const asksForAll = (options: Options): boolean =>
  boundOf(options) === undefined && (options.length ?? defaultLength) === defaultLength;
