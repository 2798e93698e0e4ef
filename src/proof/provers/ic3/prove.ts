import { reportOf } from "../../certify.ts";
import { UnboundedInteger } from "../../../../encodings/unsupported.ts";
import { checkpoint, every, stopwatch, tuning, workwatch } from "../../../runtime/index.ts";
import { plural } from "../../../base/format-count.ts";
import { InternalError, invariant } from "../../../base/invariant.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import type { NamedExpr, Problem } from "../../../core/ir/ir.ts";
import { type Machine, endless, fewUnfoldings, isUnsupported } from "../../../eval/symbolic/index.ts";
import { type Held, holdCounters, mayHideDeadlock } from "../../../core/ir/hold-counters.ts";
import {
  type BuildResult,
  type Growth,
  buildSystem,
  defaultSystemLimits,
  growsWithoutEnd,
} from "../../../transforms/finite-domains/build-system.ts";
import { openSystem } from "../../../transforms/finite-domains/open-system.ts";
import { sameShape } from "../../../transforms/finite-domains/shape.ts";
import type { TransitionSystem } from "../../../transforms/finite-domains/transition-system.ts";
import { type Term, not } from "../../../solver/term/term-table.ts";
import { checkBounded } from "../../../engines/bmc/check-bounded.ts";
import type { Reporter, StepProgress } from "../../../eval/verdict/report.ts";
import type { Untaken } from "../../../eval/verdict/untaken.ts";
import { errorIn, type Evidence, evidenceOf } from "../../../eval/verdict/evidence.ts";
import { certificate } from "../../../certificate/invariant/certificate.ts";
import type { Certificate } from "../../../certificate/invariant/certificate-module.ts";
import { type BitLiteral, type Cube, bitOf, isPositive } from "../../../transforms/finite-domains/cube.ts";
import { Ic3, type Ic3Result } from "../../../engines/ic3/ic3.ts";
import { kInduction } from "../../../engines/k-induction/k-induction.ts";
import { hasOperators } from "../../../transforms/text/vocabulary.ts";
import { defaultTurns, type ProveOptions, type ProofResult } from "../../task.ts";
import { contentOf, inductionCertificate, nameableInvariants, type SharedContent } from "./proof-certificate.ts";
import { proofMachine } from "../../../transforms/finite-domains/proof-machine.ts";
import { shapesNearby } from "./shapes-nearby.ts";
import { settledAtFirst } from "../../settled-at-first.ts";
import { untakenActions } from "../../../engines/ic3/untaken-actions.ts";
import { mostWidenings, type Widening } from "./widening.ts";
import { withPredicates, type WithPredicates } from "../../../transforms/predicates/with-predicates.ts";
import { findMixture } from "../../../certificate/invariant/writable.ts";
import { integerGroups } from "../../../transforms/symmetry/integer-groups.ts";
import { type Symmetry, noSymmetry, guessedSymmetries } from "../../../transforms/symmetry/symmetry-of.ts";
import { type Assumed, assumeLemmas } from "./assumed-lemmas.ts";
import { type Unknown, unknownVerdict } from "../../../eval/verdict/verdict.ts";
import { verdictOf } from "../../../eval/verdict/conclude.ts";
import { untilStopped } from "../../../eval/verdict/coverage.ts";

/** Proves that nothing bad is reachable in any number of steps, or finds a shortest counterexample: IC3 on the finite
 *  transition system. `proved` is said only after the certificate's text was checked again by `recheck`; so neither the
 *  system nor IC3 nor symmetry has to be trusted. */
export async function prove(problem: Problem, options: ProveOptions, reporter: Reporter): Promise<ProofResult> {
  const clocks = { elapsed: stopwatch(), worked: workwatch() };
  const initial = await settledAtFirst(problem, options, reporter);
  if (initial !== null) return initial;
  let seen: ProofResult | null = null;
  const onSeen = (report: ProofResult): void => {
    seen = report;
    options.onSeen?.(report);
  };
  const atLeast = (report: ProofResult): ProofResult =>
    verdictOf(report).kind === "unknown" ? (seen ?? report) : report;
  const proof = new Proof(problem, { ...options, onSeen }, reporter, clocks, Infinity);
  const report = await proof.run();
  const verdict = verdictOf(report);
  if (!proof.isTooDeep || verdict.kind !== "unknown" || verdict.reason !== "incomplete") return atLeast(report);
  reporter.note("Recursion may not terminate in some states: trying to prove them unreachable.");
  return atLeast(await new Proof(problem, { ...options, onSeen }, reporter, clocks, fewUnfoldings).run());
}

