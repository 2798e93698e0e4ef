import { assemble } from "../config/assemble.ts";
import type { Config, Overrides } from "../config/config.ts";
import { type Diagnostic, hasErrors, type Sources } from "../../core/diagnostic/index.ts";
import { ModelValueTable, withTable } from "../../core/value/model-value-table.ts";
import { lower } from "../lower/lower.ts";
import { load } from "../module/load.ts";
import type { FileHost, LoadedModules, ParseFile } from "../module/loaded.ts";
import { renamedUses } from "../module/renamed-uses.ts";
import { findModel } from "./find-model.ts";
import { withConstants } from "./given-constants.ts";
import { withConstraints } from "./given-constraints.ts";
import { type Given, isName, sourceOf, withExpressions } from "./given-expressions.ts";
import type { Model, ModelRequest } from "./model.ts";
import { missingConfigCodes, overridesOf } from "./overrides-of.ts";
import { readConfigFile, type ReadConfig } from "./read-config.ts";
import { memoryHost } from "./memory-host.ts";
import { type ReadTranslation, readTranslation } from "./translation.ts";
import { type ToolboxModel, toolboxModel } from "./toolbox-model.ts";
import { skippedEffects } from "./skipped-effects.ts";
import { changedFolds } from "./changed-folds.ts";
import { annotatedTypes } from "./annotated-types.ts";
import { rankStrings } from "./rank-strings.ts";
import { withReading } from "./with-reading.ts";
import { recordValueOrder } from "./value-order.ts";
import { modelDiagnostic } from "./catalogue.ts";
import { lowerWithModelValues } from "./given-model-values.ts";

/** The module that is used when there is no spec. It extends the modules that expressions usually need. */
const emptySpec = {
  file: "Expressions.tla",
  text: `---- MODULE Expressions ----
EXTENDS Integers, Sequences, FiniteSets, Bags, TLC, FiniteSetsExt, SequencesExt, Functions
====`,
};

/**
 * Reads a spec and its configuration through a host. Never throws for an invalid model: the diagnostics of both are
 * collected in `diagnostics`, so that one call shows all errors. `extra` has the names and expressions that a command
 * needs in addition to the request. For `parse`, see `ParseFile`. A model that is in doubt between a PlusCal algorithm
 * and its translation is read from one of them; see `textsOf`.
 */
export function readModel(
  request: ModelRequest,
  from: FileHost,
  extra: readonly Given[] = [],
  parse: ParseFile | undefined = from.parse,
): Model {
  const texts = new Map<string, string | null>();
  const { host, files, loading, translation, toolbox } = loadSpec(request, from, texts, parse);

  const written = readConfigFile(files.config, host);
  const configFile = request.unrestricted === true ? unrestricted(written) : written;
  const constants = withConstants(configFile.config, request.constants ?? []);
  const constraints = givenFor("--constraint", request.constraints);
  const constrained = withConstraints(constants.config, constraints);
  const configured = request.onlyBehaviours === true ? onlyBehaviours(constrained) : constrained;
  const given = [constants.given, ...givenIn(request), constraints, ...extra].filter(
    ({ entries }) => entries.length > 0,
  );
  const sources: Sources = new Map([
    ...loading.sources,
    ...(toolbox?.sources ?? translation?.sources ?? []),
    ...configFile.sources,
    ...given.map((option) => [option.file, sourceOf(option)] as const),
  ]);

  const extended = loading.loaded === null ? null : withExpressions(loading.loaded, given);
  const lowering = extended === null ? null : lowerWithModelValues(extended, configured, given);
  const config = lowering?.config ?? configured;
  const rank = (): readonly string[] =>
    loading.loaded === null ? [] : rankStrings(loading.loaded, configured, sources, loading.divergences);
  const reading = lowering?.lowered == null ? null : withReading(lowering.lowered, request, translation !== null, rank);
  const lowered = reading?.lowered ?? null;
  const diagnostics = [
    ...loading.diagnostics,
    ...(toolbox?.diagnostics ?? []),
    ...configFile.diagnostics,
    ...constants.diagnostics,
    ...(extended?.diagnostics ?? []),
    ...(lowering?.diagnostics ?? []),
    ...(extended === null ? [] : renamedUses(extended.loaded, loading.renamings, sources)),
  ];
  if (lowered !== null) {
    recordValueOrder(lowered);
    diagnostics.push(...skippedEffects(lowered.program), ...changedFolds(lowered.program));
  }
  const typed = lowered !== null && request.typedItf === true ? annotatedTypes(lowered, sources) : null;
  // the codes E3xx are errors of the configuration
  const isSpecValid = diagnostics.every((d) => d.severity !== "error" || d.code.startsWith("E3"));
  if (extended !== null && hasErrors(diagnostics) && isSpecValid)
    diagnostics.push(...furtherConfigErrors(extended.loaded, config, overridesOf(request)));
  return {
    request,
    name: loading.loaded?.root.name.text ?? request.spec,
    files,
    config,
    modules: loading.loaded === null ? [] : modulesOf(loading.loaded),
    lowered,
    expressions: extended?.expressions ?? [],
    sources,
    algorithms: loading.algorithms,
    divergences: loading.divergences,
    ...(translation === null ? {} : { quint: translation.quint, disputes: reading?.disputes }),
    ...(typed === null ? { diagnostics } : { types: typed.types, diagnostics: [...diagnostics, ...typed.diagnostics] }),
    host,
    texts,
  };
}

