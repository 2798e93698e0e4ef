import type { Span } from "../../base/span.ts";
import type { ModuleNode, Name } from "../../frontend/syntax/tree.ts";
import type { ModuleScope } from "../../frontend/lower/module-scope.ts";
import { innermost, type ModuleSymbol, symbolSpan } from "../../frontend/lower/symbol.ts";

/** The entity that a name refers to. */
export type Meaning =
  /** A symbol that a module declares or defines. An `instanced` symbol is unwrapped to the one inside. */
  | { readonly kind: "symbol"; readonly symbol: ModuleSymbol }
  | Local
  /** `node` is null for a built-in module, which has no source text. */
  | { readonly kind: "module"; readonly name: string; readonly node: ModuleNode | null }
  /** An operator that is always in scope, such as `\\in`. */
  | { readonly kind: "language"; readonly name: string }
  /** A record field. All fields with the same name count as one. */
  | { readonly kind: "field"; readonly name: string };

/** A name that an expression, a definition or a proof binds. `target`: the module of an INSTANCE inside a LET. */
export interface Local {
  readonly kind: "local";
  readonly role: "parameter" | "bound" | "definition" | "step";
  readonly name: Name;
  /** The span of the whole definition, or of the name for the other roles. */
  readonly span: Span;
  readonly target: ModuleScope | null;
}

/** A name in a text. */
export interface Occurrence {
  /** The name in the syntax tree. It can differ from the text in PlusCal, which renames and generates names. */
  readonly name: string;
  readonly span: Span;
  readonly meaning: Meaning;
  /** Whether this occurrence is the declaration. */
  readonly declares: boolean;
}

/** Returns a key that two occurrences share exactly if they refer to the same entity, in any file. */
export function identityOf(meaning: Meaning): string {
  switch (meaning.kind) {
    case "symbol": {
      const symbol = innermost(meaning.symbol);
      return symbol.kind === "builtin" ? `builtin ${symbol.name}` : declarationKey(symbol.name);
    }
    case "local":
      return declarationKey(meaning.name);
    case "module":
      return meaning.node === null ? `module ${meaning.name}` : declarationKey(meaning.node.name);
    case "language":
    case "field":
      return `${meaning.kind} ${meaning.name}`;
  }
}

/** Returns the span of the name's declaration, or null if it has no declaration in a source text. */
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

function declarationKey({ text, span }: Name): string {
  return `${span.file}:${span.start} ${text}`;
}
