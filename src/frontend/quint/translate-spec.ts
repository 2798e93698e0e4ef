import { directoryOf, inDirectory } from "../../base/path.ts";
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { memoryHost } from "../model/memory-host.ts";
import type { ModelRequest } from "../model/model.ts";
import { translationText } from "../model/translation.ts";
import type { FileHost } from "../module/loaded.ts";
import { quintDiagnostic, Rejection } from "./catalogue.ts";
import { droppedAssumptions, findMergedName } from "./flattening-losses.ts";
import { declarationsOf, noId, parseOutput, type QuintExpr, type QuintOutput } from "./quint-ir.ts";
import { runCompiler } from "./run-compiler.node.ts";
import { noLocations, type SourceLocations, sourcePlaces } from "./source-places.ts";
import { sealOf } from "../../base/seal.ts";
import { type Entry, header, translateModule } from "./translate-module.ts";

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

/** A flattened Quint module, and the formulas of it that the run needs. */
interface Compiled {
  readonly output: QuintOutput;
  readonly places: SourceLocations;
  readonly init: QuintExpr;
  readonly next: QuintExpr;
  readonly invariants: readonly QuintExpr[];
  readonly properties: readonly QuintExpr[];
  readonly further: readonly QuintExpr[];
  readonly warnings: readonly Diagnostic[];
}

/** Translates the Quint spec of a request. Its formulas, and the `further` ones that a command needs, are Quint
 *  expressions in the scope of the main module; for a compiled spec they are names. Returns E290, E291, E690, or E790
 *  to E793 on failure. */
export async function translateSpec(
  request: ModelRequest,
  host: FileHost,
  further: readonly string[] = [],
): Promise<TranslatedSpec | Diagnostic> {
  try {
    const { spec: path, config, constantInit } = request;
    if (config !== undefined || constantInit !== undefined)
      return quintDiagnostic("E793", { feature: config === undefined ? "--cinit" : "--config" }, noSpan);
    const text = host.read(path);
    if (text === null)
      return quintDiagnostic("E791", { path, problem: host.why?.(path) ?? "there is no such file" }, noSpan);
    const compiled = path.endsWith(".qnt")
      ? await compile(request, host, further)
      : readCompiled(request, text, further);
    return toTranslatedSpec(compiled, request, host, further);
  } catch (error) {
    if (error instanceof Rejection) return error.diagnostic;
    throw error;
  }
}

/** Compiles a `.qnt` file with the user's `quint`, passing the formulas of the request as its flags. */
async function compile(request: ModelRequest, host: FileHost, further: readonly string[]): Promise<Compiled> {
  const { spec, main, init, next, invariants = [], properties = [] } = request;
  // the compiler reads the disk, whatever the host holds or forbids
  if (host.shared?.disk !== true || host.shared.texts.has(spec) || host.restriction !== undefined)
    throw new Rejection(
      quintDiagnostic("E790", { reason: "it reads the disk, and this client restricts or replaces that" }, noSpan),
    );
  const list = (texts: readonly string[]): string | undefined =>
    texts.map((text) => `(${text})`).join(",") || undefined;
  // the further formulas go with the temporal ones: --invariant would replace the invariants that the spec declares
  const given = { main, init, step: next, invariant: list(invariants), temporal: list([...properties, ...further]) };
  const flags = Object.entries(given).flatMap(([flag, value]) => (value === undefined ? [] : [`--${flag}=${value}`]));
  const texts = await runCompiler(spec, flags);
  const output = flatOutput(texts.compiled, spec);
  const [flat] = output.modules;
  const parsed = parseOutput(texts.parsed, spec);
  const places = sourcePlaces(flat, parsed, texts.sourceMap, spec, host);
  const merged = findMergedName(flat, parsed, places);
  if (merged !== null) throw new Rejection(merged);
  const warnings = droppedAssumptions(flat, parsed, places);
  const entries = entriesOf(output, spec);
  if (entries.properties.length !== properties.length + further.length)
    throw unreadable(spec, "each given formula must be one expression");
  return {
    ...entries,
    output,
    places,
    properties: entries.properties.slice(0, properties.length),
    further: entries.properties.slice(properties.length),
    warnings,
  };
}

