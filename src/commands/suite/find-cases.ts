// Discovers the models of `talus test`. A model (a "case") is a configuration with its root module. It comes from an
// entry in a `talus.json`, from a `manifest.json` in the format of the TLA+ Examples, or from a plain `.cfg` file.
import { isAbsolute, posix } from "node:path";
import { noSpan, type Span } from "../../base/span.ts";
import type { Diagnostic, Sources } from "../../core/diagnostic/index.ts";
import type { FileHost } from "../../frontend/module/loaded.ts";
import { suiteDiagnostic } from "./catalogue.ts";
import { type Expectation, fileOf, quintSpecOf } from "./expectation.ts";
import { canonical, contains, filesBelow, folderOf, foldersAround, kindOf } from "./find-files.ts";
import { type Inferred, inferModule, type Reading } from "./infer-module.ts";
import { isSavedTrace, leftOut, leftOutFolders, originalOf } from "./left-out.ts";
import { expectationFile, type Expectations, readExpectations } from "./read-expectations.ts";
import { type ManifestModel, readManifest } from "./read-manifest.ts";

/** A model of the suite. */
export interface Case {
  /** Path of its configuration, or the name of a Quint model. */
  readonly config: string;
  /** Path of its root module; null if no module fits the configuration. */
  readonly spec: string | null;
  /** Whether `spec` comes from `inferModule`. */
  readonly isInferred?: boolean;
  /** If there is no `spec`: the likeliest module, and why it does not fit. */
  readonly misfit?: Inferred;
  /** Null if neither `talus.json` nor a manifest has an entry for it. */
  readonly expected: Expectation | null;
  /** The location of its entry in a `talus.json`; null if it has no such entry. */
  readonly span: Span | null;
  /** The run time that a manifest states, if any. */
  readonly seconds: number | null;
}

export interface FoundCases {
  /** Sorted by configuration. */
  readonly cases: readonly Case[];
  /** Every `talus.json` that was read, including its entries for models that were not selected. */
  readonly expectations: readonly Expectations[];
  readonly sources: Sources;
  readonly diagnostics: readonly Diagnostic[];
  /** Models that were left out (W740). */
  readonly warnings: readonly Diagnostic[];
  /** Those among them that are configurations of their own, and that no entry excludes. */
  readonly unchecked?: readonly string[];
}

export interface Discovery extends Reading {
  /** Whether a configuration in a folder without modules is a model too, if a module elsewhere fits it. */
  readonly adoptsConfigs?: boolean | undefined;
}

/** Finds the models in the given folders, modules and configurations. In a folder with a manifest, only the listed
 *  configurations are models; elsewhere, all are that lie beside a module. Raises E740 to E746. */
export function findCases(paths: readonly string[], host: FileHost, reading: Discovery = {}): FoundCases {
  const given = paths.map((path) => canonical(path.replaceAll("\\", "/"), !paths.every(isAbsolute)));
  const missing = given.filter((path) => kindOf(fileOf(path)) === null);
  const sources = new Map<string, string>();
  const nothing = { cases: [], expectations: [], sources, warnings: [] };
  if (missing.length > 0)
    return { ...nothing, diagnostics: missing.map((path) => suiteDiagnostic("E746", { path }, noSpan)) };
  const ancestors = given.flatMap(foldersAround);
  const files = relevantFiles(given);
  const read = (path: string): string => {
    const text = host.read(path) ?? "";
    sources.set(path, text);
    return text;
  };
  // Returns the files of this name below or above the given paths.
  const named = (name: string): readonly string[] => {
    const above = ancestors.map((folder) => posix.join(folder, name)).filter((path) => kindOf(path) === "file");
    return [...new Set([...files, ...above])].filter((path) => posix.basename(path) === name).sort();
  };
  const readings = named(expectationFile).map((path) => readExpectations(path, read(path)));
  const expectations = readings.map((one) => one.expectations);
  const { cases, diagnostics } = mergeCases(expectations, files, named("manifest.json"), read);
  const isSelected = ({ config, spec }: Pick<Case, "config" | "spec">): boolean =>
    given.some((path) => path === spec || contains(path, config));
  // a Quint file may be a library, so without an entry it is a model only if it is named
  const unlisted = [...new Set(given)]
    .filter((path) => quintSpecOf(path) === path && !cases.some(({ spec }) => spec === path))
    .map((path): Case => ({ config: path, spec: path, expected: null, span: null, seconds: null }));
  const selected = [...cases, ...unlisted].filter(isSelected).sort(byConfig);
  const isError = ({ severity }: Diagnostic): boolean => severity === "error";
  const found = [...readings.flatMap((one) => one.diagnostics), ...diagnostics.filter(isError)];
  const unknownLabels = given.filter((path) => fileOf(path) !== path && !cases.some(({ config }) => config === path));
  if (unknownLabels.length > 0) found.push(suiteDiagnostic("E740", { paths: unknownLabels }, noSpan));
  const { kept, warnings, unchecked } = completeCases({ selected, cases, given, files }, host, reading);
  if (kept.length === 0 && found.length === 0) found.push(suiteDiagnostic("E740", { paths }, noSpan));
  const traces = unrequestedTraces(kept, given, host);
  const ofTraces = traces.map(({ config }) => leftOut(config, "it replays a saved trace"));
  const ofManifests = diagnostics.filter((one) => !isError(one));
  return {
    cases: kept.filter((model) => !traces.includes(model)),
    expectations,
    sources,
    diagnostics: found,
    warnings: [...ofManifests, ...warnings, ...ofTraces],
    unchecked,
  };
}

