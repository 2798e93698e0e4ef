import { noSpan } from "../../base/span.ts";
import type { Check, Problem } from "../../core/ir/ir.ts";
import { isState } from "../../core/ir/is-state.ts";
import { printValue, type Value } from "../../core/value/index.ts";
import type { PartyName } from "./point.ts";
import { StateMap } from "../../core/value/state-map.ts";

/** A state that one checker has found and another has not. */
export interface LostState {
  readonly foundBy: PartyName;
  readonly missedBy: PartyName;
  readonly variables: readonly string[];
  readonly values: readonly Value[];
  /** The number of steps to the state; null if it is not known. */
  readonly depth: number | null;
}

/** Describes a lost state: `the enumeration has the state x = 7 /\ y = {1} after 3 steps, and explore does not`. */
export function lostStateText({ foundBy, missedBy, variables, values, depth }: LostState): string {
  const name = (party: PartyName): string => (party === "enumeration" ? "the enumeration" : party);
  const state = variables.map((variable, i) => `${variable} = ${printValue(values[i])}`).join(" /\\ ");
  const where = depth === null ? "" : ` after ${depth} ${depth === 1 ? "step" : "steps"}`;
  return `${name(foundBy)} has the state ${state}${where}, and ${name(missedBy)} does not`;
}

/** A state that a search has visited, with its depth. */
export interface Listed {
  readonly values: readonly Value[];
  readonly depth: number;
}

/** Returns a shallowest element of `states` that is not among `others`; null if there is no such state. */
export function firstOnlyIn(states: readonly Listed[], others: readonly Listed[]): Listed | null {
  const known = new StateMap<true>();
  for (const { values } of others) known.set(values, true);
  return states
    .filter(({ values }) => known.get(values) === undefined)
    .reduce<Listed | null>((first, state) => (first === null || state.depth < first.depth ? state : first), null);
}

/** Returns a problem whose only invariant excludes this state, so that a counterexample is a path to it. */
export function reachabilityProblem(problem: Problem, values: readonly Value[]): Problem {
  const check: Check = {
    name: "not this state",
    expr: { kind: "builtin", operator: "~", arguments: [isState(problem.program, values)], span: noSpan },
    span: noSpan,
    about: "state",
    role: "required",
  };
  const restrictions = problem.checks.filter(({ role }) => role === "restriction");
  return { ...problem, checks: [...restrictions, check], liveness: [], checkDeadlock: false };
}
