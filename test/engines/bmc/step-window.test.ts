// The bounded search first tries to refute a query by the last steps alone (`StepWindow`). That must save work, and
// change no verdict.
import { expect, test } from "vitest";
import { checkBounded } from "../../with-verdict.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import { specOf } from "../../semantics/evaluator/spec.ts";
import { plainOptions } from "../bfs/plain-options.ts";
import { verdictsOf } from "../../../src/semantics/verdict/conclude.ts";

/** Searches nine steps of four logical clocks. `definition` is the body of P, which the configuration lists under
 *  `section`. */
function check(definition: string, section: string) {
  const { problem } = specOf(
    `VARIABLE clock
Init == clock = [p \\in 1..4 |-> 0]
Next == \\E p, q \\in 1..4 : clock[q] >= clock[p] /\\ clock' = [clock EXCEPT ![p] = clock[q] + 1]
Total == clock[1] + clock[2] + clock[3] + clock[4]
Small == Total < 5
P == ${definition}`,
    `INIT Init\nNEXT Next\n${section} P`,
  );
  return checkBounded(
    problem,
    { ...plainOptions, solver: "auto", encoding: "auto", length: 9, maxErrors: 1, view: null },
    silentReporter,
  );
}

const grows = "[][\\A p \\in 1..4 : clock'[p] >= clock[p]]_clock";

test("an inductive property needs no search in the whole unrolling", async () => {
  const result = await check(grows, "PROPERTY");
  const { stats } = result;
  expect(verdictsOf(result)).toMatchObject([{ kind: "holds", depth: 9 }]);
  // the main solver has next to nothing left to refute
  expect(stats.conflicts).toBeLessThan(20);
});

test("a property that the last steps prove for a while is still violated at its depth", async () => {
  const result = await check("[][\\A p \\in 1..4 : clock'[p] - clock[p] \\in 0..6]_clock", "PROPERTY");
  // a clock can jump by 7 only after another has reached 6, so the trace has 7 steps
  expect(verdictsOf(result)).toMatchObject([{ kind: "violated", trace: { states: { length: 8 } } }]);
});

test("the search notices where a constraint ends all behaviours", async () => {
  const result = await check(grows, "CONSTRAINT Small\nPROPERTY");
  expect(verdictsOf(result)).toMatchObject([{ kind: "holds", depth: 5, complete: true }]);
});
