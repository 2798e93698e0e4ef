// Dynamic backward slicing of a counterexample. flow.ts finds the data dependences of the failure; this file adds the
// control dependences, through the guards of the steps, and follows sets, bags and queues by element (NOTE(needs)).
// A `TracePlace` is a location, such as `log[s2].offset`, together with its value in one state.
import { abandonAfter } from "../../runtime/index.ts";
import type { Program } from "../../core/ir/ir.ts";
import type { Location, Trace } from "../../core/trace/index.ts";
import { equalValues, type Value, valueAt } from "../../core/value/index.ts";
import { overlap } from "./assignment.ts";
import { needsValue, type Subject, type Use, usesOf } from "./counterfactual.ts";
import type { Dependences } from "./dependences.ts";
import { type Flow, placeOf, type TracePlace } from "./flow.ts";
import type { Read } from "./reads.ts";

/** A location that a step writes and the failure depends on. */
export interface Write extends TracePlace {
  /** Present if only one element of a collection matters. */
  readonly change?: { readonly kind: "gains" | "loses"; readonly element: Value; readonly isMessage: boolean };
  /** The locations in the previous state that determine the value, apart from collections of messages. */
  readonly origins: readonly TracePlace[];
  /** The first later step that reads it, by the index of its state; null for the failure itself. */
  readonly readBy: number | null;
  /** Later steps of the slice that are disabled or have another effect without this write; see NOTE(needs). Of a
   *  location that is no collection, only the first reader is tested. */
  readonly neededBy: readonly number[];
}

/** The reads and writes of the step to `state` that the failure depends on. */
export interface SliceStep {
  readonly state: number;
  /** The locations in the previous state that its guards read, apart from collections of messages. */
  readonly guards: readonly TracePlace[];
  readonly uses: readonly Use[];
  readonly writes: readonly Write[];
}

/** The backward slice over both assignments and guards. */
export interface Slice {
  /** In the order of the trace. */
  readonly steps: readonly SliceStep[];
  /** The first state that was examined: 0 unless the work ran out. */
  readonly from: number;
  /** The locations of that state that the slice depends on. */
  readonly inputs: readonly Location[];
  /** The last state whose flow has a whole collection of messages, or -1. Up to there the flow includes the origins of
   *  all messages, and the slice only those of the used ones. */
  readonly coarseUntil: number;
}

/** The counterexample that is sliced. `reads` are those of its failure. */
export interface Sliced {
  readonly program: Program;
  readonly trace: Trace;
  readonly flow: Flow;
  readonly reads: readonly Read[];
  readonly failure: () => Subject;
}

/** A location or an element that the slice needs, and whose write has not been found yet. */
type NeededPlace = TracePlace & Pick<Write, "readBy">;
type NeededElement = Use & Pick<Write, "readBy">;

/** Extends the data flow by the guards of its steps: a step that writes what such a guard reads joins the slice, with
 *  its own guards. A step that changes nothing that is needed is not evaluated. Stops after `workSeconds`. */
export function followGuards(sliced: Sliced, dependences: Dependences, workSeconds: number): Slice {
  const { trace, flow, reads } = sliced;
  const { isNetwork, isCollection } = dependences;
  const last = trace.states.length - 1;
  const steps: SliceStep[] = [];
  const coarseUntil = flow.findLastIndex(({ places }) => places.some(isNetwork));
  let from = last;
  let needed: readonly NeededPlace[] = [];
  let elements: readonly NeededElement[] = [];
  // A property of a step also reads the state before the last.
  const failureReads = reads.some(({ primed }) => primed) ? reads.filter(({ primed }) => !primed) : [];
  const flowAt = (state: number): readonly NeededPlace[] =>
    (state >= coarseUntil ? flow[state].places : state === last - 1 ? placesOf(failureReads, trace) : [])
      .filter((place) => !isNetwork(place))
      .map((place) => ({ ...place, readBy: null }));
  abandonAfter(workSeconds, () => {
    elements = elementsOfFailure(sliced, dependences);
    for (; from > 0; from--) {
      const before = trace.states[from - 1].values;
      const writtenInFlow = new Set(flow[from].fresh.map(({ text }) => text));
      const isWritten = ({ variable, path, value, text }: NeededPlace): boolean => {
        const old = valueAt(before[variable], path);
        return writtenInFlow.has(text) || old === undefined || !equalValues(old, value);
      };
      const all = distinct([...needed, ...flowAt(from)]);
      const written = all.filter(isWritten);
      const moved = elements.filter(
        ({ element, of }) => (of === "presence" ? element.added : element.removed) === from,
      );
      if (written.length + moved.length === 0) {
        needed = all;
        continue;
      }
      const step = sliceStep(sliced, dependences, from, written, moved);
      const isWhole = (place: TracePlace): boolean => dependences.step(from).subject === null || !isCollection(place);
      const read = [...step.guards, ...step.writes.flatMap(({ origins }) => origins)].filter(isWhole);
      needed = [...read.map((place) => ({ ...place, readBy: from })), ...all.filter((one) => !written.includes(one))];
      elements = [...step.uses.map((use) => ({ ...use, readBy: from })), ...elements];
      steps.push(step);
    }
  });
  const initial = elements.filter(({ element, of }) => of === "presence" && element.added <= from);
  const inputs = [...needed, ...flowAt(from), ...initial.map(({ collection }) => collection)];
  return { steps: steps.reverse(), from, inputs, coarseUntil };
}

