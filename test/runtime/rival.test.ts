import { expect, test } from "vitest";
import { Budget, checkpoint, spendSeconds, tuning } from "../../src/runtime/index.ts";
import { Rival } from "../../src/runtime/rival.ts";

/** Races two computations that need these work seconds. Returns the winner, and the work that each has done. */
async function race(needs: { main: number; rival: number }, { lead = 0, isDue = true, isDecisive = true } = {}) {
  const done = { main: 0, rival: 0 };
  const compute = async (side: keyof typeof done, budget: Budget): Promise<string> => {
    for (; done[side] < needs[side] && budget.spent() === null; done[side] += 0.125) {
      spendSeconds(0.125);
      await checkpoint(budget.signal);
    }
    return side;
  };
  const task = { run: (budget: Budget) => compute("rival", budget), isDecisive: () => isDecisive, lead: () => lead };
  const rival = new Rival(new Budget(), task);
  const budget = rival.withTurns(rival.budget, () => isDue);
  return { winner: await rival.race(() => compute("main", budget)), ...done };
}

test("a rival that is never due does no work", async () => {
  expect(await race({ main: 3, rival: 1 }, { isDue: false })).toEqual({ winner: "main", main: 3, rival: 0 });
});

test("a decisive result cancels the main computation, and another does not", async () => {
  expect(await race({ main: 30, rival: 1 })).toEqual({ winner: "rival", main: 0.125, rival: 1 });
  expect(await race({ main: 30, rival: 1 }, { isDecisive: false })).toEqual({ winner: "main", main: 30, rival: 1 });
});

test.each([-1, 0, 1])("with a lead of %i, the rival gets its share", async (lead) => {
  const { winner, rival } = await race({ main: 12, rival: Infinity }, { lead });
  expect(winner).toBe("main");
  expect(Math.abs(rival - tuning.rival.firstTurn - 12 * tuning.rival.advantage ** lead)).toBeLessThan(1.5);
});

test("an error of the rival is rethrown", async () => {
  const task = { run: () => Promise.reject(new Error("broken")), isDecisive: () => false, lead: () => 0 };
  const rival = new Rival<void>(new Budget(), task);
  const { signal } = rival.withTurns(rival.budget, () => true);
  await expect(rival.race(() => checkpoint(signal))).rejects.toThrow("broken");
});

test.each([
  [true, "main"],
  [false, "rival"],
])("at the limit, with a rival that is ahead and a main result that is decisive (%s): %s", async (isDone, winner) => {
  const outer = new Budget().child({ workSeconds: 4 });
  const compute = async (side: string, budget: Budget): Promise<string> => {
    for (; budget.spent() === null; await checkpoint(budget.signal)) spendSeconds(0.125);
    return side;
  };
  const isDecisive = (side: string): boolean => isDone && side === "main";
  const rival = new Rival(outer, { run: (budget) => compute("rival", budget), isDecisive, lead: () => 1 });
  const budget = rival.withTurns(rival.budget, () => true);
  expect(await rival.race(() => compute("main", budget))).toBe(winner);
});
