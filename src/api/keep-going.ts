// `--keep-going`: after an error, the checks that are still open are searched together again, without the failed ones.
import type { Checked } from "../answer/index.ts";
import { writesRegister } from "../core/ir/effects.ts";
import { refutedIn } from "../eval/verdict/evidence.ts";
import { distinctIds, isSame, type Obligation } from "../eval/verdict/obligation.ts";
import { type Counterexample, failedCheck, isCounterexample, isError } from "../eval/verdict/verdict.ts";
import type { Model } from "../frontend/model/index.ts";
import { withFurtherErrors } from "../portfolio/further-errors.ts";
import { answerOf } from "../portfolio/obligations/answer-of.ts";
import { compareResults } from "../portfolio/rank.ts";
import { deadlineIn } from "../runtime/clock.ts";
import type { Options } from "./options.ts";
import { readsDeadlockFlag } from "../search/hidden-input.ts";
import { withOtherChecks } from "./with-other-checks.ts";

export type Command = (model: Model, options: Options) => Promise<Checked>;

/**
 * Runs a command until each check of the model is answered, or an error that belongs to no check ends it. Each round
 * poses a model that has only the open checks, so no proof can assume a violated one. Precondition for another round:
 * the spec cannot notice, by a register or by `TLCGet("config")`, that the failed checks are gone.
 */
export async function keepGoing(model: Model, options: Options, command: Command): Promise<Checked> {
  const { timeoutSeconds, onDraft } = options;
  const deadline = deadlineIn(timeoutSeconds ?? null);
  const rounds: Checked[] = [];
  for (let open: Model | null = model; open !== null; ) {
    const answer: Checked = await command(open, {
      ...options,
      maxErrors: undefined,
      timeoutSeconds: timeoutSeconds && Math.max(0.001, deadline.left() ?? 0),
      elsewhere: rounds.length === 0 ? options.elsewhere : undefined, // other machines have the whole model
      onDraft: onDraft && ((draft, left) => onDraft(joined([...rounds, draft]), left)),
    });
    rounds.push(answer);
    const isOver = options.signal?.aborted === true || deadline.expired();
    open = isOver ? null : withoutFailed(open, answer);
    if (open !== null) onDraft?.(joined(rounds), (deadline.left() ?? Infinity) * 1000);
  }
  return joined(rounds);
}

const errorsOf = ({ findings, details }: Checked): readonly Counterexample[] => [
  ...findings.filter(isCounterexample),
  ...(details.furtherErrors ?? []),
];

/** Returns the model without the checks that have failed in this answer; null if another round can add nothing. */
function withoutFailed(model: Model, answer: Checked): Model | null {
  const { request, config } = model;
  const { problem, obligations = [] } = answer;
  const failed = errorsOf(answer).map(failedCheck);
  const isOpen = ({ required, name, result }: Obligation): boolean =>
    required && !failed.includes(name) && result.status !== "proved";
  if (problem === null || failed.includes(null) || !obligations.some(isOpen)) return null;
  const dropped = [...problem.checks, ...problem.liveness].filter(({ name }) => failed.includes(name));
  if (dropped.some(({ expr }) => writesRegister(problem.program, expr))) return null;
  if (failed.includes("no deadlock") && readsDeadlockFlag(problem)) return null;
  const [invariants, properties] = [
    request.invariants ?? config?.invariants.map(({ text }) => text) ?? [],
    request.properties ?? config?.properties.map(({ text }) => text) ?? [],
  ];
  if (![...invariants, ...properties, "no deadlock"].some((name) => failed.includes(name))) return null;
  const kept = (names: readonly string[]): readonly string[] =>
    names.filter((name) => !failed.includes(name) && obligations.some((one) => one.required && one.name === name));
  const deadlock = failed.includes("no deadlock") ? false : request.deadlock;
  const checks = { invariants: kept(invariants), properties: kept(properties), deadlock };
  return { ...model, request: withOtherChecks(request, answer, checks) };
}

/** Returns the answer of the round with the leading error, with the errors of all rounds and each check's last result. */
function joined(rounds: readonly Checked[]): Checked {
  const [first, last] = [rounds[0], rounds[rounds.length - 1]];
  const rank = ({ verdict }: Checked): number => (verdict.kind === "evaluation-error" ? 1 : 0);
  const failing = rounds.filter((round) => errorsOf(round).length > 0);
  const [leader = last] = failing.toSorted((a, b) => rank(a) - rank(b) || compareResults(a, b));
  const errors = rounds.flatMap(errorsOf);
  const refuted = distinctIds(rounds.flatMap(refutedIn));
  const resultOf = (obligation: Obligation): Obligation["result"] => {
    if (refuted.some((id) => isSame(id, obligation))) return { status: "violated" };
    if (errors.some((error) => "diagnostic" in error && failedCheck(error) === obligation.name))
      return { status: "unchecked", reason: "it cannot be evaluated" };
    const results = rounds.flatMap((round) => round.obligations?.find((one) => isSame(one, obligation))?.result ?? []);
    return results.findLast(({ status }) => status === "proved") ?? results[results.length - 1];
  };
  const obligations = first.obligations?.map((one) => ({ ...one, result: resultOf(one) }));
  const details = { ...leader.details, hasKeptGoing: true };
  // only the last round can end with an error that has no trace, such as a false POSTCONDITION
  const traceless = last === leader ? [] : last.findings.filter((one) => isError(one) && !isCounterexample(one));
  // an override that only a failed check uses is not unused (W340)
  const later = rounds.slice(1).flatMap(({ warnings }) => warnings.filter(({ code }) => code !== "W340"));
  const warnings = [...new Map([...first.warnings, ...later].map((one) => [JSON.stringify(one), one])).values()];
  const wallSeconds = rounds.reduce((sum, { stats }) => sum + (stats.wallSeconds ?? 0), 0);
  const whole = {
    ...(traceless.length === 0 ? leader : answerOf({ ...leader, findings: [...leader.findings, ...traceless] })),
    problem: leader.model.request.inDoubt === first.model.request.inDoubt ? first.problem : leader.problem,
    covered: last.covered,
    obligations,
    warnings,
    details,
    stats: { ...leader.stats, wallSeconds },
  };
  return {
    ...withFurtherErrors(whole, errors),
    refuted,
    model: { ...leader.model, request: { ...leader.model.request, ...requestedChecks(first) } },
  };
}

const requestedChecks = ({ model: { request } }: Checked): Partial<Model["request"]> => ({
  invariants: request.invariants,
  properties: request.properties,
  deadlock: request.deadlock,
});
