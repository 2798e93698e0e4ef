import { invariant } from "../../../src/base/invariant.ts";
import type { Definition, Expr, Program } from "../../../src/core/ir/ir.ts";
import { lowerTexts } from "../../frontend/lower/lower-text.ts";

/** Lowers the text of one module, which must have no errors. */
export function programOf(text: string): Program {
  const { lowered, diagnostics } = lowerTexts({ Root: text });
  const errors = diagnostics.filter(({ severity }) => severity === "error").map(({ message }) => message);
  invariant(lowered !== null && errors.length === 0, `the text has no errors: ${errors.join("; ")}`);
  return lowered.program;
}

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
