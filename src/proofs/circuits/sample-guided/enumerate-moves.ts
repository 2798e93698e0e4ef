import { not, type Term } from "../../../solver/term/term-table.ts";
import { Clauses } from "../../../../encodings/finite-domains/clauses.ts";
import type { TransitionSystem } from "../../../../encodings/finite-domains/transition-system.ts";
import type { Moves } from "./moves.ts";

/** Adds at most one move in each iteration, taking the actions in turn, and ends when none has a further one. */
export function* enumerateMoves(system: TransitionSystem, moves: Moves): Generator<void> {
  const { table, inputs, step, labels } = system;
  const clauses = new Clauses(system);
  for (const t of [...inputs, ...step]) clauses.cnf.assert(t);
  const actions = [...Map.groupBy(labels, ({ value }) => value?.name).values()];
  const open = new Set(actions.map((branches) => clauses.literal(table.any(branches.map(({ guard }) => guard)))));
  const variables = moves.inputs.map((node) => clauses.literal((2 * node) as Term));
  while (open.size > 0)
    for (const action of open) {
      moves.resetInputs(clauses);
      for (const variable of variables) clauses.sat.prefer(variable);
      if (yield* clauses.isSatisfiable([action])) {
        moves.choose(clauses);
        clauses.sat.addClause(moves.relevantInputs().map((t) => clauses.literal(not(t))));
      } else open.delete(action);
      yield;
    }
}
