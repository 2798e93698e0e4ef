import { disjuncts } from "./disjuncts.ts";
import { not, type Term, type TermTable } from "./term-table.ts";

/** Returns the disjuncts of the widest disjunction among the conjuncts of `terms`. */
export function widestDisjunction(table: TermTable, terms: readonly Term[]): readonly Term[] {
  return terms
    .flatMap((t) => disjuncts(table, not(t)).map(not))
    .map((conjunct) => disjuncts(table, conjunct))
    .reduce((widest, cases) => (cases.length > widest.length ? cases : widest), []);
}
