// `--witness`: a goal is the mirror image of an invariant. A counterexample to "never P" is a witness of P, and a proof of
// it shows that P is unreachable. So the engines search a second model, whose invariants are the negated goals.
import type { Checked, CommandName, Witness } from "../answer/index.ts";
import { noSpan } from "../base/span.ts";
import type { Diagnostic } from "../core/diagnostic/index.ts";
import { checksOf } from "../core/ir/checks-of.ts";
import { mayHaveOther, writesRegister } from "../core/ir/effects.ts";
import type { Problem } from "../core/ir/ir.ts";
import { evaluationDiagnostic } from "../eval/explicit/catalogue.ts";
import { unknownIn } from "../eval/verdict/conclude.ts";
import { reachedGoals } from "../eval/verdict/coverage.ts";
import { errorIn, isPastAssumptions, refutedIn } from "../eval/verdict/evidence.ts";
import { leastDepth } from "../eval/verdict/obligation.ts";
import { type Finding, failedCheck, isCounterexample, unknownVerdict } from "../eval/verdict/verdict.ts";
import { configDiagnostic } from "../frontend/config/catalogue.ts";
import { type Model, pose, resolve } from "../frontend/model/index.ts";
import { givenFor, including, readModel } from "../frontend/model/read-model.ts";
import { required } from "../task/list-obligations.ts";
import { begin } from "../task/run.ts";
import { refused } from "../run/answer/refused.ts";
import { Budget, deadlineIn, tuning } from "../runtime/index.ts";
import type { Command } from "./answer-all.ts";
import type { Options } from "./options.ts";
import { textsOf } from "./with-both-texts.ts";
import { hidingConstraints, predicateGoal } from "../analysis/goals/index.ts";
import { errorsOf } from "../portfolio/further-errors.ts";
import { answerOf } from "../run/answer/answer-of.ts";
import { mayReadDeadlockFlag, readsDeadlockFlag } from "../search/hidden-input.ts";
import { withOtherChecks } from "./with-other-checks.ts";
import { orBugReport } from "./goals/or-bug-report.ts";

/** A goal of the user, and the check that holds if it is unreachable. */
interface Goal {
  readonly name: string;
  readonly about: Witness["about"];
  readonly negation: string;
  /** The negation is a PROPERTY, and not an invariant. */
  readonly isProperty?: boolean;
}

/** Runs a command with half of the time, and again for the `witnesses` of the options. After an error, that takes
 *  `keepGoing`. Precondition: the command applies that option. */
export async function withWitnesses(
  name: CommandName,
  model: Model,
  options: Options,
  command: Command,
): Promise<Checked> {
  const { witnesses = [], timeoutSeconds, onDraft, onProgress } = options;
  const deadline = deadlineIn(timeoutSeconds ?? null);
  const [text, otherText] = textsOf(model);
  const scope = including(text, [givenFor("--witness", witnesses)]);
  if (model.lowered === null) return command(model, options);
  const errors = witnessErrors(scope, witnesses);
  if (errors.length > 0) return refused(name, scope, errors, begin(options));
  const goals = [...new Set(witnesses)].map((witness) => goalOf(scope, witness));
  const left = (): number => (deadline.left() ?? Infinity) * 1000;
  const main = await command(model, {
    ...options,
    timeoutSeconds: timeoutSeconds && timeoutSeconds / 2,
    onDraft: onDraft && ((draft) => onDraft(withResults(draft, goals), left())),
  });
  const unsearched = withResults(main, goals);
  const error = errorIn(main);
  const mayGoOn = error === undefined || (options.keepGoing === true && isPastAssumptions(error));
  if (main.problem === null || !mayGoOn || options.signal?.aborted === true) return unsearched;
  const obstacle =
    otherText === undefined
      ? (obstacleIn(main.problem) ?? effectIn(scope, witnesses))
      : "the PlusCal translation may be out of date";
  if (obstacle !== undefined) return withResults(main, goals, undefined, obstacle);
  onDraft?.(unsearched, left());
  options.onNote?.("Searching for witnesses.");
  const checks = {
    invariants: goals.filter(({ isProperty }) => !isProperty).map(({ negation }) => negation),
    properties: goals.filter(({ isProperty }) => isProperty).map(({ negation }) => negation),
  };
  const request = withOtherChecks(text.request, main, { ...checks, deadlock: false, onlyBehaviours: true });
  const searched = await command(readModel(request, model.host), {
    ...options,
    ...{ view: undefined, explain: undefined, profile: undefined, elsewhere: undefined },
    ...{ onNote: undefined, onFound: undefined, findVacuous: false, keepGoing: true },
    timeoutSeconds: timeoutSeconds && Math.max(0.001, ((1 - tuning.goals.time.share) * left()) / 1000),
    onProgress: (progress) => onProgress?.({ ...progress, done: false }),
    onDraft: onDraft && ((draft) => onDraft(withResults(main, goals, draft), left())),
  });
  const answer = withResults(main, goals, searched, unknownIn(searched)?.detail);
  const missed = goals.filter((goal) => witnessOf(goal, searched).status !== "reached");
  if (missed.length === 0) return answer;
  onDraft?.(answer, left());
  const hiding = await orBugReport(() => constraintWarnings(scope, missed, new Budget(options, deadline)));
  return { ...answer, warnings: [...answer.warnings, ...hiding] };
}

