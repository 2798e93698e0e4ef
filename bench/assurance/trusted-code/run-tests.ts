import { readFileSync, statSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { runProcess } from "../../run-process.ts";

/** Some tests of a file; all without `ids`. */
export interface Selection {
  readonly file: string;
  readonly ids?: readonly string[];
}

/** A line of the log that `switch.js` and `select-tests.js` write. `hits` precede the event. */
export type Event = { readonly hits: readonly number[] } & (
  | { readonly kind: "hits" }
  | { readonly kind: "loading" }
  | { readonly kind: "file"; readonly file: string; readonly seconds: number }
  | {
      readonly kind: "start" | "pass" | "fail";
      readonly file: string;
      readonly id: string;
      readonly seconds: number;
    }
);

interface Run {
  readonly events: readonly Event[];
  readonly status: "passed" | "failed" | "hung";
  readonly errors: string;
}

/** Runs tests in the sandbox. With a mutant, it stops at the first failure. A test hangs if it takes `maxSeconds` of
 *  processor time. Wall time adds a quarter, so that an idle wait ends too. */
export async function runTests(
  folder: string,
  plan: readonly Selection[],
  mode: number | "coverage" | "original",
  maxSeconds = Infinity,
): Promise<Run> {
  const log = join(folder, "events.log");
  writeFileSync(log, "");
  writeFileSync(join(folder, "plan.json"), JSON.stringify(plan));
  const env = {
    ...process.env,
    PATH: [join(folder, "node_modules/.bin"), process.env.PATH].join(delimiter),
    NODE_EXTRA_CA_CERTS: undefined,
    NO_COLOR: "1",
    TALUS_MUTANT: typeof mode === "number" ? String(mode) : undefined,
    TALUS_HITS: mode === "coverage" ? log : undefined,
  };
  const command = ["vitest", "run", "--config=mutants.config.js", "--reporter=dot"];
  let last = { size: 0, at: 0 };
  const { exit, isStopped, stderr } = await runProcess([...command, ...(env.TALUS_MUTANT ? ["--bail=1"] : [])], {
    cwd: folder,
    env,
    isOver({ cpuSeconds, seconds }) {
      const now = { size: statSync(log).size, at: (cpuSeconds ?? 0) + seconds / 4 };
      if (now.size > last.size) last = now;
      return now.at - last.at > maxSeconds;
    },
  });
  const lines = readFileSync(log, "utf8").split("\n").slice(0, -1);
  const status = isStopped ? "hung" : exit === 0 ? "passed" : "failed";
  return { events: lines.map((line) => JSON.parse(line)), status, errors: stderr };
}
