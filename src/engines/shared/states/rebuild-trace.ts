import { EvaluationError, isAbandoned, truthOf } from "../../../semantics/evaluator/index.ts";
import type { Check, Expr, Problem } from "../../../core/ir/ir.ts";
import type { Trace, TraceState } from "../../../core/trace/trace.ts";
import { sameState, StateMap } from "../../../core/value/state-map.ts";
import type { Value } from "../../../core/value/value.ts";
import { errorVerdict } from "../../../semantics/verdict/error-verdict.ts";
import { limitVerdict } from "../../../semantics/verdict/limit-verdict.ts";
import { falseConjunct } from "../../../semantics/problem/false-conjunct.ts";
import { findStep } from "../../../semantics/problem/find-step.ts";
import { type Unknown, unconfirmedError, type Verdict } from "../../../semantics/verdict/verdict.ts";
import { LimitReached } from "../../../runtime/index.ts";
import { isOutOfMemory } from "../../../runtime/is-out-of-memory.ts";
import { kindOfProperty } from "../../../semantics/verdict/verdict-words.ts";
import type { State } from "./expander.ts";
import { asksForBehaviour, type Facts } from "./facts.ts";
import { type Claim, isErrorOfSpec } from "./finding.ts";
import { repeatableConstraints } from "./hidden-input.ts";
import type { SearchTools } from "./search-tools.ts";

/** The verdict for a claim about the state at the end of a path, or about what follows it: runs the spec along the
 *  path, whose states are known by half of their fingerprints, until the claim is seen to be true. Where several states
 *  fit (by VIEW, or by chance) each is tried. Null when none leads there, which means that the spec does not do the
 *  same twice. `hash`: of the state that violates the claim's check, if not just any will do. */
export function rebuildTrace(path: readonly number[], claim: Claim, tools: SearchTools, hash?: number): Verdict | null {
  return withinLimits(path.length, claim, tools, () =>
    rebuild(path, tools, (states) => concluded(states, claim, tools, hash)),
  );
}

/** If a limit ends `conclude`, the `unknown` says that an error was seen after a path of so many states. */
function withinLimits(
  length: number,
  claim: Claim,
  tools: SearchTools,
  conclude: () => Verdict | null,
): Verdict | null {
  try {
    return conclude();
  } catch (error) {
    const limited = limitOf(error, Math.max(-1, length - (claim.kind === "violated" ? 1 : 2)));
    if (limited === null) throw error;
    const check = claim.kind === "violated" ? tools.problem.checks[claim.check].name : undefined;
    return isErrorOfSpec(claim) ? unconfirmedError(limited, check) : limited;
  }
}

function limitOf(error: unknown, depth: number): Unknown | null {
  if (error instanceof LimitReached) return error.verdict(depth);
  if (isOutOfMemory(error)) return new LimitReached("memory").verdict(depth);
  return error instanceof EvaluationError ? limitVerdict(error.diagnostic, depth) : null;
}

/** What `conclude` makes of the states along a path, if anything. Leaves the registers as they were. */
export function rebuild<T>(
  path: readonly number[],
  tools: SearchTools,
  conclude: (states: readonly TraceState[]) => T | null,
): T | null {
  const { registers } = tools.evaluator;
  const before = [...registers];
  try {
    return tools.muted(() => backtrack(path, tools, conclude));
  } finally {
    registers.clear();
    for (const [key, register] of before) registers.set(key, register);
  }
}

function backtrack<T>(
  path: readonly number[],
  tools: SearchTools,
  conclude: (states: readonly TraceState[]) => T | null,
): T | null {
  const constraints = repeatableConstraints(tools.problem);
  const states: TraceState[] = [];
  const untried: Iterator<TraceState, void>[] = []; // the candidates for each position
  // a state that failed at a position fails there after any prefix, unless the spec reads the prefix
  const tried = asksForBehaviour(tools.problem) ? null : new StateMap<true>();
  for (;;) {
    if (states.length < path.length) untried.push(candidates(states, path[states.length], constraints, tools));
    else {
      const found = conclude(states);
      if (found !== null) return found;
    }
    for (;;) {
      if (untried.length === 0) return null;
      states.length = untried.length - 1;
      const { done, value } = untried[states.length].next();
      if (done === true) untried.pop();
      else if (tried?.get([states.length, ...value.values]) !== true) {
        tried?.set([states.length, ...value.values], true);
        states.push(value);
        break;
      }
    }
  }
}

