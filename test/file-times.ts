import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, relative } from "node:path";
import type { Reporter, TestModule } from "vitest/node";

/** A reporter that writes the seconds of each test file to `path`, slowest first, and prints the first ten. */
export function fileTimes(path: string): Reporter {
  return {
    onTestRunEnd(modules: readonly TestModule[]) {
      const lines = modules
        .map((module) => {
          const { collectDuration, duration } = module.diagnostic();
          return { seconds: (collectDuration + duration) / 1000, file: relative(".", module.moduleId) };
        })
        .sort((a, b) => b.seconds - a.seconds)
        .map(({ seconds, file }) => `${seconds.toFixed(1)}\t${file}\n`);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, lines.join(""));
      process.stdout.write(`\nSlowest files, in seconds (all are in ${path}):\n${lines.slice(0, 10).join("")}`);
    },
  };
}
