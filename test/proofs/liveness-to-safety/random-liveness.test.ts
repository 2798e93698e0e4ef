// The liveness-to-safety reduction on random specs.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { explore, prove } from "../../commands/portfolio/alone.ts";
import { quantifiedFairnessArbitrary } from "../../fuzz/quantified-fairness-arbitrary.ts";
import { temporalArbitrary } from "../../fuzz/temporal-arbitrary.ts";
import { isLong } from "../../long-checks.ts";

const scale = isLong ? 50 : 1;

test.each([
  { name: "random formulas", specs: temporalArbitrary(), runs: 40 * scale },
  { name: "quantified fairness", specs: quantifiedFairnessArbitrary(), runs: 20 * scale },
])(
  "liveness proofs agree with the explicit search on $name",
  async ({ specs, runs }) => {
    const answers = { proved: 0, violated: 0, unknown: 0 };
    await fc.assert(
      fc.property(specs, async ({ spec, config }) => {
        const model = readModel({ spec: "Spec.tla" }, memoryHost({ "Spec.tla": spec, "Spec.cfg": config }));
        const { verdict, details } = await prove(model, { besideOthers: true }); // skips the search for other sizes
        if (verdict.kind === "unknown") {
          answers.unknown++;
          expect(verdict.detail, spec).not.toMatch(/cannot be (written|expressed)/);
          return;
        }
        const expected = (await explore(model)).verdict;
        const context = `${spec}\n${config}\n${details.liveness?.map((c) => c.text).join("\n") ?? ""}`;
        if (verdict.kind === "proved" || verdict.kind === "holds") {
          if (details.liveness !== undefined) answers.proved++;
          expect(expected.kind, context).toBe("holds");
        } else {
          answers.violated++;
          expect(expected.kind, context).toBe(verdict.kind);
        }
      }),
      { numRuns: runs },
    );
    // the comparison means little unless both verdicts occur often
    expect(answers.unknown, "most formulas have a monitor").toBeLessThan(runs / 3);
    expect(answers.proved).toBeGreaterThan(runs / 10);
    expect(answers.violated).toBeGreaterThan(runs / 5);
  },
  3_600_000,
);
