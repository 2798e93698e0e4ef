// Differential test of the decision diagrams against the explicit search. Small budgets make even these specs widen
// their domains, defer gates and stop saturation early.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { isCounterexample } from "../../src/semantics/verdict/verdict.ts";
import { diagrams, explore } from "../commands/portfolio/alone.ts";
import { isLong } from "../long-checks.ts";
import { withTuning } from "../override-tuning.ts";
import { messageSpecs, modelOf, specsWithChecks } from "./checked-spec-arbitrary.ts";
import { mostlyDecided } from "./mostly-decided.ts";

const runs = isLong ? 400 : 40;

const tunings = fc.record({
  "diagrams.maxGateSteps": fc.constantFrom(500, 1, 6),
  "diagrams.rounds.first": fc.constantFrom(0.015, 0.0002),
  "diagrams.walks.min": fc.constant(0.0005),
  "diagrams.walks.max": fc.constantFrom(0.0025, 0.02),
  "diagrams.samples.max": fc.constant(1),
  "diagrams.maxWork": fc.constant(2),
});

const constrained = specsWithChecks.map(({ spec }) => ({
  spec,
  config: "CONSTRAINT Within ACTION_CONSTRAINT Allowed",
}));

test.each([
  ["checks", specsWithChecks, runs],
  ["constraints", constrained, runs],
  ["messages", messageSpecs, runs / 4],
])("on random specs with %s, diagrams and the explicit search agree on errors and counts", (_, specs, numRuns) =>
  mostlyDecided(fc.tuple(specs, fc.boolean(), tunings), numRuns, async ([{ spec, config }, deadlock, tuning]) => {
    const model = modelOf(spec, config, deadlock);
    const actual = await withTuning(tuning, () => diagrams(model, { minimize: "none" }));
    if (actual.verdict.kind === "unknown") {
      expect(actual.verdict.detail).toMatch(/gave up|too many|too large|no behaviour/);
      return false;
    }
    if (actual.stats.diagramStates > 50_000) return false;
    const expected = await explore(model, { workers: 1 });
    expect(isCounterexample(actual.verdict)).toBe(isCounterexample(expected.verdict));
    if (expected.verdict.kind !== "holds") return true;
    expect(actual.stats.diagramStates).toBe(expected.stats.distinct);
    expect(actual.details.untaken).toEqual(expected.details.untaken);
    return true;
  }),
);
