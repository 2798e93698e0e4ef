import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Model, ModelRequest } from "./model.ts";

/** Returns an empty model, for the answer of a run that ended before it had read its model. */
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