/** Reads a spec that is already the output of `quint compile`. The formulas of the request must be its names. */
function readCompiled(
  { spec, main, init, next, invariants, properties }: ModelRequest,
  text: string,
  further: readonly string[],
): Compiled {
  const output = flatOutput(text, spec);
  const [module] = output.modules;
  if (main !== undefined && main !== module.name) throw unreadable(spec, `its main module is '${module.name}'`);
  const definitions = declarationsOf(module).filter((item) => item.kind === "def" && item.expr.kind !== "lambda");
  const named = (name: string): QuintExpr => {
    const exact = definitions.filter((item) => item.name === name);
    const found =
      exact.length > 0
        ? exact
        : definitions.filter((item) => item.name.endsWith(`::${name}`) && !item.name.startsWith("q::"));
    if (found.length !== 1) throw new Rejection(quintDiagnostic("E792", { name }, noSpan));
    return { id: noId, kind: "name", name: found[0].name };
  };
  const entries = entriesOf(output, spec);
  return {
    output,
    places: noLocations,
    init: init === undefined ? entries.init : named(init),
    next: next === undefined ? entries.next : named(next),
    invariants: invariants?.map(named) ?? entries.invariants,
    properties: properties?.map(named) ?? entries.properties,
    further: further.map(named),
    warnings: [],
  };
}

function flatOutput(text: string, path: string): QuintOutput {
  const output = parseOutput(text, path);
  const isFlat = output.modules[0]?.declarations.every(({ kind }) => !["import", "export", "instance"].includes(kind));
  if (output.modules.length === 1 && isFlat && output.types !== undefined) return output;
  throw unreadable(path, "it is not one flat module with types, as `quint compile` writes it");
}

const unreadable = (path: string, problem: string): Rejection =>
  new Rejection(quintDiagnostic("E791", { path, problem }, noSpan));

/** Returns the formulas that the compiler has defined for its own flags. */
function entriesOf(
  { modules }: QuintOutput,
  path: string,
): Pick<Compiled, "init" | "next" | "invariants" | "properties"> {
  const [init, next, invariant, temporal] = ["q::init", "q::step", "q::inv", "q::temporalProps"].map((name) => {
    const found = declarationsOf(modules[0]).find((item) => item.name === name);
    return found?.kind === "def" ? found.expr : null;
  });
  if (init === null || next === null) throw unreadable(path, "it names no init and step actions");
  const operands = (e: QuintExpr | null): readonly QuintExpr[] => {
    if (e === null) return [];
    return isConjunction(e) ? e.args : [e];
  };
  const conjuncts = (e: QuintExpr): readonly QuintExpr[] => (isConjunction(e) ? e.args.flatMap(conjuncts) : [e]);
  return { init, next, invariants: operands(invariant).flatMap(conjuncts), properties: operands(temporal) };
}

const isConjunction = (e: QuintExpr): e is QuintExpr & { kind: "app" } => e.kind === "app" && e.opcode === "and";

/** Generates the module, its configuration and the source map, as files that exist only in the returned host. */
function toTranslatedSpec(
  compiled: Compiled,
  request: ModelRequest,
  host: FileHost,
  texts: readonly string[],
): TranslatedSpec {
  const numbered = (all: readonly QuintExpr[], prefix: string): readonly Entry[] =>
    all.map((expr, i) => ({ expr, preferredName: `${prefix}${i + 1}` }));
  const sections: Readonly<Record<string, readonly Entry[]>> = {
    INIT: [{ expr: compiled.init, preferredName: "Init", isInitial: true }],
    NEXT: [{ expr: compiled.next, preferredName: "Next" }],
    INVARIANTS: numbered(compiled.invariants, "invariant"),
    PROPERTIES: numbered(compiled.properties, "property"),
  };
  const further = numbered(compiled.further, "formula");
  const { name, text, entries, marks, variables } = translateModule(
    compiled.output,
    [...Object.values(sections).flat(), ...further],
    compiled.places,
  );
  const lines = Object.entries(sections)
    .filter(([, section]) => section.length > 0)
    .map(([keyword, section]) => [keyword, ...new Set(section.map((entry) => entries.get(entry)))].join(" "));
  const [spec, config] = [".tla", ".cfg"].map((suffix) => inDirectory(directoryOf(request.spec), name + suffix));
  const translation = `<translation of ${request.spec}>`;
  const files = {
    [spec]: text,
    [config]: [header, ...lines, "CHECK_DEADLOCK FALSE", ""].join("\n"),
    [translation]: translationText({ source: request.spec, files: { spec, config }, marks, variables }),
  };
  // these options are now part of the generated configuration, and must not be read again as TLA+
  const { main, init, next, invariants, properties, ...rest } = request;
  const consumed = Object.entries({ main, init, next, inv: invariants?.join(","), temporal: properties?.join(",") });
  const translatedOptions = consumed.flatMap(([option, value]) => (value === undefined ? [] : [`${option}=${value}`]));
  return {
    request: { ...rest, translation, translatedOptions },
    host: memoryHost(files, host),
    names: new Map(further.map((entry, i) => [texts[i], entries.get(entry) ?? entry.preferredName])),
    warnings: compiled.warnings,
    conflicts: [spec, config]
      .filter((path) => hasOwnText(host.read(path)))
      .map((path) => quintDiagnostic("E794", { path }, noSpan)),
  };
}

const hasOwnText = (text: string | null): boolean =>
  text !== null && (!text.startsWith(header) || sealOf(text) === "broken");
