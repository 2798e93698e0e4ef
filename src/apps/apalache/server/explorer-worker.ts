// The entry point of the process that holds one loaded spec of the explorer.
import { invariant } from "../../../base/invariant.ts";
import { loadSpec } from "../../../commands/api/explorer/load-spec.ts";
import { RpcError } from "../../../commands/api/explorer/rpc-error.ts";
import { type Fields, Session } from "../../../commands/api/explorer/session.ts";
import { Budget, withEvaluationLimit } from "../../../runtime/index.ts";
import { serveSupervisor } from "../../../runtime/serve-supervisor.node.ts";
import type { SpecCall, SpecReply } from "./spec-process.ts";

/** Returns the function that answers the calls of this process, of which `loadSpec` is the first. */
function answering(): (call: SpecCall) => Promise<SpecReply> {
  let session: Session | null = null;
  const resultOf = async ({ method, parameters, seconds }: SpecCall): Promise<Fields> => {
    if (method === "loadSpec") session = new Session(await loadSpec(parameters));
    invariant(session !== null, "a spec is loaded before its first call");
    return method === "loadSpec"
      ? session.loaded
      : session[method](parameters, new Budget({ timeoutSeconds: seconds }));
  };
  return async (call) => {
    try {
      const fields = await withEvaluationLimit({ timeoutSeconds: call.seconds }, () => resultOf(call));
      return { kind: "result", fields, compacted: call.method === "compact" ? (session?.lastState ?? "") : "" };
    } catch (error) {
      if (error instanceof RpcError) return { kind: "error", code: error.code, message: error.message };
      throw error;
    }
  };
}

serveSupervisor(answering());
