// One loaded spec of Apalache's explorer. A snapshot is a symbolic path, so a rollback only drops references.
import {
  type Condition,
  differsFrom,
  extend,
  hasTruth,
  hasValues,
  type Move,
  PathSolver,
  type Scope,
  startPath,
  statesOf,
  type SymbolicPath,
  valueIn,
  type Witness,
  withDoubt,
} from "../../../analysis/symbolic-path/index.ts";
import { describePlace } from "../../../core/diagnostic/index.ts";
import type { Value } from "../../../core/value/index.ts";
import type { Budget } from "../../../runtime/index.ts";
import { EvaluationError, isUndefinedValue } from "../../../semantics/evaluator/index.ts";
import { ItfStates, itfOf } from "./itf-states.ts";
import type { LoadedSpec, Operator, Part } from "./load-spec.ts";
import type { RpcParameters, SessionMethod } from "./parameters.ts";
import { RpcError } from "./rpc-error.ts";

/** The fields of a result, each as JSON text. */
export type Fields = Readonly<Record<string, string>>;

export const asFields = (result: Readonly<Record<string, unknown>>): Fields =>
  Object.fromEntries(Object.entries(result).map(([name, value]) => [name, JSON.stringify(value)]));

interface Snapshot {
  readonly path: SymbolicPath;
  /** The number of states. */
  readonly length: number;
  /** The origin of the last state. */
  readonly origin: "Init" | "Next" | "compact";
  /** Whether `nextStep` has yet to follow the last transition. */
  readonly isPicked: boolean;
}

type Methods = Record<SessionMethod, (parameters: RpcParameters, budget: Budget) => Fields | Promise<Fields>>;

/** Talus adds the reason to each UNKNOWN. */
const reasonOf = (path: SymbolicPath): { readonly reason?: string } =>
  path.kind === "unknown" ? { reason: path.reason } : {};

/** Each method throws `RpcError`, and then changes nothing. */
export class Session implements Methods {
  readonly #spec: LoadedSpec;
  readonly #itf: ItfStates;
  readonly #solver = new PathSolver();
  /** By their ids. */
  readonly #snapshots: Snapshot[];
  /** The last snapshot, without the values that `nextModel` has excluded since. */
  #current: Snapshot;

  constructor(spec: LoadedSpec) {
    this.#spec = spec;
    this.#itf = new ItfStates(spec.model, spec.problem.program);
    const path = this.#withoutError(withDoubt(startPath(spec.problem), spec.omission));
    this.#current = { path, length: 0, origin: "Init", isPicked: false };
    this.#snapshots = [this.#current];
  }

