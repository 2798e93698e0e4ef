import { reportOf } from "../../certify.ts";
import { checkpoint, every, stopwatch, tuning, uses } from "../../../runtime/index.ts";
import { plural } from "../../../base/format-count.ts";
import { InternalError } from "../../../base/invariant.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import type { NamedExpr, Problem } from "../../../core/ir/ir.ts";
import type { Machine } from "../../../../encodings/tla/index.ts";
import { type Held, holdCounters, mayHideDeadlock } from "../../../core/ir/hold-counters.ts";
import type { TransitionSystem } from "../../../../encodings/finite-domains/transition-system.ts";
import type { State } from "../../../engines/shared/states/expander.ts";
import type { Term } from "../../../solver/term/term-table.ts";
import { checkBounded } from "../../../engines/bmc/check-bounded.ts";
import type { Reporter } from "../../../semantics/verdict/report.ts";
import { type Evidence, evidenceOf } from "../../../semantics/verdict/evidence.ts";
import { certificate } from "../../certificate/invariant/certificate.ts";
import type { Certificate } from "../../certificate/invariant/certificate-module.ts";
import type { Cube } from "../../../../encodings/finite-domains/cube.ts";
import type { Ic3Result } from "../../circuits/ic3/ic3.ts";
import { kInduction } from "../../circuits/k-induction/k-induction.ts";
import { hasOperators } from "../../../frontend/print/vocabulary.ts";
import type { ProveOptions, ProofResult } from "../../task.ts";
import { contentOf, inductionCertificate, nameableInvariants, type SharedContent } from "./proof-certificate.ts";
import { proofMachine } from "../../../../encodings/finite-domains/proof-machine.ts";
import { withPredicates, type WithPredicates } from "../../circuits/with-predicates.ts";
import { findMixture } from "../../certificate/invariant/writable.ts";
import { integerGroups } from "../../circuits/symmetry/integer-groups.ts";
import { type Symmetry, noSymmetry, guessedSymmetries } from "../../circuits/symmetry/symmetry-of.ts";
import { type Assumed, assumeLemmas } from "./assumed-lemmas.ts";
import { type Unknown, unknownVerdict } from "../../../semantics/verdict/verdict.ts";
import { verdictOf } from "../../../semantics/verdict/conclude.ts";
import { untilStopped } from "../../../semantics/verdict/coverage.ts";

/** Both run from the start of a proof. */
export interface Clocks {
  readonly elapsed: () => number;
  readonly worked: () => number;
}

/** A search on fixed finite domains has ended with a verdict. */
export interface Decided {
  readonly kind: "decided";
  readonly report: ProofResult;
}

/** A domain overflow is reachable. */
export interface Overflow {
  readonly kind: "overflow";
  /** Over the state bits: what its source satisfies. */
  readonly from: readonly Term[];
  /** Reachable states with such a step, if the search knows any. */
  readonly sources: readonly State[];
}

/** A search for clauses over the state bits that are inductive and exclude all that is bad. */
export interface ClauseSearch {
  /** The engine that a report names. */
  readonly engine: string;
  /** Whether a reachable state violates each of its clauses once a literal is dropped. */
  readonly hasShortestClauses?: boolean;
  /** `system` returns the system with the lemmas that have arrived so far. */
  readonly run: (
    proof: FiniteProof,
    system: () => TransitionSystem,
    symmetry: Symmetry,
  ) => Promise<Decided | Overflow | Extract<Ic3Result, { readonly kind: "proved" | "asymmetric" }>>;
}

export const decided = (report: ProofResult): Decided => ({ kind: "decided", report });

