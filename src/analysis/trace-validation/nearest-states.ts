import { isList, isObject, type Json, type LogLine } from "../../core/log/index.ts";
import type { Program } from "../../core/ir/ir.ts";
import type { ActionLabel } from "../../core/trace/index.ts";
import { printValue } from "../../core/value/index.ts";
import { hashOf, StateMap } from "../../core/value/state-map.ts";
import { isNamed } from "./fits.ts";
import { addNew, type Candidate } from "./candidate.ts";

/** The ranking of the beam search in trace validation: returns the `width` distinct states that are most likely to lead
 *  to the line. An unlogged step usually matters for the next line because it concerns the same process, round or key.
 *  So a state's distance is the number of arguments of its unlogged steps that differ from the line's. An argument is
 *  compared by name if the line's action has that parameter, and otherwise with every value in the line. */
export function nearestStates(
  program: Program,
  line: LogLine,
  states: readonly Candidate[],
  width: number,
): readonly Candidate[] {
  const named = argumentsOf(program, line);
  const logged = wordsOf([line.arguments, line.process, ...Object.values(line.values)]);
  const isUnrelated = ({ name, value }: ActionLabel["arguments"][number]): boolean => {
    const text = printValue(value);
    return named.has(name) ? named.get(name) !== text : !logged.has(text);
  };
  const unrelatedCount = ({ action }: Candidate): number => action?.arguments.filter(isUnrelated).length ?? 0;
  const distanceOf = (candidate: Candidate): number => {
    let distance = 0;
    for (let at: Candidate | null = candidate; at !== null && at.line === null; at = at.before)
      distance += unrelatedCount(at);
    return distance;
  };
  const sorted = states
    .map((state) => ({ state, distance: distanceOf(state), tieBreaker: hashOf(state.values) }))
    .sort((a, b) => a.distance - b.distance || a.tieBreaker - b.tieBreaker);
  const seen = new StateMap<true>();
  return sorted.map(({ state }) => state).filter((state) => seen.size < width && addNew(seen, state));
}

/** Returns the arguments that a line gives its action, as text, by parameter name. */
export function argumentsOf({ definitions }: Program, line: LogLine): ReadonlyMap<string, string> {
  const logged = line.arguments;
  if (isObject(logged)) return new Map(Object.entries(logged).map(([name, item]) => [name, String(item)]));
  const byName = new Map<string, string>();
  if (!isList(logged)) return byName;
  const action = definitions.find((definition) => line.action !== null && isNamed(line, definition));
  for (const [i, item] of logged.entries()) {
    const parameter = action?.parameters.at(i);
    if (parameter !== undefined) byName.set(parameter.name, String(item));
  }
  return byName;
}

/** Returns every key and scalar in these JSON values, as text. */
function wordsOf(logged: readonly Json[]): ReadonlySet<string> {
  const words = new Set<string>();
  const add = (json: Json): void => {
    if (isList(json)) return json.forEach(add);
    if (!isObject(json)) return void words.add(String(json));
    for (const [key, inner] of Object.entries(json)) {
      words.add(key);
      add(inner);
    }
  };
  logged.forEach(add);
  return words;
}
