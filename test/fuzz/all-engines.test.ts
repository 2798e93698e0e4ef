import fc from "fast-check";
import { expect, test } from "vitest";
import { type Checked, engineNames } from "../../src/answer/index.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";
import { memoryHost } from "../../src/frontend/model/memory-host.ts";
import { check } from "../../src/api/check.ts";
import { explore } from "../../src/portfolio/commands/explore.ts";
import { specArbitrary } from "./spec-arbitrary.ts";
import { isNightly } from "../nightly.ts";

const config = "INIT Init\nNEXT Next\nCONSTRAINT Bound\nINVARIANT Inv\nCONSTANTS P = {p1, p2}\n N = N\n";

const claimed = fc
  .tuple(specArbitrary(), fc.constantFrom("TRUE", "x < 2", "Len(q) < 2", "s # P", "Cardinality(s) <= x + 1"))
  .map(([spec, invariant]) => spec.replace(/====$/, `Inv == ${invariant}\n====`));

/** The number of steps to the error; null if there is none. */
const stepsToError = ({ verdict }: Checked): number | null =>
  "trace" in verdict ? verdict.trace.states.length - 1 : null;

test("all engines together say of random specs what the search through all states says", async () => {
  await fc.assert(
    fc.asyncProperty(claimed, async (spec) => {
      const model = readModel({ spec: "Spec.tla" }, memoryHost({ "Spec.tla": spec, "Spec.cfg": config }));
      const alone = await explore(model);
      fc.pre(alone.details.search?.whole === true || "trace" in alone.verdict); // else it has reached a limit
      const together = await check(model);
      expect(together.details.engines).toHaveLength(engineNames.length);
      // explore checks each new state before it looks for successors, so it may miss a deadlock one step earlier
      const isFoundLater = ["deadlock", "evaluation-error"].includes(together.verdict.kind);
      const steps = stepsToError(together);
      expect(isFoundLater && steps !== null ? [steps, steps + 1] : [steps], spec).toContain(stepsToError(alone));
    }),
    { numRuns: isNightly ? 300 : 8 },
  );
}, 3_600_000);
