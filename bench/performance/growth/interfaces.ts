// Runs a case through each interface. Each run starts a process, and is timed until its answer.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { Client } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";
import {
  createProtocolConnection,
  StreamMessageReader,
  StreamMessageWriter,
} from "vscode-languageserver-protocol/node";
import { type Command, runProcess, startProcess } from "../../run-process.ts";
import type { Case } from "./cases.ts";

export const maxSeconds = 20;

export interface Timed {
  readonly seconds: number;
  /** Whether it has a verdict or a result, rather than an error in the input or a limit. */
  readonly hasAnswer: boolean;
}

/** Talus's checkout, and the folder of the input. */
interface Folders {
  readonly root: string;
  readonly cwd: string;
}

/** Returns null if the interface does not offer the command. */
type Interface = (one: Case, folders: Folders) => Promise<Timed | null>;

const talusIn = (root: string): readonly string[] => [process.execPath, join(root, "bin/talus.js")];

/** The exit codes of a success, a deadlock and a violation. */
const answers = [0, 11, 12, 13];

async function timedProcess(command: Command, cwd: string, exits = answers): Promise<Timed> {
  const { exit, seconds } = await runProcess(command, { cwd, isOver: (used) => used.seconds > maxSeconds });
  return { seconds, hasAnswer: exits.includes(exit ?? -1) };
}

async function timed(answer: () => Promise<boolean>): Promise<Timed> {
  const started = performance.now();
  const limit = new Promise<boolean>((resolve) => setTimeout(resolve, maxSeconds * 1000, false).unref());
  const hasAnswer = await Promise.race([answer().catch(() => false), limit]);
  return { seconds: (performance.now() - started) / 1000, hasAnswer };
}

const commandLine: Interface = async ({ lines }, { root, cwd }) => {
  let last: Timed | null = null;
  // no job has run, so their merged answer is `unknown`
  const exitsOf = (line: string): number[] => (line.startsWith("merge") ? [20] : answers);
  for (const line of lines) last = await timedProcess([...talusIn(root), ...line.split(" ")], cwd, exitsOf(line));
  return last;
};

const library: Interface = async ({ library: call }, { root, cwd }) => {
  const program = [process.execPath, join(import.meta.dirname, "call-library.js"), join(root, "dist/index.js")];
  return call === undefined ? null : timedProcess([...program, JSON.stringify(call)], cwd);
};

const mcp: Interface = async ({ mcp: call }, { root, cwd }) => {
  if (call === undefined) return null;
  const client = new Client({ name: "growth", version: "1" });
  const [command, ...args] = [...talusIn(root), "mcp"];
  const spec = call.name === "test" ? {} : { spec: "Spec.tla" };
  return timed(async () => {
    await client.connect(new StdioClientTransport({ command, args, cwd, stderr: "ignore" }));
    const { isError, content } = await client.callTool({ name: call.name, arguments: { ...spec, ...call.arguments } });
    return isError !== true && !content.some((block) => block.type === "text" && /^Verdict: unknown/.test(block.text));
  }).finally(() => client.close());
};

/** Opens the module, and asks for what an editor shows then. */
const editor: Interface = async ({ isInEditor }, { root, cwd }) => {
  if (isInEditor !== true) return null;
  const child = startProcess([...talusIn(root), "lsp"]);
  const server = createProtocolConnection(new StreamMessageReader(child.stdout), new StreamMessageWriter(child.stdin));
  const path = join(cwd, "Spec.tla");
  const textDocument = { uri: pathToFileURL(path).href, languageId: "tlaplus", version: 1 };
  server.listen();
  return timed(async () => {
    const published = new Promise((resolve) => server.onNotification("textDocument/publishDiagnostics", resolve));
    await server.sendRequest("initialize", { processId: process.pid, rootUri: null, capabilities: {} });
    await server.sendNotification("initialized", {});
    const text = readFileSync(path, "utf8");
    await server.sendNotification("textDocument/didOpen", { textDocument: { ...textDocument, text } });
    await published;
    for (const request of ["documentSymbol", "foldingRange", "codeLens"])
      await server.sendRequest(`textDocument/${request}`, { textDocument });
    await server.sendRequest("textDocument/completion", { textDocument, position: { line: 2, character: 0 } });
    return true;
  }).finally(() => {
    server.dispose();
    child.kill();
  });
};

export const interfaces = { "command line": commandLine, library, MCP: mcp, "language server": editor } as const;
