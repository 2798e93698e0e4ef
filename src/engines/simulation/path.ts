// The behaviours of guided search. Paths are immutable linked lists, so all walks that start from one state share its
// prefix.
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Wrong } from "../../core/ir/wrong.ts";
import { equalValues } from "../../core/value/compare.ts";
import type { Choices } from "../../semantics/evaluator/index.ts";
import type { State } from "../shared/states/expander.ts";

/** How a state was generated. `action` is an index into `Stepper.actions`, and is unused for an initial state.
 *  `choices` records the nondeterministic choices inside the action, so that the step can be repeated. */
export interface Step {
  readonly action: number;
  readonly choices: Choices;
}

/** A behaviour, as its last state and a link to its prefix. `depth` counts steps. */
export interface Path extends Step {
  readonly kind: "path";
  readonly state: State;
  readonly prefix: Path | null;
  readonly depth: number;
}

/**
 * An error at the end of a path, or in Init if `path` is null. `failing` is the step on which Init or Next cannot be
 * evaluated.
 */
export interface Violation {
  readonly kind: "violation";
  readonly path: Path | null;
  readonly claim: Wrong;
  readonly failing?: Step & { readonly diagnostic: Diagnostic };
  /** For a temporal property: the depth of the state to which the last step returns. */
  readonly loop?: number;
}

/** A further error to look for at the end of each path within the constraints. */
export type Goal = (path: Path) => Violation | null;

/** Returns all non-empty prefixes, indexed by depth. */
export function prefixesOf(path: Path | null): readonly Path[] {
  const all: Path[] = [];
  for (let at = path; at !== null; at = at.prefix) all.push(at);
  return all.reverse();
}

export const equalStates = (a: State, b: State): boolean => a.every((v, i) => v === b[i] || equalValues(v, b[i]));
