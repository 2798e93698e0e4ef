import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Model, ModelRequest } from "./model.ts";

/** A model of which nothing was read, for answers of runs that did not come so far. */
export function unreadModel(request: ModelRequest, diagnostics: readonly Diagnostic[] = []): Model {
  return {
    request,
    name: request.spec.replace(/^.*[/\\]/, "").replace(/\.tla$/, ""),
    files: { spec: request.spec, config: null },
    config: null,
    modules: [],
    lowered: null,
    expressions: [],
    sources: new Map(),
    algorithms: [],
    diagnostics,
    host: { read: () => null },
    texts: new Map(),
  };
}
