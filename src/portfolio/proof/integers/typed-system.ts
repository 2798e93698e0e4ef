import { expressionKey } from "../../../core/ir/expression-key.ts";
import { holdsIn } from "../../../eval/unrolling/holds-in.ts";
import { noSpan as span } from "../../../base/span.ts";
import { assumedBy, candidateStates } from "../../../certificate/induction/candidate-states.ts";
import type { Expr } from "../../../core/ir/ir.ts";
import { type Candidate, CandidateQueries } from "../../../engines/houdini/candidate-queries.ts";
import { isUnsupported, type Machine } from "../../../eval/symbolic/index.ts";
import { type Budget, tuning } from "../../../runtime/index.ts";
import type { Solver } from "../../../solver/index.ts";
import { FALSE, TRUE } from "../../../solver/term/term-table.ts";
import { type Cells, cellsOf } from "../../../transforms/integers/cells.ts";
import { integerHornClauses } from "../../../transforms/integers/horn-clauses.ts";
import { type IntegerSystem, integerSystem } from "../../../transforms/integers/integer-system.ts";
import type { StateType } from "../../../frontend/types/state-type.ts";
import { typeInvariant } from "../../../transforms/integers/type-invariant.ts";
import type { ProofModule } from "./proof-module.ts";

/** The transition system of a spec under a type invariant. Unbounded sets and sequences are truncated in its current
 *  state, so its answers only guide the search. */
export interface TypedSystem {
  /** The conjuncts of the type invariant. */
  readonly conjuncts: readonly Expr[];
  readonly queries: CandidateQueries;
  /** Returns the candidates for those of the expressions that the symbolic evaluator supports. */
  readonly candidates: (exprs: readonly Expr[]) => readonly Candidate[];
  readonly hornClauses: (lemmas: readonly Candidate[]) => Cells & { readonly clauses: readonly string[] };
}

/** Throws `Unsupported`. Nothing is asserted, so that all systems can share one machine and its solver. */
export function typedSystem(
  module: ProofModule,
  types: readonly StateType[],
  machine: Machine,
  solver: Solver,
  budget: Budget,
): TypedSystem {
  const { glossary } = module;
  const conjuncts = typeInvariant(types, glossary);
  const { system, type } = systemWithin(module, conjuncts, machine);
  const known = new Map<string, readonly Candidate[]>();
  const ifSupported = (expr: Expr): readonly Candidate[] => {
    const key = expressionKey(expr);
    try {
      if (!known.has(key)) known.set(key, [candidateOf(system, expr)]);
    } catch (error) {
      if (!isUnsupported(error)) throw error;
      known.set(key, []);
    }
    return known.get(key) ?? [];
  };
  return {
    conjuncts,
    queries: new CandidateQueries(system, type, solver, budget),
    candidates: (exprs) => exprs.flatMap(ifSupported),
    hornClauses(lemmas) {
      const { cells, omitted } = cellsOf(types, glossary);
      const assumption = machine.m.terms.all(lemmas.map((c) => c.current));
      return { cells, omitted, clauses: integerHornClauses(system, cells, assumption) };
    },
  };
}

/** Returns the system whose current states are those that satisfy the conjuncts, and their conjunction as a candidate.
 *  `isTruncated`: they leave a set or sequence unbounded. Throws `Unsupported`. */
export function systemWithin(
  { problem, constantInit }: ProofModule,
  conjuncts: readonly Expr[],
  machine: Machine,
): { readonly system: IntegerSystem; readonly type: Candidate; readonly isTruncated: boolean } {
  const candidate = { name: "the type invariant", expr: { kind: "and", items: conjuncts, span }, span } as const;
  const assumed = assumedBy({ candidate, constantInit: constantInit ?? undefined });
  const { step, holds } = candidateStates(machine, assumed, tuning.integerProofs.searchSize);
  const isTruncated = machine.cuts.length > 0;
  const system = integerSystem(machine, problem, step, holds);
  return { system, type: candidateOf(system, candidate.expr), isTruncated };
}

function candidateOf(system: IntegerSystem, expr: Expr): Candidate {
  const [initial, current, next] = [system.initial, system.current, system.next].map(({ state, when }) =>
    when === FALSE ? TRUE : holdsIn(system.machine, expr, state),
  );
  return { expr, initial, current, next };
}
