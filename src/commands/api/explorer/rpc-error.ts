/** The error codes of JSON-RPC, and those of Apalache's explorer. */
export const rpcCodes = {
  parse: -32700,
  request: -32600,
  method: -32601,
  parameters: -32602,
  internal: -32603,
  session: -32404,
  /** Apalache's exit code for a spec with errors. */
  load: 255,
} as const;

/** A call that fails, and changes nothing. */
export class RpcError extends Error {
  readonly code: number;

  constructor(kind: keyof typeof rpcCodes, message: string) {
    super(message);
    this.code = rpcCodes[kind];
  }
}
