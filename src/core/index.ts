// core: the data that all later folders exchange: diagnostics, values, traces, logs and the IR.
// Nothing here reads a spec or evaluates one. Start reading at `ir/ir.ts`, then `value/value.ts`.
// Files are imported directly, so that a client loads only those that it needs.
export {};
