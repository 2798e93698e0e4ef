// A success needs an empty list of omissions, on every route to exit code 0.
import { expect, test } from "vitest";
import { conclude, noErrorIn, verdictsOf } from "../../src/semantics/verdict/conclude.ts";
import { notChecked, type Omission } from "../../src/semantics/verdict/omission.ts";
import type { Claim, Verdict } from "../../src/semantics/verdict/verdict.ts";
import { required } from "../../src/commands/task/list-obligations.ts";
import { earned, evidenceFor } from "../earned.ts";
import { type Evidence, evidenceOf, withOmissions } from "../../src/semantics/verdict/evidence.ts";
import type { Coverage } from "../../src/semantics/verdict/coverage.ts";
import { type WithVerdict, withVerdict } from "../with-verdict.ts";
import { falseAt } from "../tables/verdicts.ts";

const bounded: Claim = { kind: "holds", depth: 5, complete: false };
const complete: Claim = { kind: "holds", depth: 5, complete: true };
const proved: Claim = { kind: "proved", invariant: "Inv", properties: ["Inv"] };
const deadlock: Verdict = { kind: "deadlock", trace: { variables: [], states: [{ values: [], action: null }] } };
const timeout: Verdict = { kind: "unknown", depth: 3, reason: "timeout", detail: "" };
const walks: Verdict = { kind: "unknown", depth: -1, reason: "incomplete", cause: "walks", detail: "" };

const values: Omission = { reason: "values", detail: "few values" };
const undecided: Omission = { reason: "undecided", detail: "no answer", depth: 2 };
const [live] = notChecked(["Live"]);

function evidenceWith(verdicts: readonly (Claim | Verdict)[], omissions: readonly Omission[]): Evidence {
  const each = verdicts.map((one) => evidenceFor(one.kind === "holds" || one.kind === "proved" ? earned(one) : one));
  return withOmissions(
    evidenceOf(
      each.flatMap((one) => one.findings),
      each.flatMap((one) => one.covered),
    ),
    omissions,
  );
}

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
  const concluded = evidenceWith(verdicts, omissions);
  expect(verdictsOf(concluded).map(summary)).toEqual(expected);
  expect(concluded.omissions).toEqual(omissions);
});

const question = { obligations: [] };

test("an omission outlives a step that replaces the coverage or the verdict", () => {
  for (const omission of [values, live]) {
    const { covered } = evidenceWith([complete], []);
    const tampered = { ...evidenceWith([complete], [omission]), covered, verdict: earned(complete), others: [] };
    expect(conclude(question, tampered).verdict.kind).toBe("unknown");
    expect(noErrorIn(tampered)).toBeNull();
  }
});

test("concluding again does not repeat an omission", () => {
  const asked = { obligations: [required("temporal", "Live")] };
  const once = conclude(asked, evidenceWith([complete], []));
  expect(once.omissions).toEqual([live]);
  expect(conclude(asked, once)).toEqual(once);
});

test("a search that was stopped deepens a success, but is not one, even without its finding", () => {
  const asked = { obligations: [required("invariant", "Inv")] };
  const stopped = evidenceFor({ ...timeout, depth: 7 }, asked.obligations).covered;
  const verdictWith = (covered: readonly Coverage[]): Verdict =>
    conclude(asked, evidenceOf([], [...covered, ...stopped])).verdict;
  expect(verdictWith([])).toMatchObject({ kind: "unknown", depth: 7 });
  expect(verdictWith(evidenceFor(earned(bounded)).covered).kind).toBe("unknown");
  expect(verdictWith(evidenceFor(earned(bounded), asked.obligations).covered)).toEqual({ ...bounded, depth: 7 });
});

test("a drop-in reports no error after a success or clean random runs, and nothing else", () => {
  const answerWith = (verdict: Verdict): WithVerdict => withVerdict(evidenceFor(verdict));
  const verdicts = [earned(bounded), walks, timeout, deadlock];
  expect(verdicts.map((verdict) => noErrorIn(answerWith(verdict)) !== null)).toEqual([true, true, false, false]);
  expect(noErrorIn(answerWith(walks), [{ reason: "unconfirmed", detail: "" }])).toBeNull();
  expect(noErrorIn({ ...answerWith(walks), others: [deadlock] })).toBeNull();
  const exit = answerWith({ ...walks, cause: "exit" });
  expect([noErrorIn(exit), noErrorIn(exit, [], ["exit"])]).toEqual([null, exit.verdict]);
});

test("the types refuse a success from anywhere else", () => {
  const success = earned({ kind: "holds", depth: 5, complete: false });
  // @ts-expect-error a claim is not a verdict
  const bare: Verdict = bounded;
  // @ts-expect-error a spread does not copy the mark
  const deeper: Verdict = { ...success, depth: 99, complete: true };
  // @ts-expect-error nor does it make a proof
  const forged: Verdict = { ...success, kind: "proved", invariant: "", properties: ["Anything"] };
  // @ts-expect-error a success is no finding
  const findings: Evidence["findings"] = [success];
  for (const verdict of [bare, deeper, forged, ...findings])
    expect(() => evidenceOf([verdict])).toThrow("only coverage");
});
