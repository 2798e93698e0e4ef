import { noSpan, type Span } from "../../base/span.ts";
import { nearest } from "../../base/nearest.ts";
import { directoryOf, fileName, inDirectory, isRelative } from "../../base/path.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Algorithm } from "../../core/trace/algorithm.ts";
import type { Renaming } from "../pluscal/index.ts";
import type { ModuleNode, Name, OperatorDefinition } from "../syntax/tree.ts";
import { moduleDiagnostic } from "./catalogue.ts";
import { instancedModules } from "./instanced-modules.ts";
import { javaOverrides, type Overridable } from "./java-overrides.ts";
import { libraryModules } from "./library/index.ts";
import { type FileHost, isThere, type LoadResult, type ParseFile } from "./loaded.ts";
import { outsideOf } from "./outside-of.ts";
import { overriddenOperators } from "./overridden-operators.ts";
import type { Divergence, TextChoice } from "./parse-file.ts";
import { parseOrRecall } from "./parse-or-recall.ts";
import { isAlwaysBuiltIn, standardModules } from "./standard-modules.ts";

/** Reads the module of `rootPath` and all that it reaches. A module is looked for among the modules nested around,
 *  those of the same file, the files beside the root, those of `libraryPaths` in order, the working directory, the
 *  standard modules, and the library texts.
 *  `loaded` is null when there is an error; all files are read nevertheless, so that their syntax errors
 *  come together. Raises E1xx and E201 to E205, E260, W213, N214. */
export function load(
  rootPath: string,
  host: FileHost,
  options: {
    readonly libraryPaths?: readonly string[];
    readonly parse?: ParseFile;
    readonly choice?: TextChoice;
    /** The working directory comes first, as for TLC. */
    readonly prefersWorking?: boolean;
    readonly systemProperties?: readonly string[] | undefined;
  } = {},
): LoadResult {
  const { libraryPaths = [], parse = parseOrRecall, choice, prefersWorking = false } = options;
  const loader = new Loader(
    host,
    [directoryOf(rootPath), ...libraryPaths],
    (text, file) => parse(text, file, choice),
    prefersWorking,
  );
  const root = loader.loadRoot(rootPath);
  loader.ignoreUnusedText();
  const { sources, modules, diagnostics, algorithms, divergences, renamings } = loader;
  diagnostics.push(...hiddenLibraries(modules));
  const failed = diagnostics.some(({ severity }) => severity === "error");
  const { definitions, placeholders, diagnostics: overridden } = javaOverrides(modules.values(), host);
  const copies = [...modules.values()].filter((module) => module !== root);
  const replaced = new Map(copies.flatMap((copy) => loader.replaceOverridden(copy, definitions)));
  const partial =
    root === null
      ? null
      : {
          root,
          modules,
          sources,
          placeholders,
          replaced,
          outside: outsideOf(rootPath, host, options.systemProperties),
        };
  return {
    loaded: failed ? null : partial,
    partial,
    sources,
    algorithms,
    divergences,
    renamings,
    diagnostics: [...diagnostics, ...overridden],
  };
}

/** Finds the specs that merely share their name with a library module, and would add their variables to its users. */
function hiddenLibraries(modules: ReadonlyMap<string, ModuleNode>): readonly Diagnostic[] {
  const builtIn = [...modules.values()].filter(({ span }) => span.file.startsWith("<"));
  return [...modules.values()].flatMap(({ name, units }) => {
    if (!units.some(({ kind }) => kind === "variables")) return [];
    const user = builtIn.find((module) => module.extends.some(({ text }) => text === name.text));
    return user === undefined ? [] : [moduleDiagnostic("E260", { name: name.text, user: user.name.text }, name.span)];
  });
}

class Loader {
  readonly modules = new Map<string, ModuleNode>();
  readonly sources = new Map<string, string>();
  readonly diagnostics: Diagnostic[] = [];
  readonly algorithms: Algorithm[] = [];
  readonly divergences: Divergence[] = [];
  readonly renamings: Renaming[] = [];
  readonly #host: FileHost;
  readonly #searchPath: readonly string[];
  readonly #byFile = new Map<string, readonly ModuleNode[]>();
  readonly #loading: string[] = [];
  readonly #laterHeaders = new Map<string, readonly number[]>();
  readonly #missing = new Set<string>();
  readonly #parseFile: ParseFile;
  readonly #prefersWorking: boolean;

