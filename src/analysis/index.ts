// analysis: questions about a model other than whether its checks hold: explanations, comparisons, trace validation,
// reachability goals, the diagnosis of growth, test generation and export. Start reading at `explain/index.ts`.
// Files are imported directly, so that a client loads only those that it needs.
export {};
