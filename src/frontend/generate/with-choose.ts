import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Definition, Problem } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { formulasOf } from "../config/assemble.ts";
import { generateDiagnostic } from "./catalogue.ts";
import { isGuess } from "./guess-uses.ts";

/** Returns the problem with `Guess(S)` defined as `CHOOSE x \in S : TRUE`, as in TLC. Warns at the first use (W349). */
export function withChoose(problem: Problem): {
  readonly problem: Problem;
  readonly diagnostics: readonly Diagnostic[];
} {
  const { program } = problem;
  if (!program.definitions.some(isGuess)) return { problem, diagnostics: [] };
  const definitions = program.definitions.map((d): Definition => {
    const { body, span } = d;
    if (!isGuess(d) || body.kind !== "choose") return d;
    return { ...d, body: { ...body, body: { kind: "literal", value: true, span } } };
  });
  const use = formulasOf(problem)
    .flatMap((formula) => [...reachable(formula, (e) => evaluatedParts(e, program))])
    .find((e) => e.kind === "apply" && isGuess(program.definitions[e.definition]));
  return {
    problem: { ...problem, program: { ...program, definitions } },
    diagnostics: use === undefined ? [] : [generateDiagnostic("W349", {}, use.span)],
  };
}
