import { invariant } from "../../../src/base/invariant.ts";
import type { Definition, Expr, Program } from "../../../src/core/ir/ir.ts";
import { lowerTexts } from "../../frontend/lower/lower-text.ts";

/** Parses the text of one module, named Root, and lowers it to IR. It must have no errors. */
export function programOf(text: string): Program {
  const { lowered, diagnostics } = lowerTexts({ Root: text });
  const errors = diagnostics.filter(({ severity }) => severity === "error").map(({ message }) => message);
  invariant(lowered !== null && errors.length === 0, `the text has no errors: ${errors.join("; ")}`);
  return lowered.program;
}

/** Returns the definition with this name, which must exist. */
export function definitionOf(program: Program, name: string): Definition {
  const found = program.definitions.find((definition) => definition.name === name);
  invariant(found !== undefined, `${name} is defined`);
  return found;
}

/** Lowers a module, and returns the program with the body of its definition E. */
export function bodyOfE(text: string): { readonly program: Program; readonly body: Expr } {
  const program = programOf(text);
  return { program, body: definitionOf(program, "E").body };
}
