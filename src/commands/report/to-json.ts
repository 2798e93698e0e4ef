// Converts each kind of answer to the JSON report of `--json`, which docs/report.schema.json describes. Each function
// named `...Fields` returns some fields of the report. An optional field is absent, rather than undefined.
import { absurd } from "../../base/invariant.ts";
import { remember } from "../../base/remember.ts";
import type { Span } from "../../base/span.ts";
import { innerPaths } from "../../analysis/explain/index.ts";
import { describePlace, diagnosticToJson, type Sources } from "../../core/diagnostic/index.ts";
import { describe, isImplication, lacksSupport, statusOf, unfinished } from "../../proofs/induction/obligation.ts";
import type { FailingConjunct } from "../../semantics/replay/index.ts";
import { statusOfUncovered, whyNotFound } from "../answer/uncovered.ts";
import { restrictionText } from "../../semantics/verdict/restriction.ts";
import {
  type AnySize,
  type Counterexample,
  isCounterexample,
  type Verdict,
  isComplete,
} from "../../semantics/verdict/verdict.ts";
import { actionText, type Trace, toItf, valueToItf } from "../../core/trace/index.ts";
import { printValue } from "../../core/value/index.ts";
import type {
  Answer,
  Checked,
  Compared,
  Covered,
  EngineSummary,
  Evaluated,
  Followed,
  Induction,
  Parsed,
  Replayed,
} from "../answer/answer.ts";
import { counterexamplesJson, traceJson, witnessJson, goalJson } from "./counterexamples-json.ts";
import { testItf } from "./test-itf.ts";
import { cutText, goalText, needsText } from "./cover-words.ts";
import { explanationJson, starvationJson } from "./explain-json.ts";
import { fairnessSentences } from "./fairness.ts";
import { profileJson } from "./profile-json.ts";
import { refusalSentence } from "./refusal-sentence.ts";
import { type Report, reportOf } from "./report.ts";
import { trustedProgram } from "./qualifications.ts";
import { alongFields, steppedFields } from "./step-json.ts";
import { sizeOfModelFields } from "./size-json.ts";
import { mutationJson } from "./mutation-json.ts";
import { changesJson } from "./changes-json.ts";

/** Returns the JSON report of an answer. A failed Assert is reported as `violated`, with its message as the reason. */
export function toJson(answer: Answer): Report {
  const common = reportOf(answer.command, answer.model.name);
  const { sources } = answer.model;
  const { stats } = answer;
  const warnings = answer.warnings.map((d) => diagnosticToJson(d, sources));
  switch (answer.kind) {
    case "checked":
      return { ...common, ...checkedFields(answer), warnings, stats, ...detailFields(answer) };
    case "replayed":
      return { ...common, ...replayedFields(answer), warnings, stats, ...violationFields(answer, sources) };
    case "followed":
      return { ...common, ...followedFields(answer), warnings, stats };
    case "covered":
      return { ...common, ...coveredFields(answer), warnings, stats };
    case "compared":
      return { ...common, ...comparedFields(answer), warnings, stats, points: answer.points };
    case "evaluated":
      return { ...common, ...evaluatedFields(answer), ...alongFields(answer), warnings, stats };
    case "stepped":
      return { ...common, ...steppedFields(answer), warnings, stats, ...violationFields(answer, sources) };
    case "written": {
      const { path, text, verdict } = answer;
      const result = text === null ? { reason: firstError(answer.warnings) } : { verdict };
      return { ...common, ...result, warnings, stats, path, text };
    }
    case "parsed":
      return { ...common, ...parsedFields(answer), warnings, stats, ...answer.summary };
    default:
      return absurd(answer);
  }
}

