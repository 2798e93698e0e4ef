// A heuristic for actions that begin with many choices, as Quint's `nondet` encourages. It affects only the size of the
// formula.
import type { Binding, Expr, LocalId, Program } from "../../../src/core/ir/ir.ts";
import { throughNames } from "../../../src/core/ir/through-names.ts";

/** An action is not encoded once for each combination of its choices if there are more than this. */
const maxCombinations = 10_000;

/** Returns the variables of directly nested `\E` that must stay symbolic, or undefined if their combinations are few.
 *  Only set literals count. The first variable is left out, since it usually selects the process. */
export function wideChoices(program: Program, e: Expr): ReadonlySet<LocalId> | undefined {
  const sizeOf = ({ set }: Binding): number => {
    const written = throughNames(program, set);
    return written.kind === "set" ? written.elements.length : 1;
  };
  const bindings = nestedBindings(e).filter((binding) => sizeOf(binding) > 1);
  const combinations = bindings.reduce((product, binding) => product * sizeOf(binding), 1);
  return combinations > maxCombinations ? new Set(bindings.slice(1).map(({ variable }) => variable.id)) : undefined;
}

function nestedBindings(e: Expr): readonly Binding[] {
  if (e.kind === "let") return nestedBindings(e.body);
  return e.kind === "exists" ? [...e.bindings, ...nestedBindings(e.body)] : [];
}
