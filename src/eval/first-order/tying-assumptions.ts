import type { Argument, NamedExpr, Program } from "../../core/ir/ir.ts";
import { evaluatedParts } from "../../core/ir/reachable.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { type FreeSet, listedQuorums } from "./free-sets.ts";

/** Returns the ASSUMEs that relate an open parameter set to another constant, which may have to change with it, as in
 *  `N = Cardinality(Node)`. */
export function tyingAssumptions(program: Program, open: readonly FreeSet[]): readonly NamedExpr[] {
  const sized = new Set([...open, ...listedQuorums(program, open)].map((s) => s.definition));
  const isSized = (e: Argument): boolean => e.kind === "apply" && sized.has(e.definition);
  const isOther = (e: Argument): boolean =>
    e.kind === "apply" && !isSized(e) && program.definitions[e.definition].body.kind === "literal";
  const [mentionsSized, mentionsOther] = [isSized, isOther].map((test) =>
    reaches(test, (e) => (isSized(e) ? [] : evaluatedParts(e, program))),
  );
  return program.assumptions.filter(({ expr }) => mentionsSized(program, expr) && mentionsOther(program, expr));
}