/** Returns the saved traces that lie among other models, have no entry, and are not named on the command line. */
function unrequestedTraces(cases: readonly Case[], given: readonly string[], host: FileHost): readonly Case[] {
  const traces = cases
    .filter(
      ({ config, spec, expected }) => expected === null && !given.some((path) => path === config || path === spec),
    )
    .filter(({ spec }) => spec !== null && isSavedTrace(spec, host));
  return traces.length < cases.length ? traces : [];
}

/** The models that the command line selects, among all `cases`. */
interface Selection {
  readonly selected: readonly Case[];
  readonly cases: readonly Case[];
  readonly given: readonly string[];
  readonly files: ReadonlySet<string>;
}

/** Infers the missing modules of the selected models, and drops copies. Returns W740 for everything that is left out. */
function completeCases(
  { selected, cases, given, files }: Selection,
  host: FileHost,
  { adoptsConfigs = false, ...reading }: Discovery,
): { readonly kept: readonly Case[]; readonly warnings: readonly Diagnostic[]; readonly unchecked: readonly string[] } {
  const configs = selected.map(({ config }) => config);
  const copies = new Map(
    selected.flatMap(({ config, expected }) => {
      const original = expected === null ? originalOf(config, configs, host) : null;
      return original === null ? [] : [[config, leftOut(config, `it is a copy of ${original}`)] as const];
    }),
  );
  const filesIn = (folder: string): readonly string[] => filesBelow(folder, { deep: false });
  const infer = (config: string, among = filesIn(folderOf(config))): Inferred | null =>
    kindOf(config) === "file" ? inferModule(config, among, host, reading) : null;
  const fitting = (inferred: Inferred | null): string | null => (inferred?.reason === null ? inferred.spec : null);
  // An inferred module starts no run that was skipped without it, so these only get a note.
  const skipped = cases.flatMap(({ config, spec, expected }) => {
    const isSkipped = configs.includes(config) ? expected?.skip !== undefined : files.has(config);
    const module = spec === null && isSkipped ? fitting(infer(config)) : null;
    if (module === null) return [];
    if (configs.includes(config)) return [leftOut(config, `its entry has "skip"; it would run with ${module}`)];
    return given.includes(module)
      ? [leftOut(config, `it fits ${module}, but is not named after it; ${howToAssign}`)]
      : [];
  });
  const orphans = [...files]
    .filter((config) => config.endsWith(".cfg") && !configs.includes(config))
    .filter((config) => given.some((path) => contains(path, config)) && !hasModules(config, files))
    .filter((config) => isTlaConfig(config, host))
    .map((config): Case => {
      const above = filesIn(canonical(posix.join(folderOf(config), "..")));
      const module = fitting(infer(config, above)) ?? fitting(infer(config, [...files]));
      return { config, spec: module, isInferred: true, expected: null, span: null, seconds: null };
    });
  const adopted = orphans.filter(({ spec }) => adoptsConfigs && spec !== null);
  const stranded = orphans.filter((one) => !adopted.includes(one));
  const ofOrphans = stranded.map(({ config, spec }) => {
    const remedy = spec === null ? `; ${howToAssign}` : `, but it fits ${spec}; talus test --update adds it`;
    return leftOut(config, `its folder has no module${remedy}`);
  });
  const listed = new Set(cases.map(({ config }) => config));
  // beside a module, only a manifest keeps a configuration from being a model
  const unlisted = [...files]
    .filter((config) => config.endsWith(".cfg") && !listed.has(config) && hasModules(config, files))
    .filter((config) => given.some((path) => contains(path, config) || path === moduleOf(config, files)))
    .filter((config) => isTlaConfig(config, host));
  const ofUnlisted = unlisted.map((config) => leftOut(config, "manifest.json does not list it"));
  const withModule = (model: Case): Case => {
    // `--update` pins an inferred module, so a recorded entry without one has lost the module that it was named after
    const { skip, checked } = model.expected ?? {};
    const inferred = model.spec === null && skip === undefined && checked === undefined ? infer(model.config) : null;
    if (inferred === null) return model;
    return inferred.reason === null
      ? { ...model, spec: inferred.spec, isInferred: true }
      : { ...model, misfit: inferred };
  };
  const folders = given.flatMap((path) => (kindOf(path) === "folder" ? leftOutFolders(path, new Set(configs)) : []));
  return {
    kept: [...selected.filter(({ config }) => !copies.has(config)).map(withModule), ...adopted].sort(byConfig),
    warnings: [...folders, ...ofOrphans, ...ofUnlisted, ...skipped, ...copies.values()],
    unchecked: [...stranded.map(({ config }) => config), ...unlisted],
  };
}

