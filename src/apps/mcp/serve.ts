import { existsSync } from "node:fs";
import type { CallToolResult, ServerContext } from "@modelcontextprotocol/server";
import * as library from "@modelcontextprotocol/server";
import { serveStdio, StdioServerTransport } from "@modelcontextprotocol/server/stdio";
import { exitCodes } from "../../commands/answer/exit-code.ts";
import { version } from "../../commands/report/version.ts";
import { isObject } from "../../commands/suite/read-expectations.ts";
import { reportBug } from "../cli/bug-report.ts";
import { options } from "../cli/options.ts";
import type { Settings } from "../cli/settings.ts";
import { toldProgress, noProgress, type Progress } from "../cli/progress.ts";
import type { Signals } from "../cli/signals.ts";
import { systemRefusal } from "../cli/system-refusal.ts";
import type { Terminal } from "../cli/terminal.ts";
import { UsageError } from "../cli/usage-error.ts";
import { argumentError } from "./argument-error.ts";
import { callTool, type ToolAnswer, type ToolInput } from "./call-tool.ts";
import { annotationsOf, inputSchema, type Tool, tools } from "./tools.ts";
import { clientRoots } from "./client-roots.ts";

const instructions = `Talus checks TLA+ specs. Every result starts with a verdict.
"unknown" is never a success. The result names the cause: a longer timeout or smaller constants help only if a limit was reached.
"holds" may be bounded: the result states the depth. Only "proved" or "any reachable state" covers behaviours of any length.
A trace shows only the variables that each step changes.`;

/** Runs `talus mcp`: serves a client on standard input and output until it disconnects, or until Ctrl-C. */
export async function serve(settings: Settings, terminal: Terminal, signals: Signals): Promise<number> {
  const absent = settings.allowRead.find((folder) => !existsSync(folder));
  if (absent !== undefined) throw new UsageError(`--allow-read: there is no folder '${absent}'`);
  if (process.stdin.isTTY)
    terminal.tell("talus mcp is waiting for a client on standard input; press Ctrl-C to stop.\n");
  const transport = new StdioServerTransport();
  await new Promise<void>((resolve) => {
    serveStdio(() => newServer(settings), { transport });
    // `serveStdio` has installed its own handler, which must still run
    const { onclose } = transport;
    transport.onclose = () => {
      onclose?.();
      resolve();
    };
    signals.soon.addEventListener("abort", () => resolve(), { once: true });
  });
  return exitCodes.ok.code;
}

/** Creates a server with all tools registered. */
function newServer(settings: Settings): library.McpServer {
  const server = new library.McpServer({ name: "talus", version }, { instructions });
  for (const [name, tool] of Object.entries(tools)) {
    const definition = {
      description: tool.about,
      inputSchema: library.fromJsonSchema<ToolInput>(inputSchema(tool), validatorOf(tool)),
      annotations: annotationsOf(tool),
    };
    server.registerTool(name, definition, async (input, context) => {
      const roots = await clientRoots(library, server, context);
      if (!Array.isArray(roots)) return roots; // asks the client to repeat the call with its roots
      return answer(name, input, settings, roots, context);
    });
  }
  return server;
}

/** Replaces the protocol library's validator, whose messages do not name an unknown argument. */
function validatorOf(tool: Tool): library.jsonSchemaValidator {
  return {
    getValidator:
      <T>() =>
      (given: unknown) => {
        const input = withoutNulls(given);
        const errorMessage = argumentError(tool, input);
        return errorMessage === null
          ? { valid: true, data: input as T, errorMessage: undefined } // it has the types of the schema
          : { valid: false, data: undefined, errorMessage };
      },
  };
}

/** A client that must fill every argument of a schema gives null for those that it does not use. */
const withoutNulls = (input: unknown): unknown =>
  isObject(input) ? Object.fromEntries(Object.entries(input).filter(([, value]) => value !== null)) : input;

/** Answers a tool call. An `unknown` or `error` verdict sets `isError`, so that no client takes it for a success. */
async function answer(
  name: string,
  input: ToolInput,
  settings: Settings,
  roots: readonly string[],
  context: ServerContext,
): Promise<CallToolResult> {
  const progress = progressFor(context, Number(input.length ?? options.length.default));
  let result: ToolAnswer;
  try {
    result = await callTool(name, input, settings, roots, progress, context.mcpReq.signal);
  } catch (error) {
    result = failed(error, name, input);
  } finally {
    progress.end();
  }
  return {
    content: [{ type: "text", text: `Verdict: ${result.verdict}\n${result.answer}` }],
    structuredContent: { ...result },
    isError: result.verdict === "unknown" || result.verdict === "error",
  };
}

/** Turns an exception into an answer: `error` for invalid arguments, and `unknown` for a system failure or a bug. */
function failed(error: unknown, name: string, input: ToolInput): ToolAnswer {
  if (error instanceof UsageError) return { verdict: "error", answer: error.message };
  const systemError = systemRefusal(error);
  if (systemError !== null) return { verdict: "unknown", answer: systemError };
  return { verdict: "unknown", answer: reportBug(error, ["mcp", name, JSON.stringify(input)]).message.trim() };
}

/** Sends progress notifications if the client asked for them. Many clients then extend their timeout. */
function progressFor({ mcpReq }: ServerContext, length: number): Progress {
  const progressToken = mcpReq._meta?.progressToken;
  if (progressToken === undefined) return noProgress;
  let progress = 0;
  return toldProgress(length, (message) => {
    const params = { progressToken, progress: ++progress, message };
    mcpReq.notify({ method: "notifications/progress", params }).catch(() => {}); // the client is gone
  });
}
