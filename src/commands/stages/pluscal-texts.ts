// Where a file does not show whether its PlusCal algorithm or its translation is current (W210, W216), or the standard
// translator has a fault on it, a success needs both to pass. Every command that can report one has this stage.
import { type Checked, type Details, exitCodeOf, type Followed, type Witness } from "../answer/index.ts";
import { exitCodes } from "../answer/exit-code.ts";
import { noSpan } from "../../base/span.ts";
import { isInDoubt, likelyText, loadError } from "../../frontend/model/in-doubt.ts";
import type { Model } from "../../frontend/model/index.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import { moduleDiagnostic } from "../../frontend/module/catalogue.ts";
import type { PlusCalText } from "../../frontend/module/parse-file.ts";
import { isDoubtful } from "../../frontend/module/translation-status.ts";
import { errorsOf, withFurtherErrors } from "../portfolio/further-errors.ts";
import { reach } from "../portfolio/rank.ts";
import { refutedIn, withdrawn } from "../../semantics/verdict/evidence.ts";
import { evidenceForAll, type Unconcluded } from "../runner/answer/answer-of.ts";
import { isSame, leastDepth } from "../../semantics/verdict/obligation.ts";
import { isSuccess, unknownVerdict } from "../../semantics/verdict/verdict.ts";
import { tuning } from "../../runtime/index.ts";
import type { Stage, Work } from "../runner/stage.ts";

type Judged = Checked | Followed;

/** Returns the models that must all pass: the model itself or, in doubt, those of its two texts, the likely one first.
 *  None of them is in doubt. An old translation that no longer loads is left out (W217), but an algorithm never is. */
export function textsOf(model: Model): readonly Model[] {
  if (!isInDoubt(model)) return [model];
  const read = (inDoubt: PlusCalText): Model => {
    const request = { ...model.request, inDoubt };
    const isRead = model.divergences?.every(({ status, text }) => !isDoubtful(status) || text === inDoubt);
    return isRead === true ? { ...model, request } : readModel(request, model.host);
  };
  const likely = likelyText(model);
  const first = read(likely);
  if (loadError(first) !== undefined) return [first];
  const second = read(otherText[likely]);
  const error = loadError(second);
  if (error === undefined) return [first, second];
  if (likely === "translation") return [second];
  const warning = moduleDiagnostic("W217", { reason: error.message }, noSpan);
  return [{ ...first, diagnostics: [...first.diagnostics, warning] }];
}

const otherText = { algorithm: "translation", translation: "algorithm" } as const;

const textOf = ({ request }: Model): PlusCalText => request.inDoubt ?? "algorithm";

/** Answers the query for each of `textsOf`, and takes the weaker answer, so that it can only withdraw a success. W218
 *  names the text of that answer. The likely text goes first, and gets the checkpoints. */
export const plusCalTexts: Stage = ({ model, options }) => {
  if (!isInDoubt(model)) return null;
  const [likely, other] = textsOf(model);
  const mainQuery = { model: likely, options };
  if (other === undefined) return { mainQuery, join: (main) => main };
  let second: Checked | undefined;
  const checkOther: Work = async ({ ask }) => {
    const query = { model: other, options: { ...options, checkpointFolder: undefined, resume: undefined } };
    second = await ask(query, (partial) => (second = partial));
  };
  return {
    mainQuery,
    reserve: { share: tuning.stages.required, isVariant: true },
    after: (first) => (fails(first) && !lacksOnlyWitness(first) && options.keepGoing !== true ? null : checkOther),
    join: (first) => (second === undefined ? ofFirstText(first) : ofBothTexts(first, second)),
  };
};

const passes = (answer: Judged): boolean => exitCodeOf(answer) === exitCodes.ok.code;

/** Whether an answer about one text is an error, whatever the other text gives. */
export const fails = (answer: Judged): boolean => !passes(answer) && exitCodeOf(answer) !== exitCodes.unknown.code;

