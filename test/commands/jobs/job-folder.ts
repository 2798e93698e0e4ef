import { type Checked, exitCodeOf } from "../../../src/commands/answer/index.ts";
import type { Options } from "../../../src/commands/api/options.ts";
import { unanswered } from "../../../src/semantics/verdict/evidence.ts";
import type { Model } from "../../../src/frontend/model/index.ts";
import { answerJob } from "../../../src/commands/jobs/answer-job.ts";
import { filesOfAnswer, isStopped, readJob } from "../../../src/commands/jobs/job-files.ts";
import { mergeRun, modelOfRun } from "../../../src/commands/jobs/merge-run.ts";
import { continueRun, splitRun } from "../../../src/commands/jobs/split-run.ts";
import { storedPart } from "../../../src/commands/jobs/answer-text.ts";
import type { OutFile } from "../../../src/commands/report/index.ts";

/** Splits a check into a folder in memory, and returns the commands that work on it. Its jobs run in this thread. */
export function jobFolder(model: Model, options: Options) {
  const files = new Map<string, string>();
  const write = (list: readonly OutFile[]): void => list.forEach(({ name, text }) => files.set(name, text));
  const read = (name: string): string | null => files.get(name) ?? null;
  write(splitRun(model, options));
  const jobIn = (name: string) => {
    const found = readJob(name, read);
    if ("code" in found) throw new Error(found.message);
    return found;
  };
  const merge = (): Promise<Checked> => mergeRun(modelOfRun(read), read);
  return {
    jobIn,
    write,
    merge,
    exitCode: async (): Promise<number> => exitCodeOf(await merge()),
    /** Returns the jobs that have no answer. */
    open: (): string[] => [...files.keys()].filter((name) => /^job-/.test(name) && !files.has(`answer-of-${name}`)),
    /** `run-job`, with few walks. Returns false if another job has cancelled it. */
    run: async (name: string): Promise<boolean> => {
      const { job, bundle } = jobIn(name);
      if (isStopped(name, job, read)) return false;
      const answer = await answerJob({ ...job, options: { ...job.options, walks: 50 } }, bundle);
      write(filesOfAnswer(name, job, storedPart(answer)));
      return true;
    },
    /** Lets a job time out, and runs `split --continue`. */
    timeOut: (name: string): void => {
      write(filesOfAnswer(name, jobIn(name).job, unanswered("timeout", "")));
      const more = continueRun(read);
      if ("code" in more) throw new Error(more.message);
      write(more);
    },
  };
}
