import { noSpan } from "../../base/span.ts";
import type { Written } from "../answer/index.ts";
import { type Diagnostic, hasErrors } from "../../core/diagnostic/index.ts";
import { specPath } from "../../frontend/model/find-model.ts";
import type { Model } from "../../frontend/model/index.ts";
import { findAlgorithm, translate as translateAlgorithm, withTranslation } from "../../frontend/pluscal/index.ts";
import { runDiagnostic } from "../task/catalogue.ts";
import { begin } from "../task/run.ts";
import type { OptionsOf } from "./options.ts";
import { inspectTranslation } from "../../frontend/module/inspect-translation.ts";

export interface TranslateOptions extends OptionsOf<"force"> {}

/** Translates the PlusCal algorithm of the requested module, or a Quint spec, to TLA+. It writes nothing: `filesOf` returns
 *  the files. A translation that may contain the user's own text is replaced only with `force`. */
export async function translate(read: Model, options: TranslateOptions = {}): Promise<Written> {
  const run = begin(options);
  const { model, path } = requestedFile(read);
  const answer = (text: string | null, warnings: readonly Diagnostic[]): Written => ({
    kind: "written",
    verdict: "translated",
    command: "translate",
    model,
    path,
    text,
    warnings,
    stats: run.measured({}),
  });
  const text = model.sources.get(path);
  if (text === undefined) return answer(null, model.diagnostics);
  if (model.quint !== undefined) return answer(text, []); // it was translated when it was read
  const algorithm = findAlgorithm(text);
  if (algorithm === null) return answer(null, [runDiagnostic("E718", { path }, noSpan)]);
  const { translation, diagnostics } = translateAlgorithm(text, path, algorithm);
  if (translation === null || hasErrors(diagnostics)) return answer(null, diagnostics);
  const { status, isGenerated } = inspectTranslation(text, path, algorithm);
  const translated = withTranslation(text, algorithm, translation, status === "current");
  if (!isGenerated && translated !== text && options.force !== true) {
    const { start = 0, text: head = "" } = algorithm.translation?.head ?? {};
    const span = { file: path, start, end: start + head.length };
    return answer(null, [
      runDiagnostic("E719", { path, isEdited: status === "edited" || status === "looks-edited" }, span),
    ]);
  }
  const renamed = model.diagnostics.filter(({ code }) => code === "W143");
  return { ...answer(translated, [...diagnostics, ...renamed]), ...(isGenerated ? { replaces: text } : {}) };
}

/** Returns the file that the user has named, and a model with its source. The root module may be another, as MCX.tla
 *  replaces X.tla. */
function requestedFile(model: Model): { readonly model: Model; readonly path: string } {
  const path = specPath(model.request.spec, model.host);
  const text = path.endsWith(".tla") && path !== model.files.spec ? model.host.read(path) : null;
  if (text === null) return { model, path: model.files.spec };
  return { model: { ...model, sources: new Map([...model.sources, [path, text]]) }, path };
}
