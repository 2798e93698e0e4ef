import { work } from "../../../src/api/cluster/work.ts";
import { lightAnswer } from "./light-answer.ts";

// A lightweight stand-in for `talus worker`, for tests that start many workers.
void work(process.argv[2], {
  slots: 2,
  lockMilliseconds: 2_000,
  signal: new AbortController().signal,
  onReady: () => void process.stdout.write("ready\n"),
  answer: async (job) => {
    await new Promise((resolve) => setTimeout(resolve, 10));
    return lightAnswer(job);
  },
});
