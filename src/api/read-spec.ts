import { isQuintSpec } from "../base/path.ts";
import { noSpan } from "../base/span.ts";
import type { CommandName } from "../answer/index.ts";
import type { Diagnostic } from "../core/diagnostic/index.ts";
import { type Model, type ModelRequest, unreadModel } from "../frontend/model/index.ts";
import { modelDiagnostic } from "../frontend/model/catalogue.ts";
import { readModel } from "../frontend/model/read-model.ts";
import type { FileHost } from "../frontend/module/loaded.ts";
import type { TranslatedSpec } from "../frontend/quint/index.ts";
import { parseExpression } from "../frontend/syntax/parse.ts";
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
  const { quintDiagnostic, translateSpec } = await import("../frontend/quint/index.ts");
  if (onlyForTla.includes(command)) return rejected(quintDiagnostic("E793", { feature: `talus ${command}` }, noSpan));
  const translate = (witnesses: readonly string[]): Promise<TranslatedSpec | Diagnostic> => {
    const inQuint = { ...options, witnesses };
    const formulas = [...formulaOptions.flatMap((key) => inQuint[key] ?? []), ...(request.constraints ?? [])];
    return translateSpec(request, host, formulas, onCompile);
  };
  const translated = await withQuintWitnesses(options.witnesses ?? [], translate);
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

/** Translates the spec with its witnesses, except those that Quint rejects and that parse as TLA+. They refer to the
 *  translation, as `x = 2` or the name of an action with parameters does. */
async function withQuintWitnesses(
  witnesses: readonly string[],
  translate: (witnesses: readonly string[]) => Promise<TranslatedSpec | Diagnostic>,
): Promise<TranslatedSpec | Diagnostic> {
  const withAll = await translate(witnesses);
  if (!("code" in withAll) || witnesses.length === 0) return withAll;
  const inQuint: string[] = [];
  for (const text of witnesses) {
    const parsesAsTla = parseExpression(text, "--witness").diagnostics.length === 0;
    const staysTla = parsesAsTla && "code" in (await translate([text]));
    if (!staysTla) inQuint.push(text);
  }
  return translate(inQuint);
}
