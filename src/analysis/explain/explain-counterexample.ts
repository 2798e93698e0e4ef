import { abandonAfter, ticksPerSecond, tuning } from "../../runtime/index.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import type { Value } from "../../core/value/index.ts";
import { type Flow, flowOf } from "./flow.ts";
import type { Subject } from "./counterfactual.ts";
import { Deliveries, type Delivery } from "./deliveries.ts";
import { dependencesOf } from "./dependences.ts";
import { type EnablingStep, enablingSteps, messageWrites, narrowFlow } from "./enabling-steps.ts";
import { followGuards } from "./follow-guards.ts";
import { deliveryFaults, losses, type MessageFault } from "./message-faults.ts";
import { failureSubject } from "./subjects.ts";
import type { Counterexample } from "../../semantics/verdict/verdict.ts";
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
  /** For the steps of the data flow, their writes of the messages that the failure depends on, and of the
   *  locations that such messages are computed from. */
  readonly sends: readonly Pick<EnablingStep, "state" | "writes">[];
  /** The messages that the steps of the data flow and the enabling steps use. */
  readonly deliveries: readonly Delivery[];
  readonly faults: readonly MessageFault[];
  /** For each state, the messages that the step to it handles. The list ends where the work ran out. */
  readonly handled: readonly (readonly Value[])[];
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
  const within = <T>(explain: () => T): T | null => abandonAfter(workSeconds, explain) ?? null;
  const why = within(() => whyOf(problem, verdict, sources));
  const flow = why && within(() => flowOf(problem, verdict.trace, why.reads));
  return why === null || flow === null
    ? { why, flow, guards: null }
    : { why, ...withGuards(problem, verdict, why, flow, workSeconds) };
}

/** Explains a counterexample: what is wrong at its end, down to the values, and the places of its states that this
 *  depends on. */
export function explainCounterexample(problem: Problem, verdict: Counterexample, sources: Sources): Explained {
  const { trace } = verdict;
  const why = whyOf(problem, verdict, sources);
  const followed = withGuards(problem, verdict, why, flowOf(problem, trace, why.reads), tuning.budgets.guards);
  return { verdict, named: nameSteps(problem, trace), why, ...followed };
}

/** The number of messages whose faults are reported. */
const maxFaults = 3;

/** Follows the guards and the messages, and narrows the flow to the messages that are used. */
function withGuards(
  problem: Problem,
  verdict: Counterexample,
  why: Why,
  wholeFlow: Flow,
  workSeconds: number,
): Pick<Explained, "flow" | "guards"> {
  const { program, next } = problem;
  const { trace } = verdict;
  if (next === null)
    return {
      flow: wholeFlow,
      guards: { enabling: [], races: [], sends: [], deliveries: [], faults: [], handled: [], from: 0 },
    };
  const dependences = dependencesOf(problem, next, trace);
  const failure = (): Subject => failureSubject(problem, verdict);
  const slice = followGuards({ program, trace, flow: wholeFlow, reads: why.reads, failure }, dependences, workSeconds);
  const flow = narrowFlow(wholeFlow, slice, dependences);
  const named = nameSteps(problem, trace);
  const all = new Deliveries(named, dependences);
  const deliveries: Delivery[] = [];
  const faults: MessageFault[] = [];
  const handled: (readonly Value[])[] = [[]];
  abandonAfter(Math.min(workSeconds / ticksPerSecond, tuning.budgets.messages) * ticksPerSecond, () => {
    for (const { state, uses } of slice.steps)
      for (const use of uses)
        if (use.of === "presence" && use.collection.holdsMessages) deliveries.push(all.describe(state, use));
    const isStuck = why.kind === "deadlock" || why.kind === "fair";
    for (const found of [deliveryFaults(all, slice.steps), losses(problem, all, slice.steps, isStuck)])
      for (const fault of found) faults.push(fault);
    for (let state = 1; state < trace.states.length; state++) handled.push(all.handledBy(state));
  });
  const rank = ({ handled, lost }: MessageFault): number => (handled.length > 1 ? 0 : lost === null ? 2 : 1);
  const guards: GuardFlow = {
    enabling: enablingSteps(slice, flow, trace),
    races: racesOf(named, slice, why.kind === "error" ? why.reads : []),
    sends: messageWrites(slice, flow),
    deliveries,
    faults: faults.sort((a, b) => rank(a) - rank(b)).slice(0, maxFaults),
    handled,
    from: slice.from,
  };
  return { flow, guards };
}