/** Both run from the start of a proof. */
interface Clocks {
  readonly elapsed: () => number;
  readonly worked: () => number;
}

/** A search on fixed finite domains has ended with a verdict. */
interface Decided {
  readonly kind: "decided";
  readonly report: ProofResult;
}

/** A domain overflow is reachable, from a state that satisfies the lemmas and is in none of the cubes. */
interface Escape {
  readonly kind: "escape";
  readonly excluded: readonly Cube[];
  readonly lemmas: readonly Term[];
}

const termOf = (system: TransitionSystem, l: BitLiteral): Term =>
  isPositive(l) ? system.bits[bitOf(l)].term : not(system.bits[bitOf(l)].term);

/** What all parts of one proof share. */
class Proof {
  readonly #given: Problem;
  /** The same with counters that do not count: the invariant says that these are integers. */
  readonly #problem: Problem;
  readonly #counters: Held["counters"];
  readonly #options: ProveOptions;
  readonly #reporter: Reporter;
  readonly #clocks: Clocks;
  readonly #machine: Machine;
  /** What clauses speak of. */
  #spoken: Omit<WithPredicates, "system">;
  readonly #isCheckpointDue = every();
  #queries = 0;
  #stateBits: number | null = null;
  #seconds = 0;
  #engine = "ic3";
  #hasOpenDomains = false;
  /** The system of the current search, and the lemmas that it assumes. */
  #assumed: Assumed | null = null;
  /** What failed in the last text that was refused, and the text. */
  #refused = "";

  constructor(problem: Problem, options: ProveOptions, reporter: Reporter, clocks: Clocks, unfoldings: number) {
    const isWritable = hasOperators(problem.program, "Nat", "Int");
    const held = isWritable ? holdCounters(problem) : { problem, counters: new Map() };
    this.#given = problem;
    this.#problem = held.problem;
    this.#counters = held.counters;
    this.#options = options;
    this.#reporter = reporter;
    this.#clocks = clocks;
    this.#spoken = { program: this.#problem.program, definitions: [] };
    this.#machine = proofMachine(this.#problem.program, { unfoldings }, options.profiler);
  }

  /** Whether operators are nested too deep in some state that was looked at. */
  get isTooDeep(): boolean {
    return this.#machine.isTooDeep;
  }

