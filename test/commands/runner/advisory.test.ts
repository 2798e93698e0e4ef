import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { exitCodeOf } from "../../../src/commands/answer/index.ts";
import { strategies } from "../../../src/commands/portfolio/strategies.ts";
import { type Advice, type Advisor, advisory } from "../../../src/commands/runner/advisory.ts";
import { runRow } from "../../../src/commands/runner/run-alone.ts";
import { runPlan } from "../../../src/commands/runner/run-plan.ts";
import type { Search } from "../../../src/commands/runner/stage.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

beforeEach(() => void vi.stubEnv("TALUS_FAIL_ON_CONTRADICTION", undefined));
afterEach(() => void vi.unstubAllEnvs());

const lines = ["VARIABLE x", "Init == x = 0", "Next == x' = (x + 1) % 3", "Low == x < 2", "Typed == x < 3"];

async function advised(advisor: Advisor, invariant: string) {
  const search: Search = async (model, options) => {
    const answer = await runRow(strategies.explore, model, options);
    options.onDraft?.(answer, Infinity);
    return answer;
  };
  const model = modelOfLines(lines, `INIT Init NEXT Next INVARIANT ${invariant}`);
  return runPlan([advisory("test", advisor)], { name: "check", search }, model, { workers: 1, onDraft: () => {} });
}

function crash(): never {
  throw new TypeError("broken");
}
const advise = () => null;

test.each<[string, Advisor]>([
  ["its setup", crash],
  ["before", () => ({ advise, before: async () => crash() })],
  ["onDraft", () => ({ advise, onDraft: crash })],
  ["after", () => ({ advise, after: crash })],
  ["the work of after", () => ({ advise, after: () => async () => crash() })],
  ["advise", () => ({ advise: crash })],
])("a crash in %s costs only the advice", async (_, advisor) => {
  const answers = [await advised(advisor, "Low"), await advised(advisor, "Typed")];
  expect(answers.map(exitCodeOf)).toEqual([12, 0]);
  for (const { warnings } of answers)
    expect(warnings).toMatchObject([{ code: "W712", message: expect.stringContaining("broken") }]);
});

test("advice has no place for evidence", async () => {
  const { details, covered } = await advised(() => null, "Typed");
  // @ts-expect-error an exit code depends on some of an answer's details
  const withDetails: Advice = { details };
  // @ts-expect-error advice has no coverage
  const withCoverage: Advice = { covered };
  const answer = await advised(() => ({ advise: () => ({ ...withDetails, ...withCoverage }) }), "Low");
  expect(answer.covered).not.toEqual(covered);
  expect(exitCodeOf(answer)).toBe(12);
});
