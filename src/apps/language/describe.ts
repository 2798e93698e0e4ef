import { levelName } from "../../frontend/lower/level-catalogue.ts";
import { innermost, type DefinedSymbol, type NamedInstanceSymbol } from "../../frontend/lower/symbol.ts";
import type { Model } from "../../frontend/model/model.ts";
import type { Span } from "../../base/span.ts";
import { printValue } from "../../core/value/print.ts";
import { docOf } from "./builtin-docs.ts";
import { commentAt } from "./comment-at.ts";
import type { Local, Meaning } from "./occurrence.ts";
import type { View } from "./view.ts";
import { definitionValue } from "../../commands/api/definition-value.ts";

/** The information that an editor shows about a name, on hover and in completions. */
export interface Description {
  /** TLA+: the definition, or how an operator is used. */
  readonly code: string;
  /** Short sentences without a full stop: "a state function", "from module Sequences". */
  readonly facts: readonly string[];
  /** The comment on its declaration, as plain text. */
  readonly comment: string;
}

/** The maximum number of lines shown of a definition, and of characters of a value. */
const limits = { lines: 12, characters: 500 };

/** The budget for computing a value. */
const maxWorkSeconds = 0.02;

/** Describes a name. Returns null for a record field and for an undocumented built-in. `model` supplies levels and
 *  values if the spec has no errors. */
export function describe(meaning: Meaning, view: Pick<View, "loaded">, model: Model | null): Description | null {
  const { loaded } = view;
  const { sources } = loaded;
  const sourceOf = ({ file, start, end }: Span): string => shortened(sources.get(file)?.slice(start, end) ?? "");
  const comment = ({ file, start }: Span): string => commentAt(sources.get(file) ?? "", start);
  switch (meaning.kind) {
    case "field":
      return null;
    case "language":
      return usageOf(meaning.name);
    case "module":
      return meaning.node === null
        ? { code: `MODULE ${meaning.name}`, facts: ["a standard module"], comment: "" }
        : { code: `MODULE ${meaning.name}`, facts: [], comment: comment(meaning.node.span) };
    case "local":
      return { code: sourceOf(meaning.span), facts: [roles[meaning.role]], comment: "" };
    case "symbol": {
      const symbol = innermost(meaning.symbol);
      if (symbol.kind === "builtin") return usageOf(symbol.name);
      const { span, text } = symbol.name;
      const home = symbol.kind === "instance" ? symbol.site.home : symbol.home;
      const from = home.name === loaded.root.name.text ? [] : [`from module ${home.name}`];
      const common = { facts: [...factsOf(span, model), ...from], comment: comment(span) };
      return symbol.kind === "definition" || symbol.kind === "instance"
        ? { ...common, code: sourceOf({ ...span, end: endOf(symbol) }) }
        : { ...common, code: `${symbol.kind.toUpperCase()} ${text}` };
    }
  }
}

/** Returns the offset at which a definition ends, or the end of its name if the body is located in another file. */
function endOf(symbol: DefinedSymbol | NamedInstanceSymbol): number {
  const { node } = symbol.kind === "instance" ? symbol.site : symbol;
  const { span } = "body" in node ? node.body : node;
  return span.file === symbol.name.span.file ? Math.max(span.end, symbol.name.span.end) : symbol.name.span.end;
}

const roles: Readonly<Record<Local["role"], string>> = {
  parameter: "a parameter",
  bound: "a bound variable",
  definition: "a local definition",
  step: "a proof step",
};

function usageOf(name: string): Description | null {
  const doc = docOf(name);
  if (doc === null) return null;
  const [usage, comment] = doc;
  return { code: usage, facts: [], comment };
}

/** Returns the level of a definition or constant, and its value if that is the same in all states. */
function factsOf({ file, start }: Span, model: Model | null): readonly string[] {
  const lowered = model?.lowered ?? null;
  const definition = lowered?.program.definitions.find(({ span }) => span.file === file && span.start === start);
  if (lowered === null || definition === undefined) return [];
  const { level } = definition;
  const value = definitionValue(lowered.program, definition, maxWorkSeconds);
  const text = value === null ? "" : printValue(value);
  return text === "" || text.length > limits.characters ? [levelName(level)] : [levelName(level), `value: ${text}`];
}

function shortened(text: string): string {
  const lines = text.split("\n");
  return lines.length <= limits.lines ? text : `${lines.slice(0, limits.lines).join("\n")}\n...`;
}