/** Returns the messages that the failure itself depends on. */
function elementsOfFailure({ reads, failure }: Sliced, { collections, isNetwork }: Dependences): NeededElement[] {
  const networks = collections.filter((one) => reads.some((read) => isNetwork(read) && overlap(read, one)));
  if (networks.length === 0) return [];
  const subject = failure();
  const step = subject.after === null ? null : subject.state + 1;
  return networks.flatMap((collection) => {
    // A property of a step depends on what that step sends and receives.
    const ofStep = (["presence", "removal"] as const).flatMap((of) =>
      collection.elements
        .filter(({ added, removed }) => step !== null && (of === "presence" ? added : removed) === step)
        .map((element): Use => ({ collection, element, of, isNeeded: false })),
    );
    return [...usesOf(subject, collection), ...ofStep].map((use) => ({ ...use, readBy: null }));
  });
}

/** Evaluates the step to `state`, to find what its guards read, and the origins of what it writes and moves. */
function sliceStep(
  { program, trace }: Sliced,
  dependences: Dependences,
  state: number,
  written: readonly NeededPlace[],
  moved: readonly NeededElement[],
): SliceStep {
  const { guards, originsOf, uses, subject } = dependences.step(state);
  const reads = [...guards];
  const withoutNetworks = (all: readonly Read[]): readonly TracePlace[] =>
    placesOf(subject === null ? all : all.filter((read) => !dependences.isNetwork(read)), trace);
  const origins = (location: Location): readonly TracePlace[] => {
    const found = originsOf(location);
    reads.push(...found);
    return withoutNetworks(found);
  };
  const ofPlaces = written.map((place): Write => {
    const { readBy, variable, path } = place;
    const reader = readBy === null ? null : dependences.step(readBy).subject;
    const isNeeded =
      reader !== null && needsValue(reader, place, valueAt(trace.states[state - 1].values[variable], path));
    return { ...place, origins: origins(place), neededBy: isNeeded && readBy !== null ? [readBy] : [] };
  });
  const ofElements = [...new Set(moved.map(({ element }) => element))].map((element): Write => {
    const readers = moved.filter((use) => use.element === element);
    const [{ collection, of, readBy }] = readers;
    const { variable, path, holdsMessages } = collection;
    const value = valueAt(trace.states[state].values[variable], path) ?? false;
    return {
      ...placeOf({ variable: program.variables[variable].id, path, value, primed: false }, trace, false),
      change: { kind: of === "presence" ? "gains" : "loses", element: element.value, isMessage: holdsMessages },
      origins: origins(collection),
      readBy,
      neededBy: readers.flatMap((use) => (use.isNeeded && use.readBy !== null ? [use.readBy] : [])),
    };
  });
  return {
    state,
    guards: withoutNetworks(guards),
    uses: dependences.collections.filter((one) => reads.some((read) => overlap(read, one))).flatMap(uses),
    writes: [...ofPlaces, ...ofElements],
  };
}

const placesOf = (reads: readonly Read[], trace: Trace): readonly TracePlace[] =>
  distinct(reads.map((read) => placeOf(read, trace, false)));

/** Keeps the first of equal places. */
export function distinct<T extends TracePlace>(places: readonly T[]): readonly T[] {
  const texts = new Set<string>();
  return places.filter(({ text }) => !texts.has(text) && texts.add(text));
}
