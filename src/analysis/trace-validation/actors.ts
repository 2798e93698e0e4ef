// A log line may name the process that took its step, but TLA+ has no processes. This file decides which argument of an
// action stands for the process: for a line of `n1` and the action `Send(from, to)`, either `from` or `to` must be
// `n1`, and it must be the same parameter on every such line.
import type { Problem } from "../../core/ir/ir.ts";
import { type Json, keyText, textOf } from "../../core/log/index.ts";
import type { ActionLabel } from "../../core/trace/index.ts";
import { domainList, isFunction, type Value, valueAt } from "../../core/value/index.ts";
import { isNamed, isProcess } from "./fits.ts";
import { type ProcessSets, processSets } from "./process-sets.ts";

/** For each action, the parameters that matched `process` on all its lines so far. `key` is a canonical form of the
 *  map. */
export interface ActorChoice {
  readonly parameters: ReadonlyMap<string, readonly string[]>;
  readonly key: string;
}

/** The choice at the start of a behaviour, which rules out no parameter. */
export const noChoice: ActorChoice = { parameters: new Map(), key: "" };

/** For each action, the parameters (`n`) or fields (`m.dest`) that may be the process. With none, any process
 *  matches. */
export type StatedActors = Readonly<Record<string, readonly string[]>>;

/** Ties the `process` of a line to an argument of its step, the actor. Unless the user states it, the actor of an
 *  action may be any parameter that ranges over processes, but is the same one throughout a behaviour. */
export class Actors {
  /** The actions of matched lines that have no possible actor or several, with those parameters. */
  readonly unclear = new Map<string, readonly string[]>();
  readonly #problem: Problem;
  readonly #userActors: readonly (readonly [action: string, parameters: readonly string[]])[];
  /** Computed on first use. */
  #sets: ProcessSets | undefined;

  constructor(problem: Problem, stated: StatedActors) {
    this.#problem = problem;
    this.#userActors = Object.entries(stated);
  }

  /** Returns the updated choice after `process` takes the step to `state`; null if the step belongs to another
   *  process. */
  choose(choice: ActorChoice, process: Json, action: ActionLabel, state: readonly Value[]): ActorChoice | null {
    if (process === null) return choice;
    const isActor = (path: string): boolean => isProcess(argumentAt(action, path), process);
    const stated = this.statedFor(action);
    if (stated !== undefined) return stated.length === 0 || stated.some(isActor) ? choice : null;
    const possible = this.#possibleActors(process, action, state);
    if (possible.length === 0) return choice;
    const names = action.arguments.map(({ name }) => name);
    const signature = `${action.name}(${names})`;
    const before = choice.parameters.get(signature) ?? names;
    const after = before.filter((name) => possible.includes(name) && isActor(name));
    if (after.length === 0) return null;
    if (after.length === before.length) return choice;
    const parameters = new Map(choice.parameters).set(signature, after);
    return { parameters, key: [...parameters].map(String).sort().join(" ") };
  }

  /** Adds the action of a matched line to `unclear`, unless it has exactly one possible actor. */
  record(process: Json, action: ActionLabel, state: readonly Value[]): void {
    if (process === null || this.unclear.has(action.name) || this.statedFor(action) !== undefined) return;
    const possible = this.#possibleActors(process, action, state);
    if (possible.length !== 1) this.unclear.set(action.name, possible);
  }

  /** Whether the step needs a process, and the spec does not mention this one. */
  isUnknown(process: Json, action: ActionLabel, state: readonly Value[]): boolean {
    return (
      this.statedFor(action) === undefined &&
      this.#setsWith(process, state).length === 0 &&
      this.choose(noChoice, process, action, state) === null
    );
  }

  /** Returns the parameters or fields that the user has named as the actor. */
  statedFor(action: Pick<ActionLabel, "name">): readonly string[] | undefined {
    return this.#userActors.find(([name]) => isNamed({ action: name }, action))?.[1];
  }

  /** The parameters whose values are processes of the same kind. In PlusCal that is `self`. */
  #possibleActors(process: Json, { arguments: given }: ActionLabel, state: readonly Value[]): readonly string[] {
    const sets = this.#setsWith(process, state);
    const isPeer = (value: Value): boolean =>
      sets.length === 0 ? hasSameType(value, process) : sets.some((set) => set.has(keyText(value)));
    const names = given.filter(({ value }) => isProcess(value, process) || isPeer(value)).map(({ name }) => name);
    return names.includes("self") ? ["self"] : names;
  }

  /** Returns the sets that contain the process, and so may be sets of processes: constant sets of the spec, and the
   *  domains of the functions in `state`. */
  #setsWith(process: Json, state: readonly Value[]): readonly ReadonlySet<string>[] {
    this.#sets ??= processSets(this.#problem);
    const name = textOf(process);
    const domains = this.#sets.domains.filter((set) => set.has(name));
    const constant = this.#sets.all.filter((set) => set.has(name));
    // A small number also lies in ranges of data and in the domain of every sequence, so trust the narrowest evidence.
    if (integerPattern.test(name) && constant.length > 0) return domains.length > 0 ? domains : constant;
    const stateDomains = state
      .map((value) => (typeof value === "object" && isFunction(value) ? domainList(value) : []))
      .filter((keys) => keys.some((key) => isProcess(key, process)));
    return [...constant, ...stateDomains.map((keys) => new Set(keys.map(keyText)))];
  }
}

const integerPattern = /^-?\d+$/;

/** Returns the value of a parameter (`n`) or of one of its fields (`m.dest`). */
function argumentAt(action: ActionLabel, path: string): Value | undefined {
  const [parameter, ...fields] = path.split(".");
  const argument = action.arguments.find(({ name }) => name === parameter);
  return argument && valueAt(argument.value, fields);
}

/** Whether a value has the type of the logged process. A log writes a model value as a string. */
function hasSameType(value: Value, process: Json): boolean {
  if (typeof value === "number") return integerPattern.test(textOf(process));
  const isModelValue = typeof value === "object" && value.kind === "model";
  return (isModelValue ? "string" : typeof value) === typeof process;
}
