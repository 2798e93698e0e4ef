import type { Command } from "../../run-process.ts";

/** A row of `models.tsv`, ready to run. */
export interface Subject {
  readonly talus: Command;
  readonly spec: string;
  readonly config: string;
  readonly options: readonly string[];
}

export interface Result {
  readonly text: string;
  /** The summary counts each Boolean over the models, and gives the median and the maximum of each number. */
  readonly figures: Readonly<Record<string, boolean | number>>;
}

export type Series = (subject: Subject) => Promise<Result>;

/** Returns the line that runs a command of Talus on the model. */
export function commandOf({ talus, spec, config, options }: Subject, ...words: readonly string[]): Command {
  const [name, ...more] = words;
  return [...talus, name, spec, "--config", config, ...options, ...more];
}
