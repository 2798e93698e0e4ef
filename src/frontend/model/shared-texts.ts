// Selects the texts of a model that may leave the machine, in a page or in a job.
import { isJavaFile, overrideStub } from "../module/java-overrides.ts";
import { parseFile } from "../module/parse-file.ts";
import type { Model } from "./model.ts";

/**
 * Returns the texts from which `readModel` reads the same model, by path: its modules, its configuration and, with
 * `data`, the other files that it has looked up, where null marks a missing one. Java code is reduced to the names of
 * the operators that it overrides.
 */
export function sharedTexts(model: Model, { data }: { readonly data: boolean }): ReadonlyMap<string, string | null> {
  const shared = new Map<string, string | null>();
  for (const [path, text] of model.texts) {
    if (isJavaFile(path)) {
      const stub = text === null ? null : overrideStub(path, text, () => namesIn(model));
      if (stub !== null) shared.set(path, stub);
    } else if (data || model.sources.has(path) || path === model.request.translation) shared.set(path, text);
  }
  return shared;
}

/** Returns the names of the user's modules and of their operators. */
function namesIn({ modules, texts, request }: Model): readonly string[] {
  return [...new Set(modules.map(({ file }) => file))]
    .flatMap((file) => parseFile(texts.get(file) ?? "", file, request).modules)
    .flatMap(({ name, units }) => [
      name,
      ...units.flatMap((unit) => (unit.kind === "operator" || unit.kind === "function" ? unit.name : [])),
    ])
    .map(({ text }) => text);
}