/** Yields the distinct followers within the constraints whose fingerprint begins with `word`. The first is nearly always
 *  the right one, so the others are sought only on demand. Precondition: `states` is the same at each resumption. */
function* candidates(
  states: readonly TraceState[],
  word: number,
  constraints: readonly Check[],
  tools: SearchTools,
): Generator<TraceState, void> {
  const fits = (values: State): boolean =>
    firstWordOf(values, states.length + 1, tools) === word && isWithin(constraints, states, values, tools);
  const first = findFollower(states, tools, (values, follower) => (fits(values) ? follower() : null));
  if (first === null) return;
  yield first;
  const found = new StateMap<true>();
  const others: TraceState[] = [];
  found.set(first.values, true);
  findFollower(states, tools, (values, follower) => {
    if (fits(values) && found.get(values) !== true) found.set(others[others.push(follower()) - 1].values, true);
    return null;
  });
  yield* others;
}

/** Returns null for a state without a VIEW: it has no fingerprint, so it is not on the path. */
function firstWordOf(values: State, level: number, { identity, facts }: SearchTools): number | null {
  facts.level = level; // a VIEW may ask for it
  try {
    identity.of(values);
    return identity.words[0];
  } catch (error) {
    if (!isFailure(error)) throw error;
    return null;
  }
}

/** Any other error is a bug or a limit of the run. */
const isFailure = (error: unknown): boolean => error instanceof EvaluationError && !isAbandoned(error.diagnostic);

function unlessAbandoned(truth: boolean | EvaluationError): boolean | EvaluationError {
  if (typeof truth !== "boolean" && !isFailure(truth)) throw truth;
  return truth;
}

/** Whether `next`, and the step to it from the last of `states`, satisfy the constraints. */
function isWithin(
  constraints: readonly Check[],
  states: readonly TraceState[],
  next: State,
  { evaluator, facts }: SearchTools,
): boolean {
  const holds = (check: Check): boolean => {
    const isStep = check.about === "step";
    if (isStep && states.length === 0) return true;
    const upTo = isStep ? states : [...states, { values: next, action: null }];
    reach(facts, upTo);
    return unlessAbandoned(truthOf(evaluator, check, valuesOf(upTo), isStep ? next : null)) === true;
  };
  return constraints.every(holds);
}

/** The verdict that the claim makes of a path whose states are known; their actions are found here. `hash`: as for
 *  `rebuildTrace`. */
export function concludePath(
  path: readonly (readonly Value[])[],
  claim: Claim,
  tools: SearchTools,
  hash?: number,
): Verdict | null {
  return withinLimits(path.length, claim, tools, () =>
    tools.muted(() => concluded(labelPath(path, tools), claim, tools, hash)),
  );
}

/** Returns the states of a path with the actions that lead to them. */
export function labelPath(path: readonly (readonly Value[])[], tools: SearchTools): readonly TraceState[] {
  return tools.muted(() => {
    const states: TraceState[] = [];
    for (const values of path) {
      const step = states.length === 0 ? null : stepTo(values, states, tools);
      states.push(step ?? { values, action: null });
    }
    return states;
  });
}

function stepTo(values: State, states: readonly TraceState[], tools: SearchTools): TraceState | null {
  try {
    return findFollower(states, tools, (found, follower) => (sameState(found, values) ? follower() : null));
  } catch (error) {
    if (error instanceof EvaluationError) return null; // a limit only costs the label
    throw error;
  }
}

/** Returns the first result of `test` on the initial states, or on the successors of the last state, as far as they can
 *  be computed. `follower` adds the action to the state. */
function findFollower<T>(
  states: readonly TraceState[],
  { problem, evaluator, facts }: SearchTools,
  test: (values: State, follower: () => TraceState) => T | null,
): T | null {
  const from = states.at(-1)?.values ?? null;
  const expr = from === null ? problem.init : problem.next;
  if (expr === null) return null;
  reach(facts, states);
  const { level, behaviour } = facts;
  const restore = (): void => {
    facts.level = level;
    facts.behaviour = behaviour;
  };
  try {
    return findStep(evaluator, expr, from, (reused, action) => {
      const values = reused.slice(); // a nested evaluation overwrites the original
      const result = test(values, () => {
        restore();
        return { values, action: from === null ? null : action() };
      });
      restore();
      return result;
    });
  } catch (error) {
    if (!isFailure(error)) throw error;
    return null;
  }
}

