import {
  createAfterAssumptions,
  createMidway,
  type Evaluator,
  lackingRegisters,
  type Levelled,
  replay,
  truthOf,
  witnessesIn,
} from "../evaluator/index.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { isChangingRegister } from "../../core/ir/changing-registers.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Check, Problem, Program } from "../../core/ir/ir.ts";
import { perProgram } from "../../core/ir/per-program.ts";
import { type Trace, unrolled } from "../../core/trace/index.ts";
import { conclusionOf } from "../temporal/conclusion-of.ts";
import { isMachineClosed } from "../temporal/is-machine-closed.ts";
import { isBadPrefix, judgeLasso, violatedOverLasso } from "../lasso/index.ts";
import type { Verdict } from "../verdict/verdict.ts";
import { kindOfProperty } from "../verdict/verdict-words.ts";
import { type Explanation, type Situation, explain } from "./explain.ts";
import { hasSummary, summaryReason } from "../../core/value/summary.ts";

/** A property that a state of the trace, the step to it, or the behaviour as a whole does not satisfy. */
export interface Violation {
  readonly of: Extract<Verdict, { readonly kind: "violated" }>["of"];
  readonly property: string;
  readonly check: Check | null; // null: a property of the whole behaviour
  readonly state: number; // from 0; of a temporal property the place where the loop begins, or the last state
  /** The conjuncts that fail, as for a step. */
  readonly explanation: Explanation;
  /** Why the property has no value there, when it has none. */
  readonly diagnostic: Diagnostic | null;
}

/** Whether the spec allows a trace, and which properties its states violate (also behind the place where it stops
 *  being one). `state` counts from 0; the step to it, or for 0 the state itself, is what was refused. */
export type TraceReplay =
  | { readonly kind: "accepted"; readonly violations: readonly Violation[] }
  | {
      readonly kind: "rejected";
      readonly state: number;
      readonly reason: string;
      readonly explanation: Explanation | null;
      readonly violations: readonly Violation[];
    }
  /** It was not refuted, but the explicit evaluator cannot tell. */
  | {
      readonly kind: "undecided";
      readonly state: number;
      readonly reason: string;
      readonly violations: readonly Violation[];
    };

/** One evaluator for each program: what it compiles is used for the next trace again. */
const evaluatorOf = perProgram(createMidway);

/** The evaluator for the steps of one trace. They start with the registers that the ASSUMEs set, and may change them. */
function stepEvaluatorOf(program: Program): Levelled {
  if (!isChangingRegister(program, null)) return evaluatorOf(program);
  return createAfterAssumptions(program, { mayLackRegister: lackingRegisters(program) });
}

/** Checks a trace against the spec with the explicit evaluator: Init, Next, CONSTRAINTs and ACTION_CONSTRAINTs as
 *  `replay` of `explicit/` does. Of a behaviour that does not end, fairness and the properties of whole behaviours too;
 *  its steps may change nothing. */
export function replayTrace(problem: Problem, trace: Trace): TraceReplay {
  const [levelled, stepping] = [evaluatorOf(problem.program), stepEvaluatorOf(problem.program)];
  const { evaluator, atLevel } = stepping;
  const summarized = trace.states.findIndex(({ values }) => values.some(hasSummary));
  if (summarized >= 0) return { kind: "undecided", state: summarized, reason: summaryReason, violations: [] };
  if (trace.loop !== undefined) return replayLasso(problem, levelled, stepping, trace, trace.loop);
  const violations = [...violationsOf(problem, levelled, trace), ...violatedByPrefix(problem, levelled, trace)];
  if (trace.states.length === 0)
    return { kind: "rejected", state: 0, reason: "the trace has no states", explanation: null, violations };
  const replayed = replay(problem, evaluator, trace, null, atLevel);
  if (replayed.ok) return { kind: "accepted", violations };
  const { step: state, reason } = replayed;
  if (replayed.undecided) return { kind: "undecided", state, reason, violations };
  const refused = state === 0 ? problem.init : problem.next;
  if (refused === null) return { kind: "rejected", state, reason, explanation: null, violations };
  atLevel(state);
  const relation = explain(refused, situation(evaluator, trace, state));
  if (relation.failing.length > 0) return { kind: "rejected", state, reason, explanation: relation, violations };
  return { kind: "rejected", state, reason, explanation: outside(problem, stepping, trace, state), violations };
}

