// Where a file does not show whether its PlusCal algorithm or its translation is current (W216), a success needs both
// to pass. Every command that can report one goes through `withBothTexts`.
import { type Checked, exitCodeOf, type Followed } from "../answer/index.ts";
import { exitCodes } from "../answer/exit-code.ts";
import { noSpan } from "../base/span.ts";
import type { Diagnostic } from "../core/diagnostic/index.ts";
import { isInDoubt, loadError, notLoaded } from "../frontend/model/in-doubt.ts";
import type { Model } from "../frontend/model/index.ts";
import { readModel } from "../frontend/model/read-model.ts";
import { moduleDiagnostic } from "../frontend/module/catalogue.ts";
import type { PlusCalText } from "../frontend/module/parse-file.ts";
import { reach } from "../portfolio/rank.ts";
import { deadlineIn } from "../runtime/clock.ts";
import type { Options } from "./options.ts";
import { withdrawn } from "../eval/verdict/evidence.ts";
import { answerForAll, answerOf } from "../portfolio/obligations/answer-of.ts";

type Judged = Checked | Followed;

/** Returns the models that must all pass: the model itself or, in doubt, its algorithm and, if that loads, its
 *  translation. None of them is in doubt. */
export function textsOf(model: Model): readonly Model[] {
  if (!isInDoubt(model)) return [model];
  const algorithm: Model = { ...model, request: { ...model.request, inDoubt: "algorithm" } };
  if (loadError(model) !== undefined) return [algorithm]; // `readModel` has found that the translation fails too
  const translation = readModel({ ...model.request, inDoubt: "translation" }, model.host);
  const error = loadError(translation);
  if (error === undefined) return [algorithm, translation];
  return [{ ...algorithm, diagnostics: [...model.diagnostics, notLoaded("translation", error)] }];
}

/**
 * Runs a command on each of `textsOf`, and returns the weaker answer, so that it can only withdraw a success. W218
 * names the text of any other answer. The algorithm goes first, with half of the time and with the checkpoints.
 */
export async function withBothTexts<O extends Options, A extends Judged>(
  model: Model,
  options: O,
  command: (model: Model, options: O) => Promise<A>,
): Promise<A> {
  const [algorithm, translation] = textsOf(model);
  if (translation === undefined) return command(algorithm, options);
  const { timeoutSeconds, onDraft } = options;
  const deadline = deadlineIn(timeoutSeconds ?? null);
  const first = await command(algorithm, {
    ...options,
    timeoutSeconds: timeoutSeconds && timeoutSeconds / 2,
    onDraft: onDraft && ((draft, left) => onDraft(withoutSuccess(draft), left)),
  });
  if (fails(first)) return about(first, "algorithm", "the translation was not checked");
  const earlier: Judged = first;
  const second = await command(translation, {
    ...options,
    timeoutSeconds: timeoutSeconds && Math.max(0.001, deadline.left() ?? 0),
    checkpointFolder: undefined,
    resume: undefined,
    onDraft: onDraft && ((draft, left) => onDraft(earlier.kind === "checked" ? weakerOf(earlier, draft) : draft, left)),
  });
  return weakerOf(first, second);
}

const passes = (answer: Judged): boolean => exitCodeOf(answer) === exitCodes.ok.code;
const fails = (answer: Judged): boolean => !passes(answer) && exitCodeOf(answer) !== exitCodes.unknown.code;

/** Precondition: the algorithm does not fail. */
function weakerOf<A extends Judged>(algorithm: A, translation: A): A {
  const summary = (text: PlusCalText, answer: Judged): string =>
    `the ${text} ${passes(answer) ? "passes" : "is undecided"}`;
  if (fails(translation)) return about(translation, "translation", summary("algorithm", algorithm));
  const depthOf = (answer: Judged): number => (answer.kind === "checked" ? reach(answer.verdict) : 0);
  const isTranslationWeaker =
    passes(algorithm) === passes(translation) ? depthOf(translation) < depthOf(algorithm) : passes(algorithm);
  const weaker = isTranslationWeaker
    ? about(translation, "translation", summary("algorithm", algorithm))
    : about(algorithm, "algorithm", summary("translation", translation));
  if (weaker.kind !== "checked" || algorithm.kind !== "checked" || translation.kind !== "checked") return weaker;
  return { ...weaker, ...answerForAll(weaker, [algorithm, translation]) };
}

function about<A extends Judged>(answer: A, text: PlusCalText, other: string): A {
  const warning: Diagnostic = moduleDiagnostic("W218", { text, other }, noSpan);
  return { ...answer, warnings: [...answer.warnings, warning] };
}

/** A partial result about the algorithm is the answer if the run is cut short, so it must claim nothing. */
function withoutSuccess(draft: Checked): Checked {
  if (fails(draft)) return about(draft, "algorithm", "the translation was not checked");
  const detail = "the run ended before the translation of the PlusCal algorithm was checked";
  return answerOf({ ...withdrawn(draft, detail), details: {} });
}
