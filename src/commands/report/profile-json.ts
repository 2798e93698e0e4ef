import { describeExpr, heaviest, type Profile } from "../../analysis/profile/index.ts";
import type { Model } from "../../frontend/model/index.ts";

/** The maximum number of rows in the report. */
const maxRows = 100;

/** Returns the most expensive expressions: by term count if the run built formulas, otherwise by time. `terms` and
 *  `seconds` are an expression's own cost; `allTerms` and `allSeconds` include its subexpressions. */
export function profileJson(
  profile: Profile,
  { sources, algorithms }: Pick<Model, "sources" | "algorithms">,
): readonly unknown[] {
  return heaviest(profile, makesFormulas(profile) ? "terms" : "seconds", maxRows).map((row) => {
    const { file, line, column, text } = describeExpr(row.expr, sources, algorithms);
    return {
      operator: row.operator,
      expression: text,
      file,
      line,
      column,
      calls: row.calls,
      terms: row.own.terms,
      allTerms: row.all.terms,
      seconds: row.own.seconds,
      allSeconds: row.all.seconds,
    };
  });
}

/** Whether the profile comes from the symbolic evaluator. */
export const makesFormulas = (profile: Profile): boolean => profile.evaluation.terms > 0;
