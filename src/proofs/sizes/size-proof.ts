import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { NotLifted } from "../../../encodings/first-order/lifted.ts";
import type { OpenConstant } from "../../../encodings/first-order/open-constants.ts";
import type { Refuted } from "../../../encodings/first-order/quorum-axioms.ts";
import type { SizeObstacle } from "../../semantics/verdict/verdict.ts";
import { type Goal, goalsOf } from "../induction/first-order-obligations.ts";
import { greedySubset, type Holds, strongest, weakened } from "./conditions.ts";
import { type Effort, type SizeObligations, statementOf } from "./hold-for-all.ts";
import { assumptionsAbout, proveAssumption } from "./size-assumptions.ts";

/** Why a goal was not proved. */
export type Failure = Omit<SizeObstacle, "constants">;

type Findings = ReadonlyMap<OpenConstant["definition"], Failure>;

/** Finds out more about a goal that is not proved for these constants. */
export type Examine = (goal: Goal, failure: Failure, closed: readonly OpenConstant[]) => Promise<Findings>;

/** A goal of a `SizeProof`. */
interface SizeGoal {
  /** Throws NotLifted. */
  holds(open: readonly OpenConstant[], effort: Effort): Promise<boolean>;
  readonly failure: Failure;
  /** Returns more precise failures for the constants that are about to be closed. */
  readonly examine?: ((closed: readonly OpenConstant[]) => Promise<Findings>) | undefined;
  /** The goal may raise the least size of a parameter set, and gets no long query. */
  readonly isAssumption?: true;
}

/** A proof for other sizes. Invariant: each goal so far holds for all values of the `open` constants, and each other
 *  constant of the start has a failure. */
export class SizeProof {
  open: readonly OpenConstant[];
  readonly failures = new Map<OpenConstant, Failure>();
  readonly #all: readonly OpenConstant[];
  #unused: readonly OpenConstant[] = [];
  readonly #isOver: () => boolean;

  constructor(open: readonly OpenConstant[], isOver: () => boolean) {
    this.open = open;
    this.#all = open;
    this.#isOver = isOver;
  }

