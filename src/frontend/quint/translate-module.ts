import { noSpan } from "../../base/span.ts";
import { printType, type Type } from "../../core/trace/type.ts";
import type { SourceMark, Translation } from "../model/translation.ts";
import { libraryModules } from "../module/library/index.ts";
import { standardModules } from "../module/standard-modules.ts";
import { concat, type Doc, group, line, mark, render } from "../print/doc.ts";
import { branchingGuards } from "./branching-guards.ts";
import { type PassedArguments, passedArguments } from "./calls.ts";
import { quintDiagnostic, Rejection } from "./catalogue.ts";
import { decisionPoints } from "./decision-points.ts";
import { type Eagerness, eagerness, type Formulas } from "./eagerness.ts";
import { orderedFolds } from "./fold-order.ts";
import { freshName, globalNames } from "./names.ts";
import { instances, partialOperators } from "./operators.ts";
import { bodyOf, type Declaration, declarationsOf, lastSegment, type Named, noId } from "./quint-ir.ts";
import type { QuintExpr, QuintModule, QuintOutput } from "./quint-ir.ts";
import { arityOf, typeOf } from "./quint-types.ts";
import { reach, type Reached } from "./reach.ts";
import type { TranslationScope, Target } from "./scope.ts";
import { type Differences, simulatorDifferences } from "./simulator-differences.ts";
import type { SourceLocations } from "./source-places.ts";
import { translate, translateDefinition } from "./translate-expression.ts";
import { variableTypes } from "./variable-types.ts";
import type { PartialCall } from "../../core/trace/quint-notation.ts";

/** The first line of every generated file. */
export const header = "\\* Translated from Quint by Talus.";

/** A formula that needs a TLA+ name. `preferredName` is not used if the formula just names a definition. */
export interface Entry {
  readonly expr: QuintExpr;
  readonly preferredName: string;
  readonly isInitial?: true;
  readonly isInvariant?: true;
}

export interface TranslatedModule
  extends Pick<Translation, "marks" | "variables" | "partialCalls" | "decisionPoints">,
    Pick<Target, "folds">,
    Differences {
  readonly name: string;
  readonly text: string;
  /** The TLA+ name of each entry. */
  readonly entries: ReadonlyMap<Entry, string>;
}

interface FoldOptions extends Partial<Pick<Target, "checksFolds">> {
  /** The TLA+ names that `--const` replaces. */
  readonly overridden?: readonly string[] | undefined;
}

/** Translates the entries and the assumptions of a flat module, with the declarations that they reach. */
export function translateModule(
  output: QuintOutput,
  entries: readonly Entry[],
  places: SourceLocations,
  options: FoldOptions = {},
): TranslatedModule {
  const [module] = output.modules;
  const assumptions = declarationsOf(module).filter(({ kind }) => kind === "assume");
  const facts = assumptions.flatMap((item) => bodyOf(item) ?? []);
  const writer = new ModuleWriter(output, module, places, options, {
    invariants: [...entries.flatMap(({ expr, isInvariant }) => (isInvariant ? expr : [])), ...facts],
    others: entries.flatMap(({ expr, isInvariant }) => (isInvariant ? [] : expr)),
  });
  // Init comes last, so that an action that Next shares with it has its own name in the steps of a trace
  const ordered = entries.toSorted((a, b) => Number(a.isInitial ?? false) - Number(b.isInitial ?? false));
  const names = new Map(ordered.map((entry) => [entry, writer.entry(entry)]));
  for (const assumption of assumptions) writer.assume(assumption);
  const name = freshName(module.name, (item) => standardModules.has(item) || libraryModules.has(item));
  const differences = simulatorDifferences(
    writer,
    entries.map(({ expr }) => expr),
    entries.flatMap(({ expr, isInitial }) => (isInitial ? expr : [])),
  );
  return {
    ...writer.finish(name),
    ...differences,
    name,
    entries: names,
    folds: writer.folds,
    partialCalls: partialCallsOf(writer),
    decisionPoints: decisionPoints(writer),
  };
}

function partialCallsOf({ reached, places }: Target): readonly PartialCall[] {
  // the instances of a module share the ids of its nodes
  return [...new Map([...reached.uses.keys()].map((e) => [e.id, e])).values()].flatMap((e) => {
    const span = places.spans.get(e.id);
    return e.kind === "app" && partialOperators.has(e.opcode) && span !== undefined ? { operator: e.opcode, span } : [];
  });
}

