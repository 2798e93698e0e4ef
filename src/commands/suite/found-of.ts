import { type Checked, headline, leadSentence } from "../answer/index.ts";
import { toJson, toText } from "../report/index.ts";
import type { Span } from "../../base/span.ts";
import { positionOf, renderDiagnostics } from "../../core/diagnostic/index.ts";
import { labelActions } from "../../semantics/actions/index.ts";
import { boundLines, checkedLines, uncheckedLines } from "./checked-lines.ts";
import { valueFlowCatalogue } from "../../frontend/value-flow/catalogue.ts";
import { countReachable } from "./count-reachable.ts";
import { type Found, foundVerdicts, isLimit, type Place, vacuityText } from "./found.ts";
import { quintCatalogue } from "../../frontend/quint/catalogue.ts";
import { keyedPremises } from "./recorded-premises.ts";
import { failedCheck, isComplete, isCounterexample, isError, type Unknown } from "../../semantics/verdict/verdict.ts";
import { unknownIn } from "../../semantics/verdict/conclude.ts";
import { factsIn, lackIn, type WithFacts } from "../../semantics/verdict/fact.ts";
import { isEmpty, scopeOf } from "../answer/scope.ts";
import { plusCalTextCatalogue } from "../../frontend/module/catalogue.ts";
import { plusCalCatalogue } from "../../frontend/pluscal/catalogue.ts";

/** Reduces the answer for one model of `talus test` to a `Found`, which is cached and compared with the expectation. */
export function foundOf(answer: Checked): Found {
  const { model, verdict, details } = answer;
  const report = toJson(answer);
  // "proved" is the only verdict of a check that is not listed, and it counts as "holds".
  const verdictName = foundVerdicts.find((name) => name === report.verdict) ?? "holds";
  const isHolding = verdictName === "holds";
  const lines = checkedLines(model);
  const actions = actionsOf(answer)?.concat(innerActionsOf(answer));
  const places = new Map<string, Place>();
  const addPlace = (key: string, span: Span | null): void => {
    const text = span === null ? undefined : model.sources.get(span.file);
    if (span !== null && text !== undefined)
      places.set(key, { file: span.file, line: positionOf(text, span.start).line });
  };
  for (const { name, span } of actions ?? []) addPlace(name, span);
  for (const { text, span } of lines) addPlace(text, span);
  const premises = keyedPremises(answer);
  for (const [key, { span }] of premises) addPlace(key, span);
  addPlace("", placeOf(answer));
  const isExhaustive = isHolding && (report.complete || details.search?.whole === true);
  const depth = isHolding || "trace" in verdict ? report.depth : null;
  const takenNames = actions?.filter(({ isTaken }) => isTaken).map(({ name }) => name);
  const undecided = undecidedChecks(answer);
  return {
    verdict: verdictName,
    property: report.property,
    steps: isExhaustive ? "all" : depth,
    states: isHolding && details.search?.whole === true ? details.search.distinct : null,
    ...(verdict.kind === "holds" && verdict.sampled !== undefined && { sampled: verdict.sampled }),
    symmetric: details.search?.usesSymmetry === true,
    ...(details.search?.addedToView && { addedToView: details.search.addedToView }),
    actions: isHolding && takenNames !== undefined ? [...new Set(takenNames)].sort() : null,
    ...(isHolding && { undecidedActions: undecidedActions(answer), initialLabels: initialLabels(answer.problem) }),
    ...(premises.length > 0 && { premises: Object.fromEntries(premises) }),
    ...(details.hasKeptGoing === true && { failing: failingChecks(answer) }),
    ...(undecided.length > 0 && { undecided }),
    ...reachedWitnesses(answer),
    checked: lines.map(({ text }) => text),
    ...(isHolding || verdictName === "unknown" || undecided.length > 0
      ? {}
      : { unchecked: uncheckedLines(lines, answer.obligations ?? [], report.property) }),
    vacuous: vacuitiesIn(answer),
    ...(isHolding && answer.acceptsVacuity === true && { isCutOff: true }),
    impossibleTests: answer.warnings.filter(({ code }) => code in valueFlowCatalogue || code === "W612"),
    plusCalWarnings: answer.warnings.filter(
      ({ code, severity }) => severity === "warning" && (code in plusCalCatalogue || code in plusCalTextCatalogue),
    ),
    ...(model.quint === undefined
      ? {}
      : { quintWarnings: answer.warnings.filter(({ code }) => code in quintCatalogue) }),
    headline: leadSentence(answer),
    text: textOf(answer),
    isCut: (verdict.kind === "unknown" || undecided.length > 0) && isCut(answer),
    places: Object.fromEntries(places),
  };
}

/** Returns the reason why a run has left checks open, apart from its errors. */
function whyOpen(answer: Checked): Unknown | undefined {
  if (answer.verdict.kind === "unknown") return answer.verdict;
  const findings = answer.findings.filter(({ kind }) => kind === "unknown");
  return findings.length + answer.omissions.length > 0 ? unknownIn({ ...answer, findings }) : undefined;
}

function isCut(answer: Checked): boolean {
  const reason = whyOpen(answer)?.reason ?? "";
  return isLimit(reason) || (reason === "incomplete" && answer.details.walks !== undefined);
}

