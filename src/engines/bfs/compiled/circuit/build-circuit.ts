// The compiler's passes in order: encode the checks and Next, arrange the statements, and write the kernel's data.
import { proofMachine } from "../../../../../encodings/finite-domains/proof-machine.ts";
import { type Exchange, type Machine, Unsupported } from "../../../../../encodings/tla/index.ts";
import { emptyPath } from "../../../../../encodings/tla/path.ts";
import { mostComposites } from "../../../../../encodings/unrolling/create-machine.ts";
import { noSpan, type Span } from "../../../../base/span.ts";
import { checksOf } from "../../../../core/ir/checks-of.ts";
import { unsupportedConstruct } from "../../../../semantics/evaluator/index.ts";
import type { Check, Expr, Problem, VariableId } from "../../../../core/ir/ir.ts";
import { reaches } from "../../../../core/ir/reaches.ts";
import { abandonAfter, tuning } from "../../../../runtime/index.ts";
import type { Term } from "../../../../solver/term/term-table.ts";
import { SymbolicState } from "../../../shared/states/symbolic-state.ts";
import { exactDifference, type FeatureHash, wordsOf } from "../feature-hash.ts";
import type { Features, Row } from "../features.ts";
import * as format from "../format.ts";
import { type EncodedChecks, encodeChecks } from "./encode-checks.ts";
import { StepEncoder, variablesOf } from "./encode-steps.ts";
import { type Gates, gatesOf } from "./gates.ts";
import { unlessRefused } from "./is-refusal.ts";
import type { ActionName } from "./list-steps.ts";
import { type Statement, statementsOf } from "./statements.ts";
import { Witnesses } from "./witnesses.ts";
import { type Program, writeProgram } from "./write-program.ts";

export interface CircuitRequest {
  /** With the checks that are still evaluated. */
  readonly problem: Problem & { readonly next: Expr };
  readonly features: Features;
  readonly hash: FeatureHash;
  /** The values that the search's symmetry reduction permutes. */
  readonly exchanges: readonly Exchange[];
  /** Whether an EXCEPT has yet to warn of a key outside the domain. */
  readonly mayWarn: (except: Span) => boolean;
  /** Only the values that these states need are encoded; and only the branches that they take, unless `hasAllBranches`. */
  readonly sample: readonly Row[];
  readonly hasAllBranches: boolean;
  readonly maxTerms: number;
  /** The invariants that the circuit leaves to the explicit evaluator. Encoding adds to them. */
  readonly interpreted: Set<Check>;
}

export interface Circuit {
  /** See `format.ts`. */
  readonly words: Int32Array;
  /** By their numbers in the circuit. */
  readonly actions: readonly ActionName[];
  /** The part of the sample that takes all its branches. */
  readonly witnesses: readonly Row[];
  /** The invariants that it does not check. */
  readonly interpreted: readonly Check[];
}

/** The progress of an encoding, in instances of actions. */
export interface Instances {
  readonly done: number;
  readonly left: number;
}

const noInstances: Instances = { done: 0, left: 0 };

export const keyOfAction = ({ name, span }: ActionName): string => `${name} ${span.file} ${span.start}`;

/**
 * Compiles a problem for the states of the current domains. It yields where the caller may pause. Precondition: the
 * domains do not grow meanwhile. Throws `Unsupported` or `OrderMatters` if a constraint or an action property has no encoding.
 */
export function* buildCircuit(request: CircuitRequest): Generator<Instances, Circuit> {
  const { problem, features, sample } = request;
  const construct = unsupportedConstruct(problem);
  if (construct !== null) throw new Unsupported(`the explicit evaluator cannot cross-check ${construct}`, noSpan);
  const numbers = new Map<string, number>();
  const actions: ActionName[] = [];
  const numberOf = (action: ActionName): number => {
    const number = numbers.get(keyOfAction(action)) ?? actions.push(action) - 1;
    numbers.set(keyOfAction(action), number);
    return number;
  };
  const programOf = ({ machine, state }: Encoder, statements: readonly Statement[]): Program => {
    requireUsable(machine, request.maxTerms);
    const lower = (roots: readonly Term[]): Gates => gatesOf(machine.m.terms, state, features, roots);
    return writeProgram(statements, lower, numberOf);
  };

  // The checks run on other states than Next does, so they share no memoized value, whose doubts only one would get.
  const ofChecks = yield* encodeStateChecks(request);
  const checks = programOf(ofChecks.encoder, [
    { kind: "trap", term: ofChecks.isWrong },
    { kind: "exclude", term: ofChecks.isExcluded },
  ]);
  yield noInstances;

  const ofNext = newEncoder(request);
  const { terms } = ofNext.machine.m;
  const witnesses = new Witnesses(terms, ofNext.state, features, sample);
  ofNext.machine.feasible = witnesses.feasibility(ofNext.machine.feasible);
  const isWanted = ({ term }: { readonly term: Term }): boolean => request.hasAllBranches || witnesses.isPossible(term);
  const encoder = new StepEncoder(problem, ofNext.machine, ofNext.state, features, isWanted);
  for (const [done, instance] of encoder.instances.entries()) {
    yield { done, left: encoder.instances.length - done };
    encoder.add(instance);
    requireUsable(ofNext.machine, request.maxTerms);
  }
  const unseen = [...witnesses.assumedFalse].map((term) => ({ path: emptyPath, term }));
  const steps = programOf(ofNext, statementsOf(terms, encoder.steps, [...encoder.traps, ...unseen]));
  const words = assemble(request, actions.length, steps, checks);
  return { words, actions, witnesses: witnesses.needed, interpreted: [...request.interpreted] };
}

