// NOTE(compiled atoms): each group of NOTE(atoms) is a program of steps, whose action is the bit of a state atom. A step
// makes that atom true.
// - The steps of a fairness condition are those of `<<A>>_v`. Its ENABLED holds where there is one, and `<<A>>_v` holds
//   on each edge that leads to the same state as one.
// - A state predicate is a step that changes nothing.
// - The steps of any other action are those of Next on which its bit is set. The state's own bit then means nothing.
// A step of the state's bit `atomGroups + i` sets the bit `i` of its edge.
// A trap of such a program leaves the group undecided in that state, and `Valuation` evaluates what it needs.
//
// A decided atom has no error. So the first kind also traps where `<<A>>_v` may fail on an edge (`EdgeFailures`), and a
// group has no program if the explicit evaluator lacks one of its constructs.
import { predicate } from "../../../../../encodings/tla/index.ts";
import { assume, emptyPath } from "../../../../../encodings/tla/path.ts";
import { abandonAfter, tuning } from "../../../../runtime/index.ts";
import { unsupportedConstruct } from "../../../../semantics/evaluator/index.ts";
import { FALSE } from "../../../../solver/term/term-table.ts";
import { type AtomPlan, type Group, group } from "../../liveness/atom-plan.ts";
import type { Row } from "../features.ts";
import { type CircuitRequest, type Instances, noInstances } from "./circuit-request.ts";
import { EdgeFailures } from "./edge-failures.ts";
import { encodeActions } from "./encode-actions.ts";
import { StepEncoder, variablesOf } from "./encode-steps.ts";
import { PruningEncoder } from "./encoder.ts";
import { hasUniformTypes } from "./has-uniform-types.ts";
import { isRefusal } from "./is-refusal.ts";
import type { Trap } from "./list-steps.ts";
import type { NumberedStep } from "./statements.ts";
import type { Program } from "./write-program.ts";

export interface EncodedAtoms {
  readonly program: Program;
  readonly witnesses: readonly Row[];
}

type Encoding = Generator<Instances, Program | null>;

/** Returns the program of each group; null for one that is empty, or has no encoding. It yields where the caller may
 *  pause. Precondition: `ofNext` has written the program of the steps `next`. */
export function* encodeAtoms(
  request: CircuitRequest,
  plan: AtomPlan,
  ofNext: PruningEncoder,
  next: readonly NumberedStep[],
): Generator<Instances, readonly (EncodedAtoms | null)[]> {
  const encoded: (EncodedAtoms | null)[] = [null, null, null];
  const encodeOnNext: typeof encodePredicates = (...parts) => encodeActions(...parts, next);
  for (const [which, encode] of [
    [group.required, encodeFairSteps],
    [group.optional, encodePredicates],
    [group.actions, encodeOnNext],
  ] as const) {
    const examples = examplesOf(plan, which);
    if (examples.length === 0 || request.undecided.has(which)) continue;
    const encoder = which === group.actions ? ofNext : new PruningEncoder(request);
    try {
      const program = isSupported(request, plan, examples) ? yield* encode(request, plan, encoder) : null;
      if (program !== null) encoded[which] = { program, witnesses: encoder.witnesses };
    } catch (error) {
      if (!isRefusal(error)) throw error;
    }
    if (encoded[which] === null) request.undecided.add(which);
  }
  return encoded;
}

/** Returns atoms with all constructs of a group. Those of a family have the same ones. */
function examplesOf({ families, steps, actions }: AtomPlan, which: Group): readonly number[] {
  if (which === group.actions) return actions;
  return families[which].flatMap(({ atoms: [first] }) => [first, steps.get(first) ?? []].flat());
}

/** Whether the explicit evaluator has all constructs of these atoms. */
function isSupported({ problem }: CircuitRequest, { formulas }: AtomPlan, examples: readonly number[]): boolean {
  const checks = examples.map((atom) => formulas.translator.atoms[atom]);
  return unsupportedConstruct({ program: problem.program, next: null, checks }) === null;
}

const bitOf = ({ bits }: AtomPlan, atom: number): number => bits[atom]?.bit ?? -1;

function* encodeFairSteps({ problem, features }: CircuitRequest, plan: AtomPlan, encoder: PruningEncoder): Encoding {
  if (!features.domains.roots.every(hasUniformTypes)) return null;
  const onEdges = new EdgeFailures(encoder.machine, features);
  const steps = new StepEncoder({ ...problem, checks: [] }, encoder, features, onEdges.around);
  const numbered: NumberedStep[] = [];
  for (const [enabled, taken] of plan.steps)
    for (const instance of steps.instancesOf(plan.formulas.translator.atoms[taken].expr)) {
      yield noInstances;
      for (const step of steps.encode(instance)) numbered.push({ ...step, action: bitOf(plan, enabled), ways: [] });
    }
  return encoder.programOfSteps(numbered, [...steps.traps, ...onEdges.traps]);
}

/** Like an invariant, a predicate must not cost much. */
function* encodePredicates(_: CircuitRequest, plan: AtomPlan, encoder: PruningEncoder): Encoding {
  const { machine, state } = encoder;
  const steps: NumberedStep[] = [];
  const traps: Trap[] = [];
  for (const atom of plan.families[group.optional].flatMap(({ atoms }) => atoms)) {
    yield noInstances;
    const encoded = abandonAfter(tuning.compiled.encoding.maxInvariant, () =>
      predicate(machine, plan.formulas.translator.atoms[atom].expr, variablesOf(machine, state), null),
    );
    if (encoded === undefined) return null;
    const path = assume(machine.m.terms, emptyPath, encoded.holds);
    const unchanged = { flips: [], writes: [], ways: [], isExcluded: FALSE };
    if (path !== null) steps.push({ ...unchanged, path, action: bitOf(plan, atom) });
    traps.push({ path: emptyPath, term: encoded.fails });
  }
  const doubts = machine.doubts.map(({ when }) => ({ path: emptyPath, term: when }));
  return encoder.programOfSteps(steps, [...traps, ...doubts]);
}
