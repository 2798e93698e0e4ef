import { work } from "../../../src/api/cluster/work.ts";
import { lightAnswer } from "./light-answer.ts";

// A process like `talus worker` that takes little time and memory, for tests with many of them.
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
