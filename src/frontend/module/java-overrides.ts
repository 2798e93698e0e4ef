import { directoryOf, fileName, inDirectory } from "../../base/path.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { ExprNode, FunctionDefinition, ModuleNode, OperatorDefinition } from "../syntax/tree.ts";
import { moduleDiagnostic } from "./catalogue.ts";
import { libraryModules } from "./library/index.ts";
import type { FileHost } from "./loaded.ts";
import { isAlwaysBuiltIn } from "./standard-modules.ts";

export type Overridable = OperatorDefinition | FunctionDefinition;

/** An operator that TLC would take from Java code. */
interface JavaOverride {
  readonly definition: Overridable;
  readonly path: string;
  /** The class is on the class path of the TLC that this run replaces. */
  readonly isLoaded: boolean;
}

/** The folder in which a host has the classes that TLC would load. */
const loadedFolder = "<class path>";

/** Returns the name under which a host must have such a class. */
export const loadedClassFile = (path: string): string => inDirectory(loadedFolder, encodeURIComponent(path));

/** Whether a path names Java source or a compiled class. */
export function isJavaFile(path: string): boolean {
  return /\.(?:java|class)$/.test(path);
}

/**
 * TLC lets Java code replace the definition of an operator; we cannot run that code. This finds the operators
 * overridden by `M.java` or `M.class` beside `M.tla`, or by an annotation in `tlc2/overrides` there, or by a `loadedClassFile`,
 * and warns of each (W212).
 *
 * `placeholders` are those whose TLA+ body must not be evaluated: it is a placeholder, or TLC would run a loaded class
 * instead. Any other body is trusted to agree with the Java code.
 */
export function javaOverrides(
  modules: Iterable<ModuleNode>,
  host: FileHost,
): {
  readonly definitions: readonly Overridable[];
  readonly placeholders: ReadonlySet<Overridable>;
  readonly diagnostics: readonly Diagnostic[];
} {
  const loaded = (host.list?.(loadedFolder) ?? []).map((file) => ({
    path: decodeURIComponent(file),
    text: host.read(inDirectory(loadedFolder, file)) ?? "",
    isLoaded: true,
  }));
  const overrides = [...modules]
    .filter(({ name, span }) => !span.file.startsWith("<") && !isAlwaysBuiltIn(name.text))
    .flatMap((module) => overridesOf(module, host, loaded));
  const definitions = overrides.map(({ definition }) => definition);
  const placeholders = new Set(
    overrides.flatMap(({ definition, isLoaded }) => (isLoaded || isPlaceholder(definition) ? [definition] : [])),
  );
  const diagnostics = overrides.map(({ definition, path, isLoaded }) => {
    const { text: name, span } = definition.name;
    return moduleDiagnostic("W212", { name, path, isLoaded, placeholder: placeholders.has(definition) }, span);
  });
  return { definitions, placeholders, diagnostics };
}

interface JavaFile extends Omit<JavaOverride, "definition"> {
  readonly text: string;
}

function overridesOf(
  { name, span, units }: ModuleNode,
  host: FileHost,
  loaded: readonly JavaFile[],
): readonly JavaOverride[] {
  const directory = directoryOf(span.file);
  const folder = inDirectory(directory, "tlc2/overrides");
  const siblings = ["java", "class"].map((extension) => inDirectory(directory, `${name.text}.${extension}`));
  const annotated = (host.list?.(folder) ?? []).filter(isJavaFile).map((file) => inDirectory(folder, file));
  const beside = [...siblings, ...annotated].flatMap((path) => {
    const text = host.read(path) ?? "";
    // an implementation of the spec may have the module's name too, but does not use TLC's classes
    const isOverride = text.includes("tlc2") && (siblings.includes(path) || hasName(path, text, name.text));
    return isOverride ? [{ path, text, isLoaded: false }] : [];
  });
  const isOfModule = ({ path, text }: JavaFile): boolean =>
    text.includes("tlc2") && (fileName(path) === `${name.text}.class` || hasName(path, text, name.text));
  const files = [...loaded.filter(isOfModule), ...beside];
  return units.flatMap((definition) => {
    if (definition.kind !== "operator" && definition.kind !== "function") return [];
    const operator = definition.name.text;
    const file = files.find((one) => hasName(one.path, one.text, operator) && !isBuiltIn(one, name.text, operator));
    return file === undefined ? [] : [{ definition, path: file.path, isLoaded: file.isLoaded }];
  });
}

