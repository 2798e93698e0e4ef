import { joinSpans, type Span } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { configSections } from "../syntax/config-sections.ts";
import type { Name } from "../syntax/tree.ts";
import { printValue } from "../../core/value/print.ts";
import { configDiagnostic } from "./catalogue.ts";
import type { Config, ConstantAssignment, ConstantReplacement } from "./config.ts";
import { parseConstant } from "./parse-constant.ts";
import { nearest } from "../../base/nearest.ts";
import { type ConfigToken, scanConfig } from "./scan-config.ts";
import { describe, isName, parseName, TokenReader } from "./token-reader.ts";

type SingleSection = "init" | "next" | "specification" | "symmetry" | "view" | "alias" | "periodic";
type ListSection = "invariants" | "properties" | "constraints" | "actionConstraints" | "postconditions" | "possible";

type Section =
  | { readonly kind: "single"; readonly field: SingleSection }
  | { readonly kind: "list"; readonly field: ListSection }
  | { readonly kind: "constants" | "deadlock" | "ignored" };

const sections: ReadonlyMap<string, Section> = new Map<string, Section>([
  ["CONSTANT", { kind: "constants" }],
  ["CONSTANTS", { kind: "constants" }],
  ["INIT", { kind: "single", field: "init" }],
  ["NEXT", { kind: "single", field: "next" }],
  ["SPECIFICATION", { kind: "single", field: "specification" }],
  ["SYMMETRY", { kind: "single", field: "symmetry" }],
  ["VIEW", { kind: "single", field: "view" }],
  ["ALIAS", { kind: "single", field: "alias" }],
  ["INVARIANT", { kind: "list", field: "invariants" }],
  ["INVARIANTS", { kind: "list", field: "invariants" }],
  ["PROPERTY", { kind: "list", field: "properties" }],
  ["PROPERTIES", { kind: "list", field: "properties" }],
  ["CONSTRAINT", { kind: "list", field: "constraints" }],
  ["CONSTRAINTS", { kind: "list", field: "constraints" }],
  ["ACTION_CONSTRAINT", { kind: "list", field: "actionConstraints" }],
  ["ACTION_CONSTRAINTS", { kind: "list", field: "actionConstraints" }],
  ["POSTCONDITION", { kind: "list", field: "postconditions" }],
  ["POSTCONDITIONS", { kind: "list", field: "postconditions" }],
  ["_POSSIBLE", { kind: "list", field: "possible" }],
  ["CHECK_DEADLOCK", { kind: "deadlock" }],
  ["_PERIODIC", { kind: "single", field: "periodic" }],
  ["_RL_REWARD", { kind: "ignored" }],
]);

/** The keywords that begin a section. */
export const configSectionNames: readonly string[] = [...sections.keys()];

/** Reads a TLC configuration: sections in any order, lists of one section may be spread over several. `file` ending in
 *  ".tla" takes the text between `---- CONFIG name ----` and `====` of that module file. All findings of one run are
 *  returned (E301 to E318, W305, W306, N301); what could be read is in `config`, which is not fit for use when there is
 *  an error among them. */
export function parseConfig(
  text: string,
  file: string,
): { readonly config: Config; readonly diagnostics: readonly Diagnostic[] } {
  const embedded = file.endsWith(".tla") ? embeddedConfig(text, file) : { text, diagnostics: [] };
  const scanned = scanConfig(embedded.text, file);
  const parser = new ConfigParser(scanned.tokens, embedded.text);
  const config = parser.parse(file);
  return { config, diagnostics: [...embedded.diagnostics, ...scanned.diagnostics, ...parser.reader.diagnostics] };
}

/** The module file with all but its CONFIG section blanked, so that offsets stay those of the file. */
function embeddedConfig(
  text: string,
  file: string,
): { readonly text: string; readonly diagnostics: readonly Diagnostic[] } {
  const name = file.replace(/^.*[/\\]/, "").replace(/\.tla$/, "");
  const section = configSections(text, file).find((candidate) => candidate.name === name);
  if (section === undefined)
    return { text: "", diagnostics: [configDiagnostic("E318", { name }, { file, start: 0, end: 0 })] };
  return { text: " ".repeat(section.span.start) + section.text, diagnostics: [] };
}

