import { invariant } from "../../base/invariant.ts";
import { tuning } from "../../runtime/index.ts";
import { FALSE, type Term, TRUE } from "../../solver/term/term-table.ts";
import { BitSolver } from "./bit-solver.ts";
import { Circuit, type Valuation } from "./circuit.ts";
import { Copier } from "./copier.ts";
import { conjunctsOf, sliceOf, unitsOf } from "./slice.ts";
import { type Decision, type Solving, valuationOf } from "./solving.ts";

/** Returns a valuation that satisfies the terms. It extends `preferred` if it can, and otherwise changes only inputs that
 *  are connected with a term that is false there. */
export function* satisfy(circuit: Circuit, terms: readonly Term[], preferred: Valuation): Solving<Decision> {
  const all = conjunctsOf(circuit, terms);
  if (all.includes(FALSE)) return "unsat";
  const current = circuit.under(preferred);
  const violated = all.filter((term) => !current.truth(term));
  if (violated.length === 0) return preferred;
  const { conjuncts, inputs } = sliceOf(circuit, all, { guards: violated, integers: [] });
  const keptCount = [...inputs].filter((input) => preferred.has(input)).length;
  const canKeep = keptCount > 0 && keptCount < inputs.size;
  const keeping = canKeep ? yield* decide(circuit, conjuncts, preferred) : "unsat";
  const found = typeof keeping === "string" ? yield* decide(circuit, conjuncts, new Map()) : keeping;
  if (typeof found === "string") return found;
  const values = new Map([...preferred, ...found]);
  const model = circuit.under(values);
  invariant(
    all.every((term) => model.truth(term)),
    "a valuation of a path satisfies its constraints",
  );
  return values;
}

/** Decides the terms, in which the `fixed` inputs have their values. An input without an entry in the result may have
 *  any value. */
export function* decide(
  from: Circuit,
  terms: readonly Term[],
  fixed: Valuation,
  workSeconds?: number,
): Solving<Decision> {
  const circuit = new Circuit();
  const copier = new Copier(from, circuit, { input: (input) => fixed.get(input) });
  const conjuncts = conjunctsOf(
    circuit,
    terms.map((term) => copier.term(term)),
  );
  if (conjuncts.includes(FALSE)) return "unsat";
  if (conjuncts.length === 0) return fixed;
  // an observed integer is substituted, so that an unbounded one rarely needs Z3
  const units = unitsOf(circuit, conjuncts);
  const found = yield* units.size > 0
    ? decide(circuit, conjuncts, units, workSeconds)
    : search(circuit, conjuncts, workSeconds);
  return typeof found === "string" ? found : new Map([...fixed, ...found]);
}

function* search(circuit: Circuit, conjuncts: readonly Term[], workSeconds: number | undefined): Solving<Decision> {
  for (const precision of ["exact", "skeleton"] as const) {
    const answer = new BitSolver(circuit.m.terms, conjuncts, precision).check(TRUE, tuning.paths.conflicts.first);
    if (answer !== "unknown") return answer === "unsat" ? answer : valuationOf(circuit, conjuncts, answer);
  }
  return yield { circuit, conjuncts, workSeconds };
}