/** The shared state of one proof over finite domains. */
export class FiniteProof {
  readonly given: Problem;
  /** The same with counters that do not count: the invariant says that these are integers. */
  readonly problem: Problem;
  readonly counters: Held["counters"];
  readonly options: ProveOptions;
  readonly reporter: Reporter;
  readonly #clocks: Clocks;
  readonly machine: Machine;
  /** The vocabulary of the clauses: the variables and any further predicates. */
  #spoken: Omit<WithPredicates, "system">;
  readonly #isCheckpointDue = every();
  queries = 0;
  #stateBits: number | null = null;
  seconds = 0;
  readonly #search: ClauseSearch;
  #interrupt: (() => Promise<boolean>) | undefined;
  #engine: string;
  hasOpenDomains = false;
  /** The system of the current search, and the lemmas that it assumes. */
  #assumed: Assumed | null = null;
  /** The failed obligation of the last rejected certificate, and its text. */
  #refused = "";

  constructor(
    problem: Problem,
    options: ProveOptions,
    reporter: Reporter,
    clocks: Clocks,
    unfoldings: number,
    search: ClauseSearch,
  ) {
    const isWritable = hasOperators(problem.program, "Nat", "Int");
    const held = isWritable ? holdCounters(problem) : { problem, counters: new Map() };
    this.given = problem;
    this.problem = held.problem;
    this.counters = held.counters;
    this.options = options;
    this.reporter = reporter;
    this.#clocks = clocks;
    this.#search = search;
    this.#engine = search.engine;
    this.#spoken = { program: this.problem.program, definitions: [] };
    this.machine = proofMachine(this.problem.program, { unfoldings }, options.profiler);
  }

  /** Whether operators are nested too deep in some state that was looked at. */
  get isTooDeep(): boolean {
    return this.machine.isTooDeep;
  }

  /** Whether it has worked for so long that an enumeration of the states is worth its cost. */
  get isSlow(): boolean {
    return this.#clocks.worked() > tuning.domains.enumeration.delay;
  }

  /** Reports a complete search. With held counters it is of an abstraction, so its depth is not the spec's diameter. */
  searchedAll(found: Evidence): void {
    if (mayHideDeadlock(this.given, this.counters)) return;
    const basis = { kind: this.counters.size > 0 ? "fixpoint" : "search" } as const;
    this.options.onSeen?.({ ...found, covered: found.covered.map((coverage) => ({ ...coverage, basis })) });
    this.reporter.note("No reachable state has an error. Looking for an inductive invariant.");
  }

