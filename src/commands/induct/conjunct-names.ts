import type { Program } from "../../core/ir/ir.ts";
import { asOperand } from "../../semantics/problem/as-operand.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";

/** Returns the names that `induct` gives to the conjuncts of a definition; null if none has this name. For
 *  `TypeOK == HeldOK /\ free \in Int`, these are HeldOK and TypeOK.2. */
export function conjunctNames(program: Program, name: string): readonly string[] | null {
  const definition = program.definitions.find(
    (one) => one.parameters.length === 0 && (one.name === name || asOperand(one.name) === name),
  );
  return definition === undefined
    ? null
    : splitConjuncts(program, { ...definition, expr: definition.body }).map((conjunct) => conjunct.name);
}
