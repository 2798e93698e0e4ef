import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { BaseSequencer } from "vitest/node";

/** Adapts the project's configuration to the sandbox: one process runs the files of plan.json in order, on one bundle. */
export function configure(base) {
  const include = JSON.parse(readFileSync("plan.json", "utf8")).map(({ file }) => file);
  const rank = ({ moduleId }) => include.findIndex((file) => moduleId.endsWith(file));
  class AsPlanned extends BaseSequencer {
    sort = async (files) => files.toSorted((a, b) => rank(a) - rank(b));
  }
  const dist = resolve("dist");
  const test = {
    ...base.test,
    include,
    alias: [{ find: /^(?:\.\.\/)+((?:src|encodings)\/.*)\.ts$/, replacement: resolve("lib/$1.js") }],
    server: { deps: { external: [/\/lib\/(?:src|encodings)\//] } },
    execArgv: base.test.execArgv.filter((flag) => flag.includes("budget")),
    globalSetup: [],
    provide: { dist },
    env: { ...base.test.env, TALUS_WORKERS_FOLDER: dist },
    setupFiles: [...base.test.setupFiles, "bench/assurance/trusted-code/select-tests.js"],
    sequence: { sequencer: AsPlanned },
    maxWorkers: 1,
    maxConcurrency: 1,
  };
  return { ...base, test };
}