  constructor(host: FileHost, searchPath: readonly string[], parse: ParseFile, prefersWorking: boolean) {
    this.#prefersWorking = prefersWorking;
    this.#host = host;
    this.#parseFile = parse;
    this.#searchPath = [...new Set(searchPath)];
  }

  loadRoot(path: string): ModuleNode | null {
    const text = this.#host.read(path);
    if (text === null) {
      this.#reportUnread(path, noSpan);
      return null;
    }
    const found = this.#parse(path, text);
    const root = found.find(({ name }) => name.text === baseName(path)) ?? found[0];
    if (root === undefined) {
      this.#reportEmpty(path);
      return null;
    }
    // an editor's untitled buffer has no file name to compare
    if (root.name.text !== baseName(path) && !path.startsWith("untitled:"))
      this.diagnostics.push(moduleDiagnostic("E204", { module: baseName(path), file: path }, root.name.span));
    this.#reach(root);
    return root;
  }

  /** TLC reads the first module of a file, and a later one only if it is used. This drops the diagnostics of the unused
   *  ones, unless a module is missing, which their errors may explain. */
  ignoreUnusedText(): void {
    if (this.#missing.size > 0) return;
    const kept = this.diagnostics.splice(0).filter(({ span: { file, start } }) => {
      const header = this.#laterHeaders.get(file)?.findLast((offset) => offset <= start);
      const isUsed = ({ span }: ModuleNode): boolean => span.file === file && span.start === header;
      return header === undefined || [...this.modules.values()].some(isUsed);
    });
    for (const diagnostic of kept) this.diagnostics.push(diagnostic);
  }

  /** Pairs the stand-ins of a copy of a library module with the built-in module. Those with a Java override of the
   *  project's own (`inJava`) stay, since that may have another meaning. */
  replaceOverridden(copy: ModuleNode, inJava: readonly Overridable[]): [OperatorDefinition, ModuleNode][] {
    const { name, span } = copy;
    const standIns = overriddenOperators(copy).filter((one) => !inJava.includes(one));
    const text = standIns.length === 0 ? undefined : libraryModules.get(name.text);
    const builtIn = text === undefined ? null : this.#ofText(`<${name.text}>`, text, name);
    if (builtIn === null) return [];
    const head = (d: OperatorDefinition): string => `${d.name.text}(${d.parameters.map(({ arity }) => arity)})`;
    const heads = builtIn.units.flatMap((unit) => (unit.kind === "operator" ? [head(unit)] : []));
    const matching = standIns.filter((one) => heads.includes(head(one)));
    if (matching.length === 0) return [];
    this.#reachNamed(builtIn, new Set());
    const names = matching.map((one) => one.name.text);
    this.diagnostics.push(moduleDiagnostic("N214", { names, path: span.file }, matching[0].name.span));
    return matching.map((one) => [one, builtIn]);
  }

  /** Registers a module and loads what it names, modules that it extends first. */
  #reach(module: ModuleNode): void {
    this.modules.set(module.name.text, module);
    this.#loading.push(module.name.text);
    this.#reachNamed(module, new Set());
    this.#loading.pop();
  }

  #reachNamed(module: ModuleNode, outer: ReadonlySet<string>): void {
    const nested = new Set(outer);
    for (const unit of module.units) if (unit.kind === "module") nested.add(unit.name.text);
    for (const name of module.extends) {
      if (nested.has(name.text)) continue;
      this.#request(name, module);
      for (const inherited of this.#nestedOf(name.text, new Set())) nested.add(inherited);
    }
    // most files have none, which costs less to see than to walk over their trees
    const instances = this.sources.get(module.span.file)?.includes("INSTANCE") === true;
    for (const name of instances ? instancedModules(module) : [])
      if (!nested.has(name.text)) this.#request(name, module);
    for (const unit of module.units) if (unit.kind === "module") this.#reachNamed(unit, nested);
  }

  /** The nested modules that come with EXTENDS `name`. */
  #nestedOf(name: string, seen: Set<string>): readonly string[] {
    const module = this.modules.get(name);
    if (module === undefined || seen.has(name)) return [];
    seen.add(name);
    return [
      ...module.units.flatMap((unit) => (unit.kind === "module" ? [unit.name.text] : [])),
      ...module.extends.flatMap((base) => this.#nestedOf(base.text, seen)),
    ];
  }

