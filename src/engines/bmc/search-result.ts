import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Machine } from "../../../encodings/tla/index.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { cover, idsOf, type Reach, safetyOf, untilStopped } from "../../semantics/verdict/coverage.ts";
import type { UndefinedValue } from "../../semantics/verdict/error-verdict.ts";
import { type Evidence, evidenceOf, withOmissions } from "../../semantics/verdict/evidence.ts";
import { type Omission, omitsBehaviours } from "../../semantics/verdict/omission.ts";
import { unknownVerdict, type Verdict } from "../../semantics/verdict/verdict.ts";
import type { Answer } from "../../solver/solver.ts";
import type { BoundedLiveness } from "./bounded-liveness.ts";
import type { OpenChecks } from "./open-checks.ts";
import type { Fact } from "../../semantics/verdict/fact.ts";

/** Thrown to leave the loop of a search. Its `SearchResult` says why. */
export class SearchOver extends Error {}

/** Everything that one bounded search has established so far. */
export class SearchResult {
  /** The errors and limits that the search has met. */
  readonly verdicts: Verdict[] = [];
  readonly warnings: Diagnostic[] = [];
  readonly facts: Fact[] = [];
  readonly open: OpenChecks;
  /** Steps that were searched completely. */
  depth = -1;
  /** False if the violated check was left undecided at a smaller depth. */
  isShortest = true;
  /** The first undefined value that the search has gone past; `verdicts` are about the behaviours without one. */
  skipped: UndefinedValue | null = null;
  /** Set once the search has reached its bound, or has no behaviour left. */
  reach: Reach | null = null;
  /** The construct without an encoding that ended the search. */
  #unsupported: readonly Omission[] = [];
  readonly #problem: Problem;
  readonly #machine: Machine;
  readonly #liveness: BoundedLiveness | null;

  constructor(problem: Problem, machine: Machine, open: OpenChecks, liveness: BoundedLiveness | null) {
    this.#problem = problem;
    this.#machine = machine;
    this.open = open;
    this.#liveness = liveness;
  }

  /** Adds an error after `k` steps, before behaviours that stay in a state from then on. */
  addError(k: number, verdict: Verdict): void {
    const late = this.verdicts.findIndex((v) => staysAfter(v, k - 1));
    this.verdicts.splice(late < 0 ? this.verdicts.length : late, 0, verdict);
  }

  /** Records the limit that ends the search, unless an error is known. */
  addLimit(answer: Extract<Answer, { kind: "unknown" }>): void {
    if (this.verdicts.length === 0)
      this.verdicts.push(unknownVerdict(answer.detail ?? "the solver gave no answer", this.depth, answer.reason));
  }

  /** Records the construct without an encoding that ends the search. */
  addUnsupported(where: Pick<Omission, "detail" | "span">): void {
    this.#unsupported = [{ reason: "unsupported", ...where, depth: this.depth }];
    this.verdicts.push({ kind: "unknown", depth: this.depth, reason: "incomplete", ...where });
  }

  /** Returns the omissions so far that may hide an error of any check. */
  missed(): readonly Omission[] {
    const skipped = this.skipped?.diagnostic;
    return [
      ...this.open.omissions(this.depth, this.reach?.depth ?? -1),
      ...this.#machine.omissions,
      ...(skipped === undefined ? [] : [{ reason: "undefined", detail: skipped.message, span: skipped.span } as const]),
      ...this.#unsupported,
    ];
  }

  /** Returns the search's findings, coverage and omissions. Precondition: it has ended, or found an error. */
  evidence(): Evidence {
    const [problem, reach, missed] = [this.#problem, this.reach, this.missed()];
    const isComplete = reach?.extent === "all" && !missed.some(omitsBehaviours);
    const facts = [...(this.#liveness?.facts(isComplete) ?? []), ...this.facts];
    if (reach === null)
      return withOmissions({ ...evidenceOf(this.verdicts, untilStopped(problem, this.verdicts)), facts }, missed);
    const temporal = (this.#liveness?.names ?? []).map((name) => ({ kind: "temporal", name }) as const);
    const witnessed = this.verdicts.length === 0 ? idsOf("possible", checksOf(problem, "possible")) : [];
    const covered = cover([...safetyOf(problem), ...temporal, ...witnessed], reach);
    const finished = { ...evidenceOf(this.verdicts, [{ ...covered, isSymbolic: true }]), facts };
    return withOmissions(finished, missed.length > 0 ? missed : (this.#liveness?.omissions(reach.depth) ?? []));
  }
}

/** Whether the verdict has a behaviour that takes `k` steps and then stays in its last state. */
export function staysAfter(verdict: Verdict, k: number): boolean {
  return verdict.kind === "violated" && verdict.trace.loop === k && verdict.trace.states.length === k + 1;
}