function checkedFields(answer: Checked): Partial<Report> {
  const { verdict, others, depth, engine, solver, details } = answer;
  const found = traceOf(verdict);
  const trusted = trustedProgram(verdict, solver);
  const proof = [verdict, ...others].find((v) => v.kind === "proved");
  return {
    verdict: verdictName(verdict),
    depth: Math.max(0, found === null ? depth : found.states.length - 1),
    property: propertyOf(verdict),
    engine,
    solver,
    ...(trusted === null ? {} : { trusted }),
    trace: isCounterexample(verdict) ? traceJson(verdict, answer) : null,
    ...(found === null ? {} : innerActionsField(found, answer)),
    replayed: found === null ? null : true,
    reason: details.exported === undefined && details.horn === undefined ? reasonOf(verdict) : null,
    invariant: proof?.invariant ?? null,
    ...(proof?.anySize && sizeFields(proof.anySize, answer)),
    ...onlyField(answer),
    ...(proof?.byStateGraph === undefined ? {} : { byStateGraph: proof.byStateGraph }),
    ...("byDiagram" in verdict ? { byDiagram: verdict.byDiagram } : {}),
    ...(proof?.restsOn === undefined ? {} : { restsOn: proof.restsOn }),
    complete: isComplete(verdict),
    ...("sampled" in verdict ? { sampled: verdict.sampled } : {}),
    ...checksField(answer.obligations),
    ...omissionsField(answer),
    ...(details.beyond === undefined ? {} : { beyond: counterexampleJson(details.beyond, answer) }),
    ...searchFields(answer),
    ...(details.witnesses && { witnesses: details.witnesses.map((witness) => witnessJson(witness, answer)) }),
    ...(details.changes && { changes: changesJson(details.changes, answer.model.sources) }),
    ...(details.goals && { goals: details.goals.map((goal) => goalJson(goal, answer)) }),
    within: ("within" in verdict ? (verdict.within ?? []) : []).map((r) => restrictionText([r])),
    ...(details.induction === undefined ? {} : notInductive(details.induction)),
    ...(details.induction === undefined ? {} : counterexamplesJson(answer, details.induction)),
  };
}

function omissionsField({ omissions, model }: Checked): Partial<Report> {
  const listed = omissions.map(({ reason, detail, span, checks }) => ({
    reason,
    detail,
    ...(span === undefined ? {} : { place: describePlace(span, model.sources) }),
    ...(checks === undefined ? {} : { checks }),
  }));
  return listed.length === 0 ? {} : { omissions: listed };
}

/** Lists the steps whose innermost action differs from their label in `trace`. */
function innerActionsField(trace: Trace, { problem, model }: Checked): Partial<Report> {
  const paths = [...innerPaths(problem, trace)].sort(([a], [b]) => a - b);
  if (paths.length === 0) return {};
  const placeOf = remember((span: Span) => describePlace(span, model.sources));
  const innerActions = paths.map(([state, { names, action }]) => ({
    state,
    action: actionText(action),
    place: placeOf(action.span),
    path: names,
  }));
  return { innerActions };
}

/** The field is not called `obligations`: that is the list of `induct`'s solver queries. */
function checksField(obligations: Checked["obligations"]): Partial<Report> {
  return obligations === undefined
    ? {}
    : { checks: obligations.map(({ result, isInitial: _, ...item }) => ({ ...item, ...result })) };
}

function searchFields(answer: Checked): Partial<Report> {
  const { verdict, others, details, stats } = answer;
  const checkpoint = details.search?.checkpoint;
  const notCompiled = details.search?.obstacles?.map(({ reason, span, remedy = null }) => ({
    reason,
    place: span === undefined ? null : describePlace(span, answer.model.sources),
    remedy,
  }));
  const found =
    (stats.violations ?? details.furtherErrors) === undefined
      ? null
      : [verdict, ...others, ...(details.furtherErrors ?? [])].filter(isCounterexample);
  return {
    ...(checkpoint === undefined ? {} : { checkpoint }),
    ...(notCompiled && { notCompiled }),
    ...(details.search?.addedToView && { addedToView: details.search.addedToView }),
    ...(found === null ? {} : { counterexamples: found.map((item) => counterexampleJson(item, answer)) }),
  };
}

function counterexampleJson(found: Counterexample, answer: Checked): unknown {
  return {
    verdict: verdictName(found),
    depth: found.trace.states.length - 1,
    property: propertyOf(found),
    reason: reasonOf(found),
    trace: traceJson(found, answer),
  };
}

/** The report has no verdict of its own for a failed Assert. */
function verdictName({ kind }: Verdict): Report["verdict"] {
  return kind === "assert" ? "violated" : kind;
}

