import type { Span } from "../../base/span.ts";
import { children } from "../../core/ir/children.ts";
import type { Argument, Definition, Program } from "../../core/ir/ir.ts";

/** One place in the text of a spec that quotes a string. */
export interface StringUse {
  readonly span: Span;
  readonly definition: Definition;
  /**
   * "test": it is in an operand of a comparison, as in `pc = "a"`. "name": it is the whole body of a definition, as in
   * `A == "a"`. "value": any other use, such as `pc' = "a"`.
   */
  readonly role: "test" | "name" | "value";
}

/**
 * Indexes the string literals of the user's definitions, including those that the configuration leaves unused. Returns
 * a function that lists the uses of a string.
 */
export function stringUses(program: Program): (text: string) => readonly StringUse[] {
  const uses = new Map<string, Map<string, StringUse>>(); // by string, then by location
  const visit = (e: Argument, definition: Definition, role: StringUse["role"]): void => {
    if (e.kind === "literal" && typeof e.value === "string") {
      const use = { span: e.span, definition, role };
      uses.set(e.value, (uses.get(e.value) ?? new Map()).set(`${e.span.start}:${e.span.file}`, use));
    }
    const isConstructor = e.kind === "set" || e.kind === "tuple" || e.kind === "record";
    const roleOfParts = isTest(e) || (isConstructor && role === "test") ? "test" : "value";
    // `r.field` has a string in the IR, but not in the text
    const parts = e.kind === "select" && e.isField ? [e.function] : children(e);
    for (const part of parts) visit(part, definition, roleOfParts);
  };
  for (const definition of program.definitions)
    if (!definition.span.file.startsWith("<")) visit(definition.body, definition, "name");
  return (text) => [...(uses.get(text)?.values() ?? [])];
}

function isTest(e: Argument): boolean {
  if (e.kind !== "builtin" || !["=", "#", "\\in", "\\notin", "\\subseteq"].includes(e.operator)) return false;
  return e.arguments[0].kind !== "prime";
}