/** Lets the facts be those at the last of the states. */
function reach(facts: Facts, states: readonly TraceState[]): void {
  facts.level = states.length;
  facts.behaviour = () => states.map((s) => s.values);
}

/** The verdict that the claim makes of a trace, if it is true of its end; null if it is not. */
function concluded(states: readonly TraceState[], claim: Claim, tools: SearchTools, hash?: number): Verdict | null {
  switch (claim.kind) {
    case "deadlock":
      return findStep(tools.evaluator, nextOf(tools.problem), valuesOf(states), () => true) === null
        ? { kind: "deadlock", trace: traceOf(tools, states) }
        : null;
    case "abandoned":
      return limitVerdict(claim.diagnostic, states.length - (claim.isInCheck ? 1 : 2));
    case "view": {
      const { view } = tools.problem;
      const check: Check | null = view && { ...view, role: "restriction", about: "state" };
      return atFollower(states, tools, (all) => failing(all, check, tools, () => tools.identity.of(valuesOf(all))));
    }
    case "evaluation-error":
    case "violated": {
      if (claim.check === null) return failing(states, null, tools, () => runOn(states, tools));
      const check = tools.problem.checks[claim.check];
      return atFollower(states, tools, (all) =>
        hash === undefined || hash === tools.identity.hashOfState(valuesOf(all))
          ? judged(all, claim.kind, check, tools)
          : null,
      );
    }
  }
}

/** The claim is about a state that follows the path. */
function atFollower(
  states: readonly TraceState[],
  tools: SearchTools,
  conclude: (states: readonly TraceState[]) => Verdict | null,
): Verdict | null {
  return findFollower(states, tools, (values, follower) => {
    // the arguments of an action may be costly, so only the last state of the verdict's trace gets them
    const last: TraceState = { values, action: null };
    const verdict = conclude([...states, last]);
    if (verdict !== null) Object.assign(last, follower());
    return verdict;
  });
}

function runOn(states: readonly TraceState[], { problem, evaluator, facts }: SearchTools): void {
  reach(facts, states);
  if (states.length === 0 && problem.init !== null) evaluator.visitInitial(problem.init, () => undefined);
  if (states.length > 0) evaluator.visitSuccessors(nextOf(problem), valuesOf(states), () => undefined);
}

function judged(
  states: readonly TraceState[],
  claimed: "evaluation-error" | "violated",
  check: Check,
  tools: SearchTools,
): Verdict | null {
  const { evaluator, facts } = tools;
  const upTo = check.about === "step" ? states.slice(0, -1) : states;
  const next = check.about === "step" ? valuesOf(states) : null;
  reach(facts, upTo);
  const found = unlessAbandoned(truthOf(evaluator, check, valuesOf(upTo), next));
  if (claimed === "evaluation-error")
    return typeof found === "boolean" ? null : errorVerdict(check, found.diagnostic, traceOf(tools, states));
  if (found !== false) return null;
  return {
    kind: "violated",
    of: kindOfProperty(check),
    property: check.name,
    conjunct: falseConjunct(evaluator, check, valuesOf(upTo), next)?.name ?? null,
    trace: traceOf(tools, states),
  };
}

/** The verdict for the error that `evaluate` ends with; null if it does not. */
function failing(
  states: readonly TraceState[],
  check: Check | null,
  tools: SearchTools,
  evaluate: () => void,
): Verdict | null {
  try {
    evaluate();
    return null;
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    return errorVerdict(check, error.diagnostic, traceOf(tools, states));
  }
}

function traceOf({ problem }: SearchTools, states: readonly TraceState[]): Trace {
  return { variables: problem.program.variables.map((v) => v.name), states };
}

function valuesOf(states: readonly TraceState[]): readonly Value[] {
  return states[states.length - 1].values;
}

function nextOf(problem: Problem): Expr {
  if (problem.next === null) throw new RangeError("a search has a next-state relation");
  return problem.next;
}