  async run(): Promise<ProofResult> {
    this.#step(0, "inferring finite domains");
    let growth: Growth | null = null;
    let widening: Widening | null = null;
    let goesOn = true;
    for (const turn of this.#options.turns ?? defaultTurns) {
      if (goesOn) {
        const built: BuildResult = await buildSystem(
          this.#machine,
          this.#problem,
          (round) => this.#grows(round),
          turn.limits,
          growth,
        );
        if (built.kind === "stopped") return this.#stopped();
        this.#hasOpenDomains = built.kind !== "system";
        if (built.kind === "system") return this.#closed(built.system);
        if (built.growth === null) return this.#unknown(built.reason, built.isUnbounded);
        ({ growth, goesOn } = built);
        const { initial, start } = built.growth;
        if (widening === null) {
          this.#step(0, "sampling reachable states");
          const { found, ...nearby } = await shapesNearby(this.#machine.m, this.#problem, start, this.#options);
          if (found !== null && errorIn(found) === undefined) this.#searchedAll(found);
          else if (found !== null) return this.#counters.size === 0 ? found : this.#counterexample(found.depth + 1);
          widening = {
            initial,
            ...nearby,
            count: 0,
            reason: built.reason,
            isUnbounded: built.isUnbounded,
            goesOn: true,
          };
        }
      }
      const report = widening === null ? null : await this.#bound(widening, turn.queries);
      if (report !== null) return report;
    }
    invariant(widening !== null, "shapes that have no end are looked at both ways");
    return this.#unknown(widening.reason, widening.isUnbounded);
  }

  /** Reports a complete search. With held counters it is of an abstraction, so its depth is not the spec's diameter. */
  #searchedAll(found: Evidence): void {
    if (mayHideDeadlock(this.#given, this.#counters)) return;
    const basis = { kind: this.#counters.size > 0 ? "fixpoint" : "search" } as const;
    this.#options.onSeen?.({ ...found, covered: found.covered.map((coverage) => ({ ...coverage, basis })) });
    this.#reporter.note("No reachable state has an error. Looking for an inductive invariant.");
  }

  #grows(round: number): Promise<boolean> {
    this.#step(0, `inferring finite domains, round ${round}`);
    return this.#isOver();
  }

  /** Whether the search has to end. Others work in between. */
  async #isOver(): Promise<boolean> {
    if (this.#isCheckpointDue()) await checkpoint(this.#options.budget.signal);
    return this.#options.budget.spent() !== null;
  }

  async #closed(system: TransitionSystem): Promise<ProofResult> {
    this.#reporter.note(`Finite transition system: ${plural(system.bits.length, "state bit")}.`);
    const { predicates = [] } = this.#options;
    const { system: whole, ...spoken } = await withPredicates(
      this.#machine,
      this.#problem.program,
      system,
      predicates,
      this.#taken(),
    );
    this.#spoken = spoken;
    const found = await this.#decide(whole);
    if (found.kind === "escape") throw new InternalError("no step leads out of shapes that do not grow");
    return found.report;
  }

  /** Looks for bounds of the variables in what is reachable, where Next by itself has none: that no step leads out of
   *  the shapes is proved together with the properties, and shapes that such a step is reachable in grow by what is
   *  near. Null: there are none after so many queries. */
  async #bound(widening: Widening, queries: number): Promise<ProofResult | null> {
    if (widening.count === 0)
      this.#reporter.note("Next alone does not bound the variables: inferring bounds from reachable states.");
    try {
      while (widening.goesOn && this.#queries < queries) {
        if (await this.#isOver()) return this.#stopped();
        const { initial, shapes, isComplete } = widening;
        const { system, widen } = openSystem(this.#machine, this.#problem, initial, shapes, isComplete);
        widening.goesOn = system.bits.length <= defaultSystemLimits.bits && ++widening.count < mostWidenings;
        if (system.bits.length > defaultSystemLimits.bits) break;
        const found = await this.#decide(system);
        if (found.kind === "decided") return found.report;
        if (isComplete) {
          widening.reason = "a variable has values that cannot be enumerated";
          widening.goesOn = false;
          widening.isUnbounded = false;
          break;
        }
        const reachable = found.excluded.map((cube) => not(system.table.all(cube.map((l) => termOf(system, l)))));
        const wider = await widen([...reachable, ...found.lemmas]);
        const growing = wider.findIndex((shape, v) => !sameShape(shape, system.shapes[v]));
        invariant(growing >= 0, "shapes that a step leads out of grow");
        widening.reason = growsWithoutEnd(this.#problem.program.variables[growing].name);
        widening.shapes = wider;
        widening.isUnbounded = true;
      }
    } catch (error) {
      if (!isUnsupported(error)) throw error;
      widening.reason = error.message;
      widening.isUnbounded = error instanceof UnboundedInteger;
      widening.goesOn = false;
    }
    return null;
  }

  /** Runs IC3, first with symmetry; comes back with a verdict, or with the cubes that hold no reachable state where a
   *  step out of the shapes is reachable. */
  async #decide(given: TransitionSystem): Promise<Decided | Escape> {
    const strengthened = this.#withLemmas(given);
    const system = strengthened();
    const decided = (report: ProofResult): Decided => ({ kind: "decided", report });
    this.#stateBits = system.bits.length;
    this.#step(0, plural(system.bits.length, "state bit"));
    const mixture = findMixture(this.#problem.program, system);
    if (mixture !== null) return decided(this.#unknown(mixture));
    const early = await this.#induct(system);
    if (early !== null) return decided(early);
    const integers = integerGroups(this.#problem, this.#spoken.definitions, system.bits);
    for (const attempt of guessedSymmetries(this.#spoken.program, system, integers)) {
      const result = await this.#search(strengthened, attempt);
      if (result.kind === "stopped") return decided(this.#stopped());
      if (result.kind === "asymmetric") continue;
      if (result.kind === "reachable") {
        const { wrong } = result.bad;
        const lemmas = strengthened().wellFormed.slice(given.wellFormed.length);
        if (wrong === "escape" || wrong === "impossible") return { kind: "escape", excluded: result.excluded, lemmas };
        if (wrong === "endless") return decided(this.#unknown(endless));
        return decided(await this.#counterexample(result.depth, wrong.kind !== "deadlock" || wrong.doubtful !== true));
      }
      const symmetric = result.isSymmetric ? attempt : { ...attempt, images: noSymmetry.images };
      const report = await this.#write(strengthened(), result.cubes, symmetric);
      if (report !== null) return decided(report);
      if (attempt !== noSymmetry) this.#reporter.note("A guessed symmetry does not hold: restarting without it.");
    }
    return decided(this.#contradicted(`the text of an inductive invariant is inductive: ${this.#refused}`));
  }

  /** Has the clauses checked as text: first as a person reads them best, then as they were found. Null: refused. Half of
   *  the time that is left is for the check. */
  async #write(system: TransitionSystem, cubes: readonly Cube[], symmetry: Symmetry): Promise<ProofResult | null> {
    const { deadline } = this.#options.budget.child({ timeShare: 1 / 2 });
    const hasTime = (): boolean => !deadline.expired();
    for (const isReadable of [true, false]) {
      this.#options.onCertifying?.(true);
      this.#step(0, "certificate");
      const { program, definitions: named } = this.#spoken;
      const cert = certificate({ ...this.#content(system), program, named, cubes, symmetry, isReadable, hasTime });
      const report = cert === null ? null : await this.#certify(system, cert);
      if (report !== null) return report;
    }
    return null;
  }

  #content(system: TransitionSystem): SharedContent {
    const lemmas = this.#assumed?.lemmas.map(({ expr }) => expr) ?? [];
    const own = { system, lemmas, counters: this.#counters, taken: this.#taken() };
    return { ...contentOf(this.#problem, this.#options), ...own };
  }

  /** Do the invariants prove themselves, by induction over a few steps? Null: that is not so, or not known. */
  async #induct(system: TransitionSystem): Promise<ProofResult | null> {
    const invariants = nameableInvariants(this.#problem, this.#options);
    if (this.#options.induction === 0 || invariants === null) return null;
    const elapsed = stopwatch();
    const result = kInduction(system, invariants, {
      length: this.#options.induction ?? 1,
      conflicts: tuning.prove.inductionConflicts,
    });
    this.#seconds += elapsed();
    if (result.kind === "open") return null;
    if (result.kind === "reachable") return this.#counterexample(result.depth);
    this.#engine = "k-induction";
    const cert = inductionCertificate(this.#problem, this.#options, this.#content(system), result);
    const report = cert === null ? null : await this.#certify(system, cert);
    if (report === null) this.#engine = "ic3";
    return report;
  }

  /** Returns a function that returns the system with the lemmas that have arrived so far. */
  #withLemmas(given: TransitionSystem): () => TransitionSystem {
    let arrived: readonly NamedExpr[] | undefined;
    this.#assumed = { system: given, lemmas: [] };
    return () => {
      const lemmas = this.#options.lemmas?.();
      if (lemmas !== undefined && lemmas !== arrived)
        this.#assumed = assumeLemmas(this.#machine, given, lemmas, this.#counters);
      arrived = lemmas;
      return this.#assumed?.system ?? given;
    };
  }

  #taken(): ReadonlySet<string> {
    return new Set([...this.#options.names, ...this.#spoken.program.variables.map((v) => v.name)]);
  }

  /** The evidence that the re-check of the certificate allows; null where it refuses the text. */
  async #certify(system: TransitionSystem, cert: Certificate): Promise<ProofResult | null> {
    const size = `${plural(system.bits.length, "state bit")}, ${plural(cert.clauses, "clause")}`;
    this.#reporter.note(`Inductive invariant found: ${size}. Validating the certificate.`);
    const checked = await this.#options.recheck(cert, { budget: this.#options.budget });
    const { obligations, proved, stats } = checked;
    this.#seconds += stats.solverSeconds;
    const { crossCheckedActions } = stats;
    const counts = { clauses: cert.clauses, ...(crossCheckedActions === undefined ? {} : { crossCheckedActions }) };
    if (proved) {
      const untaken = await this.#untaken(system);
      return { ...reportOf(this.#given, cert, checked, this.#seconds, untaken), ...this.#effort(counts) };
    }
    const failed = obligations.find((o) => o.answer === "fails");
    if (failed === undefined) {
      if (this.#options.budget.spent() !== null) return { ...this.#stopped(), details: { certificate: cert } };
      const why = obligations.find((o) => o.answer === "unknown");
      const detail = `an inductive invariant was found, but its certificate was not validated: ${why?.reason ?? ""}`;
      return this.#report(unknownVerdict(detail, 0), cert, counts);
    }
    const what = `${failed.kind} of ${failed.conjunct.name}${failed.action === null ? "" : ` under ${failed.action}`}`;
    this.#reporter.note(`The certificate was rejected: ${what} fails.`);
    this.#refused = `${what} fails\n${cert.text}`;
    return null;
  }

  /** Actions that the proof speaks of and no behaviour takes. */
  #untaken(system: TransitionSystem): Promise<readonly Untaken[]> {
    const most = Math.max(tuning.vacuity.min, this.#clocks.worked() * tuning.vacuity.share);
    this.#step(0, "checking action coverage");
    return untakenActions(this.#problem, system, most, () => this.#isOver());
  }

  async #search(strengthened: () => TransitionSystem, symmetry: Symmetry): Promise<Ic3Result> {
    this.#options.onCertifying?.(false);
    const system = strengthened();
    const elapsed = stopwatch();
    const isReportDue = every(tuning.progress);
    const own = this.#problem.program.variables.length;
    const ic3: Ic3 = new Ic3(system, {
      images: symmetry.images,
      strengthened,
      preferred: (bit) => system.bits[bit].variable >= own,
      stop: () => {
        const progress = isReportDue() ? ic3.progress() : null;
        if (progress !== null) this.#step(progress.frames, `${progress.clauses} clauses, ${progress.queries} queries`);
        return this.#isOver();
      },
    });
    const result = await ic3.run();
    this.#queries += ic3.progress().queries;
    this.#seconds += elapsed();
    return result;
  }

  /** IC3 says that something bad is near: bounded search finds a shortest behaviour and has it replayed. */
  async #counterexample(depth: number, isErrorReachable = true): Promise<ProofResult> {
    this.#reporter.note(`An error is reachable within ${plural(depth + 1, "step")}: looking for a shortest trace.`);
    this.#step(depth, "looking for a trace", { isErrorReachable });
    // the bounded search evaluates the constraints of a step only when it expands the successor
    const length = depth + (checksOf(this.#given, "restriction", "step").length > 0 ? 2 : 1);
    const report = await checkBounded(
      this.#given,
      { ...this.#options, length, maxErrors: 1, crossCheck: false, unwinds: false },
      this.#reporter,
    );
    if (verdictOf(report).kind !== "holds") return report;
    this.#step(depth, "the error is spurious", { isErrorReachable: false });
    return this.#contradicted(`bounded search finds what IC3 says is reachable in up to ${depth + 1} steps`);
  }

  /** The spec contradicts the system. Only counters that do not count can give that more behaviours: where a
   *  step gives one two values. */
  #contradicted(expected: string): ProofResult {
    if (this.#counters.size === 0) throw new InternalError(expected);
    return this.#unknown("a step may give a counter two values");
  }

  #step(depth: number, phase: string, finding: Pick<StepProgress, "isErrorReachable"> = {}): void {
    this.#reporter.step({
      ...finding,
      depth,
      unit: "frame",
      seconds: this.#clocks.elapsed(),
      terms: this.#machine.m.terms.size,
      phase,
      hasOpenDomains: this.#hasOpenDomains,
      solver: "talus-sat",
    });
  }

  #unknown(detail: string, isUnbounded = false): ProofResult {
    const cause = isUnbounded ? { isUnbounded } : {};
    return this.#report({ ...unknownVerdict(detail, 0), ...cause }, null);
  }

  #stopped(): ProofResult {
    const reason = this.#options.budget.spent() ?? "timeout";
    return this.#report(unknownVerdict("the proof was not finished", 0, reason), null);
  }

  /** Reports why there is no proof. The initial states were checked before the search began. */
  #report(reason: Unknown, cert: Certificate | null, more: Readonly<Record<string, number>> = {}): ProofResult {
    const details = cert === null ? {} : { certificate: cert };
    return { ...evidenceOf([reason], untilStopped(this.#given, [reason])), ...this.#effort(more), details };
  }

  #effort(more: Readonly<Record<string, number>>): Pick<ProofResult, "engine" | "solver" | "stats"> {
    return {
      engine: this.#engine,
      solver: "talus-sat",
      stats: {
        solverSeconds: this.#seconds,
        terms: this.#machine.m.terms.size,
        queries: this.#queries,
        ...(this.#stateBits === null ? {} : { stateBits: this.#stateBits }),
        ...more,
      },
    };
  }
}
