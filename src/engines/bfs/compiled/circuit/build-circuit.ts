// The compiler's passes in order: encode the checks, Next and the atoms of temporal formulas, and write the kernel's data.
import { Unsupported } from "../../../../../encodings/tla/index.ts";
import { noSpan } from "../../../../base/span.ts";
import { checksOf } from "../../../../core/ir/checks-of.ts";
import { unsupportedConstruct, valueConjuncts } from "../../../../semantics/evaluator/index.ts";
import type { Check, Problem, VariableId } from "../../../../core/ir/ir.ts";
import { reaches } from "../../../../core/ir/reaches.ts";
import { abandonAfter, tuning, uses } from "../../../../runtime/index.ts";
import type { Obstacle } from "../../../shared/states/counters.ts";
import { NoCircuit } from "../failures.ts";
import { exactDifference, wordsOf } from "../feature-hash.ts";
import type { Row } from "../features.ts";
import * as format from "../format.ts";
import { type CircuitRequest, type Instances, noInstances } from "./circuit-request.ts";
import { encodeAtoms } from "./encode-atoms.ts";
import { type EncodedChecks, encodeChecks } from "./encode-checks.ts";
import { StepEncoder, variablesOf } from "./encode-steps.ts";
import { Encoder, PruningEncoder } from "./encoder.ts";
import { unlessRefused } from "./is-refusal.ts";
import type { ActionName } from "./list-steps.ts";
import type { NumberedStep } from "./statements.ts";
import { noTrapCauses, type TrapCauses, trapCauses } from "./trap-causes.ts";
import type { Program } from "./write-program.ts";

export interface Circuit {
  /** See `format.ts`. */
  readonly words: Int32Array;
  /** By their numbers in the circuit. */
  readonly actions: readonly ActionName[];
  /** The part of the sample that takes all its branches. */
  readonly witnesses: readonly Row[];
  /** The invariants that it does not check. */
  readonly interpreted: readonly Check[];
  /** The parts of Next that always trap. */
  readonly refusals: readonly Obstacle[];
  /** Why the circuit before it has trapped states that this one traps too. */
  readonly causes: TrapCauses;
}

export const keyOfAction = ({ name, span }: ActionName): string => `${name} ${span.file} ${span.start}`;

/**
 * Compiles a problem for the states of the current domains. It yields where the caller may pause. Precondition: the
 * domains do not grow meanwhile. Throws `Unsupported` or `OrderMatters` if a constraint or an action property has no encoding.
 */
export function* buildCircuit(request: CircuitRequest): Generator<Instances, Circuit> {
  const { problem, features } = request;
  const construct = unsupportedConstruct(problem);
  if (construct !== null) throw new Unsupported(`the explicit evaluator cannot cross-check ${construct}`, noSpan);
  const numbers = new Map<string, number>();
  const actions: ActionName[] = [];
  const numberOf = (action: ActionName): number => {
    const number = numbers.get(keyOfAction(action)) ?? actions.push(action) - 1;
    numbers.set(keyOfAction(action), number);
    return number;
  };
  const checks = yield* encodeStateChecks(request);
  yield noInstances;

  const ofNext = new PruningEncoder(request);
  // the doubt of a shared value has no path, so it would also trap the states that make no choice
  for (const [i, definition] of problem.program.definitions.entries())
    if (!definition.recursive && request.hasDependedOnOrder(i)) ofNext.machine.unshared.add(definition);
  const encoder = new StepEncoder(problem, ofNext, features);
  encoder.keepsSuccessors = (request.atoms?.actions.length ?? 0) > 0;
  const instances = encoder.instancesOf(problem.next, valueConjuncts(problem.program, problem.next));
  const numbered: NumberedStep[] = [];
  for (const [done, instance] of instances.entries()) {
    yield { done, left: instances.length - done };
    for (const step of encoder.encode(instance)) numbered.push({ ...step, action: numberOf(step.action) });
  }
  const traps = encoder.trapsExceptTwins(request.swaps);
  const steps = ofNext.programOfSteps(numbered, traps);
  const causes = trapCauses(request, ofNext, encoder.causesOf(traps));

  const atoms = request.atoms === null ? [] : yield* encodeAtoms(request, request.atoms, ofNext, numbered);
  const programs = { steps, checks, atoms: atoms.map((group) => group?.program ?? null) };
  const witnesses = [...new Set([ofNext, ...atoms].flatMap((part) => part?.witnesses ?? []))];
  return {
    words: assemble(request, actions.length, programs),
    actions,
    witnesses,
    interpreted: [...request.interpreted],
    refusals: encoder.refusals,
    causes,
  };
}

/** Compiles the invariants alone, to a circuit that has no steps, and traps each state in which one may not hold. Returns
 *  an obstacle if one has to be interpreted. */
export function buildInvariantCircuit(given: CircuitRequest): Int32Array | Obstacle {
  const problem = { ...given.problem, checks: checksOf(given.problem, "required", "state"), checkDeadlock: false };
  if (unsupportedConstruct(problem) !== null) return { reason: "the interpreter could not cross-check an invariant" };
  const request = { ...given, problem, watched: [], atoms: null, interpreted: new Set<Check>() };
  for (const parts = encodeStateChecks(request); request.interpreted.size === 0;) {
    const part = parts.next();
    if (part.done === true && request.interpreted.size === 0)
      return assemble(request, 0, { steps: part.value, checks: part.value, atoms: [] });
  }
  return interpretedObstacle([...request.interpreted][0]);
}

