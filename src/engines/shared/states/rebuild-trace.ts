import { EvaluationError, type Evaluator, truthOf } from "../../../semantics/evaluator/index.ts";
import type { Check, Expr, Problem } from "../../../core/ir/ir.ts";
import type { Trace, TraceState } from "../../../core/trace/trace.ts";
import { equalValues } from "../../../core/value/compare.ts";
import { StateMap } from "../../../core/value/state-map.ts";
import type { Value } from "../../../core/value/value.ts";
import { errorVerdict } from "../../../semantics/verdict/error-verdict.ts";
import { limitVerdict } from "../../../semantics/verdict/limit-verdict.ts";
import { falseConjunct } from "../../../semantics/problem/false-conjunct.ts";
import type { Verdict } from "../../../semantics/verdict/verdict.ts";
import { kindOfProperty } from "../../../semantics/verdict/verdict-words.ts";
import { asksForBehaviour, type Facts } from "./facts.ts";
import type { Claim } from "./finding.ts";
import { repeatableConstraints } from "./hidden-input.ts";
import type { SearchTools } from "./search-tools.ts";

/** The verdict for a claim about the state at the end of a path, or about what follows it: runs the spec along the
 *  path, whose states are known by half of their fingerprints, until the claim is seen to be true. Where several states
 *  fit (by VIEW, or by chance) each is tried. Null when none leads there, which means that the spec does not do the
 *  same twice. `hash`: of the state that violates the claim's check, if not just any will do. */
export function rebuildTrace(path: readonly number[], claim: Claim, tools: SearchTools, hash?: number): Verdict | null {
  return rebuild(path, tools, (states) => concluded(states, claim, tools, hash));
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
  const untried: TraceState[][] = []; // for each position, the next candidate last
  // a state that failed at a position fails there after any prefix, unless the spec reads the prefix
  const tried = asksForBehaviour(tools.problem) ? null : new StateMap<true>();
  for (;;) {
    if (states.length < path.length) {
      const candidates = fitting(states, path[states.length], constraints, tools);
      untried.push(candidates.filter((state) => tried?.get([states.length, ...state.values]) !== true).reverse());
    } else {
      const found = conclude(states);
      if (found !== null) return found;
    }
    while (untried.at(-1)?.length === 0) untried.pop();
    const candidate = untried.at(-1)?.pop();
    if (candidate === undefined) return null;
    states.length = untried.length - 1;
    states.push(candidate);
    tried?.set([states.length - 1, ...candidate.values], true);
  }
}

/** The distinct followers within the constraints whose fingerprint begins with `word`. */
function fitting(
  states: readonly TraceState[],
  word: number,
  constraints: readonly Check[],
  tools: SearchTools,
): TraceState[] {
  const found = new StateMap<true>();
  const distinct: TraceState[] = [];
  for (const candidate of followers(states, tools)) {
    tools.facts.level = states.length + 1; // a VIEW may ask for it
    try {
      tools.identity.of(candidate.values);
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
      continue; // a state without a VIEW has no fingerprint, so it is not on the path
    }
    if (tools.identity.words[0] !== word) continue;
    if (found.get(candidate.values) === true || !isWithin(constraints, states, candidate, tools)) continue;
    found.set(candidate.values, true);
    distinct.push(candidate);
  }
  return distinct;
}

/** Whether `next`, and the step to it from the last of `states`, satisfy the constraints. */
function isWithin(
  constraints: readonly Check[],
  states: readonly TraceState[],
  next: TraceState,
  { evaluator, facts }: SearchTools,
): boolean {
  const holds = (check: Check): boolean => {
    const isStep = check.about === "step";
    if (isStep && states.length === 0) return true;
    const upTo = isStep ? states : [...states, next];
    reach(facts, upTo);
    return truthOf(evaluator, check, valuesOf(upTo), isStep ? next.values : null) === true;
  };
  const isKept = constraints.every(holds);
  reach(facts, states);
  return isKept;
}

/** The verdict that the claim makes of a path whose states are known; their actions are found here. `hash`: as for
 *  `rebuildTrace`. */
export function concludePath(
  path: readonly (readonly Value[])[],
  claim: Claim,
  tools: SearchTools,
  hash?: number,
): Verdict | null {
  return tools.muted(() => concluded(labelPath(path, tools), claim, tools, hash));
}

/** Returns the states of a path with the actions that lead to them. */
export function labelPath(path: readonly (readonly Value[])[], tools: SearchTools): readonly TraceState[] {
  return tools.muted(() => {
    const states: TraceState[] = [];
    for (const values of path) {
      const steps = states.length === 0 ? [] : followers(states, tools);
      const step = steps.find((s) => s.values.every((value, j) => equalValues(value, values[j])));
      states.push(step ?? { values, action: null });
    }
    return states;
  });
}

/** The initial states, or the successors of the last state, as far as they can be computed. */
function followers(states: readonly TraceState[], { problem, evaluator, facts }: SearchTools): readonly TraceState[] {
  reach(facts, states);
  const [search, quick] = searches(states, problem, evaluator);
  try {
    return search();
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    return quick();
  }
}

/** Lets the facts be those at the last of the states. */
function reach(facts: Facts, states: readonly TraceState[]): void {
  facts.level = states.length;
  facts.behaviour = () => states.map((s) => s.values);
}

type Search = () => readonly TraceState[];

/** With the arguments of actions; and without, but as far as possible where an error follows. */
function searches(states: readonly TraceState[], problem: Problem, evaluator: Evaluator): readonly [Search, Search] {
  const last = states[states.length - 1];
  const { init, next } = problem;
  const collect = (
    visit: (found: (values: readonly Value[], label: number) => void) => void,
  ): readonly TraceState[] => {
    const all: TraceState[] = [];
    try {
      visit((values, label) => {
        const { name, span } = evaluator.labels[label];
        all.push({ values: values.slice(), action: { name, span, arguments: [] } });
      });
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
    }
    return all;
  };
  if (last === undefined) {
    if (init === null) return [() => [], () => []];
    return [
      () => evaluator.initialStates(init).map((s) => ({ values: s.values, action: null })),
      () => collect((found) => evaluator.visitInitial(init, found)).map((s) => ({ ...s, action: null })),
    ];
  }
  if (next === null) return [() => [], () => []];
  return [
    () => evaluator.successors(next, last.values),
    () => collect((found) => evaluator.visitSuccessors(next, last.values, found)),
  ];
}

/** The verdict that the claim makes of a trace, if it is true of its end; null if it is not. */
function concluded(states: readonly TraceState[], claim: Claim, tools: SearchTools, hash?: number): Verdict | null {
  switch (claim.kind) {
    case "deadlock":
      return tools.evaluator.successors(nextOf(tools.problem), valuesOf(states)).length === 0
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
  for (const follower of followers(states, tools)) {
    const verdict = conclude([...states, follower]);
    if (verdict !== null) return verdict;
  }
  return null;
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
  const found = truthOf(evaluator, check, valuesOf(upTo), next);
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