/** Returns the weaker of the answers about two texts, with W218. If both fail, the first error leads. `second` is
 *  absent if that text was not checked. */
export function weakerText<A extends Judged>(first: A, second?: A): A {
  const [weaker, other]: [A, A?] = second !== undefined && isWeaker(second, first) ? [second, first] : [first, second];
  const text = textOf(weaker.model);
  const warning = moduleDiagnostic("W218", { text, other: `the ${otherText[text]} ${summaryOf(other)}` }, noSpan);
  return { ...weaker, warnings: [...weaker.warnings, warning] };
}

/** Such a failure must not hide a violation in the other text. */
const lacksOnlyWitness = (answer: Judged): boolean =>
  answer.kind === "checked" &&
  answer.verdict.kind === "assumption" &&
  refutedIn(answer).every(({ kind }) => kind === "possible");

function isWeaker(second: Judged, first: Judged): boolean {
  if (lacksOnlyWitness(first)) return fails(second) && !lacksOnlyWitness(second);
  const depthOf = (answer: Judged): number => (answer.kind === "checked" ? reach(answer.verdict) : 0);
  const isShallower = passes(first) === passes(second) ? depthOf(second) < depthOf(first) : passes(first);
  return !fails(first) && (fails(second) || isShallower);
}

function summaryOf(answer: Judged | undefined): string {
  if (answer === undefined) return "was not checked";
  return passes(answer) ? "passes" : fails(answer) ? "fails too" : "is undecided";
}

function ofBothTexts(first: Checked, second: Checked): Unconcluded {
  const weaker = weakerText(first, second);
  if (weaker.obligations === undefined) return weaker;
  const details = limitedBy(weaker.details, isWeaker(second, first) ? first.details : second.details);
  const worst = withFurtherErrors<Checked>({ ...weaker, details }, fails(first) ? errorsOf(second) : []);
  return evidenceForAll(worst, [first, second]);
}

/** Keeps only the errors of the first text. No check holds, since the other text may violate it. */
function ofFirstText(first: Checked): Unconcluded {
  if (fails(first)) return { ...weakerText(first), covered: [], details: limitedBy(first.details, {}) };
  const unchecked = textOf(first.model) === "algorithm" ? "translation of the PlusCal algorithm" : "PlusCal algorithm";
  return { ...withdrawn(first, `the run ended before the ${unchecked} was checked`), details: {} };
}

/** Limits the claims in the details of one text to those about the other. */
const limitedBy = (details: Details, other: Details): Details =>
  withWeakerSweep(withSharedWitnesses(details, other), other);

/** A trace of one text does not show that the other reaches the witness. */
function withSharedWitnesses(details: Details, other: Details): Details {
  const witnesses = details.witnesses?.map((own): Witness => {
    const { name, about, status } = own;
    const isShared = other.witnesses?.some((theirs) => theirs.name === name && theirs.status === "reached");
    return status !== "reached" || isShared ? own : { name, about, status: "not reached", depth: -1, within: [] };
  });
  return witnesses === undefined ? details : { ...details, witnesses };
}

/** Limits the claims about each combination of a sweep to those about the other text. Errors stay. */
function withWeakerSweep(details: Details, other: Details): Details {
  const reason = "the other PlusCal text was not checked";
  const sweep = details.sweep?.map((own, i) => {
    const theirs = other.sweep?.[i] ?? { verdict: unknownVerdict(reason), depth: -1, obligations: [] };
    const lacksSuccess = isSuccess(own.verdict) && !isSuccess(theirs.verdict);
    const { verdict, depth } = lacksSuccess || reach(theirs.verdict) < reach(own.verdict) ? theirs : own;
    const obligations = own.obligations?.map((one) => {
      const result = theirs.obligations?.find((id) => isSame(id, one))?.result ?? { status: "unchecked", reason };
      return leastDepth([{ result }]) < leastDepth([one]) ? { ...one, result } : one;
    });
    return { constants: own.constants, verdict, depth, obligations };
  });
  return sweep === undefined ? details : { ...details, sweep };
}
