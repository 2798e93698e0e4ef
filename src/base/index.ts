// base: small utilities that know nothing of TLA+: spans, branded ids, assertions and collections.
// `platform.node.ts` has the differences between operating systems. Start reading at `invariant.ts`.
// Files are imported directly, so that a client loads only those that it needs.
export {};
