// The answer of a split job is no stronger than that of its weakest part.
import type { Details } from "../../../src/commands/answer/index.ts";
import { expect, test } from "vitest";
import { buildId } from "../../../src/base/build-id.ts";
import { noSpan } from "../../../src/base/span.ts";
import { leftToOthers, type Obligation, unfinished } from "../../../src/proofs/induction/obligation.ts";
import { literal } from "../../../src/core/ir/build.ts";
import { notChecked } from "../../../src/semantics/verdict/omission.ts";
import type { Verdict } from "../../../src/semantics/verdict/verdict.ts";
import { admitAnswer } from "../../../src/commands/jobs/admit-answer.ts";
import type { Job } from "../../../src/commands/jobs/job.ts";
import { hasTimedOut, joinAnswers, strongerOf, joinObligations } from "../../../src/commands/jobs/join-answers.ts";
import { replayAnswer } from "../../../src/commands/jobs/replay-answer.ts";
import { counterModel, splitAndMerge } from "../../soundness/counter-model.ts";
import {
  assertion,
  bounded,
  complete,
  deadlock,
  failure,
  falseAt,
  lasso,
  proved,
  rejection,
  unknown,
  violated,
} from "../../tables/verdicts.ts";
import type { Evidence } from "../../../src/semantics/verdict/evidence.ts";
import { conclude, verdictOf } from "../../../src/semantics/verdict/conclude.ts";
import { evidenceFor } from "../../earned.ts";
import { withVerdict } from "../../with-verdict.ts";
import { obligationsIn } from "../../../src/semantics/verdict/coverage.ts";

const job: Job = {
  talus: "",
  build: buildId,
  bundle: "",
  request: { spec: "M.tla" },
  engine: "bounded",
  options: { timeoutSeconds: 1 },
};
/** A part is responsible for P, and for the temporal properties that it covers. */
const askedFor = (evidence: Evidence): Evidence => ({
  ...evidence,
  asked: [{ kind: "invariant", name: "P" }, ...obligationsIn(evidence.covered)],
});
const answerOf = (verdict: Verdict, more: Partial<Evidence<Details>> = {}): Evidence<Details> => ({
  ...askedFor(evidenceFor(verdict, [{ kind: "invariant", name: "P" }])),
  ...more,
});
const join = (...answers: readonly Evidence<Details>[]): Evidence<Details> =>
  joinAnswers(answers.map((answer) => ({ job, answer })));

const within = [
  { kind: "CONSTRAINT", name: "C" },
  { kind: "VIEW", name: "V" },
] as const;
const restsOn = "first-order-encoding";
const twoProofs = { invariant: "\n", properties: ["P", "P"] };

test.each<[Verdict, Verdict, Verdict]>([
  [bounded(3), bounded(5), bounded(3)],
  [bounded(7), complete(5), bounded(7)],
  [complete(3), complete(5), complete(5)],
  [proved(), complete(5), complete(5)],
  [proved(), proved(), proved(twoProofs)],
  [proved({ restsOn }), proved(), proved({ ...twoProofs, restsOn })],
  [proved({ restsOn }), complete(5), proved({ restsOn })],
  [proved({ restsOn }), bounded(5), bounded(5)],
  [
    proved({ temporal: ["L"] }),
    proved({ byStateGraph: ["M"] }),
    proved({ ...twoProofs, temporal: ["L"], byStateGraph: ["M"] }),
  ],
  [bounded(3, { temporal: ["L"] }), bounded(5, { sampled: "s" }), bounded(3, { temporal: ["L"], sampled: "s" })],
  [complete(3, { within }), complete(3, { within: [within[0]] }), complete(3, { within })],
  [complete(3, { within }), complete(3), complete(3, { within })],
  [unknown(4, { reason: "memory" }), bounded(2), unknown(2, { reason: "memory" })],
  [unknown(4, { otherwise: "no error" }), unknown(0), unknown(-1)],
  [unknown(4, { otherwise: "no error" }), unknown(-1), unknown(-1)],
  [violated(0, 1), complete(3), violated(0, 1)],
  [violated(0, 1, 2), deadlock(0, 1), deadlock(0, 1)],
])("two parts have one verdict in either order (%#)", (a, b, expected) => {
  for (const verdicts of [
    [a, b],
    [b, a],
  ]) {
    const { verdict, depth } = withVerdict(join(...verdicts.map((one) => answerOf(one))));
    expect([verdict, depth]).toEqual([expected, "depth" in expected ? Math.max(0, expected.depth) : 0]);
  }
});

const holdsTo = (depth: number) =>
  [{ kind: "invariant", name: "P", required: true, result: { status: "holds", depth, within: [] } }] as const;

const checksOf = (evidence: Evidence<Details>) => conclude({ obligations: holdsTo(0) }, evidence).obligations;

