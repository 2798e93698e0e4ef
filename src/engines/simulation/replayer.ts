import { invariant } from "../../base/invariant.ts";
import type { Expr } from "../../core/ir/ir.ts";
import type { Trace, TraceState } from "../../core/trace/trace.ts";
import { EvaluationError, type Evaluator, replay, StepSampler } from "../../semantics/evaluator/index.ts";
import { confirmLasso } from "../../semantics/lasso/index.ts";
import { confirm } from "../../semantics/verdict/confirm.ts";
import { errorVerdict } from "../../semantics/verdict/error-verdict.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import { tuning } from "../../runtime/index.ts";
import type { SearchTools } from "../shared/states/search-tools.ts";
import { equalStates, type Path, prefixesOf, type Step, type Violation } from "./path.ts";

/** Confirms the results of guided search on the original Init and Next, so that its shortcuts (split actions, skipped
 *  checks, minimization) need not be trusted. It repeats the recorded choices, because a wide `\E` cannot be
 *  enumerated. */
export class Replayer {
  readonly #tools: SearchTools;
  readonly #sampler = new StepSampler(1);
  readonly #evaluator: Evaluator;
  readonly #init: Expr;
  readonly #next: Expr;

  constructor(tools: SearchTools, init: Expr, next: Expr) {
    this.#tools = tools;
    this.#evaluator = tools.evaluatorFor(tools.problem.program, { sampler: this.#sampler });
    this.#init = init;
    this.#next = next;
  }

  /** Whether Next certainly has no successor: false if a set was too wide to enumerate. */
  isDeadlock(path: Path): boolean {
    const { sampledSets } = this.#sampler;
    this.#sampler.begin(tuning.guided.maxChoices);
    const found = this.#successors(path, this.#evaluator);
    return !(found instanceof EvaluationError) && found.length === 0 && this.#sampler.sampledSets === sampledSets;
  }

  /** Returns the error that Next has under the choices of the step, if any. If `path` is null, it evaluates Init
   *  instead. */
  errorOf(path: Path | null, { choices }: Step): EvaluationError | null {
    this.#sampler.repeat(choices, tuning.guided.maxChoices);
    const found = this.#successors(path, this.#evaluator);
    return found instanceof EvaluationError ? found : null;
  }

  /** Returns the verdict with a labelled trace. If Next fails on the way, in an action that the walk did not try, that
   *  error is the verdict. Throws `InternalError` if the path is not a behaviour. */
  verdictOf({ path, claim, failing, loop }: Violation): Verdict {
    const { problem, evaluator, facts, muted } = this.#tools;
    const states: TraceState[] = [];
    const trace: Trace = { variables: problem.program.variables.map(({ name }) => name), states };
    const endsStuttering = path !== null && loop === path.depth - 1;
    for (const prefix of prefixesOf(endsStuttering ? path.prefix : path)) {
      this.#sampler.repeat(prefix.choices, 0);
      // Next may make a choice where the split action has only a test
      const state = this.#lastState(prefix, this.#evaluator) ?? this.#lastState(prefix, evaluator);
      invariant(state !== undefined, "each step of a guided walk is a step of the spec");
      if (state instanceof EvaluationError) return errorVerdict(null, state.diagnostic, trace);
      const witnesses = [...this.#sampler.witnesses];
      states.push(witnesses.length === 0 ? state : { ...state, witnesses });
    }
    if (loop !== undefined && claim.kind === "violated") {
      const back = endsStuttering ? null : states.pop()?.action;
      return confirmLasso(problem, claim.check, { ...trace, loop, back }, facts.seed);
    }
    // the steps are confirmed by now, so only the checks and constraints are evaluated again
    const anyStep: Expr = { kind: "literal", value: true, span: this.#next.span };
    const checksOnly = { ...problem, init: anyStep, next: anyStep };
    const atLevel = (level: number): void => void (facts.level = level);
    if (claim.kind !== "deadlock" && failing === undefined)
      return muted(() => confirm(checksOnly, trace, claim, [], { evaluator, atLevel }));
    invariant(muted(() => replay(checksOnly, evaluator, trace, null, atLevel)).ok, "a walk is within the constraints");
    return failing === undefined ? { kind: "deadlock", trace } : errorVerdict(null, failing.diagnostic, trace);
  }

  /** Returns the path's last state with its action label, if it is among the successors of the prefix. */
  #lastState({ prefix, state }: Path, evaluator: Evaluator): TraceState | EvaluationError | undefined {
    const found = this.#successors(prefix, evaluator);
    return found instanceof EvaluationError ? found : found.find(({ values }) => equalStates(values, state));
  }

  /** Returns the successors of the path's last state, or the initial states if `path` is null. */
  #successors(path: Path | null, evaluator: Evaluator): readonly TraceState[] | EvaluationError {
    this.#tools.facts.level = path === null ? 0 : path.depth + 1;
    try {
      return this.#tools.muted(() =>
        path === null
          ? evaluator.initialStates(this.#init).map(({ values }) => ({ values, action: null }))
          : evaluator.successors(this.#next, path.state),
      );
    } catch (error) {
      if (error instanceof EvaluationError) return error;
      throw error;
    }
  }
}
