// Dynamic backward slicing of a counterexample. flow.ts finds the data dependences of the failure; this file adds the
// control dependences, through the guards of the steps. A `TracePlace` is a location, such as `log[s2].offset`,
// together with its value in one state.
import { metered, ticksPerSecond } from "../../runtime/index.ts";
import { remember } from "../../base/remember.ts";
import type { Expr, Problem, VariableId } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import { equalValues, valueAt } from "../../core/value/index.ts";
import { assignmentOf, overlap } from "./assignment.ts";
import { type Flow, placeOf, type TracePlace, withoutParts } from "./flow.ts";
import { guardsOf } from "./guards.ts";
import { type Read, readsOf } from "./reads.ts";
import { makeScene } from "./scene.ts";
import { takenAction } from "./taken-part.ts";

/** A location that a step writes and the failure depends on. */
export interface Write extends TracePlace {
  /** The locations in the previous state that determine the value. */
  readonly origins: readonly TracePlace[];
  /** The first later step that reads it, by the index of its state; null for the failure itself. */
  readonly readBy: number | null;
}

/** The reads and writes of the step to `state` that the failure depends on. */
export interface SliceStep {
  readonly state: number;
  /** The locations in the previous state that its guards read. */
  readonly guards: readonly TracePlace[];
  readonly writes: readonly Write[];
}

/** The backward slice over both assignments and guards. */
export interface Slice {
  /** In the order of the trace. */
  readonly steps: readonly SliceStep[];
  /** The first state that was examined: 0 unless the work ran out. */
  readonly from: number;
}

/** A location whose value the slice needs, and whose write has not been found yet. */
type NeededPlace = TracePlace & Pick<Write, "readBy">;

/** Extends the data flow by the guards of its steps: a step that writes what such a guard reads joins the slice, with
 *  its own guards. A step that changes no needed location is not evaluated. Stops after `workSeconds`. */
export function followGuards(problem: Problem, trace: Trace, flow: Flow, workSeconds: number): Slice {
  const { next } = problem;
  const steps: SliceStep[] = [];
  if (next === null) return { steps, from: 0 };
  let from = trace.states.length - 1;
  metered(workSeconds * ticksPerSecond, () => {
    let needed: readonly NeededPlace[] = [];
    for (; from > 0; from--) {
      const before = trace.states[from - 1].values;
      const writtenInFlow = new Set(flow[from].fresh.map(({ text }) => text));
      const isWritten = ({ variable, path, value, text }: NeededPlace): boolean => {
        const old = valueAt(before[variable], path);
        return writtenInFlow.has(text) || old === undefined || !equalValues(old, value);
      };
      const all = distinct([...needed, ...flow[from].places.map((place) => ({ ...place, readBy: null }))]);
      const written = all.filter(isWritten);
      needed = all.filter((place) => !written.includes(place));
      if (written.length === 0) continue;
      const step = sliceStep(problem, next, trace, from, written);
      const reads = [...step.guards, ...step.writes.flatMap(({ origins }) => origins)];
      needed = [...reads.map((place) => ({ ...place, readBy: step.state })), ...needed];
      steps.push(step);
    }
  });
  return { steps: steps.reverse(), from };
}

/** Evaluates the step to `state`, to find the reads of its guards and the origins of the `written` locations. */
function sliceStep(
  problem: Problem,
  next: Expr,
  trace: Trace,
  state: number,
  written: readonly NeededPlace[],
): SliceStep {
  const { values, action } = trace.states[state];
  const scene = makeScene(problem.program, new Map(), trace.states[state - 1].values, values, state);
  const { part, sets } = takenAction(scene, next, action);
  const assignment = remember((variable: VariableId) => assignmentOf(scene, part, variable));
  const unprimedPlaces = (reads: readonly Read[]): readonly TracePlace[] =>
    distinct(reads.filter(({ primed }) => !primed).map((read) => placeOf(read, trace, false)));
  // A value that is computed from `y'` has the origins of `y'`. `visiting` stops at circular assignments.
  const originsOf = (
    { variable, path }: Pick<Read, "variable" | "path">,
    visiting: readonly VariableId[],
  ): readonly Read[] => {
    const origins = visiting.includes(variable) ? [] : (assignment(variable)?.origins?.(path) ?? []);
    return origins.flatMap((read) => (read.primed ? originsOf(read, [...visiting, variable]) : [read]));
  };
  return {
    state,
    guards: unprimedPlaces([...sets.flatMap((set) => readsOf(scene, set)), ...guardsOf(scene, part)]),
    writes: written.map((place) => ({ ...place, origins: unprimedPlaces(originsOf(place, [])) })),
  };
}

function distinct<T extends TracePlace>(places: readonly T[]): readonly T[] {
  const texts = new Set<string>();
  return places.filter(({ text }) => !texts.has(text) && texts.add(text));
}

/** A step that the failure depends on only through the guards of later steps. */
export interface EnablingStep {
  readonly state: number;
  readonly writes: readonly Write[];
  /**
   * The other locations from which it computes them; empty if it only advances a location, such as a program counter.
   */
  readonly inputs: readonly TracePlace[];
}

/** Returns the steps of the slice that are not in the data flow. */
export function enablingSteps({ steps }: Slice, flow: Flow): readonly EnablingStep[] {
  return steps
    .filter(({ state }) => flow[state].fresh.length === 0)
    .map(({ state, writes }) => {
      const inputs = writes.flatMap((write) => write.origins.filter((origin) => !overlap(origin, write)));
      return { state, writes: withoutParts(writes), inputs: withoutParts(distinct(inputs)) };
    });
}