test("the whole keeps the omissions, the weakest obligations and the deeper errors of its parts", () => {
  const [shallow, deep] = [3, 5].map((depth) => answerOf(bounded(depth)));
  expect(join(deep)).toBe(deep);
  expect(checksOf(join(deep, shallow))).toEqual(holdsTo(3));
  expect(checksOf(join(deep, evidenceFor(bounded(3))))).toMatchObject([{ result: { status: "unchecked" } }]);
  expect(verdictOf(join(deep, { ...deep, omissions: notChecked(["L"]) })).kind).toBe("unknown");
  expect(join(deep, { ...deep, details: { beyond: violated(0) } }).details).toEqual({ beyond: violated(0) });
  expect(join(deep, answerOf(violated(0))).details).toEqual({ isShortest: false });
  expect([strongerOf(deep, shallow), strongerOf(shallow, deep)]).toEqual([deep, deep]);
  const ends = [unknown(1, { reason: "timeout" }), unknown(1), bounded(1)];
  expect(ends.map((verdict) => hasTimedOut(answerOf(verdict)))).toEqual([true, false, false]);
});

test("a rejected part ends the run only in the bounded search", () => {
  const answers = [answerOf(complete(3)), answerOf(rejection)];
  const verdictWith = (engine: Job["engine"]): Verdict =>
    verdictOf(joinAnswers(answers.map((answer) => ({ job: { ...job, engine }, answer }))));
  expect(verdictWith("bounded")).toEqual(rejection);
  expect(verdictWith("proof")).toMatchObject({ kind: "unknown", detail: "E600" });
  const timedOut = answerOf(unknown(2, { reason: "timeout" }));
  expect(verdictOf(strongerOf(timedOut, join(...answers)))).toEqual(rejection);
});

test.each<Verdict>([failure(0), failure(0, 1), assertion(0, 1, 2), violated(0, 1)])(
  "an error of one part is one of the whole job (%#)",
  (verdict) => {
    const answer = answerOf(verdict, { covered: answerOf(bounded(0)).covered });
    expect(conclude({ obligations: holdsTo(0) }, join(answer, answerOf(bounded(3))))).toMatchObject({
      verdict,
      obligations: [{ result: { status: verdict.kind === "violated" ? "violated" : "holds" } }],
    });
  },
);

const candidate = { name: "P", expr: literal(true), span: noSpan };
const open: Obligation = {
  kind: "consecution",
  conjunct: candidate,
  action: null,
  steps: 0,
  answer: "unknown",
  seconds: 0,
  counterexamples: [],
  reason: "no proof",
};
const [holds, fails] = (["holds", "fails"] as const).map((answer) => ({ ...open, answer, reason: null }));
const inductionOf = (...obligations: readonly Obligation[]): Evidence<Details> =>
  answerOf(violated(0), {
    details: { induction: { candidate, parts: [], safety: [], length: 1, obligations, empty: [], missing: [] } },
  });
const stepsIn = ({ details }: Evidence<Details>) => details.induction?.obligations;

test.each(["timeout", unfinished])("the most telling result of an obligation counts, beside %j", (reason) => {
  const ascending = [{ ...open, reason: leftToOthers }, { ...open, reason }, holds, open, fails];
  for (const [i, a] of ascending.entries())
    for (const [j, b] of ascending.entries()) {
      const joined = joinObligations([answerOf(unknown(-1)), inductionOf(holds, a, open), inductionOf(holds, b, open)]);
      expect(stepsIn(joined)).toEqual([holds, ascending[Math.max(i, j)], open]);
    }
});

test("a repeated induction keeps only its decided obligations", () => {
  const whole = inductionOf(holds, open);
  expect(stepsIn(strongerOf(whole, inductionOf({ ...open, reason: "timeout" }, holds)))).toEqual([holds, holds]);
  expect(strongerOf(whole, answerOf(unknown(-1)))).toBe(whole);
});

const definitions = String.raw`Next == x < 2 /\ x' = x + 1
P == x \in 0..1
Q == x < 1
Partial == 2 \div (2 - x) > 0
Random == RandomElement({9}) > x
Reaches == <>(x = 2)
Starts == <>(x = 0)
View == x`;
const modelOf = (config: string, more = "") => counterModel(`${definitions}\n${more}`, `INIT Init NEXT Next ${config}`);
const inductionJob: Job = { ...job, engine: "induction", options: { ...job.options, candidate: ["P"] } };

function replayed(...request: Parameters<typeof replayAnswer>): string {
  const [first] = replayAnswer(...request);
  return first === undefined ? "confirmed" : first.undecided ? "undecided" : "refuted";
}

