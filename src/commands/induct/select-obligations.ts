// The options that restrict an induction to some of its obligations, or its claim to some constants.
import { freeSets } from "../../../encodings/first-order/free-sets.ts";
import { integerSizes } from "../../../encodings/first-order/open-constants.ts";
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import {
  answered,
  isPrerequisite,
  leftToOthers,
  type Obligation,
  type Question,
  type Selection,
  undecided,
} from "../../proofs/induction/obligation.ts";
import { formulasOf } from "../../proofs/sizes/obstacles.ts";
import { runDiagnostic } from "../task/catalogue.ts";
import type { Options } from "../task/options.ts";
import { actionOf, type Focus, inFocus, lemmaOf } from "./focus.ts";
import { questionsOf } from "./induction-progress.ts";
import type { InductionTask } from "./pose-induction.ts";

type Request = Focus & Pick<Options, "only" | "generalize" | "length" | "timeoutSeconds">;

/** E731 names so many choices. */
const maxChoices = 12;

/** Returns the obligations that `only` selects; undefined without that option. E731 says that it selects none, or that
 *  `generalize` names a constant that cannot change. */
export function selectObligations(
  { lowered }: Model,
  task: InductionTask,
  request: Request,
): { readonly only: Selection | undefined; readonly errors: readonly Diagnostic[] } {
  const errors = constantErrors(task, request.generalize);
  if (request.only !== true) return { only: undefined, errors };
  const spec = { program: task.problem.program, lowered };
  const all = questionsOf(task, request.length ?? 1);
  const has = inFocus(spec, request);
  const selected = has === null ? [] : all.filter(has);
  if (has !== null && selected.length > 0) {
    const hasInitiation = selected.some(({ kind }) => kind === "initiation");
    const hasOthers = selected.some(({ kind }) => kind !== "initiation");
    return { only: { has, hasInitiation, hasOthers, persists: request.timeoutSeconds !== undefined }, errors };
  }
  const ofLemma = all.filter(inFocus(spec, { focus: request.focus }) ?? (() => true));
  const error =
    has === null
      ? wrongChoice("--only", "needs --focus or --focus-action", [])
      : ofLemma.length === 0
        ? wrongChoice(
            "--focus",
            `'${request.focus}' is not a conjunct of --inv or of a safety property`,
            all.map(lemmaOf),
          )
        : wrongChoice(
            "--focus-action",
            `'${request.focusAction}' has no such obligation`,
            ofLemma.flatMap((q) => actionOf(q) ?? []),
          );
  return { only: undefined, errors: [error, ...errors] };
}

function constantErrors({ problem, candidate }: InductionTask, names: readonly string[] = []): readonly Diagnostic[] {
  if (names.length === 0) return [];
  const { program } = problem;
  const choices = [...freeSets(program), ...integerSizes(program, formulasOf(problem, candidate))].map((c) => c.name);
  return names
    .filter((name) => !choices.includes(name))
    .map((name) => wrongChoice("--generalize", `'${name}' is not a constant whose size can change`, choices));
}

function wrongChoice(option: string, fault: string, choices: readonly string[]): Diagnostic {
  const distinct = [...new Set(choices)];
  const shown = [...distinct.slice(0, maxChoices), ...(distinct.length > maxChoices ? ["..."] : [])];
  return runDiagnostic("E731", { option, fault, choices: shown.join(", ") }, noSpan);
}

/** Returns the selected obligations, and the others that keep them from being decided. */
export function selectedAmong(obligations: readonly Obligation[], only: Selection | undefined): readonly Obligation[] {
  if (only === undefined) return obligations;
  const standsIn = ({ kind, isPlaceholder }: Obligation): boolean =>
    isPlaceholder === true && (kind === "initiation" ? only.hasInitiation : only.hasOthers);
  const isObstacle = (o: Obligation): boolean => o.answer !== "holds" && (standsIn(o) || isPrerequisite(o, only));
  return obligations.filter((o) => o.reason !== leftToOthers && (only.has(o) || isObstacle(o)));
}

/** Returns the obligations, or else the questions as undecided: an encoding omits an action that it finds no step of. */
export function orUnposed(obligations: readonly Obligation[], questions: readonly Question[]): readonly Obligation[] {
  if (obligations.length > 0) return obligations;
  return questions.map((q) => answered(q, { ...undecided, reason: `Talus found no step of ${q.action ?? "Next"}` }));
}
