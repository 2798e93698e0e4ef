import { placeText, type Trace } from "../../core/trace/index.ts";
import { equalValues, printValue, type Value, valueAt } from "../../core/value/index.ts";
import { actorOf, movesSingleCounter } from "./actor.ts";
import { overlap } from "./assignment.ts";
import { placeOf, type TracePlace } from "./flow.ts";
import type { Slice, SliceStep } from "./follow-guards.ts";
import type { Read } from "./reads.ts";

/** A process reads a location, another one overwrites it, and the first then acts on what it read. Steps are given by
 *  the index of the state that they lead to. */
export interface Race {
  /** `charges[k1]`. */
  readonly place: string;
  readonly read: number;
  readonly value: Value;
  readonly write: number;
  /** Null if the write removes the location. */
  readonly written: Value | null;
  /** The step that put the old value back before the use (the ABA problem), or null. */
  readonly restore: number | null;
  /** The step that acts on the stale value. For a step that fails to evaluate, this is the number of states. */
  readonly use: number;
  /** The location that holds the result of the read until the use, with its value. */
  readonly through: string;
}

/** Only the last `maxSteps` steps of the slice are searched, and `maxRaces` races are kept. */
const [maxSteps, maxRaces] = [200, 3];

/** Finds the races among the steps of a slice. Reads that decide a value come before those of guards alone, and late
 *  uses before early ones. `failing` are the reads of an action that cannot be evaluated in the last state. */
export function racesOf(trace: Trace, slice: Slice, failing: readonly Read[]): readonly Race[] {
  const guards = failing.filter(({ primed }) => !primed).map((read) => placeOf(read, trace, false));
  const steps = [...slice.steps.slice(-maxSteps), { state: trace.states.length, guards, writes: [] }];
  const found = steps.flatMap((step, i) => {
    const origins = step.writes.flatMap((write) => write.origins);
    return [...origins, ...step.guards].flatMap((place, j, all) => {
      if (all.findIndex(({ text }) => text === place.text) < j) return [];
      const race = raceOf(trace, step, place, steps.slice(i + 1));
      return race === null ? [] : [{ race, isData: j < origins.length }];
    });
  });
  const isSame = (a: Race, b: Race): boolean => a.read === b.read && a.write === b.write;
  return found
    .sort((a, b) => Number(b.isData) - Number(a.isData) || b.race.use - a.race.use || b.race.write - a.race.write)
    .map(({ race }) => race)
    .filter((race, i, all) => all.findIndex((other) => isSame(race, other)) === i)
    .slice(0, maxRaces);
}

/** Returns the race on `place`, which `reader` reads, or null. It follows the carriers, the locations that hold the
 *  result of the read, through the `later` steps until the reading process uses one after the overwrite. */
function raceOf(trace: Trace, reader: SliceStep, place: TracePlace, later: readonly SliceStep[]): Race | null {
  const { states, variables } = trace;
  const valueIn = (state: number): Value | null => valueAt(states[state].values[place.variable], place.path) ?? null;
  const hasReadValue = (state: number): boolean => {
    const value = valueIn(state);
    return value !== null && equalValues(value, place.value);
  };
  let write = reader.state;
  while (write < states.length && hasReadValue(write)) write++;
  if (write === reader.state || write === states.length) return null;
  if (movesSingleCounter(trace, reader.state) && movesSingleCounter(trace, write)) return null;
  const actor = actorOf(trace, reader.state);
  let carriers = dependents(reader, [place]);
  const isByReader = (state: number): boolean => actorOf(trace, state) === actor;
  // Without a known process, a step that changes the reader's results is taken to be its own.
  const changesResult = ({ variable, path }: TracePlace): boolean =>
    !equalValues(
      valueAt(states[write - 1].values[variable], path) ?? false,
      valueAt(states[write].values[variable], path) ?? false,
    );
  if (isByReader(write) && (actor !== null || reader.writes.some(changesResult))) return null;
  for (const step of later) {
    const reads = [...step.guards, ...step.writes.flatMap(({ origins }) => origins)];
    const isReader = step.state !== write && (step.state === states.length || isByReader(step.state));
    const used = isReader ? carriers.find((carrier) => touches(reads, carrier)) : undefined;
    if (used !== undefined && step.state > write) {
      const isRestored = hasReadValue(step.state - 1);
      if (!isRestored && touches(step.guards, place)) return null; // the process validates its read, and notices
      let restore = step.state - 1;
      while (isRestored && hasReadValue(restore - 1)) restore--;
      return {
        place: placeText(variables[place.variable], place.path),
        read: reader.state,
        value: place.value,
        write,
        written: valueIn(write),
        restore: isRestored ? restore : null,
        use: step.state,
        through: used.text,
      };
    }
    if (used !== undefined && touches(reads, place)) return null; // this later read supersedes the earlier one
    // A step that writes shared state has acted on the read, so its results do not carry it further.
    const derived = used !== undefined && isPrivate(step, actor) ? dependents(step, carriers) : [];
    carriers = [...carriers.filter((carrier) => !touches(step.writes, carrier)), ...derived];
    if (carriers.length === 0) return null;
  }
  return null;
}

/** Whether a step writes only under the key of its process; without a known process, only one location. */
function isPrivate({ writes }: SliceStep, actor: string | null): boolean {
  return actor === null
    ? writes.length === 1
    : writes.every(({ path }) => path.some((key) => printValue(key) === actor));
}

/**
 * Returns the writes of a step that are computed from one of `places`. If there are none but a guard reads one, returns
 * all its writes.
 */
function dependents({ guards, writes }: SliceStep, places: readonly TracePlace[]): readonly TracePlace[] {
  const computed = writes.filter(({ origins }) => places.some((place) => touches(origins, place)));
  return computed.length === 0 && places.some((place) => touches(guards, place)) ? writes : computed;
}

const touches = (places: readonly TracePlace[], place: TracePlace): boolean =>
  places.some((other) => overlap(other, place));
