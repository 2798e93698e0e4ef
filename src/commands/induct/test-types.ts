import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { NamedExpr } from "../../core/ir/ir.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import { assemble } from "../../frontend/config/assemble.ts";
import { type Model, overridesOf } from "../../frontend/model/index.ts";
import { givenFor, including } from "../../frontend/model/read-model.ts";
import type { Row } from "../../proofs/inference/sources/templates/scopes.ts";
import { isInfiniteValue } from "../../semantics/evaluator/evaluation-error.ts";
import { createEvaluator, EvaluationError, isUnlistable } from "../../semantics/evaluator/index.ts";
import { runDiagnostic } from "../task/catalogue.ts";

/** Inferred type conjuncts, and a warning for each that was dropped. */
export interface TestedTypes {
  readonly conjuncts: readonly string[];
  readonly warnings: readonly Diagnostic[];
}

/** The number of sampled states in which each type is evaluated. */
const maxStates = 200;

/** Drops the types that cannot be evaluated in a sampled state. That happens to `x \in {-1} \union [id : Nat]`, since TLC
 *  does not compare a number with a record. */
export function testTypes(given: Model, types: readonly string[], sample: () => readonly Row[]): TestedTypes {
  // only a union can mix kinds
  const model = types.some((text) => text.includes("\\union")) ? including(given, [givenFor("--inv", types)]) : null;
  const overrides = { ...overridesOf(given.request), invariants: types };
  const problem = model?.lowered == null ? null : assemble(model.lowered, model.config, overrides).problem;
  if (problem === null) return { conjuncts: types, warnings: [] };
  const evaluator = createEvaluator(problem.program);
  const fails = ({ expr }: NamedExpr, state: Row): boolean => {
    try {
      evaluator.state(expr, state);
      return false;
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      return !isUnlistable(error.diagnostic) && !isInfiniteValue(error.diagnostic);
    }
  };
  const all = sample();
  const states = all.filter((_, i) => i % Math.ceil(all.length / maxStates) === 0);
  const failing = checksOf(problem, "required", "state").filter(
    (type) => types.includes(type.name) && states.some((state) => fails(type, state)),
  );
  return {
    conjuncts: types.filter((text) => !failing.some(({ name }) => name === text)),
    warnings: failing.flatMap(({ name: type, expr }) =>
      [...mentionedVariables(problem.program, expr)].map((id) => {
        const { name, span } = problem.program.variables[id];
        return runDiagnostic("W789", { name, type }, span);
      }),
    ),
  };
}
