// jobs: the overhead of a queue, and the most that its workers can gain. Output: Markdown.
import { parseArgs } from "node:util";
import { measureGain } from "./measure-gain.ts";
import { measureQueue } from "./measure-queue.ts";

const usage = `usage: node bench/run.js jobs queue                what a job of one second takes longer in a queue (needs redis-server)
       node bench/run.js jobs gain [--only REGEX]  the counted work of all jobs of a run, over that of its longest`;

/** The command line. Returns the exit code: 0, 1 where a target is missed, 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const options = { only: { type: "string" } } as const;
  const { values, positionals } = parseArgs({ args: [...args], allowPositionals: true, options });
  switch (positionals[0]) {
    case "queue":
      return measureQueue();
    case "gain":
      await measureGain(root, new RegExp(values.only ?? ""));
      return 0;
    default:
      console.log(usage);
      return 64;
  }
}
