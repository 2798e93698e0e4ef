// Differential test of liveness on decision diagrams against the explicit search. Small budgets make even these specs
// defer gates, interrupt closures and collect garbage.
import * as fc from "fast-check";
import { afterEach, expect, test, vi } from "vitest";
import type { Checked } from "../../src/commands/answer/index.ts";
import { remember } from "../../src/base/remember.ts";
import { Circuit } from "../../src/engines/diagrams/circuit.ts";
import { Predicates } from "../../src/engines/diagrams/liveness/predicates.ts";
import { SlotChanges } from "../../src/engines/diagrams/liveness/prune-edges.ts";
import { Saturation } from "../../src/engines/diagrams/saturation.ts";
import { Tableau } from "../../src/semantics/temporal/tableau.ts";
import type { Model } from "../../src/frontend/model/index.ts";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { diagrams, explore } from "../commands/portfolio/alone.ts";
import { FALSE } from "../../src/solver/term/term-table.ts";
import { isLong } from "../long-checks.ts";
import { withTuning } from "../override-tuning.ts";
import { modelOfLines } from "../soundness/model-of-lines.ts";
import { type FairSpec, fairSpecs, textsOf } from "./fair-spec-arbitrary.ts";
import { mostlyDecided } from "./mostly-decided.ts";
import { temporalArbitrary } from "./temporal-arbitrary.ts";

afterEach(() => void vi.restoreAllMocks());

const runs = isLong ? 1500 : 100;

const cheap = {
  "diagrams.walks.min": 0.0005,
  "diagrams.walks.max": 0.0025,
  "diagrams.samples.max": 2,
  "diagrams.samples.min": 2,
};

const tunings = fc.record({
  "diagrams.maxGateSteps": fc.constantFrom(500, 1, 6),
  "diagrams.liveness.firstRound": fc.constantFrom(0.25, 0.0025),
  "diagrams.liveness.minGarbage": fc.constantFrom(2 ** 26, 1),
});

function outcomeOf({ verdict, warnings }: Checked): string {
  if (verdict.kind === "holds") return warnings.some(({ code }) => code === "W606") ? "vacuous" : "holds";
  return verdict.kind === "unknown" ? `unknown: ${verdict.detail}` : verdict.kind;
}

const modelOf = (spec: FairSpec): Model => modelOfLines(...textsOf(spec));

const explored = async (model: Model): Promise<string> => outcomeOf(await explore(model, { workers: 1 }));

/** Without the cross-check by random walks, so that only the engine's own validation stands before the comparison. */
const byDiagrams = async (model: Model, tuning = {}): Promise<string> =>
  outcomeOf(await withTuning({ ...cheap, ...tuning }, () => diagrams(model, { minimize: "none", crossCheck: false })));

/** A model may have both a lasso and an evaluation error, and either search may meet one first. */
const agree = (actual: string, expected: string): boolean =>
  actual === expected || [actual, expected].every((one) => one === "violated" || one === "evaluation-error");

test("on random specs with fairness, diagrams and the explicit search agree", async () => {
  const counts = { violated: 0, onlyIfWeak: 0, onlyOutside: 0, all: 0 };
  const property = fc.property(fairSpecs, tunings, async (spec, tuning) => {
    const model = modelOf(spec);
    const [expected, actual] = [await explored(model), await byDiagrams(model, tuning)];
    if (!agree(actual, expected)) expect(actual).toBe(expected);
    counts.all++;
    if (expected === "violated") counts.violated++;
    if (expected !== "holds" && expected !== "vacuous") return;
    const isViolated = async (variant: Partial<FairSpec>): Promise<boolean> =>
      (await explored(modelOf({ ...spec, ...variant }))) === "violated";
    const fairness = spec.fairness.map((one) => one.replace("SF", "WF"));
    if (counts.onlyIfWeak === 0 && (await isViolated({ fairness }))) counts.onlyIfWeak++;
    if (counts.onlyOutside === 0 && (await isViolated({ constraint: "" }))) counts.onlyOutside++;
  });
  await fc.assert(property, { numRuns: runs });
  expect(counts.violated / counts.all).toBeGreaterThan(0.2);
  expect(counts.violated / counts.all).toBeLessThan(0.8);
  expect(counts).toMatchObject({ onlyIfWeak: 1, onlyOutside: 1 });
});

test("they agree on nested formulas of every operator", () =>
  mostlyDecided(fc.tuple(temporalArbitrary(), tunings), runs / 2, async ([{ spec, config }, tuning]) => {
    const model = readModel({ spec: "Spec.tla" }, memoryHost({ "Spec.tla": spec, "Spec.cfg": config }));
    const expected = await explored(model);
    if (expected.startsWith("unknown")) return false;
    const actual = await byDiagrams(model, tuning);
    // The diagrams expand the whole tableau, up to a limit. The explicit search expands only the part that it reaches.
    if (actual.endsWith("its tableau is too large")) return false;
    expect(actual).toBe(expected);
    return true;
  }));

const { run } = Saturation.prototype;
const { predicate } = Circuit.prototype;
const { restrict } = Predicates.prototype;
const { ranks } = SlotChanges.prototype;
const { successorsBy } = Tableau.prototype;

const faults: Readonly<Record<string, () => unknown>> = {
  "ranks that drop steps of cycles": () =>
    vi.spyOn(SlotChanges.prototype, "ranks").mockImplementation(function (this: SlotChanges) {
      return ranks.call(this).map((ofSlot) => [...ofSlot.keys()]);
    }),
  "a closure that stops at once": () =>
    vi.spyOn(Saturation.prototype, "run").mockImplementation(function (this: Saturation, root, within) {
      return within === undefined ? run.call(this, root) : root;
    }),
  "action atoms that are never true": () =>
    vi.spyOn(Circuit.prototype, "predicate").mockImplementation(function (this: Circuit, expr, next) {
      return { ...predicate.call(this, expr, next), ...(next === null ? {} : { holds: FALSE }) };
    }),
  "atoms that never fail": () =>
    vi.spyOn(Circuit.prototype, "predicate").mockImplementation(function (this: Circuit, expr, next) {
      return { ...predicate.call(this, expr, next), fails: FALSE };
    }),
  "a product without stuttering": () =>
    vi.spyOn(Predicates.prototype, "restrict").mockImplementation(function (this: Predicates, edges, f) {
      return restrict.call(this, edges, f).filter(({ transition }) => transition !== null);
    }),
  "a tableau that loses a transition": () =>
    vi.spyOn(Tableau.prototype, "successorsBy").mockImplementation(function (this: Tableau, state, test) {
      return successorsBy.call(this, state, test).slice(-1);
    }),
};

const fixedCases = await fc.sample(fairSpecs, { seed: 1, numRuns: 300 });
const expectedOf = remember((spec: FairSpec) => explored(modelOf(spec)));

test.each(Object.keys(faults))("the comparison notices %s", async (fault) => {
  let isNoticed = false;
  for (const spec of fixedCases) {
    const expected = await expectedOf(spec);
    faults[fault]();
    const actual = await byDiagrams(modelOf(spec)).catch((error: unknown) => String(error));
    vi.restoreAllMocks();
    if (agree(actual, expected)) continue;
    isNoticed = agree(await byDiagrams(modelOf(spec)), expected);
    break;
  }
  expect(isNoticed).toBe(true);
});
