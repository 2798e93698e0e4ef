import { project } from "../../solver/term/project.ts";
import { replace } from "../../solver/term/replace.ts";
import { FALSE, TRUE, type Term, not } from "../../solver/term/term-table.ts";
import { type Age, dependsOnYounger } from "../../solver/term/younger.ts";
import type { Machine } from "./context.ts";
import type { Inputs } from "./outcome.ts";
import { hasChosenSince } from "./free-choice.ts";

/** Conditions on a state and on free inputs, all of which are younger than the state. */
export interface Choice {
  readonly conditions: readonly Term[];
  /** Restrictions of the inputs. */
  readonly constraints: readonly Term[];
  readonly inputs: readonly Term[];
  readonly age: Age;
}

/** Whether the inputs cover all elements of their sets. Nat and Int count only under `Limits.unwinding`; without it, a
 *  quantifier over them is an error, as in TLC. */
export const canEliminate = ({ limits }: Machine, { cut, isInfinite }: Inputs): boolean =>
  !cut && (!isInfinite || limits.unwinding > 0);

/** When inputs can make one of the conditions true, as a condition on the state; null where that takes too long. */
export function eliminate(machine: Machine, choice: Choice): Term | null {
  if (hasChosenSince(machine, choice.age)) return null;
  const { term, isComplete } = inExamples(machine, choice);
  if (isComplete) return term;
  const { terms } = machine.m;
  const body = terms.and(terms.any(choice.conditions), terms.all(choice.constraints));
  return project(terms, body, choice.age, machine.limits.unwinding > 0);
}

/** So many choices are looked for one by one. */
const mostExamples = 64;

/** The same from the choices that behaviours show, one after the other, each with when it is possible (elimination of
 *  quantifiers guided by models). `sofar` is known to imply it. `isComplete`: where `term` is false, no behaviour has
 *  another choice. */
export function inExamples(
  { m: { terms }, feasible, example }: Machine,
  { conditions, constraints, inputs, age }: Choice,
  sofar: Term = FALSE,
): { readonly term: Term; readonly isComplete: boolean } {
  let term = sofar;
  for (let i = 0; i < mostExamples; i++) {
    const open = [not(term), terms.any(conditions), ...constraints];
    if (!feasible(open, true)) return { term, isComplete: true };
    const truth = example(open);
    const met = truth === null ? undefined : conditions.find(truth);
    if (truth === null || met === undefined) break;
    const booleans = new Map(inputs.map((input) => [input >> 1, truth(input) ? TRUE : FALSE]));
    const chosen = replace(terms, terms.all([met, ...constraints]), { booleans, integers: new Map() }, () => undefined);
    if (dependsOnYounger(terms, chosen, age)) break; // an integer was chosen
    term = terms.or(term, chosen);
  }
  return { term, isComplete: false };
}
