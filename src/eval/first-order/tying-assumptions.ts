import type { Argument, NamedExpr, Program } from "../../core/ir/ir.ts";
import { evaluatedParts } from "../../core/ir/reachable.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { type FreeSet, listedQuorums } from "./free-sets.ts";

/** Returns the ASSUMEs that relate an open parameter set to another constant, which may have to change with it, as in
 *  `N = Cardinality(Node)`. */
export function tyingAssumptions(program: Program, open: readonly FreeSet[]): readonly NamedExpr[] {
  const parameterSets = new Set([...open, ...listedQuorums(program, open)].map((s) => s.definition));
  const isParameterSet = (e: Argument): boolean => e.kind === "apply" && parameterSets.has(e.definition);
  const isOtherConstant = (e: Argument): boolean =>
    e.kind === "apply" && !isParameterSet(e) && program.definitions[e.definition].body.kind === "literal";
  const partsToSearch = (e: Argument): readonly Argument[] => (isParameterSet(e) ? [] : evaluatedParts(e, program));
  const mentionsParameterSet = reaches(isParameterSet, partsToSearch);
  const mentionsOtherConstant = reaches(isOtherConstant, partsToSearch);
  return program.assumptions.filter(
    ({ expr }) => mentionsParameterSet(program, expr) && mentionsOtherConstant(program, expr),
  );
}
