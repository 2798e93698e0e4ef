// Checks the claims "needed for state n" of an explanation, by other means than those that made them: it edits the state
// before step n, enumerates the successors of all of Next, and looks for the same action with the same effect.
// A choice from a large set takes only the step's arguments, or the values of its states, if they reproduce it.
import type { Explained, Write } from "../../../src/analysis/explain/index.ts";
import { witnessedSuccessors } from "../../../src/analysis/explain/witnessed-successors.ts";
import { remember } from "../../../src/base/remember.ts";
import type { Expr, Problem } from "../../../src/core/ir/ir.ts";
import { actionText } from "../../../src/core/trace/index.ts";
import {
  domainList,
  equalValues,
  isFunction,
  makeFunction,
  makeSet,
  makeTuple,
  printValue,
  rangeList,
  type Value,
  valueAt,
} from "../../../src/core/value/index.ts";
import { createLevelled, EvaluationError, witnessesIn } from "../../../src/semantics/evaluator/index.ts";
import { abandonAfter } from "../../../src/runtime/index.ts";
import { differences } from "../../../src/semantics/evaluator/witnesses.ts";
import type { Successor } from "../../../src/semantics/evaluator/evaluator.ts";

export interface CheckedNeeds {
  readonly claims: number;
  /** Those of the claims that are about an element of a set, bag or queue. */
  readonly aboutElements: number;
  /** The claims whose step cannot be found again among the successors even without an edit. */
  readonly unchecked: number;
  readonly wrong: readonly string[];
}

export function checkNeeds({ program, next }: Problem, { verdict: { trace }, guards }: Explained): CheckedNeeds {
  const { states } = trace;
  const { evaluator, atLevel } = createLevelled(program, { enumerationSeconds: 0.05 });
  const successorsOf = (action: Expr, from: readonly Value[], witnesses: readonly Value[] | null) =>
    witnesses === null
      ? evaluator.successors(action, from)
      : witnessedSuccessors(evaluator, action, from, witnesses).successors;
  /** Finds step n again. The bounded search labels some steps otherwise than the evaluator does: then any label counts. */
  const original = remember((n: number) => {
    const [before, { action, values, witnesses: recorded = [] }] = [states[n - 1].values, states[n]];
    const given = [...(action?.arguments ?? []).map(({ value }) => value), ...recorded];
    const all = witnessesIn([...given, ...before, ...values, ...differences(before, values)]);
    const isLabelled = (s: Successor) => action !== null && actionText(s.action) === actionText(action);
    const isStep = (s: Successor) => s.values.every((v, i) => equalValues(v, values[i]));
    for (const witnesses of [given, all, null]) {
      const steps = (next && abandonAfter(2, () => successorsOf(next, before, witnesses)))?.filter(isStep) ?? [];
      if (steps.length > 0) return { witnesses, counts: steps.some(isLabelled) ? isLabelled : () => true };
    }
    return { witnesses: given, counts: isLabelled };
  });
  /** Whether the action of step n leads from `before` to one of `afters`; null if Next cannot be enumerated there. */
  const leads = (n: number, before: readonly Value[], afters: readonly (readonly Value[])[]): boolean | null => {
    const { action } = states[n];
    if (next === null || action === null) return null;
    const isAfter = (values: readonly Value[]) => afters.some((a) => a.every((v, i) => equalValues(v, values[i])));
    atLevel(n);
    try {
      const { witnesses, counts } = original(n);
      return successorsOf(next, before, witnesses).some((s) => isAfter(s.values) && counts(s));
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error;
    }
    // Another action has no value in the edited state. Then no step of Next at all may have the same effect.
    return afters.some((after) => {
      try {
        return evaluator.step(next, before, after, witnessesIn([...before, ...after])) === true;
      } catch (error) {
        if (error instanceof EvaluationError) return false;
        throw error;
      }
    });
  };
  const claims = [...guards.enabling, ...guards.sends].flatMap(({ state, writes }) =>
    writes.flatMap((write) => write.neededBy.map((n) => ({ state, write, n }))),
  );
  const recurs = remember((n: number) => leads(n, states[n - 1].values, [states[n].values]) === true);
  const checkable = claims.filter(({ n }) => recurs(n));
  const wrong = checkable.flatMap(({ state, write, n }) => {
    const old = valueAt(states[state - 1].values[write.variable], write.path);
    const undone = (values: readonly Value[]) =>
      values.map((v, i) => (i === write.variable ? update(v, write.path, (part) => undo(part, write, old)) : v));
    const after = states[n].values;
    const subject =
      write.change === undefined ? write.text : `${write.change.kind} ${printValue(write.change.element)}`;
    return leads(n, undone(states[n - 1].values), [after, undone(after)])
      ? [`step ${n + 1} does not need ${subject}`]
      : [];
  });
  const aboutElements = claims.filter(({ write }) => write.change !== undefined).length;
  return { claims: claims.length, aboutElements, unchecked: claims.length - checkable.length, wrong };
}

function update(value: Value, path: readonly Value[], change: (part: Value) => Value | undefined): Value {
  if (path.length === 0 || !isFunction(value)) return change(value) ?? value;
  return makeFunction(
    domainList(value).flatMap((key, i): [Value, Value][] => {
      const old = rangeList(value)[i];
      if (!equalValues(key, path[0])) return [[key, old]];
      const part = path.length === 1 ? change(old) : update(old, path.slice(1), change);
      return part === undefined ? [] : [[key, part]];
    }),
  );
}

/** The value of a location without the write. `old` is its value before the write. */
function undo(part: Value, { change, value }: Write, old: Value | undefined): Value | undefined {
  if (change === undefined || typeof part !== "object") return old;
  const { kind, element } = change;
  const isOther = (other: Value) => !equalValues(other, element);
  if (part.kind === "set")
    return makeSet(kind === "gains" ? part.elements.filter(isOther) : [...part.elements, element]);
  const isQueue = [part, value, old].every((v) => typeof v === "object" && v.kind === "tuple");
  if (isQueue && part.kind === "tuple") {
    if (kind === "gains") return makeTuple(part.elements.filter(isOther));
    const former = typeof old === "object" && old.kind === "tuple" ? old.elements : [];
    const ahead = former.slice(
      0,
      former.findIndex((other) => !isOther(other)),
    );
    const index = part.elements.findLastIndex((one) => ahead.some((other) => equalValues(one, other))) + 1;
    return makeTuple(part.elements.toSpliced(index, 0, element));
  }
  const others = isFunction(part) ? domainList(part).map((key, i): [Value, Value] => [key, rangeList(part)[i]]) : [];
  const copies = Number(valueAt(part, [element]) ?? 0);
  const entry: [Value, Value][] = kind === "gains" ? [] : [[element, copies + 1]];
  return makeFunction([...others.filter(([key]) => isOther(key)), ...entry]);
}