/** Returns the paths at which a new file may add a model to the given ones, or an expectation. */
export function suiteFiles(paths: readonly string[]): readonly string[] {
  const given = paths.map((path) => fileOf(path.replaceAll("\\", "/")));
  const lists = [expectationFile, "manifest.json"];
  const below = [...relevantFiles(given)].filter(
    (path) => !path.endsWith(".json") || lists.includes(posix.basename(path)),
  );
  const above = given.flatMap(foldersAround).flatMap((folder) => lists.map((name) => posix.join(folder, name)));
  return [...given, ...below, ...above];
}

const byConfig = (a: Case, b: Case): number => (a.config < b.config ? -1 : 1);

const howToAssign = 'name its module as "spec" in talus.json';

/** Returns the modules, configurations and JSON files below the given folders, and next to the given files. */
function relevantFiles(given: readonly string[]): ReadonlySet<string> {
  const all = given.flatMap((path) =>
    kindOf(path) === "folder" ? filesBelow(path, { deep: true }) : filesBelow(folderOf(path), { deep: false }),
  );
  return new Set(all.filter((path) => /\.(?:tla|cfg|json)$/.test(path)).map((path) => canonical(path)));
}

/** Whether a `.cfg` file looks like the configuration of a TLA+ model. */
function isTlaConfig(config: string, host: FileHost): boolean {
  return /^\s*(?:SPECIFICATION|INIT)\s+\w/m.test(host.read(config) ?? "");
}

