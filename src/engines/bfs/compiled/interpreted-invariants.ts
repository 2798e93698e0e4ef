// One invariant without an encoding must not cost the whole circuit. The explicit evaluator checks such invariants in the
// candidates of the kernel, before any of them is queued.
import type { Diagnostic } from "../../../core/diagnostic/diagnostic.ts";
import type { Check } from "../../../core/ir/ir.ts";
import { mentionedVariables } from "../../../core/ir/mentioned-variables.ts";
import { abandonAfter, ticksSpent, type WorkLimit } from "../../../runtime/index.ts";
import { Asymmetry, type Evaluator } from "../../../semantics/evaluator/index.ts";
import { truthOf } from "../../../semantics/evaluator/judge.ts";
import type { State } from "../../shared/states/expander.ts";
import type { SearchTools } from "../../shared/states/search-tools.ts";
import type { FingerprintSet } from "../store/fingerprint-set.ts";
import type { Features, Row } from "./features.ts";
import * as format from "./format.ts";
import { InvariantMemo } from "./invariant-memo.ts";
import type { Expanded } from "./kernel.ts";
import { RowReader } from "./row-batches.ts";

export type WarningPlace = Pick<Diagnostic, "code" | "span">;

/** Whether a warning repeats one of these. */
export const isAmong = (warnings: readonly WarningPlace[], { code, span: { file, start } }: WarningPlace): boolean =>
  warnings.some((known) => known.code === code && known.span.file === file && known.span.start === start);

export interface InvariantParts {
  readonly tools: SearchTools;
  readonly features: Features;
  readonly set: FingerprintSet;
  readonly limit: WorkLimit;
  /** Whether the search has yet to report a warning. */
  readonly isNew: (warning: Diagnostic) => boolean;
  /** Returns the table of an invariant's `InvariantMemo`. */
  readonly tableOf: (invariant: Check) => Int32Array;
}

export class InterpretedInvariants {
  /** The ticks of each invariant's first evaluation, and the number and the ticks of the later ones. */
  readonly #costs = new Map<Check, { readonly first: number; evaluations: number; ticks: number }>();
  readonly #parts: InvariantParts;
  readonly #memos = new Map<Check, InvariantMemo>();
  /** An evaluator of its own reports nothing: the search may end before a candidate, or take another with its view. */
  #evaluator: Evaluator | null = null;

  constructor(parts: InvariantParts) {
    this.#parts = parts;
  }

  get bytes(): number {
    return [...this.#memos.values()].reduce((sum, { bytes }) => sum + bytes, 0);
  }

  /** Whether these invariants hold without output or a new warning in all candidates that are new or excluded. It yields after
   *  each evaluation, where the caller may pause. */
  *holdIn(invariants: readonly Check[], { candidates, differences }: Expanded): Generator<void, boolean> {
    const { features, set } = this.#parts;
    const memos = invariants.map((invariant) => this.memoOf(invariant));
    const reader = new RowReader(differences, features.all.length);
    for (const memo of memos) memo.reset();
    for (let at = 0, index = 0, start = 0; at < candidates.length; at += format.candidateWords, index++) {
      let [end, haveHeld] = [start, true];
      for (const memo of memos) {
        end = memo.advance(differences, start);
        haveHeld &&= memo.hasHeld;
      }
      start = end;
      if (haveHeld) continue;
      // the kernel may have missed a fingerprint, and the counted work must not depend on that
      const isExcluded = candidates[at + format.candidateAction] === format.excludedAction;
      if (!isExcluded && set.has(candidates[at + format.candidateLow], candidates[at + format.candidateHigh])) continue;
      if (!this.#holdInRow(invariants, reader.rowAt(index))) return false;
      yield;
    }
    return true;
  }

  /** Returns the usual ticks of an evaluation. The first one computes the constants, so it counts only if it is alone. */
  costOf(invariant: Check): number {
    const { first = 0, evaluations = 0, ticks = 0 } = this.#costs.get(invariant) ?? {};
    return evaluations === 0 ? first : ticks / evaluations;
  }

  /** Drops the memos and the costs. */
  forget(): void {
    this.#costs.clear();
    this.#memos.clear();
  }

  memoOf(invariant: Check): InvariantMemo {
    const { tools, features, tableOf } = this.#parts;
    const memo =
      this.#memos.get(invariant) ??
      new InvariantMemo(features, mentionedVariables(tools.problem.program, invariant.expr), tableOf(invariant));
    this.#memos.set(invariant, memo);
    return memo;
  }

  /** Precondition: the memos are at this row. */
  #holdInRow(invariants: readonly Check[], row: Row): boolean {
    const { features } = this.#parts;
    let started = ticksSpent();
    const state = features.view.restrict(features.decode(row));
    for (const invariant of invariants) {
      const memo = this.memoOf(invariant);
      if (memo.hasHeld) continue;
      if (!this.#holds(invariant, state)) return false;
      memo.remember();
      const cost = this.#costs.get(invariant);
      if (cost === undefined) this.#costs.set(invariant, { first: ticksSpent() - started, evaluations: 0, ticks: 0 });
      else [cost.evaluations, cost.ticks] = [cost.evaluations + 1, cost.ticks + ticksSpent() - started];
      started = ticksSpent();
    }
    return true;
  }

  #holds(invariant: Check, state: State): boolean {
    const { tools, isNew } = this.#parts;
    // an evaluator warns only once of each place, and caches the value
    const warn = (warning: Diagnostic): void => {
      if (isNew(warning)) this.#evaluator = null;
    };
    this.#evaluator ??= tools.evaluatorFor(tools.problem.program, { warn });
    let hasPrinted = false;
    const endDiversion = tools.divertOutput(() => {
      hasPrinted = true;
    });
    try {
      const evaluator = this.#evaluator;
      // the search may end at an error before it gets to this candidate
      const holds = abandonAfter(this.#parts.limit, () => truthOf(evaluator, invariant, state, null)) === true;
      return holds && !hasPrinted && this.#evaluator !== null;
    } catch (thrown) {
      if (thrown instanceof Asymmetry) return false;
      throw thrown;
    } finally {
      endDiversion();
    }
  }
}