const roundToMilliseconds = (seconds: number): number => Math.round(seconds * 1000) / 1000;

/** Returns the counterexample of a verdict, or null if it has no trace or an empty one. */
export const traceOf = (verdict: Verdict): Trace | null => (isCounterexample(verdict) ? verdict.trace : null);

function propertyOf(verdict: Verdict): string | null {
  if (verdict.kind === "assumption") return verdict.name;
  return "property" in verdict ? verdict.property : null;
}

function reasonOf(verdict: Verdict): string | null {
  switch (verdict.kind) {
    case "holds":
    case "proved":
    case "deadlock":
      return null;
    case "violated":
      return verdict.conjunct;
    case "unknown":
      return verdict.detail === "" ? verdict.reason : `${verdict.reason}: ${verdict.detail}`;
    case "assumption":
    case "assert":
    case "evaluation-error":
      return verdict.diagnostic.message;
    case "error":
      return firstError(verdict.diagnostics);
  }
}

/** A candidate that is not inductive may be an invariant all the same; the report names the obligation. */
function notInductive({ candidate, obligations }: Induction): Partial<Report> {
  const failed = obligations.find((obligation) => obligation.answer === "fails");
  return failed === undefined
    ? {}
    : {
        verdict: "violated",
        property: failed.conjunct.name,
        reason: `${isImplication(failed) ? "too weak" : "not inductive"}: ${describe(failed, candidate.name)}`,
      };
}

function detailFields({ details, model }: Checked): Partial<Report> {
  const { sources } = model;
  const { induction, explanation, profile, engines, isShortest, fair, sweep } = details;
  return {
    ...(details.mutation === undefined ? {} : { mutation: mutationJson(details.mutation, model) }),
    ...(details.learned === undefined ? {} : { learned: { ...details.learned, counterexample: undefined } }),
    ...(details.obstacles === undefined ? {} : { obstacles: details.obstacles }),
    ...(sweep === undefined ? {} : { sweep: sweep.map(sweptJson) }),
    ...(engines === undefined ? {} : { engines: engines.map(engineJson) }),
    ...(details.coverage === undefined ? {} : { coverage: coverageJson(details.coverage) }),
    ...sizeOfModelFields(details, sources),
    ...(isShortest === undefined ? {} : { shortest: isShortest }),
    ...(fair === undefined ? {} : { fairness: fairnessSentences(fair) }),
    ...(details.fairnessTrial === undefined ? {} : { fairnessTrial: details.fairnessTrial }),
    ...(details.starvation === undefined ? {} : { starvation: starvationJson(details.starvation) }),
    ...(induction === undefined ? {} : { obligations: obligationsJson(induction, model), missing: induction.missing }),
    ...(induction?.narrowings && { narrowings: induction.narrowings }),
    ...(induction?.addedInvariants && { addedInvariants: induction.addedInvariants }),
    ...(induction?.suggestions === undefined ? {} : { suggestions: suggestionsJson(induction.suggestions) }),
    ...(induction?.unneeded?.length ? { unneeded: induction.unneeded } : {}),
    ...(induction?.length === 1 && induction.obligations.some(lacksSupport)
      ? { unknownSupports: induction.obligations.filter(lacksSupport).length }
      : {}),
    ...(explanation === undefined || "refused" in explanation
      ? {}
      : { explanation: explanationJson(explanation.explained, explanation.choices, sources) }),
    ...(profile === undefined ? {} : { profile: profileJson(profile, model) }),
  };
}

function sweptJson(combination: NonNullable<Checked["details"]["sweep"]>[number]): unknown {
  const { constants, verdict, depth, obligations } = combination;
  const trace = traceOf(verdict);
  return {
    constants,
    verdict: verdictName(verdict),
    complete: isComplete(verdict),
    depth: Math.max(0, trace === null ? depth : trace.states.length - 1),
    property: propertyOf(verdict),
    reason: reasonOf(verdict),
    ...checksField(obligations),
  };
}

