// lsp: the latency of `talus lsp`, as seen from an editor. Output: one JSON object with the seconds from process start
// to the reply to `initialize` (median of 7), and the milliseconds from a key press in etcd's Raft spec to the
// diagnostics for the new text (median and 95th percentile of 100 key presses, half of which leave the text invalid).
import { readFileSync } from "node:fs";
import { fileURLToPath, pathToFileURL } from "node:url";
import {
  createProtocolConnection,
  StreamMessageReader,
  StreamMessageWriter,
} from "vscode-languageserver-protocol/node";
import { startProcess } from "../../run-process.ts";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const spec = `${root}specs/etcd-raft/etcdraft.tla`;
const starts = 7;
const keys = 100;
const warmUp = 20; // key presses that are not measured, while V8 compiles the hot code

async function start() {
  const began = performance.now();
  const child = startProcess([process.execPath, `${root}bin/talus.js`, "lsp"]);
  const connection = createProtocolConnection(
    new StreamMessageReader(child.stdout),
    new StreamMessageWriter(child.stdin),
  );
  connection.listen();
  await connection.sendRequest("initialize", { processId: process.pid, rootUri: null, capabilities: {} });
  const seconds = (performance.now() - began) / 1000;
  await connection.sendNotification("initialized", {});
  const end = async () => {
    const ended = new Promise((resolve) => child.on("exit", resolve));
    await connection.sendRequest("shutdown");
    await connection.sendNotification("exit");
    await ended;
    connection.dispose();
  };
  return { connection, seconds, end };
}

async function measureTyping({ connection }) {
  const uri = pathToFileURL(spec).href;
  const text = readFileSync(spec, "utf8");
  let onPublished = () => {};
  connection.onNotification("textDocument/publishDiagnostics", (params) => {
    if (params.uri === uri) onPublished(params.version);
  });
  const diagnosticsFor = (version) =>
    new Promise((resolve) => (onPublished = (published) => published === version && resolve()));
  const opened = diagnosticsFor(1);
  await connection.sendNotification("textDocument/didOpen", {
    textDocument: { uri, languageId: "tlaplus", version: 1, text },
  });
  await opened;
  const line = text.slice(0, text.indexOf("\nInit ==")).split("\n").length;
  const written = "\nTyped == IF TRUE THEN 1 ELSE 2\n".repeat(10);
  const times = [];
  for (let i = 0; i < warmUp + keys; i++) {
    const before = written.slice(0, i).split("\n");
    const position = { line: line - 1 + before.length, character: before.at(-1).length };
    const version = i + 2;
    const found = diagnosticsFor(version);
    const pressed = performance.now();
    await connection.sendNotification("textDocument/didChange", {
      textDocument: { uri, version },
      contentChanges: [{ range: { start: position, end: position }, text: written[i] }],
    });
    await found;
    if (i >= warmUp) times.push(performance.now() - pressed);
    await new Promise((resolve) => setTimeout(resolve, 60)); // the pace of a fast typist
  }
  return times.sort((a, b) => a - b);
}

const seconds = [];
for (let i = 0; i < starts; i++) {
  const server = await start();
  seconds.push(server.seconds);
  await server.end();
}
const server = await start();
const times = await measureTyping(server);
await server.end();
const stats = {
  startSeconds: seconds.sort((a, b) => a - b)[starts >> 1],
  keyMilliseconds: times[keys >> 1],
  slowKeyMilliseconds: times[Math.floor(keys * 0.95)],
};
process.stdout.write(`${JSON.stringify({ stats })}\n`);