/** Returns the checks that a run with `keepGoing` has left open after an error. An entry's own bound leaves none open. */
function undecidedChecks(answer: Checked): readonly string[] {
  const { verdict, details, obligations = [] } = answer;
  if (details.hasKeptGoing !== true || !isError(verdict) || whyOpen(answer) === undefined) return [];
  const failing = failingChecks(answer);
  const unproved = obligations.filter(({ required, result }) => required && result.status !== "proved");
  return [...new Set(unproved.map(({ name }) => name))].filter((name) => !failing.includes(name));
}

function reachedWitnesses({ obligations = [] }: Checked): Pick<Found, "reached"> {
  const witnesses = obligations.filter(({ kind }) => kind === "possible");
  const reached = witnesses.filter(({ result }) => result.status === "proved").map(({ name }) => name);
  return witnesses.length === 0 ? {} : { reached };
}

/** Adds the model's size to `foundOf(answer)`, if no error has ended the run and the engine did not count the states. */
export async function withSize(found: Found, { model, problem, facts }: Checked): Promise<Found> {
  const hasKeptGoing = found.verdict === "violated" && found.failing !== undefined;
  if (problem === null || found.states !== null || !(found.verdict === "holds" || found.isCut || hasKeptGoing))
    return found;
  const { facts: more, ...reachable } = await countReachable(problem);
  return { ...found, reachable, bounds: boundLines(model, problem), vacuous: vacuitiesIn({ facts }, { facts: more }) };
}

function vacuitiesIn(...sources: readonly WithFacts[]): readonly string[] {
  const lack = lackIn({ facts: factsIn(...sources) });
  return lack === null ? [] : [vacuityText(lack)];
}

function failingChecks({ findings, details, obligations = [] }: Checked): readonly string[] {
  const errors = [...findings.filter(isCounterexample), ...(details.furtherErrors ?? [])];
  const violated = obligations.filter(({ result }) => result.status === "violated").map(({ name }) => name);
  return [...new Set([...violated, ...errors.map((error) => failedCheck(error) ?? "Init or Next")])].sort();
}

/** Returns the actions that a run has neither taken, nor excluded as far as its verdict reaches. */
function undecidedActions({ verdict, depth, details }: Checked): readonly string[] {
  const { search, untaken = [], innerActions = [] } = details;
  const open = untaken.filter(({ steps }) => steps !== null && (isComplete(verdict) || steps < depth));
  const inner = innerActions.filter(
    (one) => one.status === "not reached" && (isComplete(verdict) || one.depth < depth),
  );
  return [...(search === undefined ? open : []), ...inner].map(({ name }) => name);
}

function initialLabels(problem: Checked["problem"]): readonly string[] {
  const named = problem?.init ? labelActions(problem.program, problem.init) : [];
  return ["Init", ...named.map(({ name }) => name)];
}

interface ActionUse {
  readonly name: string;
  readonly span: Span;
  readonly isTaken: boolean;
}

/** Returns the labels of Next, and whether each was taken; null if that is not known. The explicit search counts all
 *  labels, including those of the unnamed disjuncts beside actions. */
function actionsOf(answer: Checked): readonly ActionUse[] | null {
  const { problem } = answer;
  const { search, untaken } = answer.details;
  if (problem === null || problem.next === null) return null;
  const { program, next } = problem;
  const isUntaken = (name: string): boolean => untaken?.some((action) => action.name === name) === true;
  const named = labelActions(program, next).map(({ name, span }) => ({ name, span, isTaken: !isUntaken(name) }));
  if (isEmpty(scopeOf(answer))) return named.map((action) => ({ ...action, isTaken: false }));
  if (search === undefined) return untaken === undefined ? null : named;
  const initial = new Set(initialLabels(problem));
  const counted = search.actions.filter(({ name }) => !initial.has(name));
  return [
    ...named.map((action) => ({ ...action, isTaken: false })), // these supply the source locations
    ...counted.map(({ name, span, taken }) => ({ name, span, isTaken: taken > 0 })),
  ];
}

const innerActionsOf = ({ details: { innerActions = [] } }: Checked): readonly ActionUse[] =>
  innerActions.map(({ name, span, status }) => ({ name, span, isTaken: status === "reached" }));

/** Returns the source location to report for the verdict. */
function placeOf({ verdict, problem, model }: Checked): Span | null {
  const named = (name: string | null): Span | null =>
    (name === null ? null : model.lowered?.find(name)?.span) ?? problem?.next?.span ?? null;
  switch (verdict.kind) {
    case "violated":
      return named(verdict.property);
    case "assumption":
    case "assert":
    case "evaluation-error":
      return verdict.diagnostic.span;
    case "error":
      return verdict.diagnostics.find((d) => d.severity === "error")?.span ?? null;
    case "unknown":
      return verdict.span ?? null;
    default:
      return named(null);
  }
}

const plain = { color: false, width: 100 };

/** Renders the counterexample, or the errors of an invalid model. */
function textOf(answer: Checked): string {
  const { verdict, model } = answer;
  switch (verdict.kind) {
    case "holds":
      return answer.details.beyond === undefined ? "" : `Warning, beyond the bound: ${headline(answer.details.beyond)}`;
    case "proved":
    case "unknown":
      return "";
    case "error":
      return renderDiagnostics(
        verdict.diagnostics.filter((d) => d.severity === "error"),
        model.sources,
        plain,
      );
    default: {
      const text = toText({ ...answer, details: {} }, { ...plain, brief: true });
      const first = headline(verdict, { brief: true }); // already shown as the headline
      return (text.startsWith(first) ? text.slice(first.length) : text).trim();
    }
  }
}
