import { withActions } from "../../analysis/explain/index.ts";
import { choicesOf, listChoices, successorsWithin, whollyDisabled } from "../../analysis/stepping/index.ts";
import { PathSolver, type Solving } from "../../analysis/symbolic-path/index.ts";
import { type Budget, tuning } from "../../runtime/index.ts";
import type { Checked, Replayed, Stepped } from "../answer/index.ts";
import type { Stop } from "../answer/stepped.ts";
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import { inLanguageOf } from "../../core/trace/quint-notation.ts";
import { createBeforeAssumptions, EvaluationError } from "../../semantics/evaluator/index.ts";
import { replayTrace } from "../../semantics/replay/index.ts";
import { wrongWith } from "../../semantics/verdict/check-assumptions.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import { errorVerdict } from "../../semantics/verdict/error-verdict.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { runDiagnostic } from "../task/catalogue.ts";
import { begin } from "../task/run.ts";
import { refused } from "../runner/answer/refused.ts";
import { withRandomChoices } from "../../frontend/generate/random/index.ts";
import { openAtState, type TraceSelection } from "./open-at-state.ts";
import type { RunOptions } from "./options.ts";
import { replayed } from "./replay.ts";
import { type Position, type Selection, selectStep } from "./select-step.ts";
import { selectUnlisted } from "./select-unlisted.ts";
import { stepDiagnostic } from "./step-catalogue.ts";

export interface StepOptions extends RunOptions, TraceSelection {
  /** The steps to take: `Send(a, b)`, `Send`, `Send#2`, the number of an enabled step, or an action formula. If there
   *  are several initial states, the first one selects among them: `Init#2`, or a state predicate. */
  readonly steps?: readonly string[];
}

/**
 * Takes steps from an initial state, or from the state `state` of `trace`, by default its last one. Returns the
 * behaviour with the steps that are enabled at its end; the rejection if the spec does not allow the given trace; or
 * the verdict "error" for an invalid model or file.
 */
export async function step(given: Model, options: StepOptions = {}): Promise<Stepped | Replayed | Checked> {
  const { trace: source, state, steps = [], ...limits } = options;
  const run = begin(limits);
  const { model, saved, diagnostics } =
    source === undefined ? atStart(given, state) : await openAtState(given, source, state);
  if (saved === null) return refused("step", model, diagnostics, run);
  if (saved.problem.init === null || saved.problem.next === null)
    return refused("step", model, [...diagnostics, runDiagnostic("E706", undefined, noSpan)], run);
  const { loop: _loop, back: _back, ...finite } = saved.trace;
  const prefix = { ...finite, states: finite.states.slice(0, state) };
  const replay = source === undefined ? null : replayTrace(saved.problem, prefix);
  if (replay !== null && replay.kind !== "accepted")
    return replayed("step", model, replay, { ...saved, trace: prefix }, diagnostics, run);
  // every value of a random operator is a choice
  const { problem } = withRandomChoices(saved.problem, "once") ?? saved;
  const start = inLanguageOf(model, () => withActions(problem, prefix));
  const solver = new PathSolver();
  const stepping = inLanguage(model, takeSteps(model, problem, start, steps, run.budget));
  const end = await solver.run(stepping, run.budget).finally(() => solver.dispose());
  const { trace, enabled, stop, isUnlisted } = end;
  const guards = (): Stepped["disabled"] => whollyDisabled(problem, model.sources, trace, enabled);
  return {
    kind: "stepped",
    command: "step",
    model: end.model,
    problem,
    trace,
    enabled,
    ...(isUnlisted && { isUnlisted }),
    disabled: stop === null && isUnlisted === undefined ? inLanguageOf(model, guards) : [],
    replay: trace.states.length === 0 ? { kind: "accepted", violations: [] } : replayTrace(problem, trace),
    stop,
    warnings: [...diagnostics, ...end.errors],
    stats: run.measured({}),
  };
}

