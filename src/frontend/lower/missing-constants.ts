import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Argument } from "../../core/ir/ir.ts";
import { lowerDiagnostic } from "./catalogue.ts";
import type { Lowered } from "./lowered.ts";
import { referredDefinitions } from "./recursion.ts";

/** One E390 for each constant without a value that some of `roots` reaches, in the order of their declarations. */
export function missingConstants(
  lowered: Pick<Lowered, "program" | "unassignedConstants">,
  roots: readonly Argument[],
): readonly Diagnostic[] {
  if (lowered.unassignedConstants.length === 0) return [];
  const reached = reachableDefinitions(lowered.program.definitions, roots);
  return lowered.unassignedConstants
    .filter((constant) => reached.has(constant.definition))
    .map(({ name, arity, span }) => lowerDiagnostic("E390", { name, arity }, span));
}

/** The ids of the definitions that some of `roots` refers to, directly or through others than `opaque`. */
export function reachableDefinitions(
  definitions: Lowered["program"]["definitions"],
  roots: readonly Argument[],
  opaque: number | null = null,
): ReadonlySet<number> {
  const reached = new Set<number>();
  const work = roots.flatMap(referredBy);
  for (let next = work.pop(); next !== undefined; next = work.pop()) {
    if (reached.has(next)) continue;
    reached.add(next);
    const body = definitions[next]?.body;
    if (body !== undefined && next !== opaque) work.push(...referredBy(body));
  }
  return reached;
}

const referred = new WeakMap<Argument, readonly number[]>();

/** `referredDefinitions`, cached: each override of a configuration starts a search of its own. */
function referredBy(e: Argument): readonly number[] {
  const ids = referred.get(e) ?? referredDefinitions(e);
  referred.set(e, ids);
  return ids;
}
