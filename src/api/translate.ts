import { noSpan } from "../base/span.ts";
import type { Written } from "../answer/index.ts";
import { type Diagnostic, hasErrors } from "../core/diagnostic/index.ts";
import type { Model } from "../frontend/model/index.ts";
import { findAlgorithm, translate as translateAlgorithm, withTranslation } from "../frontend/pluscal/index.ts";
import { runDiagnostic } from "../portfolio/run/catalogue.ts";
import { begin } from "../portfolio/run/options.ts";
import type { OptionsOf } from "./options.ts";

export interface TranslateOptions extends OptionsOf<"force"> {}

/** Translates the PlusCal algorithm of the root module, or a Quint spec, to TLA+. It writes nothing: `filesOf` returns
 *  the files. A translation that was edited by hand is replaced only with `force`. */
export async function translate(model: Model, options: TranslateOptions = {}): Promise<Written> {
  const run = begin(options);
  const path = model.files.spec;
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
  const editedTranslation = model.diagnostics.find(({ code, span }) => code === "W208" && span.file === path);
  if (editedTranslation !== undefined && options.force !== true)
    return answer(null, [runDiagnostic("E719", { path }, editedTranslation.span)]);
  const { translation, diagnostics } = translateAlgorithm(text, path, algorithm);
  if (translation === null || hasErrors(diagnostics)) return answer(null, diagnostics);
  return answer(withTranslation(text, algorithm, translation), diagnostics);
}
