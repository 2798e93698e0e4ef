// Both first-order encodings give each construct the value, the errors and the successors of the explicit evaluator.
import { afterAll, describe, expect, test } from "vitest";
import { call, junction, literal } from "../../src/core/ir/build.ts";
import type { Expr } from "../../src/core/ir/ir.ts";
import { quantifiedSolver } from "../../src/solver/index.ts";
import {
  actions,
  exact,
  failing,
  finiteSets,
  infiniteSets,
  sets,
  strictContexts,
  uses,
} from "../tables/first-order-expressions.ts";
import { type Mode, pinnedState } from "./pinned-state.ts";

const solver = await quantifiedSolver(new AbortController().signal);
afterAll(solver.dispose);

/** The work seconds for a claim that must be proved, and for one that must not: Z3 may never find its counterexample. */
const [ample, brief] = [1, 0.01];

const fill = (context: string, operand: string): string => context.replaceAll("$", `(${operand})`);

async function expectExact(mode: Mode, texts: readonly string[]): Promise<void> {
  const { formulas, evaluate, proves } = pinnedState(mode, texts, solver);
  const claims = formulas.map((e, i) => call("=", e, literal(evaluate(e) ?? expect.unreachable(`${texts[i]} fails`))));
  // one query for all rows is much cheaper
  const all = junction("and", claims);
  if ((await proves(all, ample)) !== true)
    for (const [i, claim] of claims.entries()) expect.soft(await proves(claim, ample), texts[i]).toBe(true);
  expect(await proves(call("~", all), brief), "the axioms are contradictory").not.toBe(true);
}

async function expectFailing(mode: Mode, texts: readonly string[]): Promise<void> {
  const { formulas, evaluate, proves } = pinnedState(mode, texts, solver);
  for (const [i, e] of formulas.entries()) {
    expect.soft(evaluate(e), texts[i]).toBeNull();
    expect.soft(await proves(call("=", e, e), brief), texts[i]).not.toBe(true);
  }
}

describe.each(["arithmetic", "parameterized"] as const)("the %s encoding", (mode) => {
  const own = (table: Record<Mode | "both", readonly string[]>): readonly string[] => [...table.both, ...table[mode]];

  test.each(Object.entries({ ...exact.both, ...exact[mode] }))("is exact for %s", (_, texts) =>
    expectExact(mode, texts),
  );

  test.each(own(sets))("is exact for each use of %s", (set) =>
    expectExact(
      mode,
      own(uses).map((use) => fill(use, set)),
    ),
  );

  test("proves no claim about an undefined value", () => expectFailing(mode, own(failing)));

  test.each(own(actions))("has the steps of %s", async (text) => {
    const { formulas, successors, becomes, provesOfStep, provesEnabled } = pinnedState(mode, [text], solver);
    const [action] = formulas;
    const steps = successors(action)?.map(becomes);
    if (steps === undefined) return expect(await provesOfStep(action, literal(true), brief)).toBe(false);
    expect(await provesOfStep(action, junction("or", steps), ample), "it has no others").toBe(true);
    for (const step of steps.filter((_, i) => i === 1 || i === (steps.length > 2 ? steps.length - 1 : 0)))
      expect(await provesOfStep(action, call("~", step), brief), "it lacks one").toBe(false);
    expect(await provesEnabled(action, ample), "it is enabled").toBe(steps.length > 0);
  });
});

test("the error of an operand is passed on", () =>
  expectFailing(
    "arithmetic",
    strictContexts.map((context) => fill(context, "f[n + 1]")),
  ));

test("a set counts as finite only if it is", async () => {
  const all = [...finiteSets, ...infiniteSets];
  const { formulas, proves } = pinnedState("arithmetic", all, solver);
  for (const [i, set] of formulas.entries())
    expect.soft(await proves(call("IsFiniteSet", set), 0), all[i]).toBe(i < finiteSets.length || "unsupported");
});

test.each([
  "Cardinality(s \\union (1..n))",
  "Cardinality(IF b THEN 1..n ELSE {v + 1 : v \\in s})",
  "FoldSet(LAMBDA v, w : v + w, 0, s)",
  "FoldSet(LAMBDA v, w : w, 0, {<<n>>, <<k>>})",
  "Seqs!FoldLeft(LAMBDA v, w : v + w, 0, q)",
  "\\E v \\in SUBSET s : v = u",
  "\\E v \\in [s -> u] : v = f",
  "\\E v \\in Seq(u) : v = f",
  "ENABLED (y' = n)",
  "\\E v : v = n",
  "RandomElement({1, 2})",
  "LET h[v \\in 0..2] == n + h[v] IN DOMAIN h",
])("%s has no encoding", async (text) => {
  const { formulas, proves } = pinnedState("arithmetic", [text], solver);
  expect(await proves(call("=", formulas[0], formulas[0]), 0)).toBe("unsupported");
});

test("the type of a bag has the functions from each subset of its keys", async () => {
  const members = ["<<>>", "2 :> 1", "2 :> 1 @@ 3 :> 2"];
  const others = ["1 :> 1", "2 :> 3", "None"];
  const type = String.raw`UNION {[d -> k..n] : d \in SUBSET (n..3)}`;
  const { formulas, proves, provesOfStep } = pinnedState("arithmetic", [type, "y'", ...members, ...others], solver);
  const [plain, next, ...values] = formulas;
  const lazy = { ...plain, isLazy: true } as const;
  const claims = values.map((value, i) => call(i < members.length ? "\\in" : "\\notin", value, lazy));
  expect(await proves(junction("and", claims), ample)).toBe(true);
  const excludes = (value: Expr) => provesOfStep(call("\\in", next, lazy), call("#", next, value), ample);
  expect([await excludes(values[2]), await excludes(values[4])]).toEqual([false, true]);
});
