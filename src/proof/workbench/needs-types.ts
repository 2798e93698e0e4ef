import { untypedVariables } from "../../certificate/induction/candidate-states.ts";
import type { Argument, NamedExpr, Program } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { throughNames } from "../../core/ir/through-names.ts";

/** Whether no part of the candidate can assign some variable, so that its states cannot be encoded. A variable without
 *  a type conjunct may still be assigned, as in `x = 0 \/ x \in S`. */
export function needsTypes(program: Program, candidate: NamedExpr): boolean {
  const untyped = untypedVariables(program, candidate);
  if (untyped.length === 0) return false;
  const targets = [...reachable(candidate.expr, (e) => evaluatedParts(e, program))]
    .flatMap(possibleTargets)
    .map((e) => (e.kind === "lambda" ? e : throughNames(program, e)));
  return untyped.some(({ id }) => !targets.some((e) => e.kind === "variable" && e.variable === id));
}

function possibleTargets(e: Argument): readonly Argument[] {
  if (e.kind === "builtin") return ["=", "\\in", "\\subseteq"].includes(e.operator) ? [e.arguments[0]] : [];
  if (e.kind === "let") return e.definitions.map(({ body }) => body);
  return "arguments" in e ? e.arguments : [];
}
