import { expect, test } from "vitest";
import { outputOf, runProcess } from "../../bench/run-process.ts";

const node = (script: string): readonly string[] => [process.execPath, "-e", script];
const forever = node("setInterval(() => {}, 1000)");

test("a benchmark's process gives its output and exit code", async () => {
  const run = await runProcess(node("console.log('a'); console.error('b'); process.exitCode = 3"));
  expect(run).toMatchObject({ exit: 3, stdout: "a\n", stderr: "b\n", isStopped: false });
  expect(await runProcess(["./no-such-program"])).toMatchObject({ exit: null, error: { code: "ENOENT" } });
  expect(() => outputOf(node("throw 'broken'"))).toThrow("broken");
});

test("a limit or a signal stops it", async () => {
  expect(await runProcess(forever, { isOver: () => true })).toMatchObject({ isStopped: true });
  const kill = new AbortController();
  const running = runProcess(forever, { signal: kill.signal });
  kill.abort();
  expect(await running).toMatchObject({ isStopped: true });
});