interface LoadedSpec {
  /** Records what it reads, and also serves the files generated for a Toolbox model. */
  readonly host: FileHost;
  readonly files: Model["files"];
  readonly loading: ReturnType<typeof load>;
  /** Set for a Quint spec. */
  readonly translation: ReadTranslation | null;
  /** Set if the configuration is a `.launch` file. */
  readonly toolbox: ToolboxModel | null;
}

/** Finds the files of a model and parses its modules. Every file that is requested is recorded in `texts`. */
function loadSpec(
  request: ModelRequest,
  from: FileHost,
  texts: Map<string, string | null>,
  parse: ParseFile | undefined,
): LoadedSpec {
  const withSpec = request.spec === "" ? memoryHost({ [emptySpec.file]: emptySpec.text }, from) : from;
  const original = recording(withSpec, texts);
  const translation = request.translation === undefined ? null : readTranslation(request.translation, original);
  const found = translation?.source === request.spec ? translation.files : filesOf(request, original);
  const { libraries: libraryPaths = [], systemProperties } = request;
  const options = {
    libraryPaths,
    parse: translation?.parse ?? parse,
    choice: request,
    systemProperties,
    prefersWorking: request.dialect === "tlc",
  };
  const spec = load(found.spec, original, options);
  // a Toolbox model generates a new root module, which extends the spec and is loaded in its place
  const toolbox = toolboxModel(found, spec.loaded, original);
  const host = toolbox === null ? original : memoryHost(toolbox.generated, original);
  const files = toolbox?.files ?? found;
  const loading = files.spec === found.spec ? spec : load(files.spec, host, options);
  return { host, files, loading, translation, toolbox };
}

function filesOf({ spec, config }: ModelRequest, host: FileHost): Model["files"] {
  return spec === "" ? { spec: emptySpec.file, config: null } : findModel(spec, config ?? null, host);
}

/** Reads a model as a new process would: the order of its model values, which CHOOSE follows, does not depend on the
 *  models before it. Use it through `withValueOrderOf`. A variant of a model that exchanges values with it, such as its
 *  certificate, is read by `readModel`. */
export function readIndependentModel(request: ModelRequest, host: FileHost): Model {
  return withTable(new ModelValueTable(), () => readModel(request, host));
}

/** Wraps a host so that every requested file is recorded in `texts`. */
function recording(host: FileHost, texts: Map<string, string | null>): FileHost {
  const read = (path: string): string | null => {
    const text = host.read(path);
    texts.set(path, text);
    return text;
  };
  return { ...host, read };
}

/** Reads the model again with the expressions of `extra`; returns it unchanged if there are no new ones. */
export function including(model: Model, extra: readonly Given[]): Model {
  const texts = extra.flatMap(({ entries }) => entries.map(({ text }) => text));
  return texts.every((text) => isName(text) || model.expressions.includes(text))
    ? model
    : readModel(model.request, model.host, extra);
}

/** Wraps the names and expressions of one option, such as `--inv`. */
export function givenFor(file: string, texts: readonly string[] = []): Given {
  return { file, entries: texts.map((text) => ({ text, start: 0 })) };
}

function givenIn({ init, next, invariants, properties, constantInit }: ModelRequest): readonly Given[] {
  const single = (text: string | undefined): readonly string[] => (text === undefined ? [] : [text]);
  return [
    givenFor("--init", single(init)),
    givenFor("--next", single(next)),
    givenFor("--inv", invariants),
    givenFor("--temporal", properties),
    givenFor("--cinit", single(constantInit)),
  ];
}

function modulesOf({ root, modules }: LoadedModules): Model["modules"] {
  const all = [root, ...modules.values()].map((m) => ({ name: m.name.text, file: m.span.file }));
  return [...new Map(all.map((m) => [m.name, m])).values()];
}

/** Returns the further errors of a configuration that already has some: its entries that do not fit the spec. */
function furtherConfigErrors(
  loaded: LoadedModules,
  config: Config | null,
  overrides: Overrides,
): readonly Diagnostic[] {
  const { lowered } = lower(loaded, null);
  if (lowered === null || config === null) return [];
  return assemble(lowered, config, overrides).diagnostics.filter(
    (d) => d.severity === "error" && !missingConfigCodes.has(d.code),
  );
}

/** Returns the configuration without the sections that only TLC honours, and W761 for each name in them. The behaviours
 *  are then a superset of the configured ones, and all are behaviours of the spec. */
function unrestricted(configFile: ReadConfig): ReadConfig {
  if (configFile.config === null) return configFile;
  const { constraints, actionConstraints, symmetry, view, alias, postconditions } = configFile.config;
  const warnings = [...constraints, ...actionConstraints, symmetry, view, alias, ...postconditions].flatMap((name) =>
    name === null ? [] : [modelDiagnostic("W761", { name: name.text }, name.span)],
  );
  const lists = { constraints: [], actionConstraints: [], postconditions: [], ignoredPostconditions: postconditions };
  const config: Config = { ...configFile.config, ...lists, symmetry: null, view: null, alias: null };
  return { ...configFile, config, diagnostics: [...configFile.diagnostics, ...warnings] };
}

/** Returns the configuration without the sections that merge states, or that are about a search as a whole. */
function onlyBehaviours(config: Config | null): Config | null {
  return config && { ...config, symmetry: null, view: null, postconditions: [], possible: [], periodic: null };
}
