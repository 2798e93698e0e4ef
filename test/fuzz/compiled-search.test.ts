// On random models, the compiled search must give the interpreter's verdict, trace, warnings and counts. It is forced from
// the first state, and every state is compared with the explicit evaluator.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Problem } from "../../src/core/ir/ir.ts";
import type { Disk } from "../../src/engines/bfs/disk/disk.ts";
import { pose } from "../../src/frontend/model/index.ts";
import * as further from "../engines/bfs/compiled/further-forms.ts";
import { expectSameSearch, flushingQueue, spilling } from "../engines/bfs/compiled/same-search.ts";
import { actions, checks, failingActions, modelWith, setActions } from "../engines/bfs/compiled/forms.ts";
import { isLong } from "../long-checks.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";
import { messageSpecs, modelOf, specsWithChecks } from "./checked-spec-arbitrary.ts";
import { fairSpecs, textsOf } from "./fair-spec-arbitrary.ts";
import { indexSetArbitrary } from "./index-set-arbitrary.ts";
import { seedWithin } from "./interruptions/draw-case.ts";
import { lazySetSpecArbitrary } from "./lazy-set-spec-arbitrary.ts";
import { printingTestArbitrary } from "./printing-test-arbitrary.ts";
import { problemOf } from "./problem-of.ts";
import { quantifiedFairnessArbitrary } from "./quantified-fairness-arbitrary.ts";
import { combinations, filesOf, sharedViews } from "./search-features/combination.ts";
import { temporalArbitrary } from "./temporal-arbitrary.ts";
import { expressionModels, models } from "./wide/spec.ts";

const forms = [...Object.values(actions), ...Object.values(setActions), ...Object.values(failingActions)];

/** Returns no problem for a model that is rejected. */
function read({ spec, config }: { spec: string; config: string }): { problem?: Problem; text: string } {
  try {
    return { problem: problemOf(spec, config), text: `${spec}\n${config}` };
  } catch (error) {
    expect(String(error)).toMatch(/E(334|404)/);
    return { text: spec };
  }
}

const sources = {
  "values and actions of all kinds": models().map(read),
  expressions: expressionModels().map(read),
  "specs with checks, and with messages": fc
    .tuple(fc.oneof(specsWithChecks, messageSpecs), fc.boolean())
    .map(([{ spec, config }, deadlock]) => ({
      problem: pose(modelOf(spec, config, deadlock)).problem ?? undefined,
      text: `${spec}\n${config}`,
    })),
  "lazy sets": lazySetSpecArbitrary().map((spec) => read({ spec, config: "INIT Init NEXT Next" })),
  "index sets": indexSetArbitrary().map(read),
  "actions and checks": fc
    .tuple(fc.shuffledSubarray(forms, { minLength: 2, maxLength: 4 }), fc.subarray([...checks], { maxLength: 2 }))
    .map(([chosenActions, chosenChecks]) => modelWith(chosenActions, chosenChecks)),
  "wide integers, Print, bounds on the level and common guards": fc
    .tuple(
      fc.shuffledSubarray(Object.keys(further.actions), { minLength: 2, maxLength: 4 }),
      fc.shuffledSubarray(Object.keys(further.checks), { maxLength: 3 }),
      fc.constantFrom(...further.inits),
    )
    .map((parts) => ({ ...further.modelWith(...parts), isInfinite: true })),
  "tests that print, before and after the last assignment": printingTestArbitrary.map(read),
  "wide initial predicates": fc
    .tuple(
      fc.shuffledSubarray(Object.keys(further.actions), { minLength: 1, maxLength: 2 }),
      fc.shuffledSubarray(Object.keys(further.checks), { maxLength: 3 }),
      fc.constantFrom(...further.wideInits),
      fc.constantFrom(...further.invariants),
    )
    .map((parts) => ({ ...further.modelWith(...parts), isInfinite: true, isWide: true })),
  "views, symmetries and constraints": fc
    .oneof(combinations, sharedViews)
    .map((combination) => filesOf({ ...combination, counted: [] }, 0))
    .map((files) => read({ spec: files["Spec.tla"], config: files["Spec.cfg"] })),
  "specs with fairness": fairSpecs.map(textsOf).map(([lines, config]) => ({
    problem: pose(modelOfLines(lines, config)).problem ?? undefined,
    text: [...lines, config].join("\n"),
  })),
  "temporal formulas": fc.oneof(temporalArbitrary(), quantifiedFairnessArbitrary()).map(read),
};

