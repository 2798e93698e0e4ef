import { guardTexts } from "./guard-texts.ts";
import type { Predicate } from "./with-predicates.ts";
import type { Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { problemDifference } from "../../core/ir/problem-difference.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { withTexts } from "../text/with-texts.ts";

/** A problem with what the guards of its actions say, for a proof to speak of, and with what is known of it. */
export interface Guarded {
  readonly problem: Problem;
  readonly predicates: readonly Predicate[];
  readonly lemmas: readonly NamedExpr[];
}

/** The problem of a model with the guards of its actions as predicates; null where none can be said by themselves, and
 *  nothing is known. `lemmas`: texts of what is. */
export async function guardPredicates(
  model: Model,
  posed: Problem,
  lemmas: readonly string[],
): Promise<Guarded | null> {
  const { program, next } = posed;
  const texts = next === null ? [] : guardTexts(program, next, model.sources);
  if (texts.length === 0 && lemmas.length === 0) return null;
  const extended = await withTexts(model, [...texts.map(({ text }) => text), ...lemmas]);
  const { problem } = pose(extended);
  if (problem === null || problemDifference(posed, problem) !== null) return null;
  const applied = (text: string): readonly Expr[] => {
    const definition = extended.lowered?.find(text) ?? null;
    return definition === null
      ? []
      : [{ kind: "apply", definition: definition.id, arguments: [], span: definition.span }];
  };
  return {
    problem,
    predicates: texts.flatMap(({ action, text }) =>
      applied(text).map((expr) => ({ wish: `Can${action}`, expr, text })),
    ),
    lemmas: lemmas.flatMap((text) => applied(text).map((expr) => ({ name: text, expr, span: expr.span }))),
  };
}
