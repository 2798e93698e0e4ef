// A trace-validation spec in TLC's style takes one step for each line of a log, and has a property that uses
// TLCGet("queue") to fail when the search ends early. Such a violation says little by itself, so this file finds the
// line that could not be matched, and the actions that came closest to matching it.
import { type Part, unfold } from "../../frontend/config/part.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import { EvaluationError } from "../../semantics/evaluator/index.ts";
import type { Argument, Expr, Problem, Program } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import type { Trace } from "../../core/trace/index.ts";
import type { Value } from "../../core/value/index.ts";
import { type DisabledAction, disabledAction, type Label } from "./disabled.ts";
import { evaluate, makeScene, type Scene } from "./scene.ts";
import { sourceText } from "../../semantics/problem/source-text.ts";
import { speaksOfNext } from "./speaks-of-next.ts";
import { visitChoices } from "./visit-choices.ts";

/** Explains why a trace-validation spec has stopped before the end of its log. */
export interface SearchEnd {
  /**
   * The number of states in the queue at that point. If it is 0, no step is possible. Otherwise the property demands
   * a shorter queue.
   */
  readonly queue: number;
  /**
   * The next line of the log, as in `TraceLog[23]`. Null if the property does not compare an index with a log's length.
   */
  readonly next: { readonly text: string; readonly value: Value } | null;
  /** The disabled actions that come closest to being enabled in the last state; empty if none stands out. */
  readonly actions: readonly DisabledAction[];
}

/** The maximum number of actions to report. */
const maxActions = 2;

/**
 * Explains a violation of a property that reads TLCGet("queue"). The log is taken from the property: in `l <= Len(Log)`
 * or `l > Len(Log)`, `Log` is the log and `l` the index of its next line.
 */
export function searchEnd(
  problem: Problem,
  property: string,
  { states }: Trace,
  queue: number,
  sources: Sources,
): SearchEnd {
  const { program, next } = problem;
  const scene = makeScene(program, sources, states[states.length - 1].values, null, states.length);
  const formulas = problem.liveness.filter(({ name }) => name === property).map(({ expr }) => expr);
  return {
    queue,
    next: formulas.map((e) => nextLogLine(scene, e)).find((found) => found !== null) ?? null,
    actions: queue > 0 || next === null ? [] : nearestActions(scene, next),
  };
}

interface GuardedAction {
  readonly part: Part;
  readonly label: Label;
  readonly passed: GuardCounts;
}

/** The number of guards that hold before the first false one, followed by the same counts inside that guard. */
type GuardCounts = readonly number[];

/**
 * Returns the actions that pass the most guards. A trace spec has an action for each kind of line, and all but one fail
 * at their first guard.
 */
function nearestActions(scene: Scene, next: Expr): readonly DisabledAction[] {
  const found: GuardedAction[] = [];
  visitChoices(scene, { expr: next, frames: [] }, { name: "Next", arguments: [], sets: [] }, (part, label) => {
    found.push({ part, label, passed: guardsPassed(scene, part) });
  });
  const best = furthest(found.map(({ passed }) => passed));
  const closest = found.filter(({ passed }) => compare(passed, best) === 0);
  const names = [...new Set(closest.map(({ label }) => label.name))];
  if (names.length > maxActions) return [];
  return names.flatMap((name) => {
    const [{ part, label }, ...others] = closest.filter((item) => item.label.name === name);
    const action = disabledAction(scene, part, label);
    return action === null ? [] : [{ ...action, choices: others.length + 1 }];
  });
}

/** Evaluates the conjuncts of an action in order, up to the first false guard. Primed conjuncts are not guards, but a
 *  named action among them is searched in their place. */
function guardsPassed(scene: Scene, { expr, frames }: Part): GuardCounts {
  const items = expr.kind === "and" ? expr.items : [expr];
  let passed = 0;
  for (const item of items) {
    const part: Part = { expr: item, frames };
    const inner = unfold(scene.program, part);
    if (speaksOfNext(scene.program, part)) {
      if (inner === null) continue;
      const [first, ...deeper] = guardsPassed(scene, inner);
      return [passed + first, ...deeper];
    }
    if (evaluate(scene, part) === true) passed++;
    else if (inner !== null) return [passed, ...guardsPassed(scene, inner)];
    else if (item.kind === "or")
      return [passed, ...furthest(item.items.map((e) => guardsPassed(scene, { expr: e, frames })))];
    else break;
  }
  return [passed];
}

function furthest(all: readonly GuardCounts[]): GuardCounts {
  return all.reduce((a, b) => (compare(b, a) > 0 ? b : a), []);
}

/** Compares lexicographically; the result is positive if `a` gets further than `b`. */
function compare(a: GuardCounts, b: GuardCounts): number {
  const firstDifference = a.findIndex((count, i) => count !== b[i]);
  return firstDifference < 0 ? a.length - b.length : a[firstDifference] - (b[firstDifference] ?? -1);
}

/** Searches the property for `l <= Len(Log)` or `l > Len(Log)`, and returns `Log[l]`. */
function nextLogLine(scene: Scene, property: Expr): SearchEnd["next"] {
  for (const e of reachable(property, (part) => evaluatedParts(part, scene.program))) {
    if (e.kind !== "builtin" || !["\\leq", ">"].includes(e.operator)) continue;
    const [position, length] = e.arguments;
    const log = operandOfLen(scene.program, length);
    const found = log === null ? null : elementAt(scene, log, position);
    if (found !== null) return found;
  }
  return null;
}

/** Returns `Log` if `e` is `Len(Log)`. */
function operandOfLen(program: Program, e: Argument): Expr | null {
  if (e.kind === "apply" && e.arguments.length === 0)
    return operandOfLen(program, program.definitions[e.definition].body);
  const [log] = e.kind === "builtin" && e.operator === "Len" ? e.arguments : [];
  return log === undefined || log.kind === "lambda" ? null : log;
}

function elementAt(scene: Scene, log: Expr, position: Argument): SearchEnd["next"] {
  if (position.kind === "lambda") return null;
  const [sequence, index] = [log, position].map((expr) => evaluate(scene, { expr, frames: [] }));
  if (sequence === null || sequence instanceof EvaluationError || typeof index !== "number") return null;
  if (typeof sequence !== "object" || sequence.kind !== "tuple") return null;
  const value = sequence.elements[index - 1];
  if (value === undefined) return null;
  return { text: `${sourceText({ expr: log, frames: [] }, scene.sources)}[${index}]`, value };
}
