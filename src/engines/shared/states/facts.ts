import { stopwatch } from "../../../runtime/index.ts";
import { type Registers, searchConfig } from "../../../semantics/evaluator/index.ts";
import { makeFunction, makeRecord, makeTuple } from "../../../core/value/construct.ts";
import { behaviourName } from "../../../core/ir/builtins.ts";
import type { Argument, Problem } from "../../../core/ir/ir.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import { searchedExpressions } from "./aspect.ts";
import type { SharedSearch } from "./shared-search.ts";
import type { Value } from "../../../core/value/value.ts";
import { partialRecord } from "../../../semantics/evaluator/runtime/partial-record.ts";
import type { SimulationConfig } from "../../../semantics/evaluator/search-config.ts";

/** What a search knows about itself, for TLCGet("level") and the like. */
export interface Facts {
  /** Of the state that is expanded or checked; initial states have level 1, and 0 stands for no state. */
  level: number;
  /** The greatest level so far. */
  diameter: number;
  /** The initial states that were generated. Absent until all are, or if a checkpoint lacks the number. */
  initial?: number | undefined;
  /** Counts of all threads. */
  readonly shared: SharedSearch;
  /** Seconds since the search began. */
  readonly duration: () => number;
  readonly mode: "bfs" | "dfs" | "generate";
  simulation?: SimulationConfig;
  /** Set for the POSTCONDITION, see `specRecord`. */
  spec?: Value | undefined;
  readonly workers: number;
  readonly seed: number;
  readonly deadlock: boolean;
  readonly variables: readonly string[];
  /** The states up to the one that is expanded or checked. */
  behaviour: () => readonly (readonly Value[])[];
}

/** The facts at the beginning of a search, which is now. */
export function newFacts(problem: Problem, settings: Pick<Facts, "shared" | "mode" | "seed">): Facts {
  return {
    ...settings,
    level: 0,
    diameter: 1,
    duration: stopwatch(),
    workers: settings.shared.threads,
    deadlock: problem.checkDeadlock,
    variables: problem.program.variables.map((v) => v.name),
    behaviour: () => [],
  };
}

/** The value of TLCGet for a name, as TLC has it; undefined for a name that stands for nothing here, and for the
 *  registers of several threads, which no thread knows. */
export function factValue(facts: Facts, name: string, registers: Registers): Value | undefined {
  switch (name) {
    case "level":
      return facts.level;
    case behaviourName:
      return facts.level === 0 ? undefined : behaviourValue(facts.variables, facts.behaviour());
    case "diameter":
      return facts.diameter;
    case "generated":
      return facts.shared.generated;
    case "distinct":
      return facts.shared.distinct;
    case "queue":
      return facts.shared.distinct - facts.shared.expanded;
    case "duration":
      return Math.floor(facts.duration());
    case "stats":
      return statistics(facts, registers);
    case "config":
      return searchConfig(facts);
    case "spec":
      return facts.spec;
    case "all":
      return facts.workers > 1 ? undefined : ofAllThreads(registers, (key) => typeof key === "number");
    case "all:named":
      return facts.workers > 1
        ? undefined
        : ofAllThreads(registers, (key) => typeof key === "string" && key.startsWith("s:"));
    default:
      return undefined;
  }
}

/** Returns TLCGet("stats"), with TLC's fields for both a search and a simulation. A spec that reads it has one thread. */
function statistics(facts: Facts, registers: Registers): Value {
  const counts = ["diameter", "distinct", "duration", "generated", "queue"];
  const unsupported = ["actions", "behavior", "distinctvalues", "levelmean", "levelvariance", "retries"];
  return partialRecord("stats", {
    ...Object.fromEntries(counts.map((key) => [key, factValue(facts, key, registers)])),
    ...Object.fromEntries(unsupported.map((key) => [key, undefined])),
    initial: facts.mode === "bfs" ? facts.initial : undefined,
    traces: facts.simulation?.taken() ?? 0,
    worker: 0,
  });
}

/** From the key of a register to its values in all threads, of which there is one. */
function ofAllThreads(registers: Registers, isWanted: (key: Value) => boolean): Value {
  return makeFunction(
    [...registers.values()]
      .filter(({ key }) => isWanted(key))
      .map(({ key, value }): [Value, Value] => [key, makeTuple([value])]),
  );
}

/** The value of TLCExt's Trace: the states as records. */
export function behaviourValue(variables: readonly string[], states: readonly (readonly Value[])[]): Value {
  return makeTuple(states.map((values) => makeRecord(variables.map((name, i): [string, Value] => [name, values[i]]))));
}

const namesBehaviour = reaches((e) => e.kind === "literal" && e.value === behaviourName);
const namesQueue = reaches((e) => asks(e, ["queue"]));

function asks(e: Argument, names: readonly string[]): boolean {
  if (e.kind !== "builtin" || e.operator !== "TLCGet") return false;
  const [name] = e.arguments;
  return name.kind === "literal" && typeof name.value === "string" && names.includes(name.value);
}

/** May checking the problem ask for the behaviour so far? */
export function asksForBehaviour(problem: Problem): boolean {
  return searchedExpressions(problem).some((e) => namesBehaviour(problem.program, e));
}

/** Does a property of whole behaviours ask how many states wait? Then it is about the search, not about the spec. */
export function asksForQueue({ program, liveness }: Problem): boolean {
  return liveness.some(({ expr }) => namesQueue(program, expr));
}
