import { spend, ticks, tuning } from "../../runtime/index.ts";
import { boundTo, close, type Frame, type Part } from "../../frontend/config/part.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import {
  EvaluationError,
  type Evaluator,
  createLevelled,
  isUnlistable,
  witnessesIn,
} from "../../semantics/evaluator/index.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Binding, Expr, Program } from "../../core/ir/ir.ts";
import { perProgram } from "../../core/ir/per-program.ts";
import type { Trace, TraceState } from "../../core/trace/index.ts";
import { differences } from "../../semantics/evaluator/witnesses.ts";
import type { Value } from "../../core/value/index.ts";

/** The state, or the step (then `next` is not null), that something is explained in. Only the explicit evaluator is
 *  asked. */
export interface Scene {
  readonly program: Program;
  readonly evaluator: Evaluator;
  readonly sources: Sources;
  readonly values: readonly Value[];
  readonly next: readonly Value[] | null;
  readonly witnesses: readonly Value[];
  /** Tells the evaluator what TLCGet("level") is. */
  readonly enter: () => void;
}

/** One evaluator for each program, since making one costs more than a question to it. */
export const evaluatorOf = perProgram((program) =>
  createLevelled(program, { enumerationSeconds: tuning.integers.explanation }),
);

/** `level` is TLCGet("level") there. */
export function makeScene(
  program: Program,
  sources: Sources,
  values: readonly Value[],
  next: readonly Value[] | null,
  level: number,
): Scene {
  const { evaluator, atLevel } = evaluatorOf(program);
  return {
    program,
    evaluator,
    sources,
    values,
    next,
    witnesses: witnessesIn([...values, ...(next ?? [])]),
    enter: () => atLevel(level),
  };
}

/** The scene of the step to the state with this index. */
export function stepScene(program: Program, { states }: Trace, index: number): Scene {
  const before = states[index - 1].values;
  const scene = makeScene(program, new Map(), before, states[index].values, index);
  return { ...scene, witnesses: witnessesOfStep(before, states[index]) };
}

/** Returns the candidates for a step's choices from large sets, with its own arguments first. */
export function witnessesOfStep(
  before: readonly Value[],
  { action, values, witnesses = [] }: TraceState,
): readonly Value[] {
  const given = (action?.arguments ?? []).map(({ value }) => value);
  return witnessesIn([...given, ...witnesses, ...before, ...values, ...differences(before, values)]);
}

/** The value of a part; why it has none; null where it mentions something that is not bound here. */
export function evaluate(scene: Scene, { expr, frames }: Part): Value | EvaluationError | null {
  spend(ticks.compilation);
  const closed = close({ expr, frames });
  if (freeLocals(closed).size > 0) return null;
  scene.enter();
  try {
    return scene.next === null
      ? scene.evaluator.state(closed, scene.values, scene.witnesses)
      : scene.evaluator.step(closed, scene.values, scene.next, scene.witnesses);
  } catch (error) {
    if (error instanceof EvaluationError) return error;
    throw error;
  }
}

/** The value of a part, or null where it has none for whatever reason. */
export function valueOrNull(scene: Scene, part: Part): Value | null {
  const value = evaluate(scene, part);
  return value instanceof EvaluationError ? null : value;
}

/** One choice of the bound variables of a quantifier. */
export interface Instance {
  readonly frames: readonly Frame[];
  readonly bound: readonly BoundValue[];
}

export interface BoundValue {
  readonly name: string;
  readonly value: Value;
}

/** All choices of the bound variables, at most `most`; null where a set has no elements that can be listed. */
export function instancesOf(
  scene: Scene,
  bindings: readonly Binding[],
  frames: readonly Frame[],
  most: number,
): readonly Instance[] | null {
  let instances: readonly Instance[] = [{ frames, bound: [] }];
  for (const binding of bindings) {
    const elements = elementsOf(scene, binding.set, frames);
    if (elements === null) return null;
    instances = instances
      .slice(0, Math.ceil(most / elements.length))
      .flatMap((i) =>
        elements.map((value) => ({
          frames: [...i.frames, ...boundTo(binding, value)],
          bound: [...i.bound, { name: binding.variable.name, value }],
        })),
      )
      .slice(0, most);
  }
  return instances;
}

/** The elements of a set; of one that cannot be listed, or is a wide choice of a step, the values of the states
 *  that are in it. */
function elementsOf(scene: Scene, set: Expr, frames: readonly Frame[]): readonly Value[] | null {
  const value = evaluate(scene, { expr: set, frames });
  if (value === null) return null;
  const isError = value instanceof EvaluationError;
  if (isError && !isUnlistable(value.diagnostic)) return null;
  if (
    isError ||
    (scene.next !== null &&
      typeof value === "object" &&
      value.kind === "set" &&
      value.elements.length > tuning.integers.maxNarrow)
  ) {
    return scene.witnesses.filter((w) => {
      const literal: Expr = { kind: "literal", value: w, span: set.span };
      return (
        valueOrNull(scene, {
          expr: { kind: "builtin", operator: "\\in", arguments: [literal, set], span: set.span },
          frames,
        }) === true
      );
    });
  }
  return typeof value === "object" && value.kind === "set" ? value.elements : null;
}