/** A symbolic evaluator with an arbitrary state. */
interface Encoder {
  readonly machine: Machine;
  readonly state: SymbolicState;
}

function newEncoder({ problem, features, exchanges, mayWarn }: CircuitRequest): Encoder {
  const machine = proofMachine(problem.program, { composites: mostComposites, outcomes: Infinity });
  machine.exchanges = exchanges;
  machine.mayWarn = mayWarn;
  return { machine, state: new SymbolicState(machine, features.domains) };
}

function requireUsable({ m, omitsErrors, omissions }: Machine, maxTerms: number): void {
  if (omitsErrors || omissions.length > 0) throw new Unsupported("its encoding may omit a value or an error", noSpan);
  if (m.terms.size > maxTerms) throw new Unsupported("its circuit is too large", noSpan);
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
 *  and then starts again, since the attempt may have left doubts. */
function* encodeStateChecks(
  request: CircuitRequest,
): Generator<Instances, EncodedChecks & { readonly encoder: Encoder }> {
  const { problem, interpreted, maxTerms } = request;
  const { maxInvariant } = tuning.compiled.encoding;
  const encoder = newEncoder(request);
  const { machine, state } = encoder;
  const encode = (invariants: readonly Check[], constraints: readonly Check[]): EncodedChecks => {
    const encoded = encodeChecks(machine, invariants, constraints, variablesOf(machine, state), null);
    requireUsable(machine, maxTerms);
    return encoded;
  };
  const { isExcluded, isWrong } = encode([], checksOf(problem, "restriction", "state"));
  const wrong = [isWrong];
  for (const invariant of checksOf(problem, "required", "state").filter((check) => !interpreted.has(check))) {
    yield noInstances;
    const encoded =
      maxInvariant > 0 ? unlessRefused(() => abandonAfter(maxInvariant, () => encode([invariant], []))) : undefined;
    if (encoded === undefined) {
      interpreted.add(invariant);
      return yield* encodeStateChecks(request);
    }
    wrong.push(encoded.isWrong);
  }
  return { encoder, isExcluded, isWrong: machine.m.terms.any(wrong) };
}

function assemble(
  { problem, features, hash, interpreted }: CircuitRequest,
  actions: number,
  steps: Program,
  checks: Program,
): Int32Array {
  const count = features.all.length;
  const keyWords = hash.origin.length;
  const exactKeysAt = format.headerWords + (count + 1) * keyWords;
  const stepsAt = exactKeysAt + 2 * count;
  const checksAt = stepsAt + steps.words.length;
  const words = new Int32Array(checksAt + checks.words.length);
  words[format.featuresField] = count;
  words[format.registersField] = Math.max(steps.registers, checks.registers);
  words[format.actionsField] = actions;
  words[format.checksDeadlockField] = Number(problem.checkDeadlock);
  words[format.checksKnownField] = Number(constrainsHidden(problem, features.view.hidden));
  words[format.keepsExcludedField] = Number(interpreted.size > 0);
  words[format.keyBytesField] = 4 * keyWords;
  words[format.keysAtField] = format.headerWords;
  words[format.exactKeysAtField] = exactKeysAt;
  words[format.stepsAtField] = stepsAt;
  words[format.checksAtField] = checksAt;
  words.set(hash.origin, format.headerWords);
  for (let feature = 0; feature < count; feature++) {
    words.set(hash.keyOf(feature), format.headerWords + (feature + 1) * keyWords);
    words.set(wordsOf(exactDifference([feature])), exactKeysAt + 2 * feature);
  }
  words.set(steps.words, stepsAt);
  words.set(checks.words, checksAt);
  return words;
}