  #request(name: Name, from: ModuleNode): void {
    const { text } = name;
    if (this.#loading.includes(text)) {
      const cycle = [...this.#loading.slice(this.#loading.indexOf(text)), text];
      this.diagnostics.push(moduleDiagnostic("E203", { cycle }, name.span));
      return;
    }
    if (this.modules.has(text) || this.#missing.has(text)) return;
    const module = this.#ofFile(from, text) ?? this.#find(name);
    if (module !== null) this.#reach(module);
  }

  #ofFile(from: ModuleNode, name: string): ModuleNode | null {
    return this.#byFile.get(from.span.file)?.find((module) => module.name.text === name) ?? null;
  }

  #find(name: Name): ModuleNode | null {
    const file = `${name.text}.tla`;
    const isBuiltIn = standardModules.has(name.text) || libraryModules.has(name.text);
    // TLC looks in the working directory first, unless the path of the spec is absolute. The listing keeps absent files
    // out of the texts that identify a model.
    const isLocal =
      isRelative(this.#searchPath[0]) && !isAlwaysBuiltIn(name.text) && this.#host.list?.("").includes(file) === true;
    const working = isRelative(this.#searchPath[0]) ? "" : (this.#host.fullPath?.("") ?? "");
    const first = isLocal && this.#prefersWorking ? [working] : [];
    const directories = [...new Set([...first, ...this.#searchPath, ...(isLocal || !isBuiltIn ? [working] : [])])];
    for (const directory of directories) {
      const path = inDirectory(directory, file);
      const text = this.#host.read(path);
      if (text !== null && isLocal && text !== this.#host.read(file))
        this.diagnostics.push(moduleDiagnostic("W213", { file, path }, name.span));
      if (text !== null) return this.#ofText(path, text, name);
      if (!isThere(path, this.#host)) continue;
      this.#missing.add(name.text);
      this.#reportUnread(path, name.span);
      return null;
    }
    if (standardModules.has(name.text)) return null;
    const library = libraryModules.get(name.text);
    if (library !== undefined) return this.#ofText(`<${name.text}>`, library, name);
    this.#missing.add(name.text);
    const places = directories
      .map((directory) => (directory === working ? "the current directory" : directory))
      .join(", ");
    const near = nearest(name.text, [...standardModules.keys(), ...libraryModules.keys()])[0] ?? null;
    this.diagnostics.push({
      ...moduleDiagnostic("E202", { name: name.text, near }, name.span),
      hint: `looked for ${name.text}.tla in ${places}, and among the built-in modules; --library DIR adds a directory`,
    });
    return null;
  }

  #ofText(path: string, text: string, name: Name): ModuleNode | null {
    const found = this.#parse(path, text);
    const module = found.find((candidate) => candidate.name.text === name.text) ?? null;
    if (module !== null) return module;
    this.#missing.add(name.text);
    if (found.length === 0) this.#reportEmpty(path);
    else this.diagnostics.push(moduleDiagnostic("E204", { module: name.text, file: path }, name.span));
    return null;
  }

  #parse(path: string, text: string): readonly ModuleNode[] {
    const known = this.#byFile.get(path);
    if (known !== undefined) return known;
    this.sources.set(path, text);
    const { modules, diagnostics, translated, divergence, laterHeaders = [] } = this.#parseFile(text, path);
    this.#laterHeaders.set(path, laterHeaders);
    if (translated !== undefined) {
      this.sources.set(translated.file, translated.text);
      this.algorithms.push(translated.algorithm);
      this.renamings.push(...translated.renamings);
    }
    if (divergence !== undefined) this.divergences.push(divergence);
    this.diagnostics.push(...diagnostics);
    this.#byFile.set(path, modules);
    return modules;
  }

  #reportUnread(path: string, span: Span): void {
    const reason = this.#host.why?.(path) ?? null;
    const finding = moduleDiagnostic("E201", { path, reason: reason ?? "there is no such file" }, span);
    this.diagnostics.push(
      reason === null ? { ...finding, hint: "check the path; the specification is a file that ends in .tla" } : finding,
    );
  }

  #reportEmpty(path: string): void {
    if (!this.diagnostics.some(({ severity, span }) => severity === "error" && span.file === path)) {
      this.diagnostics.push(moduleDiagnostic("E205", { path }, startOf(path)));
    }
  }
}

function startOf(file: string): Span {
  return { file, start: 0, end: 0 };
}

function baseName(path: string): string {
  return fileName(path).replace(/\.tla$/, "");
}