test.each<[config: string, Verdict, string]>([
  ["INVARIANT P Q", violated(0, 1, 2), "confirmed"],
  ["INVARIANT P Q", violated(0, 1), "refuted"],
  ["INVARIANT P", violated(0, 2), "refuted"],
  ["INVARIANT P VIEW View", violated(0, 1), "refuted"],
  ["INVARIANT P Random", violated(0, 1), "undecided"],
  ["INVARIANT Absent", violated(0, 1, 2), "refuted"],
  ["INVARIANT Absent", bounded(1), "confirmed"],
  ["", deadlock(0, 1, 2), "confirmed"],
  ["", deadlock(0, 1), "refuted"],
  ["", { kind: "deadlock", trace: { ...deadlock(0, 1, 2).trace, variables: ["y"] } }, "refuted"],
  ["", { kind: "deadlock", trace: { ...deadlock(0, 1, 2).trace, variables: ["x", "y"] } }, "refuted"],
  ["INVARIANT Partial", failure(0, 1, 2), "confirmed"],
  ["INVARIANT Partial", failure(0, 1), "refuted"],
  ["VIEW View", failure(0, 1), "undecided"],
  ["PROPERTY Reaches", failure(0, 1), "undecided"],
  ["PROPERTY Reaches INVARIANT Q", lasso("Reaches", 0, 1), "confirmed"],
  ["PROPERTY Reaches Starts", lasso("Starts", 0, 1), "refuted"],
  ["PROPERTY Reaches", lasso("Reaches", 1), "refuted"],
  ["PROPERTY Starts", { ...lasso("Starts", 0), queue: 1 }, "undecided"],
  ["", falseAt("E535"), "undecided"],
])("a stored error is replayed with %j (%#)", (config, verdict, expected) => {
  const beyond = "trace" in verdict ? [answerOf(bounded(0), { details: { beyond: verdict } })] : [];
  for (const answer of [
    answerOf(verdict),
    answerOf(bounded(0), { findings: [unknown(0), ...answerOf(verdict).findings] }),
    ...beyond,
  ])
    expect(replayed(modelOf(config), job, answer)).toBe(expected);
});

test("a stored false assumption is evaluated again", () => {
  expect(replayed(modelOf("", "ASSUME 1 = 2"), job, answerOf(falseAt("E534")))).toBe("confirmed");
});

test.each<[Obligation["kind"], config: string, Verdict, string]>([
  ["consecution", "", violated(1, 2), "confirmed"],
  ["consecution", "CONSTRAINT Q", violated(1, 2), "refuted"],
  ["consecution", "", violated(0, 1), "refuted"],
  ["consecution", "", failure(0, 1), "undecided"],
  ["consecution", "", bounded(1), "refuted"],
  ["initiation", "", violated(1, 2), "refuted"],
  ["initiation", "", violated(0, 1, 2), "confirmed"],
])("a stored counterexample to %s is replayed with %j (%#)", (kind, config, verdict, expected) => {
  expect(replayed(modelOf(config), inductionJob, inductionOf({ ...fails, kind, counterexamples: [verdict] }))).toBe(
    expected,
  );
});

test.each<[ofJob: string | undefined, ofAnswer: string | null, Verdict, kind: string, warning: string | undefined]>([
  [undefined, null, bounded(1), "unknown", "W753"],
  [undefined, "other", bounded(1), "unknown", "W753"],
  [buildId, buildId, falseAt("E535"), "assumption", "W757"],
  [buildId, "other", falseAt("E535"), "unknown", "W754"],
])("a job of the build %s trusts an answer of %s only so far (%#)", (ofJob, build, verdict, ...expected) => {
  const stored = { answer: answerOf(verdict), build };
  const { answer, warning } = admitAnswer(modelOf(""), { name: "", job: { ...job, build: ofJob } }, stored, false);
  expect([verdictOf(answer).kind, warning?.code]).toEqual(expected);
});

const restricted: Job = { ...job, request: { ...job.request, first: ["Next"] } };
const ofRestriction = { ...failure(0, 1, 2), property: "first steps: Next" };

test.each<[config: string, Verdict, Job, kind: string]>([
  ["INVARIANT Partial", failure(0, 1, 2), restricted, "evaluation-error"],
  ["INVARIANT Partial", ofRestriction, restricted, "unknown"],
  ["VIEW View", failure(0, 1), job, "evaluation-error"],
  ["VIEW View", failure(0, 1), restricted, "unknown"],
])("a stored error under first steps counts only if it is one of the spec (%#)", (config, verdict, own, kind) => {
  const stored = { answer: answerOf(verdict), build: "other" };
  expect(verdictOf(admitAnswer(modelOf(config), { name: "", job: own }, stored, true).answer).kind).toBe(kind);
});

test("only the failed obligations of another build count", () => {
  const stored = { answer: inductionOf(holds, { ...open, size: 2 }, fails), build: "other" };
  const { answer } = admitAnswer(modelOf(""), { name: "", job: inductionJob }, stored, false);
  const withdrawn = { ...open, reason: expect.stringContaining("another build") };
  expect(stepsIn(answer)).toEqual([withdrawn, withdrawn, fails]);
});

test("each combination of constants is merged from its own jobs", async () => {
  const model = modelOf("INVARIANT Below CONSTANT N = 0 CHECK_DEADLOCK FALSE", "CONSTANT N\nBelow == x < N");
  const { details } = await splitAndMerge(model, { engines: ["explore"], parts: 1 }, undefined, [["N=3"], ["N=2"]]);
  expect(details.sweep?.map(({ verdict }) => verdict.kind)).toEqual(["holds", "violated"]);
});