/** Names the constraints that hide these goals. `scope` has their definitions. */
async function constraintWarnings(
  scope: Model,
  goals: readonly Goal[],
  budget: Budget,
): Promise<readonly Diagnostic[]> {
  const { lowered } = scope;
  const { problem } = pose(scope);
  if (problem === null || lowered === null) return [];
  const predicates = goals.flatMap(({ name, about }) => {
    const { expr } = resolve(lowered, "witness", name);
    return expr === null ? [] : [predicateGoal({ ...expr, about })];
  });
  return hidingConstraints(problem, predicates, budget);
}

const isUnrepeatable = mayHaveOther(["print", "assert", "outside", "config", "property", "level"]);

/** Says why the second model could have other behaviours: it evaluates the constraints twice, and the checks never. */
function obstacleIn(problem: Problem): string | undefined {
  const { program, checks, liveness, view } = problem;
  if (checksOf(problem, "restriction").some(({ expr }) => isUnrepeatable(program, expr)))
    return "a constraint depends on the search, or changes it";
  if (problem.checkDeadlock && readsDeadlockFlag(problem)) return "the spec reads whether deadlock is checked";
  const dropped = [...checks, ...liveness, ...(view === null ? [] : [view])];
  return dropped.some(({ expr }) => writesRegister(program, expr)) ? "a check calls TLCSet" : undefined;
}

function effectIn({ lowered }: Model, witnesses: readonly string[]): string | undefined {
  const bodies = witnesses.flatMap((name) => lowered?.find(name)?.body ?? []);
  if (lowered === null) return undefined;
  if (bodies.some((e) => mayReadDeadlockFlag(lowered.program, e))) return "a witness reads whether deadlock is checked";
  return bodies.some((e) => writesRegister(lowered.program, e)) ? "a witness calls TLCSet" : undefined;
}

function witnessErrors({ lowered, diagnostics }: Model, witnesses: readonly string[]): readonly Diagnostic[] {
  if (lowered === null || diagnostics.some(({ severity }) => severity === "error")) return diagnostics;
  return witnesses.flatMap((name) => {
    const definition = lowered.find(name);
    return definition?.level === 3
      ? [configDiagnostic("E324", { role: "witness", name }, definition.span)]
      : resolve(lowered, "witness", name).diagnostics;
  });
}

/** Invariants are also checked on the states and steps that a constraint cuts off, but those do not count as witnesses. */
function goalOf({ lowered, config }: Model, name: string): Goal {
  const [states, steps] = [config?.constraints, config?.actionConstraints].map((all = []) =>
    all.map(({ text }) => text),
  );
  // the lines of the goal keep their alignment
  const never = (conditions: readonly string[], suffix = ""): string =>
    `~(${conditions.map((condition) => `${condition} /\\ `).join("")}(\n${name}\n)${suffix})`;
  const onStep = [...states.map((constraint) => `${constraint}'`), ...steps];
  if (lowered?.find(name)?.level === 2) return { name, about: "step", negation: never(onStep) };
  if (steps.length === 0) return { name, about: "state", negation: never(states) };
  const variables = lowered?.program.variables.map((variable) => variable.name).join(", ");
  const negation = `${never(states)} /\\ [][${never(onStep, "'")}]_<<${variables}>>`;
  return { name, about: "state", negation, isProperty: true };
}

