// Writes a `TinyModel` in a given `Layout`: its definitions are spread over two modules, made LOCAL, overridden, and
// named by the configuration or by options. No layout changes the meaning of the model.
import type { ModelRequest } from "../../../src/frontend/model/index.ts";
import type { Layout } from "./layout.ts";
import { definitionsOf, type TinyDefinition, type TinyModel } from "./tiny-model.ts";

export interface LaidOut {
  readonly files: Readonly<Record<string, string>>;
  readonly request: ModelRequest;
  /** The conjuncts of an invariant that is inductive unless Safe is violated. */
  readonly candidate: readonly string[];
}

/** Writes a model as the modules Root and Base, a configuration and options. */
export function layOut(model: TinyModel, layout: Layout): LaidOut {
  const writer = new Writer(model, layout);
  const candidate = ["Types", "Safe", ...(model.constraint === "step" ? ["Small"] : [])].map((n) => writer.named(n));
  const options = { ...nameBehaviour(writer, model, layout), ...checks(writer, model, layout) };
  const files = writer.files();
  return { files, request: { spec: "Root.tla", ...options, constants: writer.constants }, candidate };
}

/** Names the behaviour in the configuration, by conventional definitions, or by the options that it returns. */
function nameBehaviour(writer: Writer, { goal }: TinyModel, layout: Layout): Partial<ModelRequest> {
  // only a specification has fairness
  const form = goal !== null && layout.behaviour !== "customary" ? "specification" : layout.behaviour;
  if (form === "customary" && goal === null && layout.otherNext !== "parameter") {
    writer.define({ name: "Init", body: "Start" }, { name: "Next", body: "Steps" });
    return {};
  }
  if (layout.otherNext !== "none") {
    const parameters = layout.otherNext === "parameter" ? "(a)" : "";
    const body = layout.otherNext === "wrong steps" ? "x' = x /\\ y' = ~y" : "UNCHANGED <<x, y>>";
    writer.define({ name: "Init", body: "Start" }, { name: "Next", parameters, body });
  }
  switch (form) {
    case "customary":
      writer.define({ name: "Spec", body: "Behaviours" });
      return {};
    case "specification":
      writer.config.push(`SPECIFICATION ${writer.named("Behaviours")}`);
      return {};
    case "init and next":
      writer.config.push(`INIT ${writer.named("Start")}`, `NEXT ${writer.named("Steps")}`);
      return {};
    case "options":
      return { init: writer.named("Start"), next: writer.named("Steps") };
    case "option for next":
      writer.config.push(`INIT ${writer.named("Start")}`, `NEXT ${writer.named("Stay")}`);
      return { next: writer.named("Steps") };
  }
}

/** Names the constraints, invariants and properties in the configuration, or by the options that it returns. */
function checks(writer: Writer, model: TinyModel, layout: Layout): Partial<ModelRequest> {
  const { config } = writer;
  const names = (...list: readonly string[]): readonly string[] => list.map((name) => writer.named(name));
  if (model.constraint === "state") config.push(`CONSTRAINT ${writer.named("Small")}`);
  if (model.constraint === "step") config.push(`ACTION_CONSTRAINT ${writer.named("Slow")}`);
  const mayStop = model.stops && model.error !== "deadlock";
  if (mayStop && layout.deadlock === "configuration") config.push("CHECK_DEADLOCK FALSE");
  const deadlock = mayStop && layout.deadlock === "option" ? { deadlock: false } : {};
  const invariants = names("Types", "Safe");
  const properties = names("Grows", ...(model.goal === null ? [] : ["Goal"]));
  switch (layout.checks) {
    case "one section":
      config.push(`INVARIANTS ${invariants.join(" ")}`, `PROPERTIES ${properties.join(" ")}`);
      return deadlock;
    case "doubled sections":
      config.push(...[...invariants, invariants[1]].map((name) => `INVARIANT ${name}`));
      config.unshift(...properties.map((name) => `PROPERTY ${name}`));
      return deadlock;
    case "properties":
      config.push(`PROPERTIES ${[...properties, ...names("AlwaysSafe")].join(" ")}`);
      return deadlock;
    case "options":
      config.push(`INVARIANT ${writer.named("Small")}`);
      return { ...deadlock, invariants, properties };
    case "expressions":
      return {
        ...deadlock,
        invariants: [invariants.join(" /\\ ")],
        properties: properties.map((name) => `(${name})`),
      };
  }
}

/** Collects the definitions and configuration lines; `files` places them. */
class Writer {
  readonly config: string[] = [];
  /** The values of `--const`, complete after `files`. */
  readonly constants: string[] = [];
  readonly #model: TinyModel;
  readonly #layout: Layout;
  readonly #base: readonly TinyDefinition[];
  readonly #root: TinyDefinition[];
  readonly #isInstance: boolean;

  constructor(model: TinyModel, layout: Layout) {
    const all = definitionsOf(model);
    this.#model = model;
    this.#layout = layout;
    this.#base = all.slice(0, layout.split);
    this.#root = all.slice(layout.split);
    this.#isInstance = layout.split > 0 && layout.link !== "extends";
  }

  define(...definitions: readonly TinyDefinition[]): void {
    this.#root.push(...definitions);
  }

