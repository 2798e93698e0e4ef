import type { Solver } from "../../solver/index.ts";
import type { Term } from "../../solver/term/term-table.ts";

/** Pairs a solver with a second one, which `create` makes on demand. That one gets the same assertions and none of the
 *  queries, so its models depend only on its caller's. Disposing of `solver` ends both. */
export function withWitness(
  first: Solver,
  create: () => Promise<Solver>,
): { readonly solver: Solver; readonly witness: () => Promise<Solver> } {
  const unsent: Term[] = [];
  let second: Solver | undefined;
  const solver: Solver = {
    get name() {
      return first.name;
    },
    assert(t) {
      unsent.push(t);
      first.assert(t);
    },
    check: (assumptions, limits) => first.check(assumptions, limits),
    statistics: () => first.statistics(),
    dispose() {
      first.dispose();
      second?.dispose();
    },
  };
  const witness = async (): Promise<Solver> => {
    second ??= await create();
    for (const t of unsent.splice(0)) second.assert(t);
    return second;
  };
  return { solver, witness };
}
