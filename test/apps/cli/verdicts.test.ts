import { expect, test } from "vitest";
import type { Checked } from "../../../src/commands/answer/answer.ts";
import { exitCodeOfVerdict, exitCodes } from "../../../src/commands/answer/exit-code.ts";
import { headline } from "../../../src/commands/answer/headline.ts";
import { toJson } from "../../../src/commands/report/to-json.ts";
import type { Diagnostic } from "../../../src/core/diagnostic/index.ts";
import type { Verdict, Restriction } from "../../../src/semantics/verdict/verdict.ts";
import { unreadModel } from "../../../src/frontend/model/index.ts";
import type { Trace } from "../../../src/core/trace/index.ts";
import { earned, evidenceFor } from "../../earned.ts";
import { verdictsOf } from "../../../src/semantics/verdict/conclude.ts";
import { type Evidence, evidenceOf, withOmissions } from "../../../src/semantics/verdict/evidence.ts";
import { notChecked } from "../../../src/semantics/verdict/omission.ts";
import { type WithVerdict, withVerdict } from "../../with-verdict.ts";

const span = { file: "X.tla", start: 0, end: 1 };
const wrong = (code: string, message = "it went wrong"): Diagnostic => ({ code, severity: "error", message, span });
const trace = (steps: number): Trace => ({
  variables: ["x"],
  states: Array.from({ length: steps + 1 }, (_, i) => ({ values: [i], action: null })),
});
const violated = (of: "invariant" | "action-property" | "initial-property", steps: number): Verdict => ({
  kind: "violated",
  of,
  property: "P",
  conjunct: null,
  trace: trace(steps),
});
const bound: Restriction = { kind: "CONSTRAINT", name: "Bound" };
const few: Restriction = { kind: "ACTION_CONSTRAINT", name: "Few" };
const view: Restriction = { kind: "VIEW", name: "Small" };

const rows: readonly (readonly [Verdict, number, string, string])[] = [
  [
    earned({ kind: "holds", depth: 10, complete: false }),
    0,
    "holds",
    "No error up to 10 steps (bound reached: longer behaviours were not checked).",
  ],
  [
    earned({ kind: "holds", depth: 1, complete: false }),
    0,
    "holds",
    "No error up to 1 step (bound reached: longer behaviours were not checked).",
  ],
  [earned({ kind: "holds", depth: 4, complete: true }), 0, "holds", "No error in any reachable state."],
  [
    earned({ kind: "proved", invariant: "TRUE", properties: [] }),
    0,
    "proved",
    "No error in any reachable state (proved without a bound).",
  ],
  [
    earned({ kind: "holds", depth: 10, complete: false, within: [bound] }),
    0,
    "holds",
    "No error up to 10 steps within CONSTRAINT Bound (bound reached: longer behaviours were not checked).",
  ],
  [
    earned({ kind: "holds", depth: 4, complete: true, temporal: ["Done"], within: [bound, few] }),
    0,
    "holds",
    "No error in any reachable state within CONSTRAINT Bound, ACTION_CONSTRAINT Few. Done holds for every fair behaviour within CONSTRAINT Bound, ACTION_CONSTRAINT Few, checked on the complete state graph.",
  ],
  [
    earned({ kind: "holds", depth: 4, complete: true, within: [view] }),
    0,
    "holds",
    "No error in the visited states. States were deduplicated by VIEW Small.",
  ],
  [
    earned({ kind: "proved", invariant: "TRUE", properties: [], within: [bound] }),
    0,
    "proved",
    "No error in any reachable state within CONSTRAINT Bound (proved without a bound).",
  ],
  [{ kind: "assumption", name: "A", diagnostic: wrong("E534") }, 10, "assumption", "The assumption A is false."],
  [{ kind: "deadlock", trace: trace(3) }, 11, "deadlock", "Deadlock after 3 steps: the last state has no successor."],
  [violated("invariant", 7), 12, "violated", "Invariant P is violated after 7 steps."],
  [violated("invariant", 0), 12, "violated", "Invariant P is violated in the initial state."],
  [violated("action-property", 1), 13, "violated", "Property P is violated by the step from state 1 to state 2."],
  [violated("initial-property", 0), 13, "violated", "Property P is violated in the initial state."],
  [
    { kind: "assert", diagnostic: wrong("E500", "too big"), trace: trace(2) },
    14,
    "violated",
    "An Assert failed after 2 steps: too big",
  ],
  [
    { kind: "evaluation-error", in: "next", property: null, diagnostic: wrong("E500"), trace: trace(1) },
    75,
    "evaluation-error",
    "Next cannot be evaluated after 1 step: it went wrong.",
  ],
  [
    {
      kind: "evaluation-error",
      in: "next",
      property: null,
      diagnostic: wrong("E500"),
      trace: { variables: ["x"], states: [] },
    },
    75,
    "evaluation-error",
    "Init cannot be evaluated: it went wrong.",
  ],
  [
    { kind: "evaluation-error", in: "invariant", property: "P", diagnostic: wrong("E500"), trace: trace(0) },
    76,
    "evaluation-error",
    "Invariant P cannot be evaluated in the initial state: it went wrong.",
  ],
  [
    { kind: "evaluation-error", in: "property", property: "P", diagnostic: wrong("E500"), trace: trace(2) },
    77,
    "evaluation-error",
    "Property P cannot be evaluated after 2 steps: it went wrong.",
  ],
  [
    { kind: "unknown", depth: 3, reason: "timeout", detail: "" },
    20,
    "unknown",
    "Unknown: the time limit was reached. There is no error up to 3 steps; longer behaviours were not checked.",
  ],
  [
    { kind: "unknown", depth: -1, reason: "interrupted", detail: "" },
    20,
    "unknown",
    "Unknown: interrupted. No depth was fully checked.",
  ],
  [
    { kind: "unknown", depth: 0, reason: "memory", detail: "" },
    20,
    "unknown",
    "Unknown: memory ran out. There is no error up to 0 steps; longer behaviours were not checked.",
  ],
  [
    { kind: "unknown", depth: 2, reason: "incomplete", detail: "the solver gave up" },
    20,
    "unknown",
    "Unknown: the solver gave up. There is no error up to 2 steps; longer behaviours were not checked.",
  ],
  [
    { kind: "unknown", depth: 2, reason: "timeout", detail: "", within: [bound, view] },
    20,
    "unknown",
    "Unknown: the time limit was reached. There is no error up to 2 steps within CONSTRAINT Bound; longer behaviours were not checked. States were deduplicated by VIEW Small.",
  ],
  [
    {
      kind: "unknown",
      depth: 2,
      reason: "incomplete",
      detail: "P was not checked",
      otherwise: "no error",
      within: [bound],
    },
    20,
    "unknown",
    "Unknown: P was not checked; the rest of the search found no error within CONSTRAINT Bound.",
  ],
  [{ kind: "error", diagnostics: [wrong("E220")] }, 150, "error", "it went wrong"],
  [
    { kind: "error", diagnostics: [{ ...wrong("W301"), severity: "warning" }, wrong("E320")] },
    151,
    "error",
    "it went wrong",
  ],
  [{ kind: "error", diagnostics: [wrong("E390")] }, 151, "error", "it went wrong"],
  [{ kind: "error", diagnostics: [wrong("E600")] }, 20, "error", "it went wrong"],
  [{ kind: "error", diagnostics: [wrong("E701")] }, 64, "error", "it went wrong"],
];

