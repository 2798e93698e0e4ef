import type { NamedExpr, VariableId } from "../../../core/ir/ir.ts";
import { mentionedVariables } from "../../../core/ir/mentioned-variables.ts";
import { isUnsupported, type Machine, predicate } from "../../../../encodings/tla/index.ts";
import { FALSE, not, type Term, TRUE } from "../../../solver/term/term-table.ts";
import { tuning } from "../../../runtime/index.ts";
import { Clauses } from "../../../../encodings/finite-domains/clauses.ts";
import type { TransitionSystem } from "../../../../encodings/finite-domains/transition-system.ts";

/** A system whose states satisfy some lemmas. */
export interface Assumed {
  readonly system: TransitionSystem;
  /** The lemmas that a certificate for that system must include. With its finite domains, they are inductive. */
  readonly lemmas: readonly NamedExpr[];
}

/**
 * Restricts the system to the states that satisfy the lemmas, which must be inductive together. It drops those that the
 * finite domains imply, such as a type invariant, and returns the same system if no other can be assumed.
 *
 * A lemma cannot be assumed if it has no bit encoding, or mentions one of the `held` counters, which do not count in
 * the system. The certificate still needs it, since the others may depend on it.
 */
export function assumeLemmas(
  machine: Machine,
  system: TransitionSystem,
  lemmas: readonly NamedExpr[],
  held: ReadonlyMap<VariableId, unknown>,
): Assumed {
  if (lemmas.length === 0) return { system, lemmas };
  const termOf = ({ expr }: NamedExpr): Term | null => {
    if ([...mentionedVariables(machine.program, expr)].some((variable) => held.has(variable))) return null;
    try {
      const { holds, fails } = predicate(machine, expr, system.states.current, null);
      return system.table.and(holds, not(fails));
    } catch (error) {
      if (isUnsupported(error)) return null;
      throw error;
    }
  };
  const { sat, cnf } = new Clauses(system);
  const limits = { conflicts: tuning.prove.inductionConflicts };
  const isImplied = (term: Term | null): boolean =>
    term === TRUE || (term !== null && term !== FALSE && sat.solve([-cnf.literal(term)], limits) === "unsat");
  const needed = lemmas.map((lemma) => ({ lemma, term: termOf(lemma) })).filter(({ term }) => !isImplied(term));
  const terms = needed.flatMap(({ term }) => term ?? []);
  if (terms.length === 0) return { system, lemmas: [] };
  return { system: { ...system, wellFormed: [...system.wellFormed, ...terms] }, lemmas: needed.map((n) => n.lemma) };
}