/** Returns the problem with the empty behaviour, as `openAtState` returns it with a saved one. */
function atStart(model: Model, state: number | undefined): Awaited<ReturnType<typeof openAtState>> {
  const { problem, diagnostics } = pose(model, { generators: true });
  if (state !== undefined)
    return { model, saved: null, diagnostics: [...diagnostics, stepDiagnostic("E786", undefined, noSpan)] };
  const variables = problem?.program.variables.map(({ name }) => name) ?? [];
  return { model, saved: problem && { problem, trace: { variables, states: [] } }, diagnostics };
}

/** Runs each synchronous part of a computation in the notation of the model's language. */
function* inLanguage<T>(model: Model, solving: Solving<T>): Solving<T> {
  let part = inLanguageOf(model, () => solving.next());
  while (part.done !== true) {
    const decision = yield part.value;
    part = inLanguageOf(model, () => solving.next(decision));
  }
  return part.value;
}

/** The choices at the end of a behaviour, and the one that a text selects. */
interface Visit extends Position {
  readonly isUnlisted?: true;
  readonly selection?: Selection;
}

/** Lists the choices and selects one. If they are too many, it selects without a list, as far as that is possible.
 *  Throws `EvaluationError`. */
function* visit(unlisted: Position, text: string | undefined, budget: Budget): Solving<Visit> {
  const { problem, trace } = unlisted;
  const { seconds, forOutput } = tuning.paths.enumeration;
  const found = successorsWithin(problem, trace, text === undefined ? forOutput : seconds);
  if (found === null && text === undefined) return { ...unlisted, isUnlisted: true };
  const selection = found === null && text !== undefined ? yield* selectUnlisted(unlisted, text, budget) : null;
  if (selection !== null) return { ...unlisted, isUnlisted: true, selection };
  const position = {
    ...unlisted,
    enabled: found === null ? listChoices(problem, trace) : choicesOf(problem, trace, found),
  };
  return text === undefined ? position : { ...position, selection: selectStep(position, text) };
}

interface End extends Visit {
  readonly stop: Stop | null;
  readonly errors: readonly Diagnostic[];
}

/** Extends the behaviour until the steps are used up or one cannot be taken. A sole initial state needs no step. */
function* takeSteps(
  model: Model,
  problem: Problem,
  start: Trace,
  steps: readonly string[],
  budget: Budget,
): Solving<End> {
  const verdict = falseAssumption(problem);
  if (verdict !== null)
    return {
      model,
      problem,
      trace: start,
      enabled: [],
      stop: { kind: "failed", verdict },
      errors: [verdict.diagnostic],
    };
  let trace = start;
  for (let taken = 0; ;) {
    const text = steps.at(taken);
    let position: Visit = { model, problem, trace, enabled: [] };
    try {
      position = yield* visit(position, text, budget);
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      const verdict = errorVerdict(null, error.diagnostic, trace);
      return { ...position, stop: { kind: "failed", verdict }, errors: [error.diagnostic] };
    }
    const { enabled, selection } = position;
    if (selection?.kind === "stop")
      return { ...position, model: selection.model ?? model, stop: selection.stop, errors: selection.errors ?? [] };
    const soleInitial = trace.states.length === 0 && enabled.length === 1 ? enabled[0] : undefined;
    const choice = selection?.kind === "chosen" ? selection.choice : soleInitial;
    if (choice === undefined)
      return { ...position, stop: text === undefined ? null : withoutInitial(text, position), errors: [] };
    if (selection?.kind === "chosen") taken++;
    trace = { ...trace, states: [...trace.states, choice.state] };
  }
}

/** Finds a false ASSUME. One that cannot be evaluated, as over an infinite set, does not keep a user from stepping. */
function falseAssumption({ program }: Problem): Extract<Verdict, { kind: "assumption" }> | null {
  const { evaluator } = createBeforeAssumptions(program);
  for (const assumption of program.assumptions) {
    const diagnostic = wrongWith(assumption, evaluator);
    if (diagnostic?.code === "E534") return { kind: "assumption", name: assumption.name, diagnostic };
  }
  return null;
}

/** The stop at a step that comes before the choice of an initial state. */
const withoutInitial = (text: string, { enabled, isUnlisted }: Visit): Stop =>
  enabled.length === 0 && isUnlisted === undefined
    ? { kind: "disabled", step: text, guards: [] }
    : { kind: "ambiguous", step: text, fits: enabled, ...(isUnlisted && { isPartial: true }) };
