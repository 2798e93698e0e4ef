// Where a file does not show whether its PlusCal algorithm or its translation is current (W216), a success needs both
// to pass. Every command that can report one goes through `withBothTexts`.
import { type Checked, type Details, exitCodeOf, type Followed } from "../answer/index.ts";
import { exitCodes } from "../answer/exit-code.ts";
import { noSpan } from "../base/span.ts";
import type { Diagnostic } from "../core/diagnostic/index.ts";
import { isInDoubt, likelyText, loadError, notLoaded } from "../frontend/model/in-doubt.ts";
import type { Model } from "../frontend/model/index.ts";
import { readModel } from "../frontend/model/read-model.ts";
import { moduleDiagnostic } from "../frontend/module/catalogue.ts";
import type { PlusCalText } from "../frontend/module/parse-file.ts";
import { isDoubtful } from "../frontend/module/translation-status.ts";
import { errorsOf, withFurtherErrors } from "../portfolio/further-errors.ts";
import { reach } from "../portfolio/rank.ts";
import { deadlineIn } from "../runtime/clock.ts";
import type { Options } from "./options.ts";
import { withdrawn } from "../eval/verdict/evidence.ts";
import { answerForAll, answerOf } from "../run/answer/answer-of.ts";
import { isSame, leastDepth } from "../eval/verdict/obligation.ts";
import { isSuccess, unknownVerdict } from "../eval/verdict/verdict.ts";

type Judged = Checked | Followed;

/** Returns the models that must all pass: the model itself or, in doubt, those of its two texts that load, the likely
 *  one first. None of them is in doubt. */
export function textsOf(model: Model): readonly Model[] {
  if (!isInDoubt(model)) return [model];
  const read = (inDoubt: PlusCalText): Model => {
    const request = { ...model.request, inDoubt };
    const isRead = model.divergences?.every(({ status, text }) => !isDoubtful(status) || text === inDoubt);
    return isRead === true ? { ...model, request } : readModel(request, model.host);
  };
  const likely = likelyText(model);
  const first = read(likely);
  if (loadError(model) !== undefined) return [first]; // `readModel` has found no text to take its place
  const both = [first, read(otherText[likely])];
  const errors = both.map(loadError);
  const failing = errors.findIndex((error) => error !== undefined);
  const error = errors[failing];
  if (error === undefined) return both;
  const other = both[1 - failing];
  return [{ ...other, diagnostics: [...other.diagnostics, notLoaded(otherText[textOf(other)], error)] }];
}

const otherText = { algorithm: "translation", translation: "algorithm" } as const;

const textOf = ({ request }: Model): PlusCalText => request.inDoubt ?? "algorithm";

/**
 * Runs a command on each of `textsOf`, and returns the weaker answer, so that it can only withdraw a success. W218
 * names the text of any other answer. The likely text goes first, with half of the time and with the checkpoints.
 */
export async function withBothTexts<O extends Options, A extends Judged>(
  model: Model,
  options: O,
  command: (model: Model, options: O) => Promise<A>,
): Promise<A> {
  const [likely, other] = textsOf(model);
  if (other === undefined) return command(likely, options);
  const text = textOf(likely);
  const { timeoutSeconds, onDraft } = options;
  const deadline = deadlineIn(timeoutSeconds ?? null);
  const first = await command(likely, {
    ...options,
    timeoutSeconds: timeoutSeconds && timeoutSeconds / 2,
    onDraft: onDraft && ((draft, left) => onDraft(withoutSuccess(draft, text), left)),
  });
  if (fails(first) && options.keepGoing !== true) return aboutOnly(first, text);
  const earlier: Judged = first;
  const second = await command(other, {
    ...options,
    timeoutSeconds: timeoutSeconds && Math.max(0.001, deadline.left() ?? 0),
    checkpointFolder: undefined,
    resume: undefined,
    onDraft:
      onDraft && ((draft, left) => onDraft(earlier.kind === "checked" ? weakerOf(earlier, draft, text) : draft, left)),
  });
  return weakerOf(first, second, text);
}

const passes = (answer: Judged): boolean => exitCodeOf(answer) === exitCodes.ok.code;
const fails = (answer: Judged): boolean => !passes(answer) && exitCodeOf(answer) !== exitCodes.unknown.code;

/** `text` is that of the first answer. If both fail, its error leads. */
function weakerOf<A extends Judged>(first: A, second: A, text: PlusCalText): A {
  const summary = (of: PlusCalText, answer: Judged): string =>
    `the ${of} ${passes(answer) ? "passes" : fails(answer) ? "fails too" : "is undecided"}`;
  const depthOf = (answer: Judged): number => (answer.kind === "checked" ? reach(answer.verdict) : 0);
  const isShallower = passes(first) === passes(second) ? depthOf(second) < depthOf(first) : passes(first);
  const isSecondWeaker = !fails(first) && (fails(second) || isShallower);
  const weaker = isSecondWeaker
    ? about(second, otherText[text], summary(text, first))
    : about(first, text, summary(otherText[text], second));
  if (weaker.kind !== "checked" || first.kind !== "checked" || second.kind !== "checked") return weaker;
  if (weaker.obligations === undefined) return weaker;
  const details = withWeakerSweep(weaker.details, isSecondWeaker ? first.details : second.details);
  const worst = withFurtherErrors<Checked>({ ...weaker, details }, fails(first) ? errorsOf(second) : []);
  return { ...weaker, ...answerForAll(worst, [first, second]) };
}

/** Returns a failing answer about the first text. No check holds, since the other text may violate it. */
function aboutOnly<A extends Judged>(answer: A, text: PlusCalText): A {
  const failed = about(answer, text, `the ${otherText[text]} was not checked`);
  if (failed.kind !== "checked") return failed;
  return { ...failed, ...answerOf({ ...failed, covered: [], details: withWeakerSweep(failed.details, {}) }) };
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

function about<A extends Judged>(answer: A, text: PlusCalText, other: string): A {
  const warning: Diagnostic = moduleDiagnostic("W218", { text, other }, noSpan);
  return { ...answer, warnings: [...answer.warnings, warning] };
}

/** A partial result about the first text is the answer if the run is cut short, so it must claim nothing. */
function withoutSuccess(draft: Checked, text: PlusCalText): Checked {
  if (fails(draft)) return aboutOnly(draft, text);
  const detail = `the run ended before the ${text === "algorithm" ? "translation of the " : ""}PlusCal algorithm was checked`;
  return answerOf({ ...withdrawn(draft, detail), details: {} });
}
