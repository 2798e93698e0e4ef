// Coverage is an engine's positive result: the obligations that it has checked, and how far. It is plain data, which
// crosses threads and job files. The coverage of several engines on one problem is joined by concatenation.
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { evaluation, isAboutBehaviours, isSame, type ObligationId, distinctIds } from "./obligation.ts";
import { constraintsOf } from "./restriction.ts";
import type { AnySize, Restriction, Verdict } from "./verdict.ts";

/** No behaviour within this reach violates these obligations. */
export interface Coverage extends Reach {
  readonly obligations: readonly ObligationId[];
  readonly basis: Basis;
  /** The hidden input, such as "random values", that makes the search only a sample. */
  readonly sampled?: string;
  /** That sample has expanded every state that it found, so none of them is a deadlock. */
  readonly isExhausted?: true;
  /** The engine has omitted behaviours, so this decides only assumptions. */
  readonly hasGaps?: true;
  /** It comes from the depth-first turn of `check`. */
  readonly isDepthFirst?: true;
  /** Its basis is a search of the symbolic evaluator's formulas. */
  readonly isSymbolic?: true;
}

export interface Reach {
  /**
   * - "all": every reachable state.
   * - "bound": the behaviours up to the requested bound.
   * - "exit": the behaviours until the spec ended the search.
   * - "stopped": the behaviours until a limit ended the search. It can deepen a success, but not support one.
   */
  readonly extent: "all" | "bound" | "exit" | "stopped";
  /** In steps; -1 if no state was checked. For "all", the diameter if the basis is a search, and otherwise 0. */
  readonly depth: number;
  /** The restrictions that may have hidden states. */
  readonly within: readonly Restriction[];
}

/** The ground for trusting a coverage. A "fixpoint" is a set of states that is closed under Next, such as a
 *  decision diagram. A "diagram" is a search for fair cycles on one. */
export type Basis = { readonly kind: "search" | "fixpoint" | "diagram" } | Certified;

/** A validated inductive invariant. The fields are those of the verdict `proved`. */
export interface Certified {
  readonly kind: "certificate";
  readonly invariant: string;
  readonly properties: readonly string[];
  readonly anySize?: AnySize;
  readonly restsOn?: "first-order-encoding";
}

export function cover(
  obligations: readonly ObligationId[],
  { extent, depth, within }: Reach,
  basis: Basis = { kind: "search" },
): Coverage {
  return { obligations, extent, depth, within, basis };
}

/** Returns the reach of a proof: all reachable states within the constraints. */
export const allStates = (problem: Problem): Reach => ({ extent: "all", depth: 0, within: constraintsOf(problem) });

export const idsOf = (kind: ObligationId["kind"], named: readonly { name: string }[]): readonly ObligationId[] =>
  distinctIds(named.map(({ name }) => ({ kind, name })));

export const assumptionsOf = ({ program }: Problem): readonly ObligationId[] =>
  idsOf("assumption", program.assumptions);

/** Returns the obligations that every search of this problem checks: the assumptions, and the safety properties. */
export function safetyOf(problem: Problem): readonly ObligationId[] {
  const checks = checksOf(problem, "required");
  return [
    evaluation,
    ...checks.map(({ name, about }): ObligationId => ({ kind: about === "state" ? "invariant" : "property", name })),
    ...(problem.checkDeadlock && problem.next !== null ? [{ kind: "deadlock", name: "no deadlock" } as const] : []),
    ...assumptionsOf(problem),
  ];
}

/** Returns the coverage of a model without Init and Next. Precondition: its assumptions hold. */
export const noBehaviours = (problem: Problem): Coverage =>
  cover(safetyOf(problem), { extent: "all", depth: 0, within: [] });

/** Returns the coverage of a run that has only evaluated the assumptions, and found them true. */
export const onlyAssumptions = (ids: readonly ObligationId[]): Coverage =>
  cover(ids, { extent: "all", depth: 0, within: [] });