/** Returns the violations of the temporal properties that no continuation of a finite trace can repair. */
function violatedByPrefix(problem: Problem, levelled: Levelled, trace: Trace): readonly Violation[] {
  if (trace.states.length === 0 || trace.hypothesis !== undefined) return [];
  const violated = problem.liveness.filter(
    ({ expr }) =>
      isBadPrefix(problem, trace, conclusionOf(problem.program, expr)?.expr ?? expr, levelled) === true &&
      isMachineClosed(problem, levelled.evaluator, expr),
  );
  return violated.map(({ name }) => temporalViolation(name, trace.states.length - 1));
}

function temporalViolation(property: string, state: number): Violation {
  const explanation = { failing: [], passed: 0, cut: false };
  return { of: "liveness", property, check: null, state, explanation, diagnostic: null };
}

function replayLasso(
  problem: Problem,
  levelled: Levelled,
  stepping: Levelled,
  trace: Trace,
  loop: number,
): TraceReplay {
  const { evaluator, atLevel } = stepping;
  const judgement = judgeLasso(problem, evaluator, trace, atLevel);
  const walk = unrolled(trace);
  const violations: readonly Violation[] = [
    ...violationsOf(problem, levelled, walk).filter((v) => v.state < trace.states.length || v.of === "action-property"),
    ...violatedOverLasso(problem, evaluator, trace, atLevel).map(({ name }) => temporalViolation(name, loop)),
  ];
  if (judgement.kind === "accepted") return { kind: "accepted", violations };
  const { state, reason } = judgement;
  if (judgement.kind === "undecided") return { kind: "undecided", state, reason, violations };
  const relation = state === 0 ? problem.init : problem.next;
  const explanation = relation === null ? null : explain(relation, situation(evaluator, walk, state));
  return {
    kind: "rejected",
    state,
    reason,
    explanation:
      explanation === null || explanation.failing.length > 0 ? explanation : outside(problem, stepping, walk, state),
    violations,
  };
}

/** The constraint that a state is outside of. */
function outside(problem: Problem, { evaluator, atLevel }: Levelled, trace: Trace, state: number): Explanation | null {
  atLevel(state + 1);
  const here = { ...situation(evaluator, trace, state), next: null, values: trace.states[state].values };
  const found = checksOf(problem, "restriction", "state")
    .map((c) => explain(c.expr, here))
    .find((e) => e.failing.length > 0);
  if (found !== undefined || state === 0) return found ?? null;
  atLevel(state);
  return (
    checksOf(problem, "restriction", "step")
      .map((c) => explain(c.expr, situation(evaluator, trace, state)))
      .find((e) => e.failing.length > 0) ?? null
  );
}

function situation(evaluator: Evaluator, trace: Trace, state: number): Situation {
  const here = trace.states[state].values;
  if (state === 0) return { evaluator, values: here, next: null, witnesses: witnessesIn(here) };
  const before = trace.states[state - 1].values;
  const { recorded } = trace.states[state];
  return { evaluator, values: before, next: here, witnesses: witnessesIn([...before, ...here]), recorded };
}

function violationsOf(problem: Problem, { evaluator, atLevel }: Levelled, trace: Trace): readonly Violation[] {
  return trace.states.flatMap((state, i) => {
    const at = situation(evaluator, trace, i);
    const alone = { ...at, values: state.values, next: null };
    atLevel(i + 1);
    const ofState = violated(checksOf(problem, "required", "state"), alone, i);
    atLevel(Math.max(1, i));
    return [
      ...ofState,
      ...(i === 0
        ? violated(checksOf(problem, "required", "initial state"), alone, i)
        : violated(checksOf(problem, "required", "step"), at, i)),
    ];
  });
}

function violated(properties: readonly Check[], at: Situation, state: number): readonly Violation[] {
  return properties.flatMap((property) => {
    const truth = truthOf(at.evaluator, property, at.values, at.next, at.witnesses);
    if (truth === true) return [];
    return [
      {
        of: kindOfProperty(property),
        property: property.name,
        check: property,
        state,
        explanation: explain(property.expr, at),
        diagnostic: truth === false ? null : truth.diagnostic,
      },
    ];
  });
}
