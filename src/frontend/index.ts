// frontend: from source text to a `Model`: the parser, PlusCal, Quint, modules, lowering to the IR, the configuration,
// and the passes that rewrite or print the IR without evaluating it. Start reading at `model/read-model.ts`.
// Files are imported directly, so that a client loads only those that it needs.
export {};
