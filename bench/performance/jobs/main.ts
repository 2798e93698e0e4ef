// jobs: the overhead of a queue, and the number of workers that a run can keep busy. Output: Markdown.
import { parseArgs } from "node:util";
import { measureQueue } from "./measure-queue.ts";
import { measureWorkers } from "./measure-workers.ts";

const usage = `usage: node bench/run.js jobs queue                what a job of one second takes longer in a queue (needs redis-server)
       node bench/run.js jobs workers [--parts N (256)] [--sample N (16)] [--only REGEX]
                                                   how much of 2 to 256 workers five runs use, by the times of their jobs`;

/** The command line. Returns the exit code: 0, 1 where a target is missed, 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: { parts: text, sample: text, only: text },
  });
  switch (positionals[0]) {
    case "queue":
      return measureQueue();
    case "workers":
      return measureWorkers(
        root,
        Number(values.parts ?? "256"),
        Number(values.sample ?? "16"),
        new RegExp(values.only ?? ""),
      );
    default:
      console.log(usage);
      return 64;
  }
}