const answerOf = (verdict: Verdict, depth: number): Checked => ({
  kind: "checked",
  command: "check",
  model: unreadModel({ spec: "X.tla" }),
  problem: null,
  verdict,
  others: [],
  covered: [],
  findings: [],
  omissions: [],
  depth,
  engine: "bmc",
  solver: "z3",
  warnings: [],
  stats: {},
  shown: (trace) => trace,
  details: {},
});

test.each(rows.map(([verdict, code, kind, sentence]) => ({ verdict, code, kind, sentence })))(
  "$code: $sentence",
  ({ verdict, code, kind, sentence }) => {
    expect(exitCodeOfVerdict(verdict)).toBe(code);
    expect(Object.values(exitCodes).map((e) => e.code)).toContain(code);
    expect(headline(verdict)).toBe(sentence);
    const json = toJson(answerOf(verdict, 5));
    expect(json.verdict).toBe(kind);
    expect(Object.keys(json)).toEqual([
      "tool",
      "version",
      "command",
      "spec",
      "verdict",
      "depth",
      "property",
      "engine",
      "solver",
      "trace",
      "replayed",
      "reason",
      "invariant",
      "complete",
      "within",
      "warnings",
      "stats",
    ]);
  },
);

test("the JSON object of a violation has its trace as ITF, and its depth", () => {
  const json = toJson(answerOf(violated("invariant", 2), 1));
  expect(json).toMatchObject({
    depth: 2,
    property: "P",
    replayed: true,
    reason: null,
    trace: { vars: ["x"], states: [{ x: { "#bigint": "0" } }, {}, {}] },
  });
});

test("what was refused is never counted as holding, and a violation comes first", () => {
  const report = { ...evidenceFor(earned({ kind: "holds", depth: 4, complete: false })), depth: 4 };
  const skipping = (evidence: Evidence): WithVerdict => withVerdict(withOmissions(evidence, notChecked(["Live"])));
  const holding = skipping(report);
  expect(verdictsOf(holding).map((v) => v.kind)).toEqual(["unknown", "holds"]);
  expect(exitCodeOfVerdict(holding.verdict)).toBe(20);
  expect(headline(holding.verdict)).toBe(
    "Unknown: Live was not checked; the rest of the search found no error up to 4 steps.",
  );
  const whole = skipping(evidenceFor(earned({ kind: "holds", depth: 4, complete: true })));
  expect(headline(whole.verdict)).toBe("Unknown: Live was not checked; the rest of the search found no error.");
  const failing = skipping(evidenceOf([violated("invariant", 1), violated("invariant", 2)]));
  expect(verdictsOf(failing).map((v) => (v.kind === "violated" ? v.trace.states.length : v.kind))).toEqual([2, 3]);
  expect(withVerdict(withOmissions(report, notChecked([]))).others).toEqual([]);
});
