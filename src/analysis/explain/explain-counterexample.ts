import { metered, ticksPerSecond, tuning } from "../../runtime/index.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import { type Flow, flowOf } from "./flow.ts";
import { type EnablingStep, enablingSteps, followGuards } from "./follow-guards.ts";
import type { Counterexample } from "../../eval/verdict/verdict.ts";
import { nameSteps } from "./name-steps.ts";
import { type Race, racesOf } from "./races.ts";
import { type Why, whyOf } from "./why.ts";

/** What the explicit evaluator has to say about a counterexample besides its states. */
export interface Explained {
  readonly verdict: Counterexample;
  /** The verdict's trace, with the innermost action of each step as its label. */
  readonly named: Trace;
  readonly why: Why;
  readonly flow: Flow;
  readonly guards: GuardFlow;
}

/** The part of an explanation that comes from following guards. */
export interface GuardFlow {
  readonly enabling: readonly EnablingStep[];
  readonly races: readonly Race[];
  /** The first state that was examined: 0 unless the work ran out. */
  readonly from: number;
}

/** What fails at the end of a counterexample, and what it follows from, each as far as it is known soon: null where
 *  finding it out takes more than `workSeconds`. */
export function explainSoon(
  problem: Problem,
  verdict: Counterexample,
  sources: Sources,
  workSeconds: number,
): { readonly why: Why | null; readonly flow: Flow | null; readonly guards: GuardFlow | null } {
  const within = <T>(explain: () => T): T | null => metered(workSeconds * ticksPerSecond, explain).result ?? null;
  const why = within(() => whyOf(problem, verdict, sources));
  const flow = why && within(() => flowOf(problem, verdict.trace, why.reads));
  return { why, flow, guards: why && flow && guardFlowOf(problem, verdict.trace, why, flow, workSeconds) };
}

/** Explains a counterexample: what is wrong at its end, down to the values, and the places of its states that this
 *  depends on. */
export function explainCounterexample(problem: Problem, verdict: Counterexample, sources: Sources): Explained {
  const { trace } = verdict;
  const why = whyOf(problem, verdict, sources);
  const flow = flowOf(problem, trace, why.reads);
  const guards = guardFlowOf(problem, trace, why, flow, tuning.budgets.guards);
  return { verdict, named: nameSteps(problem, trace), why, flow, guards };
}

function guardFlowOf(problem: Problem, trace: Trace, why: Why, flow: Flow, workSeconds: number): GuardFlow {
  const slice = followGuards(problem, trace, flow, workSeconds);
  const races = racesOf(nameSteps(problem, trace), slice, why.kind === "error" ? why.reads : []);
  return { enabling: enablingSteps(slice, flow), races, from: slice.from };
}
