// Options such as `--inv` accept either a name of the spec or any TLA+ expression. This file adds those expressions to
// the spec as definitions. The values of each option count as a source file, so that errors in them get code frames.
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { LoadedModules } from "../module/loaded.ts";
import { parseExpression } from "../syntax/parse.ts";
import type { OperatorDefinition } from "../syntax/tree.ts";

/** The values of one option of a request. `file` names the option in diagnostics, as in `--inv`. */
export interface Given {
  readonly file: string;
  readonly entries: readonly GivenEntry[];
}

/** A text whose part from `start` on is a name of the spec, or an expression in the scope of its root module. */
export interface GivenEntry {
  readonly text: string;
  readonly start: number;
}

/**
 * The root module, extended by the expressions of a request. Each becomes a definition whose name is its own text,
 * which cannot clash with a name of the spec. So an expression can be used wherever a name can.
 */
export interface WithExpressions {
  readonly loaded: LoadedModules;
  /** The names of these definitions. */
  readonly expressions: readonly string[];
  readonly diagnostics: readonly Diagnostic[];
}

/** Adds each entry of `given` that is not a plain name to the root module as a definition. Raises E1xx. */
export function withExpressions(loaded: LoadedModules, given: readonly Given[]): WithExpressions {
  const definitions = new Map<string, OperatorDefinition>();
  const diagnostics: Diagnostic[] = [];
  for (const option of given) {
    const { file } = option;
    for (const { text, start, before } of placed(option)) {
      const name = text.slice(start);
      if (name === "" || isName(name) || definitions.has(name)) continue;
      const parsed = parseExpression(before + " ".repeat(start) + name, file);
      diagnostics.push(...parsed.diagnostics);
      const span = { file, start: before.length + start, end: before.length + text.length };
      // an expression with syntax errors becomes TRUE, to avoid follow-up errors
      const body = parsed.expression ?? { kind: "boolean", value: true, span };
      definitions.set(name, { kind: "operator", local: false, name: { text: name, span }, parameters: [], body, span });
    }
  }
  if (definitions.size === 0) return { loaded, expressions: [], diagnostics };
  const root = { ...loaded.root, units: [...loaded.root.units, ...definitions.values()] };
  const modules = new Map(loaded.modules).set(root.name.text, root);
  return { loaded: { ...loaded, root, modules }, expressions: [...definitions.keys()], diagnostics };
}

/** Returns the entries as one source text, one per line, for code frames. */
export function sourceOf({ entries }: Given): string {
  return entries.map(({ text }) => text).join("\n");
}

/** Returns each entry with whitespace `before` it, so that its offsets match those in `sourceOf`. */
export function placed(given: Given): readonly (GivenEntry & { readonly before: string })[] {
  const blank = sourceOf(given).replaceAll(/[^\n]/g, " ");
  let offset = 0;
  return given.entries.map((entry) => {
    const before = blank.slice(0, offset);
    offset += entry.text.length + 1;
    return { ...entry, before };
  });
}

/** Whether the text is a name or a path of names, `I!Inv`, and not another expression. */
export function isName(text: string): boolean {
  return /^(?:\w+!)*\w*[A-Za-z_]\w*$/.test(text) && !["TRUE", "FALSE", "BOOLEAN", "STRING"].includes(text);
}
