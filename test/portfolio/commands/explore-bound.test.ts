import { expect, test } from "vitest";
import type { Checked } from "../../../src/answer/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { explore } from "../../../src/portfolio/commands/explore.ts";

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

async function told(config: string, length: number): Promise<readonly Checked[]> {
  const files = { "Spec.tla": text, "Spec.cfg": `INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE\n${config}` };
  const answers: Checked[] = [];
  const model = readModel({ spec: "Spec.tla" }, memoryHost(files));
  await explore(model, { length, onBound: (answer) => answers.push(answer) });
  return answers;
}

test("the explicit search says what it knows at the bound, and goes on", async () => {
  const [answer, ...others] = await told("INVARIANT Low", 5);
  expect(answer.verdict).toEqual({ kind: "holds", depth: 5, complete: false });
  expect(answer.details.untaken?.map(({ name, steps }) => [name, steps])).toEqual([["Reset", 5]]);
  expect(others).toEqual([]);
});

test.each([
  ["a wrong state before the bound", "INVARIANT Low", 8],
  ["a property of whole behaviours", "PROPERTY Liveness", 5],
  ["a VIEW", "VIEW n", 5],
])("%s: nothing is said", async (_what, config, length) => {
  expect(await told(config, length)).toEqual([]);
});
