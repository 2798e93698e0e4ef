// Describes the library's TypeScript types as facts (see `facts.ts`), with the compiler's API. The subject of a fact is
// a path from an export: `T.f` is a field, `T[k]` the variant of kind k, `T<0>` a type argument, `f(0)` a parameter
// and `f()` a result.
import { join } from "node:path";
import { API, type Checker, type Signature, SignatureKind, SymbolFlags, type Type } from "typescript/sync";
import type { Build, Fact } from "./facts.ts";

/** Fields that hold the checker's own representations. They must exist; their contents may change. */
const opaque = /\.(lowered|problem|config|algorithms|elsewhere|decided|keptResults\.memory)$|^compare\(2\)$/;

/** Fields that many types share; their contents are recorded once. */
const repeated = /(?<!RunOptions)\.(onProgress|onNote|poll)$|(?<!^CheckOptions)\.onProfile$|(?<!^Diagnostic)\.span$/;

/** Types that callers construct: these must not gain a required field. */
const inputs = /^(\w+Options|ModelRequest|FileHost)$/;

/** Levels of fields recorded below an export. */
const maxDepth = 3;

/** The structure of the library's exports, as the compiler sees it. Only exported names appear, so files and inner
 *  types can be renamed. */
export function typeFacts({ root }: Build): readonly Fact[] {
  const api = new API({ cwd: root });
  try {
    const [{ program, checker }] = api
      .createSnapshot({ openProjects: [join(root, "tsconfig.types.json")] })
      .getProjects();
    const exported = ["index", "browser"].flatMap((entry) => {
      const file = present(program.getSourceFile(join(root, `src/${entry}.ts`)));
      const module = present(checker.getSymbolAtLocation(file));
      return checker.getExportsOfModule(module).map((alias) => {
        const symbol = alias.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(alias) : alias;
        const isType = (symbol.flags & SymbolFlags.Type) !== 0;
        const type = isType ? checker.getDeclaredTypeOfSymbol(symbol) : present(checker.getTypeOfSymbol(symbol));
        return { name: entry === "index" ? alias.name : `browser:${alias.name}`, type };
      });
    });
    const named = exported.filter(({ name }) => released.test(name) || recursive.test(name));
    // reversed, so that the first of several names for one type wins
    const names = new Map(named.toReversed().map(({ name, type }) => [type.id, name]));
    return exported
      .filter(({ name }) => name !== "version" && name !== "browser:version")
      .flatMap(({ name, type }) => describe({ checker, names }, name, type, 0));
  } finally {
    api.close();
  }
}

interface ExportedTypes {
  readonly checker: Checker;
  /** Exported types, by id. */
  readonly names: ReadonlyMap<number, string>;
}

/** Returns the facts of a type: the kinds of its union members, and then its exported name or its structure. */
function describe(scope: ExportedTypes, path: string, type: Type, depth: number): readonly Fact[] {
  const { checker, names } = scope;
  const members = type.isUnionType() ? present(type.getTypes()) : [type];
  const kinds: Fact = [path, [...new Set(members.map((member) => kindOf(checker, member)))].sort().join(" | ")];
  const name = names.get(present(checker.getNonNullableType(type)).id) ?? names.get(type.id);
  if (name !== undefined && name !== path) return [kinds, [path, name]];
  if (opaque.test(path) || repeated.test(path)) return [kinds];
  return [kinds, ...members.flatMap((member) => describeMember(scope, path, member, depth))];
}

/** Exports that are referred to by name. The list is fixed, so that exporting one more type changes no fact. */
const released =
  /^(Answer|Checked|Compared|Covered|Evaluated|Followed|Parsed|Replayed|Written|Report|OutFile|Diagnostic|Verdict|Model|ModelRequest|FileHost|Suite|Tested|Trace|TraceState|Value|Following|(browser:)?(Check|Compare|Configure|Dfs|Explain|Explore|Export|Induct|Prove|Replay|Run|Simulate|Tests?|Text|Trace|Translate)Options)$/;

/** Exports that contain themselves without a field in between, so that no `maxDepth` ends their description. */
const recursive = /^(PlainValue|LogValue|Observed)$/;

function kindOf(checker: Checker, type: Type): string {
  if (type.isLiteralType()) return typeof type.value;
  return type.isIntrinsicType() ? checker.typeToString(type) : "object";
}

/** Returns the facts of one member of a union. */
function describeMember(scope: ExportedTypes, path: string, type: Type, depth: number): readonly Fact[] {
  const { checker, names } = scope;
  if (type.isStringLiteralType()) return [[path, `= ${type.value}`]];
  const name = names.get(type.id);
  if (name !== undefined && name !== path) return [[path, name]];
  const parts = type.isIntersectionType() ? present(type.getTypes()) : [type];
  if (!parts.every((part) => part.isObjectType()) || depth === maxDepth) return [];
  const container = checker.isArrayLikeType(type) ? "Array" : (type.getSymbol()?.name ?? "");
  if (/^(Readonly)?(Array|Map|Set|Date|Promise|AbortSignal|(Async)?Iterable|SharedArrayBuffer)$/.test(container)) {
    const items = type.isTypeReference() ? checker.getTypeArguments(type) : [];
    const known = items.filter((item) => !/Buffer/.test(checker.typeToString(item)));
    return [[path, container], ...known.flatMap((item, i) => describe(scope, `${path}<${i}>`, item, depth))];
  }
  const [signature] = checker.getSignaturesOfType(type, SignatureKind.Call);
  if (signature !== undefined) return describeFunction(scope, path, signature, depth);
  return describeFields(scope, path, type, depth);
}

function describeFunction(scope: ExportedTypes, path: string, signature: Signature, depth: number): readonly Fact[] {
  const { checker } = scope;
  const parameters = signature.getParameters().map((_, i) => present(checker.getParameterType(signature, i)));
  const required = parameters.filter((type) => !checker.isTypeAssignableTo(checker.getUndefinedType(), type));
  return [
    [path, `requires ${required.length} arguments`],
    ...parameters.flatMap((type, i) => describe(scope, `${path}(${i})`, type, depth + 1)),
    ...describe(scope, `${path}()`, present(checker.getReturnTypeOfSignature(signature)), depth + 1),
  ];
}

function describeFields(scope: ExportedTypes, path: string, type: Type, depth: number): readonly Fact[] {
  const { checker } = scope;
  const fields = checker.getPropertiesOfType(type).filter((field) => !field.name.startsWith("__"));
  const types = checker.getTypeOfSymbol(fields).map(present);
  const tag = types.find((_, i) => fields[i].name === "kind");
  const variant = tag?.isStringLiteralType() ? `${path}[${tag.value}]` : path;
  const required = fields.filter(({ flags }) => !(flags & SymbolFlags.Optional)).map((field) => field.name);
  return [
    ...(inputs.test(path) ? [[path, `requires {${required.sort()}}`] as const] : []),
    ...fields.flatMap((field, i) => describe(scope, `${variant}.${field.name}`, types[i], depth + 1)),
  ];
}

function present<T>(value: T | undefined): T {
  if (value === undefined) throw new Error("the compiler did not resolve a part of the library");
  return value;
}
