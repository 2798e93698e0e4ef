import { mayHaveOther } from "../../../core/ir/effects.ts";
import type { Expr, Problem } from "../../../core/ir/ir.ts";
import { mayCreateModelValue } from "../../../core/ir/may-create-model-value.ts";
import { mentionedVariables } from "../../../core/ir/mentioned-variables.ts";
import { EvaluationError } from "../../../semantics/evaluator/index.ts";
import { atomsOf, type Formula } from "../../../semantics/temporal/formula.ts";
import { NotCheckable } from "../../../semantics/temporal/quantifier-scopes.ts";
import { type Family, familiesOf } from "./atom-families.ts";
import { LivenessFormulas } from "./formulas.ts";

/** Atoms that are decided together. A state's bit of the same number says whether they were. */
export const group = {
  /** Fairness conditions that must be evaluated everywhere before a success, because they may have errors. A circuit
   *  decides the other fairness conditions with them. */
  required: 0,
  /** Other state predicates. The search for cycles needs only some of them, so one thread leaves them to it. */
  optional: 1,
  /** The other atoms of steps, such as the `<<A>>_v` of a property. Only a circuit decides them. */
  actions: 2,
} as const;

export type Group = (typeof group)[keyof typeof group];

/** Where the truth of an atom is kept: a bit of each state, or of each step if it is a step atom. */
export interface AtomBit {
  readonly group: Group;
  readonly bit: number;
  /** For a step atom, its ENABLED. Where that is false the step atom is undecided, since it may have an error. A circuit
   *  rules that out, and decides it on every step. */
  readonly enabled?: number;
  /** The bit says that the atom is false. A stuttering step has no bits, and satisfies `[A]_v`. */
  readonly isNegated?: boolean;
}

/**
 * NOTE(atoms): the thread that expands a state decides the atoms of liveness there and on the steps that it generates,
 * and sends them as bits with the edges. `<<A>>_v` is evaluated only where it is enabled. A thread reports no error: it
 * leaves the state undecided, and `Valuation` evaluates what is missing.
 *
 * Precondition: an atom has no effect, and the graph has the generated states themselves, which rules out a VIEW.
 * Every thread derives the same plan from the problem.
 */
export interface AtomPlan {
  readonly formulas: LivenessFormulas;
  /** By atom; undefined for one that no thread decides. */
  readonly bits: readonly (AtomBit | undefined)[];
  /** The state atoms of each group. */
  readonly families: readonly [required: readonly Family[], optional: readonly Family[]];
  /** Maps each required `ENABLED <<A>>_v` to `<<A>>_v`. */
  readonly steps: ReadonlyMap<number, number>;
  /** The atoms of `group.actions`. */
  readonly actions: readonly number[];
  /** The bits of a state and of a step, and the 32-bit words that hold them. */
  readonly stateBits: number;
  readonly stepBits: number;
  readonly stateWords: number;
  readonly stepWords: number;
}

/** A failed Assert is an error like any other. */
const hasEffect = mayHaveOther(["assert"]);

/** Translates the temporal formulas, and chooses the atoms for NOTE(atoms). */
export function planAtoms(problem: Problem, seed: number, decider: "evaluator" | "circuit" = "evaluator"): AtomPlan {
  const { program } = problem;
  const formulas = new LivenessFormulas(problem, seed);
  const { atoms, evaluable, fairSteps } = formulas.translator;
  const isDecidable = (atom: number): boolean => {
    const { expr, change } = atoms[atom];
    return change !== "every" && !hasEffect(program, expr) && !mayCreateModelValue(program, expr);
  };
  const applies = problem.view === null && program.skipsUndefined !== true;
  const used = new Set(applies ? translated(problem, formulas).flatMap(recurringAtoms).filter(isDecidable) : []);
  const isPaired = (enabled: number, taken: number): boolean => {
    if (decider === "evaluator") return !evaluable.has(enabled);
    // a circuit lists whole successors, which the action of an abstract spec does not determine
    const mayAssignAll = mentionedVariables(program, atoms[taken].expr).size === program.variables.length;
    return mayAssignAll && isEnabledOf(atoms[enabled].expr, atoms[taken].expr);
  };
  const steps = new Map(
    [...fairSteps].filter(([enabled, taken]) => used.has(enabled) && used.has(taken) && isPaired(enabled, taken)),
  );
  const required = [...steps.keys()];
  const optional = [...used].filter((atom) => !atoms[atom].ofStep && !steps.has(atom));
  const paired = new Set(steps.values());
  const actions = decider === "circuit" ? [...used].filter((atom) => atoms[atom].ofStep && !paired.has(atom)) : [];
  const bits: (AtomBit | undefined)[] = atoms.map(() => undefined);
  let stateBits = used.size === 0 ? 0 : Object.keys(group).length;
  for (const atom of required) bits[atom] = { group: group.required, bit: stateBits++ };
  // see NOTE(compiled atoms) for the bits that these take in a state
  for (const [i, atom] of actions.entries())
    bits[atom] = { group: group.actions, bit: steps.size + i, isNegated: isBoxAction(atoms[atom].expr) };
  stateBits += actions.length;
  for (const atom of optional) bits[atom] = { group: group.optional, bit: stateBits++ };
  for (const [bit, [enabled, atom]] of [...steps].entries())
    bits[atom] = { group: group.required, bit, ...(decider === "evaluator" && { enabled }) };
  const families = [familiesOf(program, atoms, required), familiesOf(program, atoms, optional)] as const;
  const stepBits = steps.size + actions.length;
  const words = { stateWords: Math.ceil(stateBits / 32), stepWords: Math.ceil(stepBits / 32) };
  return { formulas, bits, families, steps, actions, stateBits, stepBits, ...words };
}

const isBoxAction = (e: Expr): boolean => (e.kind === "let" ? isBoxAction(e.body) : e.kind === "box-action");

/** Whether an ENABLED is true exactly where the action has a step. That of an INSTANCE need not be: it chooses values for
 *  the variables of the inner module. */
function isEnabledOf(enabled: Expr, taken: Expr): boolean {
  if (enabled.kind === "let" && taken.kind === "let") return isEnabledOf(enabled.body, taken.body);
  if (enabled.kind !== "enabled" || enabled.body.kind !== "angle-action" || taken.kind !== "angle-action") return false;
  return enabled.body.action === taken.action && enabled.body.subscript === taken.subscript;
}

/** Returns the formulas that can be translated. `LivenessSearch` reports the others. */
function translated({ liveness }: Problem, formulas: LivenessFormulas): readonly Formula[] {
  const translations = [() => formulas.fairness(), ...liveness.map((p) => () => formulas.violationOf(p))];
  return translations.flatMap((translate) => {
    try {
      return [translate()];
    } catch (error) {
      if (error instanceof NotCheckable || error instanceof EvaluationError) return [];
      throw error;
    }
  });
}

/** Returns the atoms under temporal operators; the others speak only of the first state. */
function recurringAtoms(f: Formula): readonly number[] {
  if (!f.temporal) return [];
  return f.kind === "and" || f.kind === "or" ? f.items.flatMap(recurringAtoms) : atomsOf(f);
}
