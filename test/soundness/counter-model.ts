import type { Checked } from "../../src/commands/answer/index.ts";
import { answerJob } from "../../src/commands/jobs/answer-job.ts";
import { fileOfAnswer, mergeRun, modelOfRun, readJob, splitRun } from "../../src/commands/jobs/index.ts";
import type { Model, ModelRequest } from "../../src/frontend/model/index.ts";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import type { Options } from "../../src/commands/api/options.ts";
import type { Combination } from "../../src/commands/api/sweep.ts";

/** A model with one variable `x` that starts at 0, and these definitions. */
export function counterModel(definitions: string, config: string, request: Partial<ModelRequest> = {}): Model {
  const text = `---- MODULE M ----\nEXTENDS Naturals, Sequences, TLC, TLCExt, Randomization\nVARIABLE x\nInit == x = 0\n${definitions}\n====`;
  return readModel({ spec: "M.tla", ...request }, memoryHost({ "M.tla": text, "M.cfg": config }));
}

/** Splits a check into jobs, runs them in this thread, and merges their answers. The job folder is a map from file
 *  names to texts, which `edit` may change before the merge. */
export async function splitAndMerge(
  wholeModel: Model,
  options: Options,
  edit: (files: Map<string, string>) => unknown = () => {},
  combinations?: readonly Combination[],
): Promise<Checked> {
  const files = new Map(splitRun(wholeModel, options, combinations).map(({ name, text }) => [name, text]));
  const read = (name: string): string | null => files.get(name) ?? null;
  for (const name of [...files.keys()].filter((file) => file.startsWith("job-"))) {
    const found = readJob(name, read);
    if ("code" in found) throw new Error(found.message);
    const { model, problem, shown, ...answer } = await answerJob(found.job, found.bundle);
    const file = fileOfAnswer(name, found.job, answer);
    files.set(file.name, file.text);
  }
  edit(files);
  return mergeRun(modelOfRun(read), read);
}