function coverageJson(coverage: NonNullable<Checked["details"]["coverage"]>): unknown {
  const { walks, generated, longest, untaken, guided } = coverage;
  const growth = { cells: guided?.cells ?? null, growing: guided?.isGrowing ?? null };
  return { walks, generated, depth: longest, neverTaken: untaken.map(({ name }) => name), ...growth };
}

function engineJson({ engine, verdict, depth, seconds, states, walks, failure }: EngineSummary): unknown {
  return {
    engine,
    verdict: verdict && verdictName(verdict),
    complete: isComplete(verdict),
    depth: Math.max(0, depth),
    seconds: roundToMilliseconds(seconds),
    ...states,
    ...(walks === null ? {} : { walks }),
    reason: failure ?? (verdict === null ? null : reasonOf(verdict)),
  };
}

function suggestionsJson({ lemmas, ...search }: NonNullable<Induction["suggestions"]>): unknown {
  return { ...search, lemmas: lemmas.map(({ formula, ...lemma }) => lemma) };
}

function obligationsJson({ candidate, obligations }: Induction, { sources }: Checked["model"]): readonly unknown[] {
  return obligations
    .filter((obligation) => obligation.reason !== unfinished)
    .map((obligation) => ({
      obligation: describe(obligation, candidate.name),
      kind: obligation.kind,
      conjunct: obligation.conjunct.name,
      action: obligation.action,
      answer: obligation.answer,
      status: statusOf(obligation),
      ...(obligation.size === undefined ? {} : { size: obligation.size }),
      ...(obligation.support === undefined ? {} : { support: obligation.support }),
      ...(obligation.obstacle === undefined ? {} : { obstacle: describePlace(obligation.obstacle, sources) }),
      ...(obligation.refusal && { refusal: withPlaceJson(obligation.refusal, { sources }) }),
      ...(obligation.answer === "unknown" && obligation.sketch && { sketch: obligation.sketch }),
      ...(obligation.isCached === true ? { cached: true } : {}),
      seconds: roundToMilliseconds(obligation.seconds),
      counterexamples: obligation.counterexamples.length,
      reason: obligation.reason,
    }));
}

/** Returns the violations in a replayed trace. A property that was not evaluated because of a limit does not count. */
const violationsOf = ({ replay }: Pick<Replayed, "replay">): Replayed["replay"]["violations"] =>
  replay.violations.filter((v) => v.diagnostic?.limit !== true);

function replayedFields(answer: Replayed): Partial<Report> {
  const { replay, trace } = answer;
  const accepted = replay.kind === "accepted";
  return {
    verdict: replay.kind === "undecided" ? "unknown" : replay.kind,
    depth: accepted ? trace.states.length - 1 : Math.max(0, replay.state - 1),
    property: violationsOf(answer)[0]?.property ?? null,
    engine: "explicit",
    replayed: accepted ? true : null,
    reason: accepted ? null : replay.reason,
    ...(trace.hypothesis && { counterexampleToInduction: trace.hypothesis }),
  };
}

function violationFields(answer: Pick<Replayed, "replay">, sources: Sources): Partial<Report> {
  const { replay } = answer;
  const failing = (list: readonly FailingConjunct[]): readonly unknown[] => list.map((f) => failingJson(f, sources));
  return {
    failing: replay.kind === "rejected" ? failing(replay.explanation?.failing ?? []) : [],
    violations: violationsOf(answer).map((v) => ({
      property: v.property,
      of: v.of,
      state: v.state,
      failing: failing(v.explanation.failing),
    })),
  };
}

function failingJson({ span, diagnostic, detail, within }: FailingConjunct, sources: Sources): unknown {
  return {
    place: describePlace(span, sources),
    text: sources.get(span.file)?.slice(span.start, span.end) ?? null,
    detail: diagnostic?.message ?? detail,
    within,
  };
}

