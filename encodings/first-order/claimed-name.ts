import type { Argument, Definition, Program } from "../../src/core/ir/ir.ts";
import { reachable } from "../../src/core/ir/reachable.ts";

/** The names that the Toolbox, and the translation of its `.launch` files, give to the value of a constant. */
const generatedValue = /^(?:const|toolbox_constant)_\d+$/;
const generatedSymmetry = /^symm_\d+$/;

/**
 * Returns the name by which a claim for other sizes refers to a definition. That is its own, since a user who edits it
 * changes all its uses. A generated one, as in `N <- const_1`, has the name of its CONSTANT if nothing else uses it.
 */
export function claimedName({ definitions, namespace }: Program, { id, name }: Definition): string {
  const path = namespace.constants.get(id);
  if (!generatedValue.test(name) || path?.length !== 1 || namespace.shared.has(name)) return name;
  const isDirectUse = (e: Argument): boolean => e.kind === "apply" && e.definition === id && e.anew !== true;
  const users = definitions.filter(({ body }) => [...reachable(body)].some(isDirectUse));
  return users.every((user) => generatedSymmetry.test(user.name)) ? path[0].name : name;
}