/** Threads are slow to start. */
const workerCounts = fc.oneof(
  { arbitrary: fc.constant(1), weight: isLong ? 3 : 12 },
  fc.constant(2),
  fc.constant(3),
  fc.constant(16),
);

test.each(Object.entries(sources))("the compiled search equals the interpreter on %s", async (_, source) => {
  let byKernel = 0;
  await fc.assert(
    fc.property(
      source,
      workerCounts,
      fc.constantFrom(2, 2048),
      // the invariants are compiled, or interpreted by the coordinator, or interpreted in the tasks
      fc.constantFrom([1, 0], [1, 0], [0, 1000], [0, 0]),
      fc.constantFrom(0.1, 0),
      fc.constantFrom(1024, 1024, 3),
      fc.constantFrom(256, 2, 3),
      fc.constantFrom(false, false, true),
      fc.constantFrom(undefined, undefined, 5),
      async (
        model,
        workers,
        batchStates,
        [maxInvariant, alone],
        whole,
        maxLabels,
        maxBatches,
        spills,
        maxViolations,
      ) => {
        const { problem, text } = model;
        if (problem === undefined) return;
        const depth = "isWide" in model ? 1 : "isInfinite" in model ? 3 : problem.liveness.length === 0 ? 4 : 12;
        const overrides = {
          "compiled.rounds.maxBatches": maxBatches,
          "compiled.batchStates": batchStates,
          "compiled.encoding.maxInvariant": maxInvariant,
          "compiled.invariants.alone": alone,
          "compiled.encoding.whole": whole,
          "compiled.maxLabels": maxLabels,
          // the kernel checks the initial states as soon as it can
          "compiled.wideInit.firstDelay": 0,
          // nearly every batch of such a model has a new value
          "compiled.trapDelay": "isInfinite" in model ? 0.05 : 0,
        };
        const search = (disk?: Disk) =>
          expectSameSearch(problem, { depth, workers, disk, maxViolations }, text, overrides);
        byKernel += await (spills ? spilling((disk) => flushingQueue(() => search(disk))) : search());
      },
    ),
    { numRuns: isLong ? 1000 : 12 },
  );
  expect(byKernel).toBeGreaterThan(0);
});

const handOverSeeds = fc
  .integer({ min: 1, max: 2 ** 30 })
  .map((from) => seedWithin(["pause", "attempt", "takeOver", "discard", "compilation", "value"], from));

test("hand-overs and failures at random points change no result, and no line of the output", async () => {
  const printing = fc.oneof(
    sources["wide integers, Print, bounds on the level and common guards"],
    sources["tests that print, before and after the last assignment"],
    sources["wide initial predicates"],
  );
  const isCompiled = new Set<boolean>();
  await fc.assert(
    fc.property(printing, handOverSeeds, fc.constantFrom(undefined, 5), async (model, seed, maxViolations) => {
      if (model.problem === undefined) return;
      const overrides = {
        "interruptions.seed": seed,
        "compiled.batchStates": 4,
        "compiled.trapDelay": 0.05,
        "compiled.wideInit.delay": seed % 2 === 0 ? 0 : 1,
        "compiled.wideInit.perState": 0,
        "compiled.wideInit.share": 0.01,
        "compiled.wideInit.firstDelay": 0,
      };
      const options = { depth: "isWide" in model ? 1 : 4, compile: "auto", maxViolations } as const;
      isCompiled.add((await expectSameSearch(model.problem, options, model.text, overrides)) > 0);
    }),
    { numRuns: isLong ? 1000 : 40 },
  );
  expect(isCompiled.size).toBe(2);
});
