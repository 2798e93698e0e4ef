import { noSpan as span } from "../../../base/span.ts";
import { assumedBy, candidateStates } from "../../../certificate/induction/candidate-states.ts";
import type { Expr } from "../../../core/ir/ir.ts";
import { type Candidate, CandidateQueries } from "../../../engines/houdini/candidate-queries.ts";
import { isUnsupported, type Machine, withState } from "../../../eval/symbolic/index.ts";
import { type Extension, extensionOf } from "../../../eval/unrolling/extension.ts";
import { tuning } from "../../../runtime/index.ts";
import type { Solver } from "../../../solver/index.ts";
import { FALSE, TRUE } from "../../../solver/term/term-table.ts";
import { type Cells, cellsOf } from "../../../transforms/integers/cells.ts";
import { integerHornClauses } from "../../../transforms/integers/horn-clauses.ts";
import { type IntegerSystem, integerSystem } from "../../../transforms/integers/integer-system.ts";
import type { StateType } from "../../../transforms/integers/state-type.ts";
import { typeInvariant } from "../../../transforms/integers/type-text.ts";
import type { ProofModule } from "./proof-module.ts";

/** The transition system of a spec under a type invariant. Unbounded sets and sequences are truncated in its current
 *  state, so its answers only guide the search. */
export interface TypedSystem {
  /** The conjuncts of the type invariant. */
  readonly conjuncts: readonly string[];
  readonly queries: CandidateQueries;
  /** Returns the candidates for those of the texts that the symbolic evaluator supports. */
  readonly candidates: (texts: readonly string[]) => readonly Candidate[];
  readonly hornClauses: (lemmas: readonly Candidate[]) => Cells & { readonly clauses: readonly string[] };
}

/** Throws `Unsupported`. Nothing is asserted, so that all systems can share one machine and its solver. */
export function typedSystem(
  module: ProofModule,
  types: readonly StateType[],
  machine: Machine,
  solver: Solver,
  signal: AbortSignal,
): TypedSystem {
  const { glossary, parse } = module;
  const conjuncts = typeInvariant(types, glossary);
  const { system, type } = systemWithin(module, conjuncts, machine);
  const known = new Map<string, Candidate | null>();
  const add = (texts: readonly string[]): void => {
    const parsed = parse(texts);
    const extension = extensionOf(machine, parsed.program);
    for (const [i, text] of texts.entries()) {
      try {
        known.set(text, candidateOf(system, text, parsed.exprs[i], extension));
      } catch (error) {
        if (!isUnsupported(error)) throw error;
        known.set(text, null);
      }
    }
  };
  return {
    conjuncts,
    queries: new CandidateQueries(system, type, solver, signal),
    candidates(texts) {
      if (texts.some((text) => !known.has(text))) add(texts.filter((text) => !known.has(text)));
      return texts.flatMap((text) => known.get(text) ?? []);
    },
    hornClauses(lemmas) {
      const { cells, omitted } = cellsOf(types, glossary);
      const parsed = parse(cells.map(({ text }) => text));
      const withExprs = cells.map((cell, i) => ({ ...cell, expr: parsed.exprs[i] }));
      const assumption = machine.m.terms.all(lemmas.map((c) => c.current));
      return {
        cells,
        omitted,
        clauses: integerHornClauses(system, withExprs, extensionOf(machine, parsed.program), assumption),
      };
    },
  };
}

/** Returns the system whose current states are those that satisfy the conjuncts, and their conjunction as a candidate.
 *  `isTruncated`: they leave a set or sequence unbounded. Throws `Unsupported`. */
export function systemWithin(
  { problem, parse }: ProofModule,
  conjuncts: readonly string[],
  machine: Machine,
): { readonly system: IntegerSystem; readonly type: Candidate; readonly isTruncated: boolean } {
  const { program, exprs: items, constantInit } = parse(conjuncts);
  const own = extensionOf(machine, program);
  const candidate = { name: "the type invariant", expr: { kind: "and", items, span }, span } as const;
  const assumed = assumedBy({ candidate, constantInit: constantInit ?? undefined });
  const { step, holds } = candidateStates(own.machine, assumed, tuning.integerProofs.searchSize);
  const system = integerSystem(machine, problem, withState(step, own.toSpec(step.state)), holds);
  return {
    system,
    type: candidateOf(system, candidate.name, candidate.expr, own),
    isTruncated: own.machine.cuts.length > 0,
  };
}

function candidateOf(system: IntegerSystem, text: string, expr: Expr, extension: Extension): Candidate {
  const [initial, current, next] = [system.initial, system.current, system.next].map(({ state, when }) =>
    when === FALSE ? TRUE : extension.holds(expr, state),
  );
  return { text, initial, current, next };
}
