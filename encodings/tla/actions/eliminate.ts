// Existential quantifier elimination for the symbolic evaluator. Inputs are free solver variables that stand for a
// nondeterministic choice. ENABLED, deadlock and quantifiers over huge sets need the condition that some choice works,
// as a formula over the state alone.
import { project } from "../../../src/solver/term/project.ts";
import { replace } from "../../../src/solver/term/replace.ts";
import { FALSE, TRUE, type Term, type TermTable, not } from "../../../src/solver/term/term-table.ts";
import { type Age, dependsOnYounger } from "../../../src/solver/term/younger.ts";
import type { Machine } from "../context.ts";
import type { Inputs } from "./outcome.ts";
import { hasChosenSince } from "../free-choice.ts";

/** Conditions on a state and on free inputs. All inputs were created after the state. */
export interface Choice {
  /** The alternatives, of which one must hold. */
  readonly conditions: readonly Term[];
  /** Restrictions of the inputs. */
  readonly constraints: readonly Term[];
  /** The Boolean inputs. */
  readonly inputs: readonly Term[];
  /** The point in the term table after which all variables are inputs. */
  readonly age: Age;
}

/** Whether the inputs cover all elements of their sets. Nat and Int count only under `Limits.unwinding`; without it, a
 *  quantifier over them is an error, as in TLC. */
export const canEliminate = ({ limits }: Machine, { cut, isInfinite }: Inputs): boolean =>
  !cut && (!isInfinite || limits.unwinding > 0);

/** Eliminates the inputs: returns the condition on the state under which some inputs make one of the conditions true.
 *  Returns null if that takes too long. `known` implies the result. */
export function eliminate(machine: Machine, choice: Choice, known: Term = FALSE): Term | null {
  if (hasChosenSince(machine, choice.age)) return null;
  const { term, isComplete } = inExamples(machine, choice, known);
  if (isComplete) return term;
  const { terms } = machine.m;
  const body = terms.and(terms.any(choice.conditions), terms.all(choice.constraints));
  return project(terms, body, choice.age, machine.limits.unwinding > 0);
}

/** The maximum number of choices that are enumerated one at a time. */
const maxExamples = 64;

/** Model-guided quantifier elimination. It takes one choice at a time from an example behaviour, and adds the condition
 *  under which that choice is possible.
 *
 *  `known` is a condition that implies the result. `isComplete` means that no behaviour has another choice where `term`
 *  is false, so that `term` is exact. */
export function inExamples(
  { m: { terms }, feasible, example }: Machine,
  choice: Choice,
  known: Term = FALSE,
): { readonly term: Term; readonly isComplete: boolean } {
  const { conditions, constraints } = choice;
  let term = known;
  for (let i = 0; i < maxExamples; i++) {
    const uncovered = [not(term), terms.any(conditions), ...constraints];
    if (!feasible(uncovered, true)) return { term, isComplete: true };
    const truth = example(uncovered);
    const satisfied = truth === null ? undefined : conditions.find(truth);
    if (truth === null || satisfied === undefined) break;
    const instance = instanceOf(terms, choice, satisfied, truth);
    if (instance === null) break;
    term = terms.or(term, instance);
  }
  return { term, isComplete: false };
}

/** Returns the condition under which these values of the inputs satisfy `condition`; null if an integer is chosen. */
export function instanceOf(
  terms: TermTable,
  { constraints, inputs, age }: Choice,
  condition: Term,
  truth: (input: Term) => boolean,
): Term | null {
  // a term without its lowest bit, the sign, is the index of its variable
  const booleans = new Map(inputs.map((input) => [input >> 1, truth(input) ? TRUE : FALSE]));
  const body = terms.all([condition, ...constraints]);
  const instance = replace(terms, body, { booleans, integers: new Map() }, () => undefined);
  return dependsOnYounger(terms, instance, age) ? null : instance;
}