/** Merges the models of `talus.json`, of manifests and of plain files, in that order of precedence. */
function mergeCases(
  expectations: readonly Expectations[],
  files: ReadonlySet<string>,
  manifests: readonly string[],
  read: (path: string) => string,
): { readonly cases: readonly Case[]; readonly diagnostics: readonly Diagnostic[] } {
  const cases = new Map<string, Case>();
  const diagnostics: Diagnostic[] = [];
  for (const { path, models } of expectations)
    for (const [config, { expected, span }] of models) {
      const earlier = cases.get(config)?.span;
      if (earlier != null)
        diagnostics.push(
          suiteDiagnostic("E745", { model: config }, span, [{ message: "the other entry", span: earlier }]),
        );
      const spec =
        expected.spec === undefined
          ? (quintSpecOf(config) ?? moduleOf(config, new Set(filesBelow(folderOf(config), { deep: false }))))
          : canonical(posix.join(folderOf(path), expected.spec));
      cases.set(config, { config, spec, expected, span, seconds: null });
    }
  const manifestFolders: string[] = [];
  const listings = new Map<string, Listing>();
  for (const path of manifests) {
    const { models, diagnostics: own } = readManifest(path, read(path));
    // above the given paths, a file that may be another tool's gets no warning
    diagnostics.push(...own.filter(({ severity }) => severity === "error" || files.has(path)));
    if (models === null) continue;
    // A manifest above the given paths hides none of their models.
    if (files.has(path)) manifestFolders.push(folderOf(path));
    for (const model of models) {
      const { config, spec, expected, seconds } = model;
      const earlier = listings.get(config);
      if (earlier === undefined) listings.set(config, { ...model, path });
      else diagnostics.push(...repetitions(earlier, { ...model, path }));
      const existing = cases.get(config);
      diagnostics.push(...contradictions(existing, expected, path));
      cases.set(config, { config, spec, expected, span: null, ...existing, seconds });
    }
  }
  const isListed = (path: string): boolean => manifestFolders.some((folder) => contains(folder, path));
  for (const config of files) {
    if (!config.endsWith(".cfg") || cases.has(config) || isListed(config) || !hasModules(config, files)) continue;
    cases.set(config, { config, spec: moduleOf(config, files), expected: null, span: null, seconds: null });
  }
  return { cases: [...cases.values()], diagnostics };
}

/** A model in the manifest at `path`. */
interface Listing extends ManifestModel {
  readonly path: string;
}

/** Returns E745 if two listings of a model contradict each other, and W740 if the second differs in another way. */
function repetitions(first: Listing, second: Listing): readonly Diagnostic[] {
  const { config, path } = second;
  const contradicts = (field: "verdict" | "states"): boolean => {
    const [a, b] = [first.expected[field], second.expected[field]];
    return a !== undefined && b !== undefined && a !== b;
  };
  if (contradicts("verdict") || contradicts("states")) {
    const related = { message: "the other entry", span: { file: first.path, start: 0, end: 0 } };
    const span = { file: path, start: 0, end: 0 };
    return [suiteDiagnostic("E745", { model: config }, span, first.path === path ? [] : [related])];
  }
  const isSame = first.spec === second.spec && JSON.stringify(first.expected) === JSON.stringify(second.expected);
  return isSame ? [] : [leftOut(config, `${path} lists it again, and only its first entry is used`)];
}

/** Returns E745 if a model's entry in `talus.json` expects another verdict than the manifest at `path`. */
function contradictions(existing: Case | undefined, ofManifest: Expectation, path: string): readonly Diagnostic[] {
  if (existing?.span == null || ofManifest.verdict === undefined) return [];
  const { verdict = "holds", skip } = existing.expected ?? {};
  if (skip !== undefined || verdict === ofManifest.verdict) return [];
  const related = { message: `this manifest expects "${ofManifest.verdict}"`, span: { file: path, start: 0, end: 0 } };
  return [suiteDiagnostic("E745", { model: existing.config }, existing.span, [related])];
}

/** Whether a `.cfg` file has a module in its folder. Other tools use that extension too. */
function hasModules(config: string, files: ReadonlySet<string>): boolean {
  return [...files].some((file) => file.endsWith(".tla") && folderOf(file) === folderOf(config));
}

/** Returns the module that a configuration is named after: `Lock.tla` for `Lock.cfg`, `Lock_Small.cfg` and
 *  `Lock-2.cfg`. The longest match wins. */
export function moduleOf(config: string, files: ReadonlySet<string>): string | null {
  const name = config.replace(/\.cfg$/, "");
  const fits = [...files].filter((file) => {
    const module = file.replace(/\.tla$/, "");
    return module !== file && name.startsWith(module) && !/^[A-Za-z0-9]/.test(name.slice(module.length));
  });
  return fits.sort((a, b) => b.length - a.length).at(0) ?? null;
}