  /** Returns a name that a configuration can use for a definition. */
  named(name: string): string {
    if (!this.#isInBase(name)) return name;
    // an unused alias keeps the definition from being LOCAL in Base
    const alias = `The${name}`;
    if (!this.#root.some((definition) => definition.name === alias)) this.define({ name: alias, body: name });
    // TLC does not apply `Op <- [Base] Other` where the configuration itself names Op
    const form = this.#layout.overridden[this.#base.findIndex((definition) => definition.name === name)] ?? "no";
    return this.#layout.link === "named instance" || form !== "no" ? alias : name;
  }

  files(): Readonly<Record<string, string>> {
    const { split, link, isLinkLocal, renames, localNaturals, local } = this.#layout;
    const own = [...this.#base, ...this.#root];
    const written = own.map((definition, i) => this.#overridden(definition, i));
    this.#assignConstants();
    const base = written.slice(0, split);
    // overrides and constants may have added definitions to Root in the meantime
    const root = [...written.slice(split), ...this.#root.slice(own.length - split)];
    const isUsed = (name: string): boolean => root.some(({ body }) => new RegExp(`\\b${name}\\b`).test(body));
    const declarations = [`CONSTANTS N${this.#model.nodes === 0 ? "" : ", Node"}`, "VARIABLES x, y"];
    const instance = `INSTANCE Base${renames ? " WITH u <- x, v <- y, K <- N" : ""}`;
    const linkLine = `${isLinkLocal ? "LOCAL " : ""}${link === "named instance" ? "M == " : ""}${instance}`;
    const qualified = (text: string): string => (link === "named instance" ? this.#qualified(text) : text);
    const renamed = (text: string): string =>
      this.#isInstance && renames ? text.replace(/(?<![A-Za-z])[xyN]\b/g, (name) => renaming[name]) : text;
    const baseLines = base.map((d, i) => lineOf(d, local[i] && !isUsed(d.name) && !this.#isSubscript(d.name)));
    const rootLines = root.map((d, i) => lineOf({ ...d, body: qualified(d.body) }, local[split + i] === true));
    const extendsBase = split > 0 && !this.#isInstance;
    const head = extendsBase ? [] : [...declarations, ...(split > 0 ? [linkLine] : [])];
    return {
      ...(split === 0
        ? {}
        : { "Base.tla": moduleOf("Base", [], localNaturals, [...declarations, ...baseLines].map(renamed)) }),
      "Root.tla": moduleOf("Root", extendsBase ? ["Base"] : [], localNaturals, [...head, ...rootLines]),
      ...(this.config.length === 0 ? {} : { "Root.cfg": `${this.config.join("\n")}\n` }),
    };
  }

  /** Prefixes the names of Base with `M!`. A subscript cannot be qualified, so `vars` is spelled out. */
  #qualified(text: string): string {
    return text.replace(/\b(WF_|SF_)?([A-Za-z]+)\b|(?<=\]_)vars/g, (word: string, fairness = "", name = word) => {
      if (!this.#isInBase(name)) return word;
      return fairness !== "" || word === "vars" ? `${fairness}<<x, y>>` : `M!${name}`;
    });
  }

  #isInBase(name: string): boolean {
    return this.#base.some((definition) => definition.name === name);
  }

  #isSubscript(name: string): boolean {
    return name === "vars" && this.#root.some(({ body }) => body.includes("_vars"));
  }

  /** If the layout overrides the definition, returns it with its wrong body, and adds the override that restores it. */
  #overridden(definition: TinyDefinition, i: number): TinyDefinition {
    const { name, parameters, body, decoy } = definition;
    const form = this.#layout.overridden[i] ?? "no";
    if (decoy === undefined || form === "no") return definition;
    // only `[Base]` reaches the uses inside an instance, and a LOCAL definition of Base
    const module = this.#isInBase(name) && (this.#isInstance || this.#layout.local[i]) ? "[Base] " : "";
    const booleanValue = /^(TRUE|FALSE)$/.test(body) ? body : null;
    const value = name === "Limit" ? `${this.#model.size}` : booleanValue;
    const isValue = value !== null && form !== "replacement";
    if (!isValue) this.define({ name: `Real${name}`, parameters, body });
    const entry = isValue ? `${name} = ${module}${value}` : `${name} <- ${module}Real${name}`;
    if (form === "option") this.constants.push(entry);
    else this.config.push(`CONSTANT ${entry}`);
    return { ...definition, body: decoy };
  }

  #assignConstants(): void {
    const { size, nodes } = this.#model;
    const form = this.#layout.size;
    if (form === "replacement") this.define({ name: "Size", body: `${size}` });
    if (form === "option" || form === "option over a value") this.constants.push(`N = ${size}`);
    const entries = { value: `N = ${size}`, replacement: "N <- Size", option: null, "option over a value": "N = 0" };
    const entry = entries[form];
    if (entry !== null) this.config.push(`CONSTANT ${entry}`);
    const members = Array.from({ length: nodes }, (_, i) => `n${i + 1}`);
    if (nodes > 0) this.config.push(`CONSTANT Node = {${members.join(", ")}}`);
  }
}

const renaming: Readonly<Record<string, string>> = { x: "u", y: "v", N: "K" };

const lineOf = ({ name, parameters = "", body }: TinyDefinition, isLocal: boolean): string =>
  `${isLocal ? "LOCAL " : ""}${name}${parameters} == ${body}`;

function moduleOf(name: string, bases: readonly string[], localNaturals: boolean, lines: readonly string[]): string {
  const extended = [...bases, ...(localNaturals ? [] : ["Naturals"])];
  return [
    `---- MODULE ${name} ----`,
    ...(extended.length === 0 ? [] : [`EXTENDS ${extended.join(", ")}`]),
    ...(localNaturals ? ["LOCAL INSTANCE Naturals"] : []),
    ...lines,
    "====",
    "",
  ].join("\n");
}
