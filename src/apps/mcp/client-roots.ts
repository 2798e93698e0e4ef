import { fileURLToPath } from "node:url";
import type * as Protocol from "@modelcontextprotocol/server";
import { isObject } from "../../commands/suite/read-expectations.ts";

/** A client that announces roots and does not list them delays each call by this much. */
const rootsMilliseconds = 5_000;

/**
 * Returns the MCP client's roots, the folders of the user's project. The protocol has two ways to ask for them:
 * - Before revision 2026-07-28, the server sends a request of its own.
 * - Since then, the server answers the tool call with an `InputRequiredResult`, and the client repeats the call with
 *   the roots. In the first round this function returns that result, which the caller must pass on.
 */
export async function clientRoots(
  protocol: Pick<typeof Protocol, "CLIENT_CAPABILITIES_META_KEY" | "inputRequired" | "inputResponse">,
  { server }: Protocol.McpServer,
  { mcpReq }: Protocol.ServerContext,
): Promise<string[] | Protocol.InputRequiredResult> {
  const envelope: Readonly<Record<string, unknown>> = { ...mcpReq.envelope };
  const capabilities = envelope[protocol.CLIENT_CAPABILITIES_META_KEY];
  const isOldRevision = !isObject(capabilities); // the new one sends the capabilities with every request
  if (isOldRevision) {
    if (server.getClientCapabilities()?.roots === undefined) return [];
    const limits = { timeout: rootsMilliseconds, signal: mcpReq.signal };
    return server.listRoots(undefined, limits).then(foldersOf, () => []);
  }
  if (capabilities["roots"] !== undefined && mcpReq.inputResponses === undefined)
    return protocol.inputRequired({ inputRequests: { roots: protocol.inputRequired.listRoots() } });
  const response = protocol.inputResponse(mcpReq.inputResponses, "roots");
  return response.kind === "roots" ? foldersOf(response) : [];
}

function foldersOf({ roots }: { readonly roots: readonly Protocol.Root[] }): string[] {
  return roots.flatMap((root) => {
    try {
      return [fileURLToPath(root.uri)];
    } catch {
      return []; // not a folder of this machine
    }
  });
}
