import type { Span } from "../../base/span.ts";
import { children } from "../../core/ir/children.ts";
import type { Argument, Definition, Program } from "../../core/ir/ir.ts";

/** One place in the text of a spec that quotes a string. */
export interface StringUse {
  readonly span: Span;
  readonly definition: Definition;
  /** `test`: in an operand of a comparison that assigns nothing. `name`: the whole body of its definition. */
  readonly role: "test" | "name" | "value";
}

/** The uses of each string in all definitions, including those that the configuration leaves unused. */
export function stringUses(program: Program): (text: string) => readonly StringUse[] {
  const uses = new Map<string, Map<string, StringUse>>();
  const visit = (e: Argument, definition: Definition, role: StringUse["role"]): void => {
    if (e.kind === "literal" && typeof e.value === "string") {
      const use = { span: e.span, definition, role };
      uses.set(e.value, (uses.get(e.value) ?? new Map()).set(`${e.span.start}:${e.span.file}`, use));
    }
    const isConstructor = e.kind === "set" || e.kind === "tuple" || e.kind === "record";
    const inside = isTest(e) || (isConstructor && role === "test") ? "test" : "value";
    for (const part of e.kind === "select" && e.isField ? [e.function] : children(e)) visit(part, definition, inside);
  };
  for (const definition of program.definitions)
    if (!definition.span.file.startsWith("<")) visit(definition.body, definition, "name");
  return (text) => [...(uses.get(text)?.values() ?? [])];
}

function isTest(e: Argument): boolean {
  if (e.kind !== "builtin" || !["=", "#", "\\in", "\\notin", "\\subseteq"].includes(e.operator)) return false;
  return e.arguments[0].kind !== "prime";
}
