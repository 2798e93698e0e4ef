// The JSON-RPC layer of the explorer: it routes each call to the process of its session.
import {
  isMethod,
  isSessionMethod,
  type Method,
  type RpcParameters,
  readParameters,
} from "../../../commands/api/explorer/parameters.ts";
import { RpcError } from "../../../commands/api/explorer/rpc-error.ts";
import type { Fields } from "../../../commands/api/explorer/session.ts";
import { isJsonObject } from "../../../core/trace/from-tlc-json.ts";
import { tuning } from "../../../runtime/tuning.ts";
import type { ServerSettings } from "./server-arguments.ts";
import { SpecProcess, type SpecReply } from "./spec-process.ts";

interface OpenSession {
  readonly process: SpecProcess;
  /** The end of its last call. */
  queue: Promise<unknown>;
}

const objectText = (fields: Fields): string =>
  `{${Object.entries(fields).map(([name, text]) => `${JSON.stringify(name)}:${text}`)}}`;

const errorText = ({ code, message }: Extract<SpecReply, { kind: "error" }>): string =>
  JSON.stringify({ code, message });

const result = (fields: Fields): SpecReply => ({ kind: "result", fields });

/** Turns an `RpcError` into a reply. */
async function replyOf(run: () => Promise<SpecReply>): Promise<SpecReply> {
  try {
    return await run();
  } catch (error) {
    if (error instanceof RpcError) return { kind: "error", code: error.code, message: error.message };
    throw error;
  }
}

/** The sessions of a server. The calls of one session run in their order, and sessions run in parallel. */
export class Explorer {
  readonly #settings: ServerSettings;
  readonly #sessions = new Map<string, OpenSession>();
  #loads = 0;

  constructor(settings: ServerSettings) {
    this.#settings = settings;
  }

  /** Returns the response to the body of a request. */
  async respond(body: string): Promise<string> {
    let id: unknown = null;
    const reply = await replyOf(() => {
      const request = parsed(body);
      if (!isJsonObject(request)) throw new RpcError("request", "a request must be one JSON object");
      id = request.id ?? null;
      const { method, params } = request;
      if (typeof method !== "string") throw new RpcError("request", "a request must name its method");
      if (!isMethod(method)) throw new RpcError("method", `Method not found: ${method}`);
      return this.#call(method, readParameters(method, params ?? {}));
    });
    const outcome: Fields =
      reply.kind === "result" ? { result: objectText(reply.fields) } : { error: errorText(reply) };
    return objectText({ jsonrpc: '"2.0"', id: JSON.stringify(id), ...outcome });
  }

  /** Kills the processes of all sessions. */
  end(): void {
    for (const { process } of this.#sessions.values()) process.end();
  }

  async #call(method: Method, parameters: RpcParameters): Promise<SpecReply> {
    if (method === "health") return result({ status: '"OK"' });
    if (method === "loadSpec") return this.#load(parameters);
    const { sessionId } = parameters;
    const session = this.#sessions.get(sessionId);
    if (session === undefined) throw new RpcError("session", `Session not found: ${sessionId}`);
    if (method === "disposeSpec") {
      this.#dispose(sessionId);
      return withSession(sessionId, result({}));
    }
    const reply = session.queue.then(async () =>
      method === "applyInOrder"
        ? applyInOrder(session.process, parameters)
        : withSession(sessionId, await session.process.call(method, parameters)),
    );
    session.queue = reply.catch(() => {});
    return reply;
  }

  async #load(parameters: RpcParameters): Promise<SpecReply> {
    const { maxSpecs } = this.#settings;
    if (this.#sessions.size >= maxSpecs)
      throw new RpcError("internal", `${maxSpecs} specs are loaded; call disposeSpec, or raise --max-specs`);
    const [sessionId, process] = [(++this.#loads).toString(16), new SpecProcess(this.#settings)];
    const loading = process.call("loadSpec", parameters);
    this.#sessions.set(sessionId, { process, queue: loading });
    const reply = await loading;
    if (reply.kind === "error") this.#dispose(sessionId);
    return withSession(sessionId, reply);
  }

  #dispose(sessionId: string): void {
    this.#sessions.get(sessionId)?.process.end();
    this.#sessions.delete(sessionId);
  }
}

const withSession = (sessionId: string, reply: SpecReply): SpecReply =>
  reply.kind === "result" ? result({ sessionId: JSON.stringify(sessionId), ...reply.fields }) : reply;

/** Runs calls up to the first error, and undoes none. */
async function applyInOrder(process: SpecProcess, { sessionId, calls }: RpcParameters): Promise<SpecReply> {
  const texts: string[] = [];
  let characters = 0;
  for (const { method, params } of calls) {
    const reply = await replyOf(async () => {
      if (!isSessionMethod(method))
        throw new RpcError("parameters", `Unsupported applyInOrder method: ${JSON.stringify(method)}`);
      if (characters > tuning.supervisor.explorer.maxResponseCharacters)
        throw new RpcError("internal", "The results so far are too large for one response");
      const given = params ?? {};
      const parameters = readParameters(method, isJsonObject(given) ? { ...given, sessionId } : given);
      return withSession(sessionId, await process.call(method, parameters));
    });
    const isOk = reply.kind === "result";
    const outcome = isOk
      ? { result: objectText(reply.fields), error: "null" }
      : { result: "null", error: errorText(reply) };
    characters += outcome.result.length;
    texts.push(objectText({ ok: `${isOk}`, method: JSON.stringify(method ?? null), ...outcome }));
    if (!isOk) break;
  }
  return result({ calls: `[${texts}]` });
}

/** Parses JSON whose nesting is limited, since the readers of values recurse. Throws `RpcError`. */
function parsed(body: string): unknown {
  const { maxNesting } = tuning.supervisor.explorer;
  let [depth, isInString] = [0, false];
  for (let i = 0; i < body.length; i++) {
    const character = body[i];
    if (character === "\\") i++;
    else if (character === '"') isInString = !isInString;
    else if (!isInString && (character === "]" || character === "}")) depth--;
    else if (!isInString && (character === "[" || character === "{") && ++depth > maxNesting)
      throw new RpcError("request", `the request is nested more than ${maxNesting} levels deep`);
  }
  try {
    return JSON.parse(body);
  } catch {
    throw new RpcError("parse", "the request is not JSON");
  }
}
