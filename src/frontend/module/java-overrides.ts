import { directoryOf, inDirectory } from "../../base/path.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { ExprNode, ModuleNode, OperatorDefinition } from "../syntax/tree.ts";
import { moduleDiagnostic } from "./catalogue.ts";
import type { FileHost } from "./loaded.ts";
import { isAlwaysBuiltIn } from "./standard-modules.ts";

/** An operator that TLC would take from Java code. */
interface JavaOverride {
  readonly definition: OperatorDefinition;
  readonly path: string;
}

/** Whether a path names Java source or a compiled class. */
export function isJavaFile(path: string): boolean {
  return /\.(?:java|class)$/.test(path);
}

/**
 * TLC lets Java code replace the definition of an operator; we cannot run that code. This finds the operators
 * overridden by `M.java` or `M.class` beside `M.tla`, or by an annotation in `tlc2/overrides` there, and warns of each
 * (W212). Jars and the rest of TLC's class path are not searched.
 *
 * `placeholders` are those whose TLA+ body must not be evaluated. Any other body is trusted to agree with the Java
 * code.
 */
export function javaOverrides(
  modules: Iterable<ModuleNode>,
  host: FileHost,
): {
  readonly definitions: readonly OperatorDefinition[];
  readonly placeholders: ReadonlySet<OperatorDefinition>;
  readonly diagnostics: readonly Diagnostic[];
} {
  const overrides = [...modules]
    .filter(({ name, span }) => !span.file.startsWith("<") && !isAlwaysBuiltIn(name.text))
    .flatMap((module) => overridesOf(module, host));
  const definitions = overrides.map(({ definition }) => definition);
  const placeholders = new Set(definitions.filter(isPlaceholder));
  const diagnostics = overrides.map(({ definition, path }) => {
    const { text: name, span } = definition.name;
    return moduleDiagnostic("W212", { name, path, placeholder: placeholders.has(definition) }, span);
  });
  return { definitions, placeholders, diagnostics };
}

function overridesOf({ name, span, units }: ModuleNode, host: FileHost): readonly JavaOverride[] {
  const directory = directoryOf(span.file);
  const folder = inDirectory(directory, "tlc2/overrides");
  const siblings = ["java", "class"].map((extension) => inDirectory(directory, `${name.text}.${extension}`));
  const annotated = (host.list?.(folder) ?? []).filter(isJavaFile).map((file) => inDirectory(folder, file));
  const files = [...siblings, ...annotated].flatMap((path) => {
    const text = host.read(path) ?? "";
    // an implementation of the spec may have the module's name too, but does not use TLC's classes
    const isOverride = text.includes("tlc2") && (siblings.includes(path) || hasName(path, text, name.text));
    return isOverride ? [{ path, text }] : [];
  });
  return units.flatMap((definition) => {
    if (definition.kind !== "operator") return [];
    const file = files.find(({ path, text }) => hasName(path, text, definition.name.text));
    return file === undefined ? [] : [{ definition, path: file.path }];
  });
}

/** Returns a text without code, in which `javaOverrides` finds the same overrides as in this Java file; null if it
 *  overrides nothing. `names` returns those of the spec's modules and operators. */
export function overrideStub(path: string, text: string, names: () => readonly string[]): string | null {
  const found = text.includes("tlc2") ? names().filter((name) => hasName(path, text, name)) : [];
  const spelled = found.map((name) => (path.endsWith(".class") ? constantOf(name) : JSON.stringify(name)));
  return found.length === 0 ? null : `// tlc2 overrides: ${spelled.join(" ")}\n`;
}

const constantOf = (name: string): string => String.fromCharCode(1, 0, name.length) + name;

/** Whether Java source has `name` as a static method or a string, or a class has it in its constant pool (tag 1, two
 *  bytes of length, the text). */
function hasName(path: string, text: string, name: string): boolean {
  if (path.endsWith(".class")) return text.includes(constantOf(name));
  const methods = [...text.matchAll(/\bstatic\s[^;=(){}]*?\b(\w+)\s*\(/g)];
  return text.includes(JSON.stringify(name)) || methods.some(([, method]) => method === name);
}

/** Whether the body only stands in for Java code: it ignores a parameter, or computes nothing. */
export function isPlaceholder({ parameters, body }: OperatorDefinition): boolean {
  const names = parameters.map(({ name }) => name.text);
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
