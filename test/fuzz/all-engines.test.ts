// Differential test of `check`, which runs all engines as a portfolio, against `explore`, a breadth-first search. On
// random specs, both must find an error after the same number of steps, or none.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Checked, engineNames } from "../../src/commands/answer/index.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { check } from "../../src/commands/api/check.ts";
import { explore } from "../commands/portfolio/alone.ts";
import { specArbitrary } from "./spec-arbitrary.ts";
import { isLong } from "../long-checks.ts";

const config = "INIT Init\nNEXT Next\nCONSTRAINT Bound\nINVARIANT Inv\nCONSTANTS P = {p1, p2}\n N = N\n";

const specWithInvariant = fc
  .tuple(specArbitrary(), fc.constantFrom("TRUE", "x < 2", "Len(q) < 2", "s # P", "Cardinality(s) <= x + 1"))
  .map(([spec, invariant]) => spec.replace(/====$/, `Inv == ${invariant}\n====`));

/** The number of steps to the error; null if there is none. */
const stepsToError = ({ verdict }: Checked): number | null =>
  "trace" in verdict ? verdict.trace.states.length - 1 : null;

test("the portfolio agrees with the explicit search on random specs", async () => {
  await fc.assert(
    fc.property(specWithInvariant, async (spec) => {
      const model = readModel({ spec: "Spec.tla" }, memoryHost({ "Spec.tla": spec, "Spec.cfg": config }));
      const explicit = await explore(model);
      fc.pre(explicit.details.search?.whole === true || "trace" in explicit.verdict); // otherwise it hit a limit
      const portfolio = await check(model);
      expect(portfolio.details.engines).toHaveLength(engineNames.length);
      // explore checks each new state before it looks for successors, so it may miss a deadlock one step earlier
      const isFoundLater = ["deadlock", "evaluation-error"].includes(portfolio.verdict.kind);
      const steps = stepsToError(portfolio);
      const allowed = isFoundLater && steps !== null ? [steps, steps + 1] : [steps];
      expect(allowed, spec).toContain(stepsToError(explicit));
    }),
    { numRuns: isLong ? 300 : 8 },
  );
}, 3_600_000);
