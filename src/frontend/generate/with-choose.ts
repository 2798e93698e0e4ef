import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Definition, Problem } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { formulasOf } from "../config/assemble.ts";
import { generateDiagnostic } from "./catalogue.ts";
import { isGuess } from "./with-guesses.ts";

/**
 * Returns the problem with Apalache's `Guess(S)` defined as `CHOOSE x \in S : TRUE`, as in TLC. That explores only one
 * of the possible values, so the first use gets a warning (W349).
 */
export function withChoose(problem: Problem): {
  readonly problem: Problem;
  readonly diagnostics: readonly Diagnostic[];
} {
  const { program } = problem;
  if (!program.definitions.some(isGuess)) return { problem, diagnostics: [] };
  // the built-in module defines Guess as a CHOOSE whose predicate is unsupported, so only that predicate changes
  const definitions = program.definitions.map((definition): Definition => {
    const { body, span } = definition;
    if (!isGuess(definition) || body.kind !== "choose") return definition;
    return { ...definition, body: { ...body, body: { kind: "literal", value: true, span } } };
  });
  const firstUse = formulasOf(problem)
    .flatMap((formula) => [...reachable(formula, (e) => evaluatedParts(e, program))])
    .find((e) => e.kind === "apply" && isGuess(program.definitions[e.definition]));
  return {
    problem: { ...problem, program: { ...program, definitions } },
    diagnostics: firstUse === undefined ? [] : [generateDiagnostic("W349", {}, firstUse.span)],
  };
}