class ConfigParser {
  readonly reader: TokenReader;
  readonly #text: string;
  // By what they are about: the last entry of the same counts.
  readonly #constants = new Map<string, ConstantAssignment>();
  readonly #replacements = new Map<string, ConstantReplacement>();
  readonly #singles = new Map<SingleSection, Name>();
  readonly #lists = new Map<ListSection, Map<string, Name>>();
  #checkDeadlock: { readonly value: boolean; readonly span: Span } | null = null;

  constructor(tokens: readonly ConfigToken[], text: string) {
    this.#text = text;
    this.reader = new TokenReader(tokens, (token) => token.kind === "word" && sections.has(token.text));
  }

  parse(file: string): Config {
    while (this.reader.peek().kind !== "end") this.#section();
    const specification = this.#singles.get("specification") ?? null;
    const other = this.#singles.get("init") ?? this.#singles.get("next");
    if (specification !== null && other !== undefined) {
      this.reader.report(
        configDiagnostic("E315", {}, specification.span, [{ message: "the other one", span: other.span }]),
      );
    }
    for (const assignment of this.#constants.values()) {
      const { text: name, span } = assignment.name;
      if (this.#replacements.has(targetOf(assignment))) this.reader.report(configDiagnostic("W337", { name }, span));
    }
    const single = (field: SingleSection): Name | null => this.#singles.get(field) ?? null;
    const list = (field: ListSection): readonly Name[] => [...(this.#lists.get(field)?.values() ?? [])];
    return {
      file,
      constants: [...this.#constants.values()],
      replacements: [...this.#replacements.values()],
      init: single("init"),
      next: single("next"),
      specification,
      invariants: list("invariants"),
      properties: list("properties"),
      constraints: list("constraints"),
      actionConstraints: list("actionConstraints"),
      symmetry: single("symmetry"),
      view: single("view"),
      alias: single("alias"),
      postconditions: list("postconditions"),
      possible: list("possible"),
      periodic: single("periodic"),
      checkDeadlock: this.#checkDeadlock?.value ?? null,
    };
  }

  #section(): void {
    const keyword = this.reader.next();
    const section = keyword.kind === "word" ? sections.get(keyword.text) : undefined;
    switch (section?.kind) {
      case undefined:
        this.reader.report(
          configDiagnostic(
            "E301",
            { text: keyword.text, near: nearest(keyword.text, sections.keys()).slice(0, 2) },
            keyword.span,
          ),
        );
        this.reader.skipToSection();
        break;
      case "single":
        this.#single(keyword, section.field);
        break;
      case "list":
        this.#list(keyword, section.field);
        break;
      case "constants":
        this.#constantSection();
        break;
      case "deadlock":
        this.#deadlock(keyword);
        break;
      case "ignored":
        this.reader.report(configDiagnostic("W305", { section: keyword.text }, keyword.span));
        this.#nameAfter(keyword);
        break;
    }
  }

  /** Reports and skips an expression in place of a name, up to the end of its line: `SYMMETRY Permutations(S)`. */
  #skipExpression(keyword: ConfigToken): boolean {
    const { reader } = this;
    const first = reader.peek();
    const isOnLine = ({ span }: ConfigToken): boolean => !/[\r\n]/.test(this.#text.slice(first.span.end, span.start));
    if (!isName(first) && !/^(?:[[({~]|<[<>]|\\[AE]$)/.test(first.text)) return false;
    const operator = isName(first) ? reader.peek(1) : first;
    if (reader.atSection() || operator.kind !== "symbol" || !isOnLine(operator) || /^[,;:!]/.test(operator.text))
      return false;
    while (!reader.atSection() && isOnLine(reader.peek())) reader.next();
    const span = joinSpans(first.span, reader.peek(-1).span);
    const name = keyword.text === "SYMMETRY" ? "Symmetry" : "Formula";
    const hint = `define ${name} == ${this.#text.slice(span.start, span.end)} in the spec, and write ${keyword.text} ${name}`;
    reader.report({ ...configDiagnostic("E342", { section: keyword.text }, span), hint });
    return true;
  }

  #nameAfter(keyword: ConfigToken): Name | null {
    if (this.#skipExpression(keyword)) return null;
    const found = this.reader.peek();
    if (isName(found) && !this.reader.atSection()) return parseName(this.reader);
    this.reader.report(
      configDiagnostic(
        "E303",
        { section: keyword.text, found: describe(found) },
        found.kind === "end" ? keyword.span : found.span,
      ),
    );
    this.reader.skipToSection();
    return null;
  }

  #single(keyword: ConfigToken, field: SingleSection): void {
    const name = this.#nameAfter(keyword);
    if (name === null) return;
    const earlier = this.#singles.get(field);
    if (earlier !== undefined)
      this.reader.report(
        configDiagnostic("E302", { section: keyword.text }, keyword.span, [
          { message: "first given here", span: earlier.span },
        ]),
      );
    this.#singles.set(field, name);
    if (field === "view")
      this.reader.report(configDiagnostic("N301", { section: keyword.text, name: name.text }, name.span));
  }

  #list(keyword: ConfigToken, field: ListSection): void {
    const names = this.#lists.get(field) ?? new Map<string, Name>();
    this.#lists.set(field, names);
    while (!this.reader.atSection()) {
      if (this.#skipExpression(keyword)) continue;
      const token = this.reader.peek();
      if (isName(token)) {
        const name = parseName(this.reader);
        if (name !== null && !names.has(name.text)) names.set(name.text, name);
      } else {
        this.reader.next();
        const diagnostic =
          token.text === ","
            ? configDiagnostic("E314", { section: keyword.text }, token.span)
            : configDiagnostic("E303", { section: keyword.text, found: describe(token) }, token.span);
        this.reader.report(diagnostic);
      }
    }
  }

  #constantSection(): void {
    while (!this.reader.atSection()) {
      const constant = parseConstant(this.reader);
      if (constant?.kind === "replacement")
        this.#enter(this.#replacements, targetOf(constant.replacement), constant.replacement);
      else if (constant?.kind === "assignment") {
        const { assignment } = constant;
        const applied = assignment.arguments === null ? "" : `(${assignment.arguments.map(printValue).join(", ")})`;
        this.#enter(this.#constants, targetOf(assignment) + applied, assignment);
      }
    }
  }

  #enter<T extends { readonly name: Name; readonly span: Span }>(entries: Map<string, T>, key: string, entry: T): void {
    const earlier = entries.get(key);
    if (earlier !== undefined)
      this.reader.report(
        configDiagnostic("W306", { name: entry.name.text }, entry.name.span, [
          { message: "first given here", span: earlier.span },
        ]),
      );
    entries.delete(key); // the new one comes last
    entries.set(key, entry);
  }

  #deadlock(keyword: ConfigToken): void {
    const token = this.reader.peek();
    if (token.text !== "TRUE" && token.text !== "FALSE") {
      this.reader.report(
        configDiagnostic("E309", { found: describe(token) }, token.kind === "end" ? keyword.span : token.span),
      );
      this.reader.skipToSection();
      return;
    }
    this.reader.next();
    if (this.#checkDeadlock !== null)
      this.reader.report(
        configDiagnostic("E302", { section: keyword.text }, keyword.span, [
          { message: "first given here", span: this.#checkDeadlock.span },
        ]),
      );
    this.#checkDeadlock = { value: token.text === "TRUE", span: joinSpans(keyword.span, token.span) };
  }
}

function targetOf({ name, module }: { readonly name: Name; readonly module: Name | null }): string {
  return module === null ? name.text : `[${module.text}] ${name.text}`;
}
