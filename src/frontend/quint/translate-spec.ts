import { directoryOf, inDirectory } from "../../base/path.ts";
import { sealOf } from "../../base/seal.ts";
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { memoryHost } from "../model/memory-host.ts";
import type { ModelRequest } from "../model/model.ts";
import { type Translation, translationText } from "../model/translation.ts";
import type { FileHost } from "../module/loaded.ts";
import { quintDiagnostic, Rejection } from "./catalogue.ts";
import { type Compiled, compileSpec, readCompiled, selectFormulas } from "./compile-spec.ts";
import { EveryOrder } from "./every-order.ts";
import type { QuintExpr } from "./quint-ir.ts";
import { omissionOf } from "./simulator-differences.ts";
import { type Entry, header, type TranslatedModule, translateModule } from "./translate-module.ts";

/** The arguments with which `readModel` reads a Quint spec. */
export interface TranslatedSpec {
  readonly request: ModelRequest;
  readonly host: FileHost;
  /** The TLA+ name of each `further` formula of `translateSpec`. */
  readonly names: ReadonlyMap<string, string>;
  /** E794 for each file on disk that the translation would overwrite, unless that file is an unedited translation. */
  readonly conflicts: readonly Diagnostic[];
  readonly warnings: readonly Diagnostic[];
}

/** Translates the Quint spec of a request. Its formulas, and the `further` ones that a command needs, are Quint
 *  expressions in the scope of the main module; for a compiled spec they are names. `onCompile` is called when
 *  Quint's compiler starts. Returns E290 to E293, E690, or E790 to E793 on failure. */
export async function translateSpec(
  request: ModelRequest,
  host: FileHost,
  further: readonly string[] = [],
  onCompile: () => void = () => {},
): Promise<TranslatedSpec | Diagnostic> {
  try {
    const { spec: path, config, constantInit } = request;
    if (config !== undefined || constantInit !== undefined)
      return quintDiagnostic("E793", { feature: config === undefined ? "--cinit" : "--config" }, noSpan);
    const text = host.read(path);
    if (text === null)
      return quintDiagnostic("E791", { path, problem: host.why?.(path) ?? "there is no such file" }, noSpan);
    if (!path.endsWith(".qnt")) return toTranslatedSpec(readCompiled(request, text, further), request, host, further);
    const compilation = await compileSpec(request, host, further, onCompile);
    const invariants = request.invariants?.length ? request.invariants : compilation.scope.declared("invariant");
    const compiled = selectFormulas(compilation, { ...request, invariants }, further);
    return toTranslatedSpec(compiled, request, host, further);
  } catch (error) {
    if (error instanceof Rejection) return error.diagnostic;
    throw error;
  }
}

/** Generates the module, its configuration and the source map, as files that exist only in the returned host. */
export function toTranslatedSpec(
  compiled: Compiled,
  request: ModelRequest,
  host: FileHost,
  texts: readonly string[],
): TranslatedSpec {
  const sorted = generate(compiled, request);
  const { spec, config } = sorted.translation.files;
  const translation = `<translation of ${request.spec}>`;
  const filesOf = (one: Generated, variants?: Partial<Translation>): Record<string, string> => ({
    ...one.texts,
    [translation]: translationText({ ...one.translation, ...variants }),
  });
  const checked = sorted.folds.length === 0 ? undefined : withCheckedFolds(compiled, request, sorted);
  const unsorted = checked && inEveryOrder(compiled, request, sorted);
  const files = filesOf(sorted, {
    checkedFolds: checked && filesOf(checked),
    everyOrder: unsorted && filesOf(unsorted),
  });
  // these options are now part of the generated configuration, and must not be read again as TLA+
  const { main, init, next, invariants, properties, ...rest } = request;
  const consumed = Object.entries({
    main,
    init,
    next,
    inv: invariants?.join(","),
    temporal: properties?.join(","),
    constraint: request.constraints?.join(","),
  });
  const translatedOptions = consumed.flatMap(([option, value]) => (value === undefined ? [] : [`${option}=${value}`]));
  return {
    request: { ...rest, translation, translatedOptions },
    host: memoryHost(files, host),
    names: new Map(sorted.further.map((name, i) => [texts[i], name])),
    warnings: [...compiled.warnings, ...compiled.differences, ...sorted.warnings],
    conflicts: [spec, config]
      .filter((path) => hasOwnText(host.read(path)))
      .map((path) => quintDiagnostic("E794", { path }, noSpan)),
  };
}

