import { hasErrors } from "../../core/diagnostic/index.ts";
import { parseFile } from "../module/parse-file.ts";
import { findAlgorithm } from "../pluscal/index.ts";
import type { Model } from "./model.ts";
import { readModel } from "./read-model.ts";

/**
 * Returns the model with its PlusCal algorithms in place of their translations, if a success of these says nothing about
 * one of them: it has changed since, it does not translate, or the standard translator has a fault on it. Otherwise null.
 * The result writes no files. Precondition: the model was read with `pluscal: "translation"`.
 */
export function uncheckedAlgorithm(model: Model): Model | null {
  const { request, host, divergences = [] } = model;
  if (!divergences.some(({ isUnexplained }) => isUnexplained) && !hasUntranslatable(model)) return null;
  const { write } = host;
  const replaying: Model["host"] = write === undefined ? host : { ...host, write: (file) => write(file, true) };
  return readModel({ ...request, pluscal: undefined, inDoubt: "algorithm" }, replaying);
}

function hasUntranslatable({ modules, sources, algorithms }: Model): boolean {
  const files = [...new Set(modules.map(({ file }) => file))].filter(
    (file) => !file.startsWith("<") && findAlgorithm(sources.get(file) ?? "") !== null,
  );
  return (
    files.length > algorithms.length &&
    files.some((file) => hasErrors(parseFile(sources.get(file) ?? "", file).diagnostics))
  );
}

/** Says why a tool that reads only the translation passes a model whose algorithm does not. */
export const whyTranslationPasses = (tool: string, option: string): string =>
  `${tool} reports no error here, because it reads only the translation in the file. This result is about the PlusCal algorithm, which differs from it. Translate it again, or accept the translation with ${option}.`;