  /** The open constants, and the unused ones. */
  get claimed(): readonly OpenConstant[] {
    return this.#all.flatMap((c) =>
      this.#unused.includes(c) ? c : (this.open.find((o) => o.definition === c.definition) ?? []),
    );
  }

  /** Leaves out constants that no goal depends on, so that no work is spent on them. */
  setAside(unused: readonly OpenConstant[]): void {
    this.#unused = unused;
    this.open = this.open.filter((c) => !unused.includes(c));
  }

  close(isClosed: (c: OpenConstant) => boolean, failure: Failure): void {
    this.#keep(
      this.open.filter((c) => !isClosed(c)),
      () => failure,
    );
  }

  /** Closes the constants for which some obligation has no encoding. It calls no solver. */
  async encode(obligations: SizeObligations): Promise<void> {
    const refusals = new Map<OpenConstant | undefined, Failure>();
    const isEncodable: Holds = async (open) => {
      const refusal = await obligations.encode(open).catch(asFailure);
      if (refusal !== undefined) refusals.set(open.at(-1), refusal);
      return refusal === undefined;
    };
    if (this.open.length === 0 || (await isEncodable(this.open))) return;
    this.#keep(await greedySubset(this.open, isEncodable), (c) => refusals.get(c) ?? spent);
  }

  /** Proves the assumptions of `assumptionProblem`, whose premises join those of the obligations. */
  async proveAssumptions(assumed: Problem, { premises }: SizeObligations, refutes: Refuted): Promise<void> {
    for (const assumption of assumptionsAbout(assumed, this.open)) {
      const holds: Holds = async (open) => {
        const found = await proveAssumption(assumed, assumption, open, refutes, this.#isOver);
        if (found !== null) premises.push(found);
        return found !== null;
      };
      const reason = "an assumption was not proved for all larger sizes";
      await this.#prove({
        holds,
        failure: { kind: "assumption", reason, span: assumption.expr.span },
        isAssumption: true,
      });
    }
  }

  /** Proves the obligations, and calls `onProgress` before each group of them, and each goal that is tried alone. */
  async proveObligations(
    problem: Problem,
    obligations: SizeObligations,
    onProgress: (done: number, total: number, goal?: string) => void,
    examine?: Examine,
  ): Promise<void> {
    const { groups } = obligations;
    const isRestricted = checksOf(problem, "restriction").length > 0;
    for (const [i, group] of groups.entries()) {
      if (this.open.length === 0) return;
      onProgress(i, groups.length);
      const goals = goalsOf(group);
      if (goals.length > 1 && (await obligations.provesAll(group, this.open).catch(asFailure)) === true) continue;
      for (const goal of goals) {
        onProgress(i, groups.length, statementOf(goal));
        const reason = `Talus did not prove that ${statementOf(goal)}${isRestricted ? " (no constraint is assumed)" : ""}`;
        const failure = { kind: "open", reason } as const;
        const holds: SizeGoal["holds"] = (open, effort) => obligations.proves(goal, open, effort);
        await this.#prove({ holds, failure, examine: examine && ((closed) => examine(goal, failure, closed)) });
      }
    }
  }

  /** Proves the goal: as it is, under stronger conditions, with more work, or for fewer constants. */
  async #prove(goal: SizeGoal): Promise<void> {
    const { open } = this;
    const refusals = new Map<OpenConstant["definition"] | undefined, Failure>();
    const holds = async (constants: readonly OpenConstant[], effort: Effort = "usual"): Promise<boolean> => {
      const result = await goal.holds(constants, effort).catch(asFailure);
      if (typeof result === "object") refusals.set(constants.at(-1)?.definition, result);
      return result === true;
    };
    if (open.length === 0 || (await holds(open))) return;
    const strong = open.map((c) => strongest(c, goal.isAssumption === true));
    const isStronger = strong.some((c, i) => c !== open[i]);
    // closing a constant loses less than a long query that uses up the budget
    const kept = isStronger && (await holds(strong, "short")) ? strong : await greedySubset(strong, holds);
    const closed = open.filter((c) => !kept.some(({ definition }) => definition === c.definition));
    const unrefused = closed.filter((c) => !refusals.has(c.definition));
    const findings = unrefused.length === 0 || this.#isOver() ? undefined : await goal.examine?.(unrefused);
    const isFalse = findings?.values().some(({ kind }) => kind === "not-inductive") ?? false;
    const mayBeHard = closed.length > 0 && goal.isAssumption !== true && refusals.size === 0;
    if (mayBeHard && !isFalse && closed.includes(open[0]) && (await holds(open, "long"))) return;
    // stronger conditions seldom make a hard goal easier, so their usual attempt comes last
    const best = mayBeHard && isStronger && (await holds(strong)) ? strong : kept;
    const failureOf = ({ definition }: OpenConstant): Failure =>
      findings?.get(definition) ?? refusals.get(definition) ?? goal.failure;
    this.#keep(await weakened(best, open, holds), failureOf);
  }

  #keep(kept: readonly OpenConstant[], failureOf: (closed: OpenConstant) => Failure): void {
    for (const c of this.open.filter((one) => !kept.some(({ definition }) => definition === one.definition))) {
      const failure = failureOf(c);
      const isExplained = failure.kind === "not-inductive" || failure.sketch !== undefined;
      this.failures.set(c, this.#isOver() && !isExplained ? spent : failure);
    }
    this.open = kept;
  }
}

export const spent: Failure = { kind: "limit", reason: "the attempt was cut short" };

/** A rejection handler that returns the failure for NotLifted. */
export function asFailure(error: unknown): Failure {
  if (!(error instanceof NotLifted)) throw error;
  const { span } = error;
  return { kind: "unsupported", reason: error.message, ...(span && { span }) };
}
