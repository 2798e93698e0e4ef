import { expect, test } from "vitest";
import { takeTurns } from "../../src/solver/portfolio.ts";
import { budgetSpent, type Solver } from "../../src/solver/solver.ts";

/** A solver that answers in a turn of at least `needed` work seconds, and records the length of each turn. */
function solverThatNeeds(needed: number) {
  const turns: number[] = [];
  const solver: Solver = {
    name: "test",
    assert: () => {},
    check: async (_, { workSeconds = Infinity } = {}) => {
      turns.push(workSeconds);
      return workSeconds < needed ? budgetSpent : { kind: "unsat", core: [] };
    },
    statistics: () => ({}),
    dispose: () => {},
  };
  return { solver, turns };
}

test("a favoured solver has longer turns", async () => {
  const [first, second] = [solverThatNeeds(8), solverThatNeeds(Infinity)];
  const { winner } = await takeTurns([first.solver, second.solver], [], {}, { favoured: first.solver });
  expect([winner, first.turns, second.turns]).toEqual([first.solver, [4, 8], [0.5]]);
});