/** Collects the definitions of the TLA+ module, each after those that it uses. */
class ModuleWriter implements Target {
  readonly output: QuintOutput;
  readonly places: SourceLocations;
  readonly globals: ReadonlyMap<string, Declaration>;
  readonly reached: Reached;
  readonly guards: ReadonlySet<QuintExpr>;
  readonly passed: PassedArguments;
  readonly eager: Eagerness;
  readonly folds: readonly QuintExpr[];
  readonly checksFolds: boolean;
  /** The TLA+ name of each declaration, by its Quint name. */
  readonly #names: ReadonlyMap<string, string>;
  /** All top-level TLA+ names. */
  readonly #taken: Set<string>;
  /** All names that were given to locals. A later top-level name must avoid them, since TLA+ has no shadowing. */
  readonly #everBound = new Set<string>();
  /**
   * The TLA+ names of the translated definitions, keyed by the Quint name and whether it is the version for Init. Null
   * while one is being translated.
   */
  readonly #defined = new Map<string, string | null>();
  readonly #variableTypes: ReadonlyMap<Declaration, Type>;
  readonly #units: Doc[] = [];
  /** The source map of the unit being rendered, which the marks of `located` fill. */
  readonly #marks: SourceMark[] = [];

  constructor(
    output: QuintOutput,
    module: QuintModule,
    places: SourceLocations,
    { checksFolds = false, overridden = [] }: FoldOptions,
    formulas: Formulas,
  ) {
    this.output = output;
    this.places = places;
    this.globals = new Map(
      declarationsOf(module).flatMap((item) => (item.kind === "assume" ? [] : [[item.name, item]])),
    );
    this.reached = reach([...formulas.others, ...formulas.invariants], this.globals);
    this.passed = passedArguments(this.reached);
    this.eager = eagerness(this.reached, this.passed, output, formulas);
    this.#variableTypes = variableTypes([...formulas.others, ...formulas.invariants], this.reached, output);
    this.guards = branchingGuards(this.reached, output);
    const declared = [...this.reached.declarations];
    const constants = declared.flatMap(({ kind, name }) => (kind === "const" ? name : []));
    this.#names = globalNames(
      declared.map(({ name }) => name),
      constants,
    );
    this.#taken = new Set(this.#names.values());
    const replaced = declared.filter(({ name }) => overridden.includes(this.#names.get(name) ?? name));
    // the analysis of steps reads the operators as they are written
    this.folds = replaced.some((item) => item.kind === "def" && arityOf(output, item.expr.id) > 0)
      ? [...this.reached.uses.keys()].filter((e) => e.kind === "app" && e.opcode === "fold")
      : orderedFolds(this.reached, this.passed, this.eager.partial);
    this.checksFolds = checksFolds;
  }

  nameOf(declaration: Declaration, isInitial: boolean): string {
    const tlaName = this.#names.get(declaration.name) ?? declaration.name;
    if (declaration.kind !== "def") return tlaName;
    // an action that Init uses needs a version in which `x' = e` is `x = e`
    const isInitVersion = isInitial && this.reached.uses.get(declaration.expr)?.assignment === true;
    const key = `${declaration.name} ${isInitVersion}`;
    const known = this.#defined.get(key);
    if (known === null)
      throw new Rejection(quintDiagnostic("E690", { construct: `recursion in '${tlaName}'` }, noSpan));
    if (known !== undefined) return known;
    const name = this.#defined.has(`${declaration.name} ${!isInitVersion}`)
      ? this.#newGlobal(`${tlaName}_init`)
      : tlaName;
    this.#defined.set(key, null);
    this.#units.push(translateDefinition(declaration, name, this.#scope(isInitVersion)));
    this.#defined.set(key, name);
    return name;
  }

  localName({ id, name }: Named, bound: ReadonlySet<string>): string {
    const short = lastSegment(name);
    // flattening by the compiler appends a number to a name that shadows another
    const preferredName = id === noId || name.includes("#") ? short : short.replace(/(?<=.)_\d+$/, "");
    const fresh = freshName(preferredName, (item) => bound.has(item) || this.#taken.has(item));
    this.#everBound.add(fresh);
    return fresh;
  }

  located(doc: Doc, id: number, name?: string): Doc {
    const whole = this.places.spans.get(id);
    if (whole === undefined) return doc;
    const short = lastSegment(name ?? "");
    const nameOffset = name === undefined ? -1 : this.#offsetOf(short, id);
    const span = nameOffset < 0 ? whole : { ...whole, start: nameOffset, end: nameOffset + short.length };
    const starts: number[] = [];
    const close = (end: number): void => void this.#marks.push([starts.pop() ?? end, end, span]);
    return concat(
      mark((start) => starts.push(start)),
      doc,
      mark(close),
    );
  }

  /** Translates an entry, and returns its TLA+ name. */
  entry({ expr, preferredName, isInitial }: Entry): string {
    const named = expr.kind === "name" ? this.globals.get(expr.name) : undefined;
    if (named?.kind === "def") return this.nameOf(named, isInitial === true);
    const name = this.#newGlobal(preferredName);
    const definition = { kind: "def", id: noId, name, qualifier: "val", expr } as const;
    this.#units.push(translateDefinition(definition, name, this.#scope(isInitial === true)));
    return name;
  }

  assume(declaration: Declaration): void {
    if (declaration.kind !== "assume") return;
    const { doc } = translate(declaration.assumption, this.#scope(false));
    const preferredName = lastSegment(declaration.name);
    const head = preferredName === "_" ? "ASSUME" : `ASSUME ${this.#newGlobal(preferredName)} ==`;
    this.#units.push(this.located(group(concat(head, line(2), doc)), declaration.id));
  }

  /** Renders the module: its header, the declarations with their type annotations, and the collected units. */
  finish(name: string): Pick<TranslatedModule, "text" | "marks" | "variables"> {
    const declared = [...this.globals.values()].filter(
      (item) => item.kind !== "def" && this.reached.declarations.has(item),
    );
    const typed = declared.map((item) => ({
      ...item,
      tlaName: this.nameOf(item, false),
      type: this.#variableTypes.get(item) ?? typeOf(this.output, item.id),
    }));
    const heads = typed.map(({ kind, id, name, tlaName, type }) =>
      concat(kind === "var" ? "VARIABLE" : "CONSTANT", annotation(type), this.located(tlaName, id, name)),
    );
    // declare only the instances that the text uses
    const body = this.#units.map((unit) => render(unit, "", Infinity)).join("\n");
    const used = [...instances].filter(([item]) => body.includes(`${item}!`));
    let text = `${header}\n---- MODULE ${name} ----\nEXTENDS Integers, Sequences, FiniteSets, TLC\n`;
    for (const [item, module] of used) text += `\n${item} == INSTANCE ${module}\n`;
    const marks: SourceMark[] = [];
    for (const unit of [...heads, ...this.#units]) {
      this.#marks.length = 0;
      const rendered = render(unit, "", 100);
      const offset = text.length + 1;
      for (const [start, end, span] of this.#marks) marks.push([offset + start, offset + end, span]);
      text += `\n${rendered}\n`;
    }
    const variables = typed.flatMap(({ kind, tlaName, name, type }) =>
      kind === "var" ? [{ name: tlaName, original: name, type }] : [],
    );
    return { text: `${text}====\n`, marks, variables };
  }

  #scope(isInitial: boolean): TranslationScope {
    return { target: this, isInitial, locals: new Map(), bound: new Set() };
  }

  #newGlobal(preferredName: string): string {
    const name = freshName(preferredName, (item) => this.#taken.has(item) || this.#everBound.has(item));
    this.#taken.add(name);
    return name;
  }

  /** Returns the offset of a word in the source of a node, or -1. */
  #offsetOf(word: string, id: number): number {
    const { file, start, end } = this.places.spans.get(id) ?? noSpan;
    const text = this.places.sources.get(file)?.slice(start, end) ?? "";
    const found = [...text.matchAll(/\/\/.*|\w+/g)].find(([item]) => item === word);
    return found === undefined ? -1 : start + found.index;
  }
}

const annotation = (type: Type): string => `\n  \\* @type: ${printType(type)};\n  `;
