// The search for lassos on a quantified property over a set of messages.
import { readFileSync } from "node:fs";
import { afterEach, expect, test, vi } from "vitest";
import { BoundedLiveness, type Unrolled } from "../../../src/engines/bmc/bounded-liveness.ts";
import { budgetSpent } from "../../../src/solver/solver.ts";
import { modelOf } from "../../frontend/model/project.ts";
import { bounded } from "../../commands/portfolio/alone.ts";

const gossip = readFileSync("bench/cases/symbolic/Gossip.tla", "utf8").trim().split("\n").slice(1, -1);

async function search(property: string, length: number) {
  const model = await modelOf({
    "Gossip.tla": gossip,
    "M.tla": ["VARIABLES version, mail, now", "INSTANCE Gossip", `P == ${property}`],
    "M.cfg": "SPECIFICATION Spec PROPERTY P CHECK_DEADLOCK FALSE",
  });
  return bounded(model, { length, findVacuous: false });
}

/** Lets each query for lassos spend its budget, if it has one. Returns the mock that answers these. */
function spendBudgets() {
  const spent = vi.fn(async () => budgetSpent);
  const { look } = BoundedLiveness.prototype;
  vi.spyOn(BoundedLiveness.prototype, "look").mockImplementation(function (this: BoundedLiveness, unrolled) {
    const check: Unrolled["check"] = (query, seconds) => (seconds === undefined ? unrolled.check(query) : spent());
    return look.call(this, { ...unrolled, check });
  });
  return spent;
}

afterEach(() => void vi.restoreAllMocks());

test.each([
  ["Spreads", "holds"],
  ["\\A k \\in Key : version[1][k] > 0 ~> k # 1 /\\ mail = {}", "violated after 4"],
  ["\\A k \\in Key : version[1][k] > 0 ~> k # 8 /\\ mail = {}", "violated after 4"],
])("%s is decided instance by instance", async (property, expected) => {
  const spent = spendBudgets();
  const { verdict } = await search(property, 4);
  expect("trace" in verdict ? `${verdict.kind} after ${verdict.trace.states.length - 1}` : verdict.kind).toBe(expected);
  expect(spent).toHaveBeenCalled();
});

test("removing a message changes the set, which the solver need not prove", async () => {
  const plain = await search("[](mail # {} => ENABLED Deliver)", 4);
  const changing = await search("[](mail # {} => ENABLED <<Deliver>>_mail)", 4);
  expect([plain.verdict.kind, changing.verdict.kind]).toEqual(["holds", "holds"]);
  expect(changing.stats.variables).toBe(plain.stats.variables);
});
