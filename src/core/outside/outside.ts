import type { Value } from "../value/value.ts";

/** What a spec may read beyond itself. The same answer to the same question throughout a run. */
export interface Outside {
  /** Text of a file, or null where there is none that can be read. Throws a Refusal where it may not be read. */
  read(path: string): string | null;
  /** Why a file that is there was not read, in words that follow a colon; null where there is no such file. */
  why(path: string): string | null;
  /** Variables of the environment, for IOEnv. */
  readonly environment: ReadonlyMap<string, string>;
  /** Why they may not be read, if so. */
  readonly environmentRefusal?: string | null;
  /** The system properties of a TLC command line, by name. */
  readonly properties?: ReadonlyMap<string, string>;
  /** Absent unless the spec may write files. */
  readonly write?: WriteFile | undefined;
}

/** Text for a file. */
export interface FileWrite {
  readonly path: string;
  readonly text: string;
  /** Names of Java's StandardOpenOption. */
  readonly options: readonly string[];
}

/** Returns why the write failed, or null. A replay writes nothing, and repeats the failure of the first evaluation. */
export type WriteFile = (file: FileWrite, isReplay: boolean) => string | null;

/** No files and no environment. */
export const nothingOutside: Outside = { read: () => null, why: () => null, environment: new Map() };

/** Why a function has no value for its arguments, in words that follow "Operator: ". */
export class Refusal {
  readonly reason: string;
  constructor(reason: string) {
    this.reason = reason;
  }
}

/** A function of `callOutside`'s table; it may throw a Refusal. */
export type OutsideFunction = (args: readonly Value[], outside: Outside) => Value;

/** The argument at `index` as a string, or a Refusal that says what it stands for. */
export function stringArgument(args: readonly Value[], index: number, what: string): string {
  const value = args[index];
  if (typeof value !== "string") throw new Refusal(`${what} must be a string`);
  return value;
}
