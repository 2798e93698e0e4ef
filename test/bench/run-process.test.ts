import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { text } from "node:stream/consumers";
import { buildSync } from "esbuild";
import { expect, onTestFinished, test } from "vitest";
import { outputOf, runProcess, startProcess } from "../../bench/run-process.ts";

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

test.skipIf(process.platform === "win32").each([
  ["SIGINT", "runProcess(child, { isOver: () => false })"],
  ["SIGTERM", "runProcess(child)"],
  ["SIGTERM", "startProcess(child)"],
] as const)("%s ends a benchmark and the process that it started with %s", async (signal, call) => {
  // the process holds a connection for as long as it lives
  const server = createServer().listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const child = node(`const socket = require("net").connect(${port}, "127.0.0.1");
    setTimeout(() => socket.end("survived"), 20_000);`);
  const contents = `import { runProcess, startProcess } from "./bench/run-process.ts";
    const child = ${JSON.stringify(child)}; ${call};`;
  const { outputFiles } = buildSync({
    stdin: { contents, resolveDir: "." },
    bundle: true,
    platform: "node",
    write: false,
  });
  const benchmark = startProcess(node(outputFiles[0].text));
  const [socket] = await once(server, "connection");
  benchmark.kill(signal);
  expect(await Promise.all([once(benchmark, "exit"), text(socket)])).toEqual([[null, signal], ""]);
});