export const interpretedObstacle = ({ name, expr }: Check): Obstacle => ({
  reason: `the invariant ${name} has no circuit, or a costly one`,
  span: expr.span,
  remedy: "simplify it, or check it in a run of its own",
});

/** Returns a circuit that traps every state, for this reason. */
export function buildTrappingCircuit(given: CircuitRequest, obstacle: Obstacle): Circuit {
  const request = { ...given, maxTerms: Infinity, interpreted: new Set<Check>() };
  const encoder = new Encoder(request);
  const program = encoder.programOf([{ kind: "trap", term: encoder.machine.m.terms.all([]) }]);
  const words = assemble(request, 0, { steps: program, checks: program, atoms: [] });
  return { words, actions: [], witnesses: [], interpreted: [], refusals: [obstacle], causes: noTrapCauses };
}

/** A state whose fingerprint is in the table is within the constraints, and so needs no check; unless a constraint reads a
 *  variable that the fingerprint ignores. */
function constrainsHidden(problem: Problem, hidden: ReadonlySet<VariableId>): boolean {
  const readsHidden = reaches((e) => e.kind === "variable" && hidden.has(e.variable));
  return (
    hidden.size > 0 && checksOf(problem, "restriction", "state").some(({ expr }) => readsHidden(problem.program, expr))
  );
}

/** Encodes the constraints and the invariants. It adds an invariant that has no encoding, or a costly one, to `interpreted`,
 *  or gives up such a watched predicate, and then starts again, since the attempt may have left doubts. */
function* encodeStateChecks(request: CircuitRequest): Generator<Instances, Program> {
  const { problem, interpreted, watched } = request;
  const { maxInvariant } = tuning.compiled.encoding;
  const encoder = new Encoder(request);
  const { machine, state } = encoder;
  const encode = (invariants: readonly Check[], constraints: readonly Check[]): EncodedChecks => {
    const encoded = encodeChecks(machine, invariants, constraints, variablesOf(machine, state), null);
    encoder.requireUsable();
    return encoded;
  };
  const { isExcluded, isWrong } = encode([], checksOf(problem, "restriction", "state"));
  const wrong = [isWrong];
  const invariants = checksOf(problem, "required", "state").filter((check) => !interpreted.has(check));
  for (const invariant of [...invariants, ...watched]) {
    yield noInstances;
    const encoded =
      maxInvariant > 0 ? unlessRefused(() => abandonAfter(maxInvariant, () => encode([invariant], []))) : undefined;
    if (encoded === undefined && watched.includes(invariant)) {
      request.unwatch(invariant);
      return yield* encodeStateChecks({ ...request, watched: watched.filter((other) => other !== invariant) });
    }
    if (encoded === undefined) {
      if (!uses("interpretedInvariants")) throw new NoCircuit(interpretedObstacle(invariant).reason);
      interpreted.add(invariant);
      return yield* encodeStateChecks(request);
    }
    wrong.push(encoded.isWrong);
  }
  return encoder.programOf([
    { kind: "trap", term: machine.m.terms.any(wrong) },
    { kind: "exclude", term: isExcluded },
  ]);
}

interface Programs {
  readonly steps: Program;
  readonly checks: Program;
  readonly atoms: readonly (Program | null)[];
}

function assemble(request: CircuitRequest, actions: number, { steps, checks, atoms }: Programs): Int32Array {
  const { problem, features, hash, interpreted } = request;
  // the checks come last, since the host estimates their work by the words after `checksAtField`
  const placed = [
    { field: format.stepsAtField, ...steps },
    ...atoms.flatMap((program, group) => (program === null ? [] : { field: format.atomsAtField + group, ...program })),
    { field: format.checksAtField, ...checks },
  ];
  const count = features.all.length;
  const keyWords = hash.origin.length;
  const exactKeysAt = format.headerWords + (count + 1) * keyWords;
  let end = exactKeysAt + 2 * count;
  const words = new Int32Array(placed.reduce((sum, program) => sum + program.words.length, end));
  words[format.featuresField] = count;
  words[format.registersField] = Math.max(...placed.map(({ registers }) => registers));
  words[format.actionsField] = actions;
  words[format.checksDeadlockField] = Number(problem.checkDeadlock);
  words[format.checksKnownField] = Number(constrainsHidden(problem, features.view.hidden));
  words[format.keepsExcludedField] = Number(interpreted.size > 0);
  words[format.keyBytesField] = 4 * keyWords;
  words[format.keysAtField] = format.headerWords;
  words[format.exactKeysAtField] = exactKeysAt;
  words[format.listsEdgesField] = Number(request.atoms !== null);
  words[format.stateWordsField] = request.atoms?.stateWords ?? 0;
  words[format.stepWordsField] = request.atoms?.stepWords ?? 0;
  words.set(hash.origin, format.headerWords);
  for (let feature = 0; feature < count; feature++) {
    words.set(hash.keyOf(feature), format.headerWords + (feature + 1) * keyWords);
    words.set(wordsOf(exactDifference([feature])), exactKeysAt + 2 * feature);
  }
  for (const program of placed) {
    words[program.field] = end;
    words.set(program.words, end);
    end += program.words.length;
  }
  return words;
}