  /** Whether the search has to end. Others work in between. */
  async isOver(): Promise<boolean> {
    if (this.#isCheckpointDue()) await checkpoint(this.options.budget.signal);
    return this.options.budget.spent() !== null || (await this.#interrupt?.()) === true;
  }

  /** Returns the system with a state bit for each of the predicates that clauses may mention. */
  async withPredicates(system: TransitionSystem): Promise<TransitionSystem> {
    const { predicates = [] } = this.options;
    const { program } = this.problem;
    const { system: whole, ...spoken } = await withPredicates(this.machine, program, system, predicates, this.#taken());
    this.#spoken = spoken;
    return whole;
  }

  /** Runs the search on fixed finite domains, first with symmetry. It polls `interrupt`, and true stops it. */
  async decide(given: TransitionSystem, interrupt?: () => Promise<boolean>): Promise<Decided | Overflow> {
    const strengthened = this.#withLemmas(given);
    const system = strengthened();
    this.#stateBits = system.bits.length;
    this.step(0, plural(system.bits.length, "state bit"));
    const mixture = findMixture(this.problem.program, system);
    if (mixture !== null) return decided(this.unknown(mixture));
    const early = await this.#induct(system);
    if (early !== null) return decided(early);
    const integers = integerGroups(this.problem, this.#spoken.definitions, system.bits);
    for (const attempt of guessedSymmetries(this.#spoken.program, system, integers)) {
      this.options.onCertifying?.(false);
      this.#interrupt = interrupt;
      const result = await this.#search.run(this, strengthened, attempt).finally(() => {
        this.#interrupt = undefined;
      });
      if (result.kind === "asymmetric") continue;
      if (result.kind === "decided") return result;
      if (result.kind === "overflow")
        return { ...result, from: [...result.from, ...strengthened().wellFormed.slice(given.wellFormed.length)] };
      const symmetric = result.isSymmetric ? attempt : { ...attempt, images: noSymmetry.images };
      const report = await this.#write(strengthened(), result.cubes, symmetric);
      if (report !== null) return decided(report);
      if (attempt !== noSymmetry) this.reporter.note("A guessed symmetry does not hold: restarting without it.");
    }
    return decided(this.#contradicted(`the text of an inductive invariant is inductive: ${this.#refused}`));
  }

  /** Has the clauses checked as text: first as a person reads them best, then as they were found. Null: refused. Half of
   *  the time that is left is for the check. */
  async #write(system: TransitionSystem, cubes: readonly Cube[], symmetry: Symmetry): Promise<ProofResult | null> {
    const { deadline } = this.options.budget.child({ timeShare: 1 / 2 });
    const hasTime = (): boolean => !deadline.expired();
    const { seconds, share } = tuning.clauses.minimizing;
    const workSeconds = Math.max(seconds, share * this.#clocks.worked());
    const limits = { hasTime, workSeconds, areShortest: this.#search.hasShortestClauses };
    for (const isReadable of uses("foldedCertificates") ? [true, false] : [false]) {
      this.options.onCertifying?.(true);
      this.step(0, "certificate");
      const { program, definitions: named } = this.#spoken;
      const cert = certificate({ ...this.#content(system), program, named, cubes, symmetry, isReadable, ...limits });
      const report = cert === null ? null : await this.#certify(system, cert);
      if (report !== null) return report;
    }
    return null;
  }

  #content(system: TransitionSystem): SharedContent {
    const lemmas = this.#assumed?.lemmas.map(({ expr }) => expr) ?? [];
    const own = { system, lemmas, counters: this.counters, taken: this.#taken() };
    return { ...contentOf(this.problem, this.options), ...own };
  }

  /** Do the invariants prove themselves, by induction over a few steps? Null: that is not so, or not known. */
  async #induct(system: TransitionSystem): Promise<ProofResult | null> {
    const invariants = nameableInvariants(this.problem, this.options);
    if (this.options.induction === 0 || invariants === null) return null;
    const elapsed = stopwatch();
    const result = kInduction(system, invariants, {
      length: this.options.induction ?? 1,
      conflicts: tuning.prove.inductionConflicts,
    });
    this.seconds += elapsed();
    if (result.kind === "open") return null;
    if (result.kind === "reachable") return this.counterexample(result.depth);
    this.#engine = "k-induction";
    const cert = inductionCertificate(this.problem, this.options, this.#content(system), result);
    const report = cert === null ? null : await this.#certify(system, cert);
    if (report === null) this.#engine = this.#search.engine;
    return report;
  }

  /** Returns a function that returns the system with the lemmas that have arrived so far. */
  #withLemmas(given: TransitionSystem): () => TransitionSystem {
    let arrived: readonly NamedExpr[] | undefined;
    this.#assumed = { system: given, lemmas: [] };
    return () => {
      const lemmas = this.options.lemmas?.();
      if (lemmas !== undefined && lemmas !== arrived)
        this.#assumed = assumeLemmas(this.machine, given, lemmas, this.counters);
      arrived = lemmas;
      return this.#assumed?.system ?? given;
    };
  }

  #taken(): ReadonlySet<string> {
    return new Set([...this.options.names, ...this.#spoken.program.variables.map((v) => v.name)]);
  }

  /** The evidence that the re-check of the certificate allows; null where it refuses the text. */
  async #certify(system: TransitionSystem, cert: Certificate): Promise<ProofResult | null> {
    const size = `${plural(system.bits.length, "state bit")}, ${plural(cert.clauses, "clause")}`;
    this.reporter.note(`Inductive invariant found: ${size}. Validating the certificate.`);
    const checked = await this.options.recheck(cert, { budget: this.options.budget });
    const { obligations, proved, stats } = checked;
    this.seconds += stats.solverSeconds;
    const { crossCheckedActions } = stats;
    const counts = { clauses: cert.clauses, ...(crossCheckedActions === undefined ? {} : { crossCheckedActions }) };
    if (proved) return { ...reportOf(this.given, cert, checked, this.seconds), ...this.#effort(counts) };
    const failed = obligations.find((o) => o.answer === "fails");
    if (failed === undefined) {
      if (this.options.budget.spent() !== null) return { ...this.stopped(), details: { certificate: cert } };
      const why = obligations.find((o) => o.answer === "unknown");
      const detail = `an inductive invariant was found, but its certificate was not validated: ${why?.reason ?? ""}`;
      return this.#report(unknownVerdict(detail, 0), cert, counts);
    }
    const what = `${failed.kind} of ${failed.conjunct.name}${failed.action === null ? "" : ` under ${failed.action}`}`;
    this.reporter.note(`The certificate was rejected: ${what} fails.`);
    this.#refused = `${what} fails\n${cert.text}`;
    return null;
  }

  /** IC3 says that something bad is near: bounded search finds a shortest behaviour and has it replayed. */
  async counterexample(depth: number, isErrorReachable = true): Promise<ProofResult> {
    this.reporter.note(`An error is reachable within ${plural(depth + 1, "step")}: looking for a shortest trace.`);
    this.step(depth, "looking for a trace");
    this.reporter.veto(isErrorReachable);
    // the bounded search evaluates the constraints of a step only when it expands the successor
    const length = depth + (checksOf(this.given, "restriction", "step").length > 0 ? 2 : 1);
    const report = await checkBounded(
      this.given,
      { ...this.options, length, maxErrors: 1, crossCheck: false, unwinds: false },
      this.reporter,
    );
    if (verdictOf(report).kind !== "holds") return report;
    this.step(depth, "the error is spurious");
    this.reporter.veto(false);
    return this.#contradicted(`bounded search finds what IC3 says is reachable in up to ${depth + 1} steps`);
  }

  /** The spec contradicts the system. Only counters that do not count can give that more behaviours: where a
   *  step gives one two values. */
  #contradicted(expected: string): ProofResult {
    if (this.counters.size === 0) throw new InternalError(expected);
    return this.unknown("a step may give a counter two values");
  }

  step(depth: number, phase: string): void {
    this.reporter.step({
      depth,
      unit: "frame",
      seconds: this.#clocks.elapsed(),
      terms: this.machine.m.terms.size,
      phase,
      hasOpenDomains: this.hasOpenDomains,
      solver: "talus-sat",
    });
  }

  unknown(detail: string, isUnbounded = false): ProofResult {
    const cause = isUnbounded ? { isUnbounded } : {};
    return this.#report({ ...unknownVerdict(detail, 0), ...cause }, null);
  }

  stopped(): ProofResult {
    const reason = this.options.budget.spent() ?? "timeout";
    return this.#report(unknownVerdict("the proof was not finished", 0, reason), null);
  }

  /** Reports why there is no proof. The initial states were checked before the search began. */
  #report(reason: Unknown, cert: Certificate | null, more: Readonly<Record<string, number>> = {}): ProofResult {
    const details = cert === null ? {} : { certificate: cert };
    return { ...evidenceOf([reason], untilStopped(this.given, [reason])), ...this.#effort(more), details };
  }

  #effort(more: Readonly<Record<string, number>>): Pick<ProofResult, "engine" | "solver" | "stats"> {
    return {
      engine: this.#engine,
      solver: "talus-sat",
      stats: {
        solverSeconds: this.seconds,
        terms: this.machine.m.terms.size,
        queries: this.queries,
        ...(this.#stateBits === null ? {} : { stateBits: this.#stateBits }),
        ...more,
      },
    };
  }
}