  /** The result of `loadSpec`. */
  get loaded(): Fields {
    const numbered = (parts: readonly Part[]): unknown => parts.map(({ labels }, index) => ({ index, labels }));
    const lists = Object.entries(this.#spec.parts).map(([name, parts]) => [name, numbered(parts)]);
    return asFields({ snapshotId: 0, specParameters: Object.fromEntries(lists) });
  }

  /** The last state of the current example, as text. */
  get lastState(): string {
    const { path } = this.#current;
    return path.kind === "possible" && path.witness !== null ? this.#itf.state(path.witness.last.values, 0) : "";
  }

  async assumeTransition({ transitionId, checkEnabled }: RpcParameters, budget: Budget): Promise<Fields> {
    const { length, isPicked } = this.#current;
    if (isPicked) throw new RpcError("parameters", "a transition is already assumed; call nextStep or rollback first");
    const { expr } = partOf(
      this.#spec.parts[length === 0 ? "initTransitions" : "nextTransitions"],
      transitionId,
      "transition",
    );
    const path = await this.#extend(this.#current.path, { kind: "step", action: expr }, budget);
    const after: Snapshot = { path, length: length + 1, origin: length === 0 ? "Init" : "Next", isPicked: true };
    return asFields({ transitionId, ...this.#assumed(after, checkEnabled) });
  }

  async assumeState({ equalities, checkEnabled }: RpcParameters, budget: Budget): Promise<Fields> {
    if (this.#current.length === 0)
      throw new RpcError("parameters", "there is no state yet; call assumeTransition first");
    const path = await this.#assuming(hasValues(this.#itf.read(equalities), this.#scope), budget);
    return asFields(this.#assumed({ ...this.#current, path }, checkEnabled));
  }

  nextStep(): Fields {
    if (!this.#current.isPicked)
      throw new RpcError("parameters", "no transition is assumed; call assumeTransition first");
    return asFields({ snapshotId: this.#save({ ...this.#current, isPicked: false }), newStepNo: this.#current.length });
  }

  async checkInvariant({ invariantId, kind }: RpcParameters, budget: Budget): Promise<Fields> {
    const isAction = kind === "ACTION";
    const { expr } = partOf(
      this.#spec.parts[isAction ? "actionInvariants" : "stateInvariants"],
      invariantId,
      "invariant",
    );
    const { length, origin } = this.#current;
    if (isAction && origin === "compact")
      return asFields({ invariantStatus: "UNKNOWN", trace: null, reason: "compact has replaced the last step" });
    if (length < (isAction ? 2 : 1)) return asFields({ invariantStatus: "SATISFIED", trace: null });
    const path = await this.#assuming(hasTruth(expr, false, isAction ? "step" : this.#scope), budget);
    const invariantStatus = { possible: "VIOLATED", impossible: "SATISFIED", unknown: "UNKNOWN" }[path.kind];
    const trace = path.kind === "possible" ? this.#trace(path.witness) : "null";
    return { ...asFields({ invariantStatus, ...reasonOf(path) }), trace };
  }

  query({ kinds, operator: name }: RpcParameters): Fields {
    const operator = kinds.includes("OPERATOR") ? this.#operator(name) : null;
    const witness = this.#example();
    if (witness === null) return asFields({ trace: null, state: null, operatorValue: null });
    return {
      trace: kinds.includes("TRACE") ? this.#trace(witness) : "null",
      state: kinds.includes("STATE") ? this.#itf.state(witness.last.values, witness.length - 1) : "null",
      ...asFields({ operatorValue: operator && itfOf(this.#valueOf(operator, witness), operator.type) }),
    };
  }

  async nextModel({ operator: name }: RpcParameters, budget: Budget): Promise<Fields> {
    const operator = this.#operator(name);
    const { path: before, length } = this.#current;
    if (length === 0) throw new RpcError("parameters", "there is no state yet; call assumeTransition first");
    const truthOf = ({ kind }: SymbolicPath): string =>
      ({ possible: "TRUE", impossible: "FALSE", unknown: "UNKNOWN" })[kind];
    if (before.kind !== "possible" || before.witness === null)
      return asFields({ oldValue: null, hasOld: truthOf(before), hasNext: truthOf(before), ...reasonOf(before) });
    const value = this.#valueOf(operator, before.witness);
    const path = await this.#assuming(differsFrom(operator.expr, value, this.#scopeOf(operator)), budget);
    this.#current = { ...this.#current, path };
    return asFields({
      oldValue: itfOf(value, operator.type),
      hasOld: "TRUE",
      hasNext: truthOf(path),
      ...reasonOf(path),
    });
  }

  rollback({ snapshotId }: Pick<RpcParameters, "snapshotId">): Fields {
    this.#current = this.#snapshot(snapshotId);
    this.#snapshots.length = snapshotId + 1;
    return asFields({ snapshotId });
  }

  async compact({ snapshotId }: RpcParameters, budget: Budget): Promise<Fields> {
    const base = this.#snapshot(snapshotId);
    const witness = this.#example();
    if (witness === null) throw new RpcError("internal", "Cannot compact: the current context has no state");
    const path = await this.#extend(base.path, { kind: "jump", states: [witness.last.values] }, budget);
    this.rollback({ snapshotId });
    const after: Snapshot = {
      path: withDoubt(path, this.#spec.omission),
      length: base.length + 1,
      origin: "compact",
      isPicked: false,
    };
    return asFields({ snapshotId: this.#save(after) });
  }

  /** Between `assumeTransition` and `nextStep`, unprimed variables are those of the old state. */
  get #scope(): Scope {
    return this.#current.isPicked && this.#current.origin === "Next" ? "step" : "state";
  }

  #scopeOf({ isAction }: Operator): Scope {
    if (isAction && this.#current.origin !== "Next")
      throw new RpcError("internal", "the operator has primes, but there is no step");
    return isAction ? "step" : this.#scope;
  }

  #snapshot(id: number): Snapshot {
    const found = this.#snapshots.at(id);
    if (found === undefined) throw new RpcError("parameters", `Snapshot not found: ${id}`);
    return found;
  }

  #save(snapshot: Snapshot): number {
    this.#current = snapshot;
    return this.#snapshots.push(snapshot) - 1;
  }

  /** Keeps an assumption, unless it is checked and impossible. */
  #assumed(after: Snapshot, isChecked: boolean): Readonly<Record<string, unknown>> {
    const { path } = after;
    if (isChecked && path.kind === "impossible") return { snapshotId: this.#snapshots.length - 1, status: "DISABLED" };
    const status = isChecked && path.kind === "possible" ? "ENABLED" : "UNKNOWN";
    return { snapshotId: this.#save(after), status, ...reasonOf(path) };
  }

  async #extend(path: SymbolicPath, move: Move, budget: Budget): Promise<SymbolicPath> {
    return this.#withoutError(await this.#solver.run(extend(path, [move], { budget }), budget));
  }

  #assuming(condition: Condition, budget: Budget): Promise<SymbolicPath> {
    return this.#extend(this.#current.path, { kind: "assume", condition }, budget);
  }

  /** An undefined value only leaves a path unknown. Any other evaluation error fails the call. */
  #withoutError(path: SymbolicPath): SymbolicPath {
    if (path.kind !== "unknown" || path.error === undefined || isUndefinedValue(path.error)) return path;
    throw this.#evaluationError(path.error);
  }

  #evaluationError({ message, span }: EvaluationError["diagnostic"]): RpcError {
    const { sources } = this.#spec.model;
    return new RpcError(
      "internal",
      `Evaluation error${sources.has(span.file) ? ` at ${describePlace(span, sources)}` : ""}: ${message}`,
    );
  }

  /** Null if the path has no behaviour, or no state. Without an answer, null would claim too much. */
  #example(): Witness | null {
    const { path } = this.#current;
    if (path.kind === "unknown") throw new RpcError("internal", `No behaviour is known: ${path.reason}`);
    return path.kind === "possible" ? path.witness : null;
  }

  #trace(witness: Witness | null): string {
    return this.#itf.trace(statesOf(witness).map(({ values }) => values));
  }

  #operator(name: string): Operator {
    const found = this.#spec.operators.get(name);
    if (found === undefined)
      throw new RpcError("internal", `The operator '${name}' is not among the exports of loadSpec`);
    return found;
  }

  #valueOf(operator: Operator, witness: Witness): Value {
    try {
      return valueIn(this.#spec.problem.program, witness, operator.expr, this.#scopeOf(operator));
    } catch (error) {
      throw error instanceof EvaluationError ? this.#evaluationError(error.diagnostic) : error;
    }
  }
}

function partOf(parts: readonly Part[], id: number, what: string): Part {
  const found = parts.at(id);
  if (found === undefined) throw new RpcError("parameters", `Invalid ${what} ID: ${id}; there are ${parts.length}`);
  return found;
}
