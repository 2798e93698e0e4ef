import { fileURLToPath } from "node:url";
import type * as Protocol from "@modelcontextprotocol/server";
import { tuning } from "../../runtime/tuning.ts";
import { isObject } from "../../api/suite/read-expectations.ts";

/** Returns the folders that the client names as its roots. Since revision 2026-07-28 of the protocol a server asks for
 *  them with a result, and the client repeats the call; then this returns that result. */
export async function clientRoots(
  protocol: Pick<typeof Protocol, "CLIENT_CAPABILITIES_META_KEY" | "inputRequired" | "inputResponse">,
  { server }: Protocol.McpServer,
  { mcpReq }: Protocol.ServerContext,
): Promise<string[] | Protocol.InputRequiredResult> {
  const envelope: Readonly<Record<string, unknown>> = { ...mcpReq.envelope };
  const capabilities = envelope[protocol.CLIENT_CAPABILITIES_META_KEY];
  if (!isObject(capabilities)) {
    if (server.getClientCapabilities()?.roots === undefined) return [];
    const limits = { timeout: tuning.mcpRootsMilliseconds, signal: mcpReq.signal };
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