function followedFields({ result, lines, summary, trace, model }: Followed): Partial<Report> {
  const refusal = result.kind === "refused" ? result.refusal : null;
  const unknownReason = result.kind === "unknown" ? result.reason : null;
  return {
    verdict: result.kind === "refused" ? "rejected" : result.kind,
    depth: Math.max(0, trace.states.length - 1),
    engine: "explicit",
    trace: trace.states.length === 0 ? null : toItf(trace, { source: model.request.spec }, model),
    replayed: trace.states.length === 0 ? null : true,
    reason: refusal === null ? unknownReason : refusalSentence(refusal),
    lines,
    log: summary,
    ...(refusal?.reason.kind === "invariant" ? { verdict: "violated", property: refusal.reason.names[0] } : {}),
    ...(refusal === null
      ? {}
      : {
          refused: { file: refusal.line.file, line: refusal.line.line },
          instead: refusal.instead,
          since: refusal.since.map(({ text, candidate }) => ({ text, line: candidate.line?.line ?? null })),
        }),
  };
}

function coveredFields(answer: Covered): Partial<Report> {
  const { report, model, sampled, scope, goal: criterion } = answer;
  const { behaviours, missing, cut, depth, outcomes } = report;
  return {
    verdict: answer.mayLackTests ? "unknown" : "covered",
    depth,
    engine: "explicit",
    complete: cut === null && whyNotFound(answer) === null,
    within: scope.constraints.map((r) => restrictionText([r])),
    ...(sampled === undefined ? {} : { sampled }),
    reason: cut !== null ? cutText(report) : answer.mayLackTests ? whyNotFound(answer) : null,
    tests: behaviours.map((behaviour) => ({
      covers: behaviour.covers.map((goal) => goalText(goal, model, criterion === "all" && needsText(goal))),
      trace: testItf(behaviour, model),
    })),
    ...(outcomes === undefined ? {} : { outcomes }),
    uncovered: missing.map((goal) => ({
      goal: goalText(goal, model),
      place: describePlace(goal.span, model.sources),
      status: statusOfUncovered(answer, goal),
    })),
  };
}

function comparedFields({ verdict, length, solver, points, within }: Compared): Partial<Report> {
  const differing = points.filter((p) => p.agree !== true);
  const reason = differing.map((p) => `${p.what}${p.note === null ? "" : `: ${p.note}`}`).join("; ");
  return {
    verdict,
    depth: length,
    engine: "bmc",
    solver,
    reason: reason === "" ? null : reason,
    within: within.map((r) => restrictionText([r])),
  };
}

/** The report has the result twice: `value` in the Informal Trace Format, and `text` as TLA+. */
function evaluatedFields({ model, value, warnings }: Evaluated): Partial<Report> {
  const isLimit = warnings.some((d) => d.limit === true);
  if (value === null)
    return { verdict: isLimit ? "unknown" : "error", reason: firstError(warnings), value: null, text: null };
  const plain = new Set(model.lowered?.program.modelValues);
  return { verdict: "evaluated", value: valueToItf(value, plain), text: printValue(value) };
}

const firstError = (warnings: Answer["warnings"]): string | null =>
  warnings.find((d) => d.severity === "error")?.message ?? null;

function parsedFields({ warnings }: Parsed): Partial<Report> {
  const reason = firstError(warnings);
  return reason === null ? { verdict: "parsed" } : { reason };
}

/** Replaces a span by the text of its place. */
const withPlaceJson = (
  { span, ...rest }: { readonly span?: Span },
  { sources }: Pick<Checked["model"], "sources">,
): object => ({
  ...rest,
  ...(span && { place: describePlace(span, sources) }),
});

/** Returns the result of `induct --only`. Its claim for other sizes is not at the top, where it would be that of a proof. */
function onlyField(answer: Checked): object {
  const { only, obligations = [] } = answer.details.induction ?? {};
  const holds = obligations.every((obligation) => obligation.answer === "holds");
  return only === undefined ? {} : { only: { holds, ...(only.anySize && sizeFields(only.anySize, answer)) } };
}

/** Returns the claim for other sizes. `anySize` is present only if it starts at one element. */
function sizeFields({ sets, quorums, claim, integers, obstacles = [] }: AnySize, { model }: Checked): object {
  const sizeObstacles = obstacles.map((obstacle) => withPlaceJson(obstacle, model));
  return {
    ...(claim && { ...(sets.length > 0 && { anySize: { sets, quorums } }), sizeClaim: claim }),
    ...(integers && { integerClaim: integers }),
    ...(obstacles.length > 0 && { sizeObstacles }),
  };
}
