import type { Argument, NamedExpr, Program } from "../../core/ir/ir.ts";
import { evaluatedParts } from "../../core/ir/reachable.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { type FreeSet, listedQuorums } from "./free-sets.ts";

/** The ASSUMEs that speak of a set of any size and of another constant, which may have to change with it:
 *  `N = Cardinality(Node)`. */
export function tyingAssumptions(program: Program, open: readonly FreeSet[]): readonly NamedExpr[] {
  const sized = new Set([...open, ...listedQuorums(program, open)].map((s) => s.definition));
  const isSized = (e: Argument): boolean => e.kind === "apply" && sized.has(e.definition);
  const isOther = (e: Argument): boolean =>
    e.kind === "apply" && !isSized(e) && program.definitions[e.definition].body.kind === "literal";
  const [speaksOfSized, speaksOfOther] = [isSized, isOther].map((test) =>
    reaches(test, (e) => (isSized(e) ? [] : evaluatedParts(e, program))),
  );
  return program.assumptions.filter(({ expr }) => speaksOfSized(program, expr) && speaksOfOther(program, expr));
}
