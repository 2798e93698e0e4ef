// A lightweight stand-in for `talus worker`, for tests that start many workers. Its argument is the queue's address. It
// prints "ready" once it takes jobs, and gives each a fake answer.
import { work } from "../../../src/commands/cluster/work.ts";
import { lightAnswer } from "./light-answer.ts";

void work(process.argv[2], {
  slots: 2,
  lockMilliseconds: 2_000, // short, so that the jobs of a killed worker soon go to others
  signal: new AbortController().signal,
  onReady: () => void process.stdout.write("ready\n"),
  answer: async (job) => {
    await new Promise((resolve) => setTimeout(resolve, 10));
    return lightAnswer(job);
  },
});
