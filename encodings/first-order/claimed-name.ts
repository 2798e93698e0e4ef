import type { DefId, Definition, Expr, Program } from "../../src/core/ir/ir.ts";
import { reachable } from "../../src/core/ir/reachable.ts";

/** The names that the Toolbox, and the translation of its `.launch` files, give to the value of a constant. */
const generatedValue = /^(?:const|toolbox_constant)_\d+$/;
const generatedSymmetry = /^symm_\d+$/;

/**
 * Returns the name by which a claim for other sizes refers to a definition. That is its own, since a user who edits it
 * changes all its uses. A generated one, as in `N <- const_1`, has the name of its CONSTANT if nothing else uses it.
 */
export function claimedName(program: Program, { id, name }: Definition): string {
  const { definitions, namespace } = program;
  const path = namespace.constants.get(id);
  if (!generatedValue.test(name) || path?.length !== 1 || namespace.shared.has(name)) return name;
  const formulas = [...definitions.map(({ body }) => body), ...program.assumptions.map(({ expr }) => expr)];
  const usesOf = (used: DefId, among: readonly Expr[]) =>
    among.flatMap((formula) => [...reachable(formula)].filter((e) => e.kind === "apply" && e.definition === used));
  // only the SYMMETRY entry may refer to `symm_2 == Permutations(const_1)`, and no claim depends on that entry
  const symmetries = definitions.filter((d) => generatedSymmetry.test(d.name) && usesOf(d.id, formulas).length === 0);
  const others = formulas.filter((formula) => !symmetries.some(({ body }) => body === formula));
  return usesOf(id, others).every((e) => e.kind === "apply" && e.anew === true) ? path[0].name : name;
}
