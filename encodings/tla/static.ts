import type { Expr, Program, VariableId } from "../../src/core/ir/ir.ts";
import { reaches } from "../../src/core/ir/reaches.ts";

/** Does evaluating `e` reach a recursive operator through its text and the definitions that it names? */
export const reachesRecursion = reaches((e, program) =>
  e.kind === "apply"
    ? program.definitions[e.definition].recursive
    : e.kind === "let" && e.definitions.some((d) => d.recursive),
);

/** Does evaluating `e` ask for more than the state, by TLCGet? Then its value is not the same forever. */
export const readsRegisters = reaches((e) => e.kind === "builtin" && e.operator === "TLCGet");

/** Does evaluating `e` reach ENABLED? A parameter may be primed there, so its current value is not enough. */
export const reachesEnabled = reaches((e) => e.kind === "enabled");

/** Does `e` mention variables, itself or through the definitions that it names? */
export const mentionsVariable = reaches((e) => e.kind === "variable" || e.kind === "replaced");

/** Where ENABLED keeps the next value of a variable of an instance: after those of the state. */
export function unknownPlace(program: Program, { unknown }: Extract<Expr, { kind: "replaced" }>): VariableId {
  return (program.variables.length + unknown) as VariableId; // the brand's constructor
}
