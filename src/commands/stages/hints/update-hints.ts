import type { BlockedTrace, Changes, GoalName } from "../../answer/changes.ts";
import type { Checked } from "../../answer/index.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import type { HintPath } from "../../../core/trace/hint-path.ts";
import type { Obligation } from "../../../semantics/verdict/obligation.ts";
import { strengthOf } from "../../portfolio/rank.ts";
import { abandonAfter, tuning } from "../../../runtime/index.ts";
import type { CheckResult, Hints, HintTrace } from "../../task/hints.ts";
import { acceptsHints } from "./accepts-hints.ts";
import { blockedStep } from "./blocked-step.ts";
import { withFormulas, withGeneratedNames } from "./generated-names.ts";
import { reachedGoals, unreachableGoals } from "./known-goals.ts";
import { plainStepper, recordTraces, tracesOf } from "./record-traces.ts";
import { errorIn, isPastAssumptions } from "../../../semantics/verdict/evidence.ts";

/** The outcome of a run, as far as hints record it. */
export interface Finished {
  readonly answer: Checked;
  readonly problem: Problem;
  readonly rarePaths: readonly HintPath[];
  /** False for a partial result or a cancelled run. Nobody may see its changes, so they are left for the next run. */
  readonly isFinal: boolean;
}

/** Compares a run with its hints, and returns the differences and the hints for the next run. A check or a goal that
 *  the run has not decided keeps its earlier result. */
export function updateHints(given: Hints, run: Finished): { readonly hints: Hints; readonly changes: Changes } {
  const { answer, problem } = run;
  const { model } = answer;
  const old = forModule(withGeneratedNames(given, problem, model), model.name);
  const latestSample = answer.details.search?.sample ?? old.sample;
  const sample = latestSample?.states.length === 0 ? undefined : latestSample;
  const stored = (fresh: Partial<Hints>): Hints => withFormulas({ ...old, sample, ...fresh }, problem, model);
  const { traces, blocked } = updateTraces(old.traces, run);
  const paths = interleave(run.rarePaths, old.paths).slice(0, tuning.hints.maxPaths);
  if (!run.isFinal) return { hints: stored({ traces, paths }), changes: { checks: [], blocked: [], lost: [] } };

  const { checks, changed } = updateChecks(old, answer);
  const seen = reachedGoals(answer, problem);
  // namesakes, such as two equal premises of one property, are lost only together
  const unreachable = new Set(unreachableGoals(answer).map(keyOf));
  for (const goal of seen) unreachable.delete(keyOf(goal));
  const lost = old.reached.filter((goal) => unreachable.has(keyOf(goal)));
  const kept = old.reached.filter((goal) => !lost.includes(goal));
  const reached = distinct([...seen, ...kept], keyOf).slice(0, tuning.hints.maxResults);
  const winner = winnerAfter(answer, old.winner);
  return { hints: stored({ traces, paths, checks, reached, winner }), changes: { checks: changed, blocked, lost } };
}

/** An error leaves the winner in place, for the run after its repair. */
function winnerAfter(answer: Checked, old: Hints["winner"]): Hints["winner"] {
  const { engines } = answer.details;
  if (engines === undefined || errorIn(answer) !== undefined) return old;
  return engines.find(({ verdict }) => verdict !== null && strengthOf(verdict) === "complete")?.engine;
}

/** The results of another module say nothing about an edit. */
function forModule(hints: Hints, module: string): Hints {
  if (hints.module === module) return hints;
  const traces = hints.traces.map((trace) => ({ ...trace, isOpen: false }));
  return { ...hints, module, traces, checks: [], reached: [], winner: undefined };
}

function updateChecks(
  { checks: old, traces }: Hints,
  { obligations = [] }: Checked,
): { readonly checks: readonly CheckResult[]; readonly changed: Changes["checks"] } {
  const earlier = new Map(old.map((check) => [keyOf(check), check]));
  /** A search that ends before the old counterexample does is no sign of a repair. */
  const isTooShallow = ({ kind, name, result }: Obligation): boolean =>
    result.status === "holds" &&
    earlier.get(keyOf({ kind, name }))?.status === "violated" &&
    result.depth < (traces.find((trace) => trace.name === name)?.path.length ?? Infinity) - 1;
  // a witness counts as a goal
  const decided = obligations
    .filter(({ kind, result }) => kind !== "possible" && result.status !== "unchecked")
    .filter((now) => !isTooShallow(now));
  const changed = decided.flatMap((now) => {
    const { status: before, within: beforeWithin = [] } = earlier.get(keyOf(now)) ?? {};
    return before === undefined || before === now.result.status ? [] : [{ before, beforeWithin, now }];
  });
  const results = decided.flatMap(({ kind, name, result }): readonly CheckResult[] => {
    const within = "within" in result ? result.within : [];
    return result.status === "unchecked" ? [] : [{ kind, name, status: result.status, within }];
  });
  return { checks: distinct([...results, ...old], keyOf).slice(0, tuning.hints.maxResults), changed };
}

function updateTraces(
  old: readonly HintTrace[],
  { answer, problem, isFinal }: Finished,
): { readonly traces: readonly HintTrace[]; readonly blocked: readonly BlockedTrace[] } {
  const { obligations = [], model } = answer;
  const error = errorIn(answer);
  const hasFailedAtStart = error !== undefined && !isPastAssumptions(error);
  if (hasFailedAtStart || !acceptsHints(problem)) return { traces: old, blocked: [] };
  const stepper = plainStepper(problem);
  const fresh = recordTraces(stepper, tracesOf(answer));
  const isAsked = ({ name }: HintTrace): boolean => name === null || obligations.some((one) => one.name === name);
  const open = isFinal ? old.filter((trace) => trace.isOpen && isAsked(trace)) : [];
  // after a renaming, the same choices still lead to the error
  const isFoundAgain = (trace: HintTrace): boolean => fresh.some((one) => choicesOf(one) === choicesOf(trace));
  const latest = distinct(open, ({ name }) => name).filter((trace) => !isFoundAgain(trace));
  const blocked = latest.flatMap(
    (trace) =>
      abandonAfter(tuning.hints.seconds.record, () => blockedStep(stepper, problem, model.sources, trace)) ?? [],
  );
  const closed = new Set([
    ...blocked.map(({ check }) => check),
    ...fresh.filter(({ isOpen }) => isOpen).map(({ name }) => name),
    ...obligations.filter(({ result }) => isFinal && result.status === "proved").map(({ name }) => name),
  ]);
  const kept = old.map((trace) => (closed.has(trace.name) ? { ...trace, isOpen: false } : trace));
  const traces = distinct([...fresh, ...kept], ({ kind, name, labels }) => JSON.stringify([kind, name, labels]));
  return { traces: traces.slice(0, tuning.hints.maxTraces), blocked };
}

const choicesOf = ({ name, path }: HintTrace): string => JSON.stringify([name, path.map(({ values }) => values)]);

const keyOf = ({ kind, name, text }: Omit<GoalName, "kind"> & { readonly kind: string }): string =>
  JSON.stringify([kind, name, text]);

/** Keeps the first item for each key. */
const distinct = <T>(items: readonly T[], key: (item: T) => string | null): readonly T[] =>
  [...Map.groupBy(items, key).values()].map(([first]) => first);

/** Alternates between the lists, so that a short run does not displace the paths of a long one. */
const interleave = <T>(a: readonly T[], b: readonly T[]): readonly T[] => [
  ...a.flatMap((item, i) => [item, ...b.slice(i, i + 1)]),
  ...b.slice(a.length),
];
