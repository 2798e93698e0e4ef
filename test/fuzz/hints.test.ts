// Gives each spec the hints of its mutants and of an unrelated spec. No result may contradict the run without hints.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Checked, isCounterexample, isSuccess } from "../../src/commands/answer/index.ts";
import { hintsInMemory } from "../../src/commands/api/hint-stores.ts";
import { check, simulate } from "../../src/commands/api/index.ts";
import { printValue } from "../../src/core/value/index.ts";
import { type Model, pose } from "../../src/frontend/model/index.ts";
import { listMutations } from "../../src/frontend/mutation/list-mutations.ts";
import { keyOf } from "../../src/frontend/mutation/operators.ts";
import { isLong } from "../long-checks.ts";
import { withTuning } from "../override-tuning.ts";
import { messageSpecs, modelOf, specsWithChecks } from "./checked-spec-arbitrary.ts";
import { specArbitrary } from "./spec-arbitrary.ts";

const inputs = fc.record({
  own: specsWithChecks,
  unrelated: fc.oneof(specsWithChecks, messageSpecs),
  mutants: fc.array(fc.nat(), { minLength: 1, maxLength: 3 }),
  deadlock: fc.boolean(),
  keepGoing: fc.boolean(),
  length: fc.option(fc.nat(4), { nil: undefined, freq: 2 }),
});

function mutantOf(model: Model, choice: number): Model {
  const { problem } = pose(model);
  const mutations = problem === null ? [] : listMutations(problem, false);
  const mutation = mutations.at(choice % mutations.length);
  return { ...model, request: { ...model.request, mutation: mutation && keyOf(mutation) } };
}

const namesWith = ({ obligations = [] }: Checked, status: string): readonly string[] =>
  obligations.filter(({ result }) => result.status === status).map(({ name }) => name);

const explicit = { engines: ["explore"], workers: 1 } as const;
const fewVariations = { "hints.variation.roundsPerStep": 4 };

/** Returns the steps of the counterexample, or infinity without one. */
const stepsOf = ({ verdict }: Checked): number =>
  isCounterexample(verdict) ? verdict.trace.states.length - 1 : Infinity;

test("hints contradict no result", async () => {
  const seen = { hits: 0, successes: 0 };
  const property = fc.property(inputs, async ({ own, unrelated, mutants, deadlock, keepGoing, length }) => {
    const hints = hintsInMemory();
    const walks = { hints, walks: 10, length: 10, workers: 1, minimize: "none" } as const;
    await simulate(modelOf(unrelated.spec, unrelated.config, true), walks);
    const model = modelOf(own.spec, own.config, deadlock);
    for (const choice of mutants) await simulate(mutantOf(model, choice), walks);

    const options = { ...explicit, length };
    const cold = await check(model, { ...options, keepGoing: true });
    const warm = await check(model, { ...options, keepGoing, hints });
    expect(warm.warnings.filter(({ code }) => ["W712", "W784", "W785"].includes(code))).toEqual([]);
    expect(isCounterexample(warm.verdict)).toBe(isCounterexample(cold.verdict));
    if (isSuccess(cold.verdict)) expect([warm.verdict, warm.obligations]).toEqual([cold.verdict, cold.obligations]);
    for (const name of namesWith(warm, "violated")) expect(namesWith(cold, "proved")).not.toContain(name);
    for (const name of namesWith(warm, "proved")) expect(namesWith(cold, "violated")).not.toContain(name);
    if (isCounterexample(warm.verdict)) expect(stepsOf(warm)).toBeLessThanOrEqual(length ?? Infinity);

    // without an edit, no trace is blocked and no goal is lost
    const { changes } = (await check(model, { ...options, keepGoing, hints })).details;
    expect([...(changes?.blocked ?? []), ...(changes?.lost ?? [])]).toEqual([]);
    seen.hits += Number(warm.engine === "hints");
    seen.successes += Number(isSuccess(warm.verdict));
  });
  await withTuning(fewVariations, () => fc.assert(property, { numRuns: isLong ? 800 : 20 }));
  expect(Math.min(seen.hits, seen.successes)).toBeGreaterThan(0);
});

// A random edit seldom excludes just the old counterexample, so these edits are derived from it.
test("hints respect an edit that cuts off their counterexample", async () => {
  let repairs = 0;
  const invariants = fc.constantFrom("x < 2", "Len(q) < 2", "s # P", "f[q2] + x + Len(q) < 3");
  const property = fc.property(specArbitrary(), invariants, async (spec, invariant) => {
    const modelWith = (definitions: string, config: string): Model =>
      modelOf(spec.replace(/====$/, `Inv == ${invariant}\n${definitions}\n====`), `INVARIANT Inv ${config}`, false);
    const store = hintsInMemory();
    const old = await check(modelWith("", ""), { ...explicit, hints: store });
    fc.pre(old.verdict.kind === "violated" && stepsOf(old) >= 2);
    const { states, variables } = old.verdict.trace;
    const valueOf = (name: string): string => printValue(states[1].values[variables.indexOf(name)]);
    const avoid = `CONSTANTS p1, p2 Avoid == <<x, s, q>> # <<${["x", "s", "q"].map(valueOf)}>> Skip == Avoid'`;
    const edits = [
      { config: "CONSTRAINT Avoid" },
      { config: "ACTION_CONSTRAINT Skip" },
      { config: "", length: stepsOf(old) - 1 },
    ];
    for (const { config, length } of edits) {
      const model = modelWith(avoid, `${config} CONSTANTS p1 = p1 p2 = p2`);
      const cold = await check(model, { ...explicit, length });
      const warm = await check(model, { ...explicit, length, hints: { ...store, write: () => {} } });
      expect(warm.warnings.map(({ code }) => code)).not.toContain("W712");
      expect(stepsOf(warm)).toBeGreaterThanOrEqual(stepsOf(cold));
      expect(isSuccess(warm.verdict)).toBe(isSuccess(cold.verdict));
      repairs += Number(length === undefined && isSuccess(cold.verdict));
    }
  });
  await withTuning(fewVariations, () => fc.assert(property, { numRuns: isLong ? 300 : 12 }));
  expect(repairs).toBeGreaterThan(0);
});