function witnessOf({ name, about, negation }: Goal, searched?: Checked): Witness {
  const [found] = (searched === undefined ? [] : errorsOf(searched))
    .filter((one) => one.kind === "violated")
    .filter(({ property }) => property === negation)
    .sort((a, b) => a.trace.states.length - b.trace.states.length);
  if (found !== undefined) return { name, about, status: "reached", trace: found.trace };
  const own = (searched?.obligations ?? []).filter((one) => one.name === negation);
  const within = [...new Set(own.flatMap(({ result }) => ("within" in result ? result.within : [])))];
  const depth = leastDepth(own);
  return depth === Infinity
    ? { name, about, status: "unreachable", within }
    : { name, about, status: "not reached", depth, within };
}

/** Removes the notes that point into the negated goal, which the user has not written. */
function withoutNegation<Fault extends { readonly diagnostic: Diagnostic }>(fault: Fault): Fault {
  const related = fault.diagnostic.related?.filter(({ span }) => span.file !== "--inv" && span.file !== "--temporal");
  return { ...fault, diagnostic: { ...fault.diagnostic, related } };
}

/** Adds the goals to an answer, as obligations like those of _POSSIBLE. `searched` is the answer about their negations. */
function withResults(main: Checked, goals: readonly Goal[], searched?: Checked, obstacle?: string): Checked {
  if (main.obligations === undefined) return main;
  const witnesses = goals.map((goal) => witnessOf(goal, searched));
  const faults = [...(searched?.findings ?? []), ...(searched?.details.furtherErrors ?? [])]
    .filter(({ kind }) => kind !== "violated" && kind !== "unknown")
    .flatMap((fault): readonly Finding[] => {
      const goal = goals.find(({ negation }) => isCounterexample(fault) && failedCheck(fault) === negation);
      if (goal !== undefined && fault.kind === "assert") return [{ ...withoutNegation(fault), check: goal.name }];
      if (goal !== undefined && fault.kind === "evaluation-error")
        return [{ ...withoutNegation(fault), property: goal.name, isWitness: true }];
      return errorIn(main) === undefined ? [fault] : []; // an error of the spec may be the one that is known
    });
  const hasError = errorIn(main) !== undefined || faults.length > 0;
  const findings = witnesses.flatMap((witness): readonly Finding[] => {
    const { name, about: what, status } = witness;
    if (status === "reached" || hasError) return [];
    if (status === "not reached")
      return [unknownVerdict(`${name} was not reached${obstacle === undefined ? "" : `: ${obstacle}`}`)];
    const diagnostic = { ...evaluationDiagnostic("E538", { name, what }, noSpan), hint: undefined };
    return [{ kind: "assumption", name, diagnostic }];
  });
  const reached = witnesses.filter(({ status }) => status === "reached");
  // the diagnostic of a goal that is an expression quotes its negation
  const sources =
    faults.length === 0 ? main.model.sources : new Map([...main.model.sources, ...(searched?.model.sources ?? [])]);
  const unreachable = witnesses.filter(({ status }) => status === "unreachable");
  const possible = (main.details.witnesses ?? []).filter(({ name }) => goals.every((goal) => goal.name !== name));
  return answerOf({
    ...main,
    warnings: main.warnings.filter(({ code }) => code !== "W310"), // the goals are something to check
    refuted: [...refutedIn(main), ...unreachable.map(({ name }) => ({ kind: "possible", name }) as const)],
    model: faults.length === 0 ? main.model : { ...main.model, sources },
    covered: [...main.covered, ...reachedGoals(reached)],
    findings: [...main.findings, ...faults, ...findings],
    obligations: [...main.obligations, ...witnesses.map(({ name }) => required("possible", name))],
    details: { ...main.details, witnesses: [...witnesses, ...possible] },
    stats: { ...main.stats, wallSeconds: (main.stats.wallSeconds ?? 0) + (searched?.stats.wallSeconds ?? 0) },
  });
}