interface Generated extends Pick<TranslatedModule, "warnings" | "folds"> {
  /** The module and its configuration, by path. */
  readonly texts: Readonly<Record<string, string>>;
  readonly translation: Translation;
  /** The TLA+ names of the further formulas. */
  readonly further: readonly string[];
}

function generate(compiled: Compiled, request: ModelRequest, checksFolds = false): Generated {
  const numbered = (all: readonly QuintExpr[], prefix: string): readonly Entry[] =>
    all.map((expr, i) => ({ expr, preferredName: `${prefix}${i + 1}` }));
  const asInvariants = (all: readonly Entry[]): readonly Entry[] => all.map((one) => ({ ...one, isInvariant: true }));
  const sections: Readonly<Record<string, readonly Entry[]>> = {
    INIT: [{ expr: compiled.init, preferredName: "Init", isInitial: true }],
    NEXT: [{ expr: compiled.next, preferredName: "Next" }],
    INVARIANTS: asInvariants(numbered(compiled.invariants, "invariant")),
    PROPERTIES: numbered(compiled.properties, "property"),
  };
  const further = asInvariants(numbered(compiled.further, "formula"));
  const { name, text, entries, warnings, folds, ...facts } = translateModule(
    compiled.output,
    [...Object.values(sections).flat(), ...further],
    compiled.places,
    { checksFolds, overridden: request.constants?.map((entry) => /\w+/.exec(entry)?.[0] ?? "") },
  );
  const lines = Object.entries(sections)
    .filter(([, section]) => section.length > 0)
    .map(([keyword, section]) => [keyword, ...new Set(section.map((entry) => entries.get(entry)))].join(" "));
  const [spec, config] = [".tla", ".cfg"].map((suffix) => inDirectory(directoryOf(request.spec), name + suffix));
  return {
    texts: { [spec]: text, [config]: [header, ...lines, "CHECK_DEADLOCK FALSE", ""].join("\n") },
    translation: {
      ...facts,
      source: request.spec,
      files: { spec, config },
      visibleVariables: compiled.visibleVariables,
      uncheckedAssumptions: compiled.uncheckedAssumptions,
      omissions: [...compiled.differences.map(omissionOf), ...facts.omissions],
    },
    further: further.map((entry) => entries.get(entry) ?? entry.preferredName),
    warnings,
    folds,
  };
}

/** Returns the translation whose folds take every order where they can, and are checked elsewhere. */
function inEveryOrder(compiled: Compiled, request: ModelRequest, sorted: Generated): Generated | undefined {
  // inlining could hide another difference from its analysis
  const hasOthers = sorted.warnings.some(({ code }) => code !== "W293");
  if (hasOthers) return undefined;
  const { output, init, next, invariants } = compiled;
  const orders = new EveryOrder(output, [init, next, ...invariants], sorted.folds);
  const formulas = {
    init: orders.formula(init, "action"),
    next: orders.formula(next, "action"),
    invariants: invariants.map((e) => orders.formula(e, "invariant")),
  };
  if (!orders.hasChoice) return undefined;
  return withCheckedFolds({ ...compiled, ...formulas, output: orders.finish() }, request, sorted);
}

/** Returns the translation with checked folds, if it omits nothing and has the same names for the options. */
function withCheckedFolds(compiled: Compiled, request: ModelRequest, sorted: Generated): Generated | undefined {
  try {
    const all = generate(compiled, request, true);
    return all.translation.omissions?.length === 0 && `${all.further}` === `${sorted.further}` ? all : undefined;
  } catch (error) {
    if (error instanceof Rejection) return undefined;
    throw error;
  }
}

const hasOwnText = (text: string | null): boolean =>
  text !== null && (!text.startsWith(header) || sealOf(text) === "broken");
