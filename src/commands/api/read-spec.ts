import { isQuintSpec } from "../../base/path.ts";
import { noSpan } from "../../base/span.ts";
import type { CommandName } from "../answer/index.ts";
import { type Model, type ModelRequest, unreadModel } from "../../frontend/model/index.ts";
import { modelDiagnostic } from "../../frontend/model/catalogue.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import type { FileHost } from "../../frontend/module/loaded.ts";
import type { Options } from "./options.ts";

/** A model, with the formulas in its options translated to the model's names. */
export interface ReadSpec {
  readonly model: Model;
  readonly options: Options;
}

/** The command that will use the spec, and its options. */
interface Purpose {
  readonly command?: CommandName;
  readonly options?: Options;
  /** Reads the TLA+ model. Default: `readModel`. */
  readonly read?: (request: ModelRequest, host: FileHost) => Model;
  /** Called when Quint's compiler starts. */
  readonly onCompile?: () => void;
}

/** The options whose values are formulas over the spec. */
const formulaOptions = ["candidate", "safety", "lemmas", "view", "witnesses"] as const;

/** Commands whose operands or results are TLA+ text about the spec. */
const onlyForTla: readonly (CommandName | undefined)[] = ["init", "eval", "parse"];

/** Reads a spec in TLA+ or Quint. For a `.qnt` file it runs Quint's compiler, and a `.json` file is that compiler's
 *  output. The formulas of `options` are then in Quint, and are returned as names of the model. */
export async function readSpec(request: ModelRequest, host: FileHost, purpose: Purpose = {}): Promise<ReadSpec> {
  const { command, options = {}, read = readModel, onCompile } = purpose;
  const rejected = (...diagnostics: Model["diagnostics"]): ReadSpec => ({
    model: unreadModel(request, diagnostics),
    options,
  });
  const isTla = !isQuintSpec(request.spec) || request.translation !== undefined;
  if (isTla) {
    // Only a Quint spec has a main module to choose.
    if (request.main !== undefined) return rejected(modelDiagnostic("E796", undefined, noSpan));
    return { model: read(request, host), options };
  }
  const { quintDiagnostic, translateSpec, withQuintWitnesses } = await import("../../frontend/quint/index.ts");
  if (onlyForTla.includes(command)) return rejected(quintDiagnostic("E793", { feature: `talus ${command}` }, noSpan));
  const translated = await withQuintWitnesses(options.witnesses ?? [], (witnesses) => {
    const inQuint = { ...options, witnesses };
    const formulas = [...formulaOptions.flatMap((key) => inQuint[key] ?? []), ...(request.constraints ?? [])];
    return translateSpec(request, host, formulas, onCompile);
  });
  if ("code" in translated) return rejected(translated);
  if (command === "translate" && options.force !== true && translated.conflicts.length > 0)
    return rejected(...translated.conflicts);
  const nameOf = (text: string): string => translated.names.get(text) ?? text;
  const renamed = formulaOptions.flatMap((key) => {
    const value = options[key];
    return value === undefined ? [] : [[key, typeof value === "string" ? nameOf(value) : value.map(nameOf)]];
  });
  const constraints = request.constraints?.map(nameOf);
  const translatedWitnesses = options.witnesses
    ?.filter((text) => translated.names.has(text))
    .map((text) => `${nameOf(text)}=${text}`);
  const model = read(
    { ...translated.request, ...(constraints && { constraints }), ...(translatedWitnesses && { translatedWitnesses }) },
    translated.host,
  );
  const diagnostics = [...translated.warnings, ...model.diagnostics];
  return { model: Object.assign(model, { diagnostics }), options: { ...options, ...Object.fromEntries(renamed) } };
}
