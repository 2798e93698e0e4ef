// `--watch` as a job of an interactive shell, on a pseudo-terminal.
import { spawn, spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, inject, onTestFinished, test } from "vitest";
import { installed } from "../../installed.ts";
import { temporaryFolder } from "../../temporary-folder.ts";
import { module } from "./talus.ts";

const hasScript = installed(
  process.platform === "linux" && spawnSync("script", ["--version"]).status === 0,
  "Linux, with script of util-linux",
);

const counter = (limit: number) =>
  module("M", "EXTENDS Naturals", "VARIABLE x", "Init == x = 0", "Next == x' = 1 - x", `Low == x < ${limit}`);

/** Starts a shell. `shown` waits for a text, and returns all output since the last one. */
function startShell(cwd: string) {
  const env = { ...process.env, TERM: "xterm", NO_COLOR: "1", PS1: "$ ", HISTFILE: "/dev/null" };
  const shell = spawn("script", ["-qc", "bash --norc -ib", "/dev/null"], { cwd, env });
  let output = "";
  shell.stdout.setEncoding("utf8").on("data", (text) => (output += text));
  onTestFinished(() => void shell.kill("SIGKILL"));
  const shown = async (text: string) => {
    await expect.poll(() => output).toContain(text);
    const seen = output.slice(0, output.indexOf(text) + text.length);
    output = output.slice(seen.length);
    return seen;
  };
  return { type: (text: string) => shell.stdin.write(text), shown };
}

test.runIf(hasScript)("a background job watches on, and Ctrl-Z suspends one that waits for a key", async () => {
  const folder = temporaryFolder();
  writeFileSync(join(folder, "M.tla"), counter(2));
  const { type, shown } = startShell(folder);
  const talus = `'${process.execPath}' '${join(inject("dist"), "start.mjs")}'`;
  type(`${talus} check M.tla --inv Low --engine explore --watch &\n`);
  await shown("Watching for changes.");
  writeFileSync(join(folder, "M.tla"), counter(1));
  expect(await shown("Invariant Low is violated")).not.toMatch(/Stopped|\[2J/);
  await shown("Watching for changes.");

  // the key arrives only in raw mode
  type("fg\n");
  await shown("--watch");
  type("r");
  await shown("Running again.");
  await shown("q to quit.");
  type("\u001a");
  await shown("Stopped");
  type("fg; echo status $?\n");
  await shown("--watch");
  type("q");
  await shown("status 12");
});

test.runIf(hasScript)("the key n moves through the failures of an induction, and a save keeps the choice", async () => {
  const folder = temporaryFolder();
  const spec = (second: string): string =>
    module(
      "M",
      "EXTENDS Naturals",
      "VARIABLE x",
      "Init == x = 0",
      "Next == x' = IF x > 0 THEN (x + 1) % 9 ELSE 0",
      "A == x # 3",
      `B == ${second}`,
      "Inv == x \\in 0..8 /\\ A /\\ B",
    );
  writeFileSync(join(folder, "M.tla"), spec("x # 6"));
  const { type, shown } = startShell(folder);
  const failure = async (): Promise<string> => /for Inv .* => (\w)'/.exec(await shown("q to quit."))?.[1] ?? "";
  type(`'${process.execPath}' '${join(inject("dist"), "start.mjs")}' induct M.tla --inv Inv --watch\n`);
  expect(await failure()).toBe("A");
  type("n");
  expect(await failure()).toBe("B");
  writeFileSync(join(folder, "M.tla"), spec("x # 7"));
  expect(await failure()).toBe("B");
  type("n");
  expect(await failure()).toBe("A");
  type("q");
});
