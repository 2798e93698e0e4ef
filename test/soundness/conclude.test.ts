// A success needs an empty list of omissions, on every route to exit code 0.
import { expect, test } from "vitest";
import { noSpan } from "../../src/base/span.ts";
import { conclude, noErrorIn, withOmissions } from "../../src/eval/verdict/conclude.ts";
import { notChecked, type Omission } from "../../src/eval/verdict/omission.ts";
import { allVerdicts, bareResult } from "../../src/eval/verdict/result.ts";
import type { Claim, Verdict } from "../../src/eval/verdict/verdict.ts";
import { earned } from "../earned.ts";

const bounded: Claim = { kind: "holds", depth: 5, complete: false };
const complete: Claim = { kind: "holds", depth: 5, complete: true };
const proved: Claim = { kind: "proved", invariant: "Inv", properties: ["Inv"] };
const deadlock: Verdict = { kind: "deadlock", trace: { variables: [], states: [{ values: [], action: null }] } };
const timeout: Verdict = { kind: "unknown", depth: 3, reason: "timeout", detail: "" };
const walks: Verdict = { kind: "unknown", depth: -1, reason: "incomplete", cause: "walks", detail: "" };
const falseAt = (code: string): Verdict => ({
  kind: "assumption",
  name: "P",
  diagnostic: { code, severity: "error", message: "", span: noSpan },
});

const values: Omission = { reason: "values", detail: "few values" };
const undecided: Omission = { reason: "undecided", detail: "no answer", depth: 2 };
const [live] = notChecked(["Live"]);

function summary(verdict: Verdict): string {
  if (verdict.kind !== "unknown") return verdict.kind;
  return [`unknown ${verdict.depth}`, verdict.detail || verdict.reason, verdict.otherwise ?? []].flat().join(", ");
}

test.each<[verdicts: (Claim | Verdict)[], omissions: Omission[], expected: string[]]>([
  [[bounded], [], ["holds"]],
  [[proved], [], ["proved"]],
  [[bounded], [values], ["unknown 5, few values, no error up to depth"]],
  [[complete], [values], ["unknown 5, few values, no error"]],
  [[proved], [values], ["unknown 0, few values, no error"]],
  [[complete], [undecided], ["unknown 2, no answer"]],
  [[complete], [undecided, values], ["unknown 2, no answer; few values"]],
  [[{ ...complete, depth: -1 }], [values], ["unknown -1, few values"]],
  [[complete], [live], ["unknown 5, Live was not checked, no error", "holds"]],
  [[bounded], [live, undecided], ["unknown 2, no answer", "unknown 2, Live was not checked"]],
  [[timeout], [live], ["unknown 3, timeout", "unknown 3, Live was not checked"]],
  [[timeout], [undecided], ["unknown 2, timeout"]],
  [[complete, deadlock], [values, live], ["deadlock"]],
  [[complete, falseAt("E538")], [], ["assumption", "holds"]],
  [[complete, falseAt("E538")], [values], ["unknown 5, few values, no error"]],
  [[falseAt("E535")], [values], ["unknown -1, few values"]],
  [[falseAt("E534")], [values], ["assumption"]],
])("conclusion %#", (verdicts, omissions, expected) => {
  const concluded = conclude({ verdicts, omissions });
  expect(allVerdicts(concluded).map(summary)).toEqual(expected);
  expect(concluded.omissions).toEqual(omissions);
});

test("an omission outlives a step that replaces the verdicts", () => {
  for (const omission of [values, live]) {
    const tampered = { ...conclude({ verdicts: [complete], omissions: [omission] }), verdict: earned(complete) };
    expect(withOmissions({ ...tampered, others: [] }, []).verdict.kind).toBe("unknown");
    expect(noErrorIn(tampered)).toBeNull();
  }
});

test("concluding again does not repeat an omission", () => {
  const once = conclude({ verdicts: [complete], omissions: [live] });
  expect(withOmissions(once, [])).toEqual(once);
});

test("a drop-in reports no error after a success or clean random runs, and nothing else", () => {
  const verdicts = [earned(bounded), walks, timeout, deadlock];
  expect(verdicts.map((verdict) => noErrorIn(bareResult(verdict)) !== null)).toEqual([true, true, false, false]);
  expect(noErrorIn(bareResult(walks), [{ reason: "unconfirmed", detail: "" }])).toBeNull();
  expect(noErrorIn({ ...bareResult(walks), others: [deadlock] })).toBeNull();
  const exit = bareResult({ ...walks, cause: "exit" });
  expect([noErrorIn(exit), noErrorIn(exit, [], ["exit"])]).toEqual([null, exit.verdict]);
});

test("the types refuse a success from anywhere else", () => {
  // @ts-expect-error a claim is not a verdict
  const verdict: Verdict = bounded;
  expect(conclude({ verdicts: [bounded], omissions: [] }).verdict).toEqual(verdict);
});
