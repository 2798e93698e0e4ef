import { type Part, unfold } from "../../frontend/config/part.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import { EvaluationError } from "../../eval/explicit/index.ts";
import type { Argument, Expr, Problem, Program } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import type { Trace } from "../../core/trace/index.ts";
import type { Value } from "../../core/value/index.ts";
import { type DisabledAction, disabledAction, type Label } from "./disabled.ts";
import { evaluate, makeScene, type Scene } from "./scene.ts";
import { sourceText } from "../../eval/problem/source-text.ts";
import { speaksOfNext } from "./speaks-of-next.ts";
import { visitChoices } from "./visit-choices.ts";

/** Where a spec that follows a log has come to its end before the log has. */
export interface SearchEnd {
  /** States that waited then. With none no step leads on; with several the property asks for fewer. */
  readonly queue: number;
  /** The line that the log has next: `TraceLog[23]`. Null where the property does not compare a place with
   *  the length of a log. */
  readonly next: { readonly text: string; readonly value: Value } | null;
  /** Of the actions without a step in the last state those that come nearest to one; empty where none stands out. */
  readonly actions: readonly DisabledAction[];
}

/** Actions that are told of. */
const most = 2;

/** Explains a violation of a property that asks for TLCGet("queue"). The log is found in the property: in
 *  `l <= Len(Log)` or `l > Len(Log)` it is `Log`, and `l` the place in it. */
export function searchEnd(
  problem: Problem,
  property: string,
  { states }: Trace,
  queue: number,
  sources: Sources,
): SearchEnd {
  const { program, next } = problem;
  const scene = makeScene(program, sources, states[states.length - 1].values, null, states.length);
  const said = problem.liveness.filter(({ name }) => name === property).map(({ expr }) => expr);
  return {
    queue,
    next: said.map((e) => nextOfLog(scene, e)).find((found) => found !== null) ?? null,
    actions: queue > 0 || next === null ? [] : nearestActions(scene, next),
  };
}

interface Guarded {
  readonly part: Part;
  readonly label: Label;
  readonly passed: Passed;
}

/** How many conjuncts about the state alone hold before the first that does not; then the same inside of that one. */
type Passed = readonly number[];

/** Looks at guards first: a trace spec has an action for each kind of line, and all but one fail at once. */
function nearestActions(scene: Scene, next: Expr): readonly DisabledAction[] {
  const found: Guarded[] = [];
  visitChoices(scene, { expr: next, frames: [] }, { name: "Next", arguments: [], sets: [] }, (part, label) => {
    found.push({ part, label, passed: guardsPassed(scene, part) });
  });
  const nearest = furthest(found.map(({ passed }) => passed));
  const those = found.filter(({ passed }) => compare(passed, nearest) === 0);
  const names = [...new Set(those.map(({ label }) => label.name))];
  if (names.length > most) return [];
  return names.flatMap((name) => {
    const [{ part, label }, ...others] = those.filter((one) => one.label.name === name);
    const action = disabledAction(scene, part, label);
    return action === null ? [] : [{ ...action, choices: others.length + 1 }];
  });
}

function guardsPassed(scene: Scene, { expr, frames }: Part): Passed {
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

function furthest(all: readonly Passed[]): Passed {
  return all.reduce((a, b) => (compare(b, a) > 0 ? b : a), []);
}

function compare(a: Passed, b: Passed): number {
  const at = a.findIndex((count, i) => count !== b[i]);
  return at < 0 ? a.length - b.length : a[at] - (b[at] ?? -1);
}

function nextOfLog(scene: Scene, property: Expr): SearchEnd["next"] {
  for (const e of reachable(property, (part) => evaluatedParts(part, scene.program))) {
    if (e.kind !== "builtin" || !["<=", ">"].includes(e.operator)) continue;
    const [place, length] = e.arguments;
    const log = lengthOf(scene.program, length);
    const found = log === null ? null : elementAt(scene, log, place);
    if (found !== null) return found;
  }
  return null;
}

/** `Log` of `Len(Log)`. */
function lengthOf(program: Program, e: Argument): Expr | null {
  if (e.kind === "apply" && e.arguments.length === 0) return lengthOf(program, program.definitions[e.definition].body);
  const [log] = e.kind === "builtin" && e.operator === "Len" ? e.arguments : [];
  return log === undefined || log.kind === "lambda" ? null : log;
}

function elementAt(scene: Scene, log: Expr, place: Argument): SearchEnd["next"] {
  if (place.kind === "lambda") return null;
  const [sequence, index] = [log, place].map((expr) => evaluate(scene, { expr, frames: [] }));
  if (sequence === null || sequence instanceof EvaluationError || typeof index !== "number") return null;
  if (typeof sequence !== "object" || sequence.kind !== "tuple") return null;
  const value = sequence.elements[index - 1];
  return value === undefined
    ? null
    : { text: `${sourceText({ expr: log, frames: [] }, scene.sources)}[${index}]`, value };
}
