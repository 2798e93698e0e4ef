// The explicit search reports a partial result when it passes the length bound.
import { expect, test } from "vitest";
import type { Checked } from "../../../../src/commands/answer/index.ts";
import { memoryHost } from "../../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../../src/frontend/model/read-model.ts";
import { explore } from "../alone.ts";

const text = `---- MODULE Spec ----
EXTENDS Naturals
VARIABLE n
Init == n = 0
Up == n < 9 /\\ n' = n + 1
Reset == n = 7 /\\ n' = 0
Next == Up \\/ Reset
Low == n < 8
Liveness == <>(n = 9)
====`;

/** Runs the explicit search, and returns the partial results that it passes to `onBound`. */
async function resultsAtBound(config: string, length: number): Promise<readonly Checked[]> {
  const files = { "Spec.tla": text, "Spec.cfg": `INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE\n${config}` };
  const answers: Checked[] = [];
  const model = readModel({ spec: "Spec.tla" }, memoryHost(files));
  await explore(model, { length, onBound: (answer) => answers.push(answer) });
  return answers;
}

test("the explicit search reports its result at the bound, and continues", async () => {
  const [answer, ...others] = await resultsAtBound("INVARIANT Low", 5);
  expect(answer.verdict).toEqual({ kind: "holds", depth: 5, complete: false });
  expect(answer.details.untaken?.map(({ name, steps }) => [name, steps])).toEqual([["Reset", 5]]);
  expect(others).toEqual([]);
});

test.each([
  // Columns: the case, its entry in the configuration, and the bound.
  ["a violation before the bound", "INVARIANT Low", 8],
  ["a temporal property", "PROPERTY Liveness", 5],
  ["a VIEW", "VIEW n", 5],
])("%s: no result is reported at the bound", async (_what, config, length) => {
  expect(await resultsAtBound(config, length)).toEqual([]);
});
