// Gives each spec the hints of its mutants and of an unrelated spec. No result may contradict the run without hints.
import fc from "fast-check";
import { expect, test } from "vitest";
import { type Checked, isCounterexample, isSuccess } from "../../src/answer/index.ts";
import { hintsInMemory } from "../../src/api/hint-stores.ts";
import { check, simulate } from "../../src/api/index.ts";
import { type Model, pose } from "../../src/frontend/model/index.ts";
import { listMutations } from "../../src/frontend/mutation/list-mutations.ts";
import { keyOf } from "../../src/frontend/mutation/operators.ts";
import { isLong } from "../long-checks.ts";
import { withTuning } from "../override-tuning.ts";
import { messageSpecs, modelOf, specsWithChecks } from "./checked-spec-arbitrary.ts";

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

test("hints contradict no result", async () => {
  const seen = { hits: 0, successes: 0 };
  const property = fc.asyncProperty(inputs, async ({ own, unrelated, mutants, deadlock, keepGoing, length }) => {
    const hints = hintsInMemory();
    const walks = { hints, walks: 10, length: 10, workers: 1, minimize: "none" } as const;
    await simulate(modelOf(unrelated.spec, unrelated.config, true), walks);
    const model = modelOf(own.spec, own.config, deadlock);
    for (const choice of mutants) await simulate(mutantOf(model, choice), walks);

    const options = { engines: ["explore"], workers: 1, length } as const;
    const cold = await check(model, { ...options, keepGoing: true });
    const warm = await check(model, { ...options, keepGoing, hints });
    expect(warm.warnings.filter(({ code }) => ["W712", "W784", "W785"].includes(code))).toEqual([]);
    expect(isCounterexample(warm.verdict)).toBe(isCounterexample(cold.verdict));
    if (isSuccess(cold.verdict)) expect([warm.verdict, warm.obligations]).toEqual([cold.verdict, cold.obligations]);
    for (const name of namesWith(warm, "violated")) expect(namesWith(cold, "proved")).not.toContain(name);
    for (const name of namesWith(warm, "proved")) expect(namesWith(cold, "violated")).not.toContain(name);
    if (isCounterexample(warm.verdict))
      expect(warm.verdict.trace.states.length - 1).toBeLessThanOrEqual(length ?? Infinity);

    // without an edit, no trace is blocked and no goal is lost
    const { changes } = (await check(model, { ...options, keepGoing, hints })).details;
    expect([...(changes?.blocked ?? []), ...(changes?.lost ?? [])]).toEqual([]);
    seen.hits += Number(warm.engine === "hints");
    seen.successes += Number(isSuccess(warm.verdict));
  });
  await withTuning({ "hints.variation.roundsPerStep": 4 }, () => fc.assert(property, { numRuns: isLong ? 800 : 30 }));
  expect(Math.min(seen.hits, seen.successes)).toBeGreaterThan(0);
});
