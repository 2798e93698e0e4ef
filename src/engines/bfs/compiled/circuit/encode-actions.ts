// The program of `group.actions`; see NOTE(compiled atoms).
import { predicate } from "../../../../../encodings/tla/index.ts";
import { assume, emptyPath } from "../../../../../encodings/tla/path.ts";
import { invariant } from "../../../../base/invariant.ts";
import { abandonAfter, tuning } from "../../../../runtime/index.ts";
import { FALSE, not, type Term } from "../../../../solver/term/term-table.ts";
import type { AtomPlan } from "../../liveness/atom-plan.ts";
import { atomGroups } from "../format.ts";
import { type CircuitRequest, type Instances, noInstances } from "./circuit-request.ts";
import { CircuitState } from "./circuit-state.ts";
import { variablesOf } from "./encode-steps.ts";
import type { PruningEncoder } from "./encoder.ts";
import type { Trap } from "./list-steps.ts";
import type { NumberedStep } from "./statements.ts";
import { substitution } from "./substitution.ts";
import type { Program } from "./write-program.ts";

/** An atom on a step between two arbitrary states. */
interface EncodedAction {
  readonly bit: number;
  readonly isSet: Term;
  readonly fails: Term;
  /** Whether the explicit evaluator would evaluate it on a stuttering step too. */
  readonly seesStuttering: boolean;
}

/** Encodes each atom once, as an action property is, and substitutes the successor of each step of Next. That covers all
 *  edges of a state unless Next traps there. Returns null if the atoms, or the substitutions, cost more than an invariant
 *  may. */
export function* encodeActions(
  { features }: CircuitRequest,
  { actions, bits, formulas }: AtomPlan,
  encoder: PruningEncoder,
  next: readonly NumberedStep[],
): Generator<Instances, Program | null> {
  const { machine, state } = encoder;
  const { maxInvariant } = tuning.compiled.encoding;
  yield noInstances;
  const target = new CircuitState(machine, features);
  const encode = (atom: number): EncodedAction => {
    const [{ expr, change }, place] = [formulas.translator.atoms[atom], bits[atom]];
    invariant(place !== undefined, "an atom that is decided has a bit");
    const { holds, fails } = predicate(machine, expr, variablesOf(machine, state), variablesOf(machine, target));
    return { bit: place.bit, isSet: place.isNegated ? not(holds) : holds, fails, seesStuttering: change === null };
  };
  const encoded = abandonAfter(maxInvariant, () => actions.map(encode));
  if (encoded === undefined) return null;
  yield noInstances;
  const parts = abandonAfter(maxInvariant, () => onSteps(encoder, target, encoded, next));
  return parts === undefined ? null : encoder.programOfSteps(parts.steps, parts.traps);
}

function onSteps(
  { machine, state }: PruningEncoder,
  target: CircuitState,
  actions: readonly EncodedAction[],
  next: readonly NumberedStep[],
): { readonly steps: readonly NumberedStep[]; readonly traps: readonly Trap[] } {
  const { terms } = machine.m;
  const doubts = machine.doubts.map(({ when }) => when);
  const fails = terms.any([...doubts, ...actions.map((one) => one.fails)]);
  // a stuttering step has no bits
  const wrong = actions.flatMap((one) => (one.seesStuttering ? [one.isSet, one.fails] : []));
  const roots = [terms.any([...doubts, ...wrong]), fails, ...actions.map(({ isSet }) => isSet)];
  const substitute = substitution(terms, roots, target.atoms);
  const [onStuttering] = substitute.with(({ slot, value }) => state.guardsOf(slot)[value]);
  const traps: Trap[] = [{ path: emptyPath, term: onStuttering }];
  const steps = next.flatMap((step) => {
    const { successor } = step;
    invariant(successor !== undefined, "the steps of Next have kept their successors");
    const [, term, ...truths] = substitute.with(
      ({ slot, value }) => (successor.get(slot) ?? state.guardsOf(slot))[value],
    );
    traps.push({ path: step.path, term });
    return actions.flatMap(({ bit }, i) => {
      const path = assume(terms, step.path, truths[i]);
      return path === null ? [] : { ...step, path, action: atomGroups + bit, ways: [], isExcluded: FALSE };
    });
  });
  return { steps, traps };
}
