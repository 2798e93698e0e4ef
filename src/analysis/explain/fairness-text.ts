// Writes fairness conditions in the language of the spec.
import { isQuintSpec } from "../../base/path.ts";
import { reference, tupled, variable } from "../../core/ir/build.ts";
import type { Expr, Program } from "../../core/ir/ir.ts";
import { inlineText } from "../../frontend/print/inline-text.ts";

export const isQuint = ({ variables }: Program): boolean => isQuintSpec(variables[0]?.span.file ?? "");

/** Returns `WF_vars(action)`, or Quint's `weakFair(action, (x, y))`. */
export function fairnessText(program: Program, action: string, isStrong: boolean): string {
  const names = program.variables.map(({ name }) => name).join(", ");
  if (isQuint(program))
    return `${isStrong ? "strongFair" : "weakFair"}(${action}, ${program.variables.length === 1 ? names : `(${names})`})`;
  const subscript = inlineText(program, allVariables(program)) ?? `<<${names}>>`;
  return `${isStrong ? "SF" : "WF"}_${subscript}(${action})`;
}

/** Returns the spec's name for the tuple of all variables, such as `vars`, or else the tuple itself. */
export function allVariables({ definitions, variables }: Program): Expr {
  const named = definitions.find(
    ({ body, parameters }) =>
      parameters.length === 0 &&
      body.kind === "tuple" &&
      body.elements.length === variables.length &&
      variables.every(({ id }) => body.elements.some((e) => e.kind === "variable" && e.variable === id)),
  );
  return named === undefined ? tupled(variables.map(variable)) : reference(named);
}