/** Returns the coverage of goals. Precondition: each has a replayed trace. */
export const reachedGoals = (goals: readonly { name: string }[]): readonly Coverage[] =>
  goals.length === 0 ? [] : [cover(idsOf("possible", goals), { extent: "all", depth: 0, within: [] })];

/** Returns the coverage of a search, depth by depth, that these verdicts have ended: none after an error, and otherwise
 *  up to the depth of the first. */
export function untilStopped(
  problem: Problem,
  verdicts: readonly Verdict[],
  within = constraintsOf(problem),
): readonly Coverage[] {
  const [first] = verdicts;
  if (first?.kind !== "unknown" || verdicts.some(({ kind }) => kind !== "unknown")) return [];
  return [cover(safetyOf(problem), { extent: "stopped", depth: first.depth, within })];
}

/** Returns the coverage of only the obligations that pass the test. */
export function narrowed(covered: readonly Coverage[], test: (id: ObligationId) => boolean): readonly Coverage[] {
  return covered
    .map((coverage) => ({ ...coverage, obligations: coverage.obligations.filter(test) }))
    .filter(({ obligations }) => obligations.length > 0);
}

/** Returns the complete coverage without `evaluation`, so that it cannot make another result a success by itself. */
export const finishedChecks = (covered: readonly Coverage[]): readonly Coverage[] =>
  narrowed(covered, ({ kind }) => kind !== "evaluation").filter(({ extent }) => extent === "all");

export const obligationsIn = (covered: readonly Coverage[]): readonly ObligationId[] =>
  distinctIds(covered.flatMap(({ obligations }) => obligations));

/** Returns the depth up to which there is no violation: `Infinity` for all reachable states. */
export const reachOf = ({ extent, depth }: Reach): number => (extent === "all" ? Infinity : depth);

/** Whether the coverage may lack reachable states, because of a VIEW or a hidden input. */
export const maySkipStates = ({ sampled, within }: Coverage): boolean =>
  sampled !== undefined || within.some(({ kind }) => kind === "VIEW");

/** Whether the coverage says anything about this obligation. A search without initial states is complete at depth -1. */
export const decides = (coverage: Coverage, id: ObligationId): boolean =>
  (coverage.hasGaps !== true || id.kind === "assumption") &&
  (coverage.extent !== "stopped" || coverage.depth >= 0) &&
  (coverage.extent === "all" || coverage.extent === "bound" || !["temporal", "inductive"].includes(id.kind));

/**
 * Returns the strongest coverage of one obligation; the first wins a tie. A finished search gets the depth of a deeper
 * one that was stopped, and the restrictions of both. Undefined if nothing covers the obligation.
 */
export function strongest(covered: readonly Coverage[], id: ObligationId): Coverage | undefined {
  const all = covered.filter(({ obligations }) => obligations.some((other) => isSame(id, other)));
  const deciding = all.filter((coverage) => decides(coverage, id));
  const ranked = (deciding.length > 0 ? deciding : all).sort((a, b) => Math.sign(reachOf(b) - reachOf(a)) || 0);
  const [deepest] = ranked;
  const finished = ranked.find(({ extent }) => extent !== "stopped");
  if (finished === undefined || !isAboutBehaviours(id)) return deepest;
  return { ...finished, depth: deepest.depth, ...scopeOf([finished, deepest]) };
}

/** Returns the restrictions and the hidden input of a claim that rests on all of these. */
export function scopeOf(covered: readonly Coverage[]): Pick<Coverage, "within" | "sampled"> {
  const all = covered.flatMap(({ within }) => within);
  const sampled = covered.find((coverage) => coverage.sampled !== undefined)?.sampled;
  return {
    within: [...new Map(all.map((restriction) => [`${restriction.kind} ${restriction.name}`, restriction])).values()],
    ...(sampled === undefined ? {} : { sampled }),
  };
}
