import type { Span } from "../../base/span.ts";
import type { ModuleNode, Name } from "../../frontend/syntax/tree.ts";
import type { ModuleScope } from "../../frontend/lower/module-scope.ts";
import { innermost, type ModuleSymbol, symbolSpan } from "../../frontend/lower/symbol.ts";

/** What a name stands for. */
export type Meaning =
  /** Something that a module declares or defines; never an `instanced` symbol, but the one inside. */
  | { readonly kind: "symbol"; readonly symbol: ModuleSymbol }
  | Local
  /** `node` is null for a module of which Talus itself is the text. */
  | { readonly kind: "module"; readonly name: string; readonly node: ModuleNode | null }
  /** An operator that is always in scope, such as `\\in`. */
  | { readonly kind: "language"; readonly name: string }
  /** A field of records: all of one name count as one. */
  | { readonly kind: "field"; readonly name: string };

/** A name that an expression, a definition or a proof binds. `target`: the module of an INSTANCE inside a LET. */
export interface Local {
  readonly kind: "local";
  readonly role: "parameter" | "bound" | "definition" | "step";
  readonly name: Name;
  /** Where the definition stands as a whole; the name for others. */
  readonly span: Span;
  readonly target: ModuleScope | null;
}

/** A name in a text. */
export interface Occurrence {
  /** As the tree has it; the text can differ in PlusCal, where names may be changed or made up. */
  readonly name: string;
  readonly span: Span;
  readonly meaning: Meaning;
  /** Whether the name gets its meaning here. */
  readonly declares: boolean;
}

/** The same text for occurrences of one thing, wherever they are, and for nothing else. */
export function identityOf(meaning: Meaning): string {
  switch (meaning.kind) {
    case "symbol": {
      const symbol = innermost(meaning.symbol);
      return symbol.kind === "builtin" ? `builtin ${symbol.name}` : placeOf(symbol.name);
    }
    case "local":
      return placeOf(meaning.name);
    case "module":
      return meaning.node === null ? `module ${meaning.name}` : placeOf(meaning.node.name);
    case "language":
    case "field":
      return `${meaning.kind} ${meaning.name}`;
  }
}

/** Where the name is declared; null for what no text declares. */
export function declarationOf(meaning: Meaning): Span | null {
  switch (meaning.kind) {
    case "symbol":
      return symbolSpan(meaning.symbol);
    case "local":
      return meaning.name.span;
    case "module":
      return meaning.node?.name.span ?? null;
    case "language":
    case "field":
      return null;
  }
}

function placeOf({ text, span }: Name): string {
  return `${span.file}:${span.start} ${text}`;
}