/** Whether a loaded class is that of the CommunityModules, for an operator that Talus implements itself. */
function isBuiltIn({ path, isLoaded }: JavaFile, module: string, operator: string): boolean {
  const isOfLibrary = isLoaded && /tlc2[\\/](overrides|module)[\\/]/.test(path);
  return isOfLibrary && (libraryModules.get(module)?.split(/\W+/).includes(operator) ?? false);
}

/** Returns a text without code, in which `javaOverrides` finds the same overrides as in this Java file; null if it
 *  overrides nothing. `names` returns those of the spec's modules and operators. */
export function overrideStub(path: string, text: string, names: () => readonly string[]): string | null {
  const found = text.includes("tlc2") ? names().filter((name) => hasName(path, text, name)) : [];
  const spelled = found.map((name) => (path.endsWith(".class") ? constantOf(name) : JSON.stringify(name)));
  return found.length === 0 ? null : `// tlc2 overrides: ${spelled.join(" ")}\n`;
}

const constantOf = (name: string): string => String.fromCharCode(1, 0, name.length) + name;

/** The spellings of one operator, and the name of the method that TLC takes for it. */
const synonyms: readonly (readonly string[])[] = String.raw`+ Plus, - Minus, * Times, < LT, > GT, .. DotDot, -. Neg,
  \div Divide, % Mod, ^ Expt, \leq <= =< LE, \geq >= GEQ, \o \circ Concat, \oplus (+) BagCup, \ominus (-) BagDiff,
  \sqsubseteq SqSubseteq, :> MakeFcn, @@ CombineFcn, \odot (.), \oslash (/), \otimes (\X)`
  .split(",")
  .map((group) => group.trim().split(" "));

/** Whether Java code names an operator or a module. */
function hasName(path: string, text: string, name: string): boolean {
  const spellings = /^\w+$/.test(name) ? undefined : synonyms.find((group) => group.includes(name));
  return (spellings ?? [name]).some((spelling) => hasSpelling(path, text, spelling));
}

/** Whether Java source has `name` as a static method or a string, or a class has it in its constant pool (tag 1, two
 *  bytes of length, the text). */
function hasSpelling(path: string, text: string, name: string): boolean {
  if (path.endsWith(".class")) return text.includes(constantOf(name));
  const methods = [...text.matchAll(/\bstatic\s[^;=(){}]*?\b(\w+)\s*\(/g)];
  return text.includes(JSON.stringify(name)) || methods.some(([, method]) => method === name);
}

/** Whether the body only stands in for Java code: it ignores a parameter, or computes nothing. */
export function isPlaceholder(definition: Overridable): boolean {
  const { body } = definition;
  const names = definition.kind === "operator" ? definition.parameters.map(({ name }) => name.text) : [];
  return names.some((name) => !mentions(body, name)) || isTrivial(body, names);
}

/** Whether `e` is a literal, a bare parameter, `CHOOSE x \in S : TRUE` or `Assert(FALSE, ...)`. */
function isTrivial(e: ExprNode, parameters: readonly string[]): boolean {
  if (e.kind === "set" || e.kind === "tuple") return e.elements.every((element) => isTrivial(element, []));
  if (e.kind === "record") return e.fields.every(({ value }) => isTrivial(value, []));
  if (e.kind === "operator-application") return e.operator.text === "-." && isTrivial(e.arguments[0], []);
  if (e.kind === "choose") return e.body.kind === "boolean";
  if (e.kind !== "name") return e.kind === "boolean" || e.kind === "number" || e.kind === "string";
  const [{ name, arguments: args }] = e.path;
  return args.length === 0 ? parameters.includes(name.text) : name.text === "Assert" && args[0].kind === "boolean";
}

/** Whether any name in the syntax tree has this text. Scopes are ignored. */
function mentions(node: unknown, name: string): boolean {
  if (typeof node !== "object" || node === null) return false;
  return ("text" in node && node.text === name) || Object.values(node).some((part) => mentions(part, name));
}
