// The job answers of earlier releases have warnings in place of facts.
import { expect, test } from "vitest";
import { noSpan as span } from "../../../src/base/span.ts";
import { answerIn, answerToText } from "../../../src/commands/jobs/answer-text.ts";
import { warningOf } from "../../../src/commands/task/fact-warnings.ts";
import { evidenceOf, refutedIn } from "../../../src/semantics/verdict/evidence.ts";
import type { Fact } from "../../../src/semantics/verdict/fact.ts";
import { falseAt } from "../../tables/verdicts.ts";

/** Removes a field at every depth. */
const without = (field: string, text: string): string =>
  JSON.stringify(JSON.parse(text), (key, value: unknown) => (key === field ? undefined : value));

test.each<Fact>([
  { kind: "lack", of: "initial state", span },
  { kind: "lack", of: "initial state within the constraints", span },
  { kind: "lack", of: "fair behaviour", names: ["A", "B"], within: null, span },
  { kind: "lack", of: "fair behaviour", names: ["A", "B"], within: "CONSTRAINT C, ACTION_CONSTRAINT D", span },
  { kind: "refuted encoding", engine: "bounded", message: "a trace is wrong: see\nbelow" },
  { kind: "refuted circuit", message: "it disagrees, because of a fault" },
])("a stored answer keeps %j", (fact) => {
  const text = answerToText({ ...evidenceOf([]), facts: [fact], warnings: [warningOf(fact)] });
  expect([answerIn(text)?.facts, answerIn(without("facts", text))?.facts]).toEqual([[fact], [fact]]);
});

test.each([
  ["E534", "assumption"],
  ["E535", "postcondition"],
  ["E538", "possible"],
] as const)("a stored %s refutes an obligation of the kind %s", (code, kind) => {
  const stored = answerIn(without("of", answerToText(evidenceOf([falseAt(code)]))));
  expect(stored && refutedIn(stored)).toEqual([{ kind, name: "P" }]);
});
