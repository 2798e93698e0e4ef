import { hasErrors } from "../../core/diagnostic/index.ts";
import type { Model } from "../../frontend/model/index.ts";

/** The model with a definition for each of these texts of its spec, named by the text; without those that speak of names
 *  which the root module does not have. */
export async function withTexts(model: Model, texts: readonly string[]): Promise<Model> {
  const { givenFor, including } = await import("../../frontend/model/read-model.ts"); // with the parser
  const given = texts.map((text) => givenFor("a part of the spec", [text]));
  const all = including(model, given);
  return hasErrors(all.diagnostics)
    ? including(
        model,
        given.filter((one) => !hasErrors(including(model, [one]).diagnostics)),
      )
    : all;
}
