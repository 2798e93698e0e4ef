// `talus apalache server --server-type=explorer`: Apalache's JSON-RPC explorer over HTTP.
import { once } from "node:events";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { tuning } from "../../../runtime/tuning.ts";
import type { Terminal } from "../../cli/terminal.ts";
import { UsageError } from "../../cli/usage-error.ts";
import { Explorer } from "./explorer.ts";
import { readRequest } from "./read-request.ts";
import type { ServerSettings } from "./server-arguments.ts";

/** Serves until `stop` is aborted. Throws `UsageError` if it cannot listen. */
export async function serve(settings: ServerSettings, terminal: Terminal, stop: AbortSignal): Promise<void> {
  const { host } = settings;
  const explorer = new Explorer(settings);
  const answer = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const body = await readRequest(request, host !== null);
    const isCall = typeof body === "string";
    const text = isCall ? await explorer.respond(body) : `${body.reason}\n`;
    const headers = isCall ? { "content-type": "application/json" } : { "content-type": "text/plain", allow: "POST" };
    response.writeHead(isCall ? 200 : body.status, { ...headers, "content-length": Buffer.byteLength(text) }).end(text);
  };
  const servers: Server[] = [];
  const listen = async (address: string, port: number): Promise<number> => {
    // a client that goes away ends only its own request
    const server = createServer((request, response) => answer(request, response).catch(() => response.destroy()));
    server.maxConnections = tuning.supervisor.explorer.maxConnections;
    server.keepAliveTimeout = 0; // a client that loses an idle connection may repeat a call
    await once(server.listen(port, address), "listening");
    servers.push(server);
    const bound = server.address();
    return typeof bound === "object" && bound !== null ? bound.port : port;
  };
  const cannotListen = (error: NodeJS.ErrnoException): never => {
    throw new UsageError(`the server cannot listen: ${error.message}`, "--port and --host choose another address");
  };
  try {
    const port = await listen(host ?? "127.0.0.1", settings.port).catch(cannotListen);
    // localhost may resolve to ::1, if the machine has IPv6
    if (host === null) await listen("::1", port).catch((error) => error.code === "EADDRINUSE" && cannotListen(error));
    else terminal.tell(`warning: anyone who can reach ${host} can run specs here; the server has no authentication\n`);
    const name = host === null ? "localhost" : host.includes(":") ? `[${host}]` : host;
    terminal.print(`JSON-RPC server running on http://${name}:${port}/rpc\n`);
    if (!stop.aborted) await once(stop, "abort");
  } finally {
    explorer.end();
    for (const server of servers) server.close().closeAllConnections();
  }
}
