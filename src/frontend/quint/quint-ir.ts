// The types of Quint's IR, accessors for it, and the validation of the compiler's output.
import { parseJson } from "../../core/outside/parse-json.ts";
import { integerWithinLimit, largeInteger } from "../../core/value/input-limits.ts";
import { isJsonObject } from "../../core/trace/from-tlc-json.ts";
import { Rejection, unreadable } from "./catalogue.ts";

/** The parts of Quint's IR that the translation reads. */
export interface QuintOutput {
  readonly modules: readonly QuintModule[];
  /** Inferred types by id; read them through `quint-types.ts`. */
  readonly types?: Readonly<Record<number, { readonly type?: unknown } | undefined>>;
  /** The declaration that each name refers to, by the id of the name. That of a type alias has its `type`. */
  readonly table?: Readonly<Record<number, { readonly id: number; readonly type?: unknown } | undefined>>;
}

export interface QuintModule {
  readonly id: number;
  readonly name: string;
  readonly declarations: readonly (Declaration | Import | { readonly kind: "typedef" })[];
}

export interface Import {
  readonly id: number;
  readonly kind: "import" | "export" | "instance";
  /** The name of the imported module. */
  readonly protoName: string;
  /** The imported name, or "*" for all. */
  readonly defName?: string;
  /** The name after `as`. */
  readonly qualifiedName?: string;
  /** The constants that an instance sets. */
  readonly overrides?: readonly (readonly [constant: Named, value: QuintExpr])[];
}

export interface Named {
  readonly id: number;
  readonly name: string;
}

export type Definition = Named & { readonly kind: "def"; readonly qualifier: string; readonly expr: QuintExpr };

export type Declaration =
  | Definition
  | (Named & { readonly kind: "var" | "const" })
  | (Named & { readonly kind: "assume"; readonly assumption: QuintExpr });

export type Lambda = {
  readonly id: number;
  readonly kind: "lambda";
  readonly params: readonly Named[];
  readonly expr: QuintExpr;
};

export type Application = {
  readonly id: number;
  readonly kind: "app";
  readonly opcode: string;
  readonly args: readonly QuintExpr[];
};

export type QuintExpr =
  | { readonly id: number; readonly kind: "bool"; readonly value: boolean }
  | { readonly id: number; readonly kind: "int"; readonly value: number | bigint }
  | { readonly id: number; readonly kind: "str"; readonly value: string }
  | { readonly id: number; readonly kind: "name"; readonly name: string }
  | { readonly id: number; readonly kind: "let"; readonly opdef: Definition; readonly expr: QuintExpr }
  | Application
  | Lambda;

/** The id of the nodes that the translation makes up, which have no location and no type. */
export const noId = -1;

/** Returns the declarations that have a value or state a fact. */
export function declarationsOf({ declarations }: QuintModule): readonly Declaration[] {
  return declarations.filter((item): item is Declaration => ["def", "var", "const", "assume"].includes(item.kind));
}

/** Returns the imports, instances and exports, in the order of the source. */
export function importsOf({ declarations }: QuintModule): readonly Import[] {
  const isImport = (item: { kind: string }): item is Import => ["import", "export", "instance"].includes(item.kind);
  return declarations.filter(isImport).sort((a, b) => a.id - b.id);
}

export function bodyOf(declaration: Declaration): QuintExpr | null {
  if (declaration.kind === "def") return declaration.expr;
  return declaration.kind === "assume" ? declaration.assumption : null;
}

export function childrenOf(e: QuintExpr): readonly QuintExpr[] {
  if (e.kind === "app") return e.args;
  if (e.kind === "lambda") return [e.expr];
  return e.kind === "let" ? [e.opdef.expr, e.expr] : [];
}

/** Returns a name without the instances and modules before it, and without the id after a bound name. */
export const lastSegment = (name: string): string => name.replace(/^.*::|#\d+$/g, "");

/** Parses the output of `quint compile`. Rejects anything else with E791. */
export function parseOutput(text: string, path: string): QuintOutput {
  const integerOf = (numeral: string): bigint => {
    const value = integerWithinLimit(numeral);
    if (value === null) throw unreadable(path, `it has ${largeInteger}`);
    return value;
  };
  let json: unknown = null;
  let problem = "it is not the output of `quint compile --target json`";
  try {
    json = parseJson(text, integerOf);
  } catch (error) {
    if (error instanceof Rejection) throw error;
    problem = `it is not JSON: ${error instanceof Error ? error.message : error}`;
  }
  if (isOutput(json)) return json;
  throw unreadable(path, problem);
}

const isList = (json: unknown, test: (item: unknown) => boolean): boolean => Array.isArray(json) && json.every(test);
const hasName = (json: unknown): boolean => isJsonObject(json) && typeof json.name === "string";

function isOutput(json: unknown): json is QuintOutput {
  const isModule = (item: unknown): boolean =>
    isJsonObject(item) && hasName(item) && isList(item.declarations, isDeclaration);
  return isJsonObject(json) && isList(json.modules, isModule) && (json.types === undefined || isJsonObject(json.types));
}

function isDeclaration(json: unknown): boolean {
  if (!isJsonObject(json)) return false;
  if (["typedef", "import", "export", "instance"].includes(`${json.kind}`)) return true;
  if (json.kind === "var" || json.kind === "const") return hasName(json);
  if (json.kind === "def") return hasName(json) && isExpression(json.expr);
  return json.kind === "assume" && hasName(json) && isExpression(json.assumption);
}

function isExpression(json: unknown): boolean {
  if (!isJsonObject(json)) return false;
  switch (json.kind) {
    case "bool":
      return typeof json.value === "boolean";
    case "int":
      return typeof json.value === "bigint" || Number.isSafeInteger(json.value);
    case "str":
      return typeof json.value === "string";
    case "name":
      return hasName(json);
    case "app":
      return typeof json.opcode === "string" && isList(json.args, isExpression);
    case "lambda":
      return isList(json.params, hasName) && isExpression(json.expr);
    case "let":
      return (
        isJsonObject(json.opdef) && json.opdef.kind === "def" && isDeclaration(json.opdef) && isExpression(json.expr)
      );
    default:
      return false;
  }
}
