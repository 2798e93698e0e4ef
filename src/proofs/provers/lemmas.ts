import { isUnsupported } from "../../../encodings/tla/index.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import { expressionKey } from "../../core/ir/expression-key.ts";
import type { Check, Expr } from "../../core/ir/ir.ts";
import { isPrintable } from "../../frontend/print/index.ts";
import { type Budget, checkpoint, stopwatch, tuning, workwatch } from "../../runtime/index.ts";
import { evidenceOf } from "../../semantics/verdict/evidence.ts";
import { silentReporter } from "../../semantics/verdict/report.ts";
import { autoSolver } from "../../solver/auto-solver.ts";
import { SolverUnavailable } from "../../solver/index.ts";
import { reportLearned } from "../inference/partial-proofs/learned.ts";
import { hasQuorums } from "../inference/lemma-module.ts";
import { type ProofModule, proofModule } from "../inference/proof-module.ts";
import { reportOf } from "../certify.ts";
import { hasWideIntegers } from "../has-wide-integers.ts";
import { CandidateQueries } from "../inference/steps/candidate-queries.ts";
import type { SharedSteps } from "../inference/steps/shared-steps.ts";
import { Workbench } from "../inference/workbench.ts";
import { distinctConjuncts } from "../inference/sources/stated/stated-conjuncts.ts";
import type { TypedSystem } from "../inference/steps/typed-system.ts";
import { finiteTypes, type ProofTypes, statedTypes, unboundedTypes } from "../inference/proof-types.ts";
import { mentionsIntegers } from "../inference/sample/cut-integers.ts";
import { sampledViolation } from "../inference/sampled-violation.ts";
import { formulasOf, StepQueries } from "../inference/step-queries.ts";
import { Strengthening, type Turn } from "../inference/strengthening.ts";
import { conjunctsFor } from "../inference/text/conjuncts.ts";
import { LemmaSources } from "../inference/lemma-sources.ts";
import type { Row } from "../inference/sources/templates/scopes.ts";
import { settledAtFirst } from "../settled-at-first.ts";
import { engineOptions, type ProofResult, type ProofTask, type ProveOptions, silenced } from "../task.ts";
import { whyNotValidated } from "./why-not-validated.ts";

/** Types that were widened this often will not converge. */
const maxWidenings = 4;

/**
 * Proves the problem by quantified lemmas, which it derives from the preconditions of counterexamples to induction.
 *
 * A sampled state that violates an invariant ends it with a counterexample. Returns null if it finds neither;
 * `onLearned` gets the inductive lemmas along the way. The search is not trusted: `proved` requires that `recheck`
 * validates the certificate.
 */
export async function proveByLemmas(task: ProofTask): Promise<ProofResult | null> {
  const options = engineOptions(silenced(task));
  const problem = { ...task.problem, liveness: [] };
  // an invariant over Nat cannot be tested here, and the validation covers its initial states
  const isTestable = ({ about, role, expr }: Check): boolean =>
    about !== "state" || role !== "required" || !mentionsIntegers(problem.program, expr);
  const testable = { ...problem, checks: problem.checks.filter(isTestable) };
  if (problem.program.variables.length === 0 || (await settledAtFirst(testable, options, silentReporter)) !== null)
    return null;
  try {
    const module = proofModule(task.model, problem, task.options.lemmas);
    return await new LemmaProof(module, options, task.bench ?? new Workbench()).run();
  } catch (error) {
    if (!isUnsupported(error) && !(error instanceof SolverUnavailable)) throw error;
    options.onObstacle?.(error.message);
    return null;
  }
}

/** How the search within some types has ended, if not with a result. "untyped": they must admit this state too. */
type Ending = { readonly kind: "untyped"; readonly state: Row } | { readonly kind: "failed"; readonly reason: string };

class LemmaProof {
  readonly #module: ProofModule;
  readonly #options: ProveOptions;
  readonly #budget: Budget;
  readonly #steps: SharedSteps;
  readonly #sources: LemmaSources;
  readonly #seconds = stopwatch();
  readonly #worked = workwatch();
  #nextReportAt: number = tuning.lemmas.firstReport;
  /** Identifies the lemmas of the last report. */
  #reportedKey: string | null = null;

  constructor(module: ProofModule, options: ProveOptions, bench: Workbench) {
    const { problem } = module;
    this.#module = module;
    this.#options = options;
    this.#steps = bench.steps;
    const workSeconds = tuning.lemmas.seconds[hasQuorums(module) ? "withQuorums" : "without"];
    this.#budget = options.budget.child({ workSeconds, timeoutSeconds: null });
    const settings = {
      samplingSeconds: tuning.inference.sample.first,
      allowsInfinite: hasWideIntegers(problem),
      canPrint: (e: Expr) => isPrintable(problem.program, e),
    };
    this.#sources = bench.sources(() => new LemmaSources(module, settings));
  }

  async run(): Promise<ProofResult | null> {
    const sources = this.#sources;
    if (sources.configuredStates().length === 0) return null;
    await checkpoint(this.#budget.signal);
    sources.propose(checksOf(sources.problem, "required", "state").map(({ expr }) => expr));
    let reason = "no type invariant was found";
    for (const typesFor of this.#typeSources()) {
      const outliers: Row[] = [];
      for (let types = typesFor(outliers); types !== null && this.#budget.spent() === null;) {
        const ended = await this.#search(types);
        if (ended === null || "covered" in ended) return ended;
        reason = ended.kind === "failed" ? ended.reason : "the types are not inductive";
        const widens = ended.kind === "untyped" && types.isInferred && outliers.push(ended.state) <= maxWidenings;
        types = widens ? typesFor(outliers) : null;
      }
    }
    this.#options.onObstacle?.(this.#budget.spent() === null ? reason : "the search for lemmas ran out of work");
    return null;
  }

  /** Returns the kinds of type invariant in the order in which they are tried. Finite ones are the easiest to validate. */
  #typeSources(): readonly ((outliers: readonly Row[]) => ProofTypes | null)[] {
    const [module, sources] = [this.#module, this.#sources];
    const stated = statedTypes(module, sources);
    const statesWith = (outliers: readonly Row[]): readonly Row[] => [...outliers, ...sources.configuredStates()];
    const isWide = sources.survey.allowsInfinite;
    return [
      () => (stated?.isFinite === true ? stated : null),
      (outliers) => (isWide ? null : finiteTypes(module, sources, statesWith(outliers))),
      () => (stated?.isFinite === false ? stated : null),
      (outliers) => (isWide || stated === null ? unboundedTypes(module, sources, statesWith(outliers)) : null),
    ];
  }

  /** Searches for lemmas within these types. Returns null if no search can succeed. */
  async #search(types: ProofTypes): Promise<ProofResult | Ending | null> {
    const sources = this.#sources;
    const invariants = distinctConjuncts(sources.problem.program, checksOf(sources.problem, "required", "state"));
    const ofInvariants = invariants.map(({ expr }) => sources.stated(expr, "required"));
    const ofTypes = types.proved
      .filter((type) => !invariants.some(({ expr }) => expr === type))
      .map((type) => sources.stated(type, "required", types.isInferred ? "configured" : "all"));
    const given = [...ofInvariants, ...ofTypes];
    sources.require(given);
    const typed = sources.violation === null ? await this.#systemFor(types) : null;
    const refutation = (): ProofResult | Ending | null => {
      if (sources.violation === null) return null;
      const { lemma, state } = sources.violation;
      const found = sampledViolation(sources.problem, state);
      if (found === null) return ofTypes.includes(lemma) ? { kind: "untyped", state: state.values } : null;
      return {
        ...evidenceOf([found]),
        depth: found.trace.states.length - 1,
        engine: "lemmas",
        details: { isShortest: false },
      };
    };
    if (typed === null || "kind" in typed) return typed ?? refutation();
    // the validation of a report encodes the step again
    this.#nextReportAt = Math.max(this.#nextReportAt, 3 * this.#worked());
    const queries = new StepQueries(formulasOf(typed.system), this.#budget);
    const noError = { goal: null, action: undefined, failsIf: () => [typed.system.bad], hasStep: true };
    const required = [...given.flatMap((lemma) => queries.preservationOf(lemma)), noError];
    const search = new Strengthening(sources, queries, given, required, this.#budget);
    try {
      const turn = await this.#runTurns(search, types, typed);
      if (sources.violation !== null) return refutation();
      if (turn.kind === "inductive") return await this.#validate(search, types);
      if (turn.kind === "stuck" && turn.after !== undefined && ofTypes.some((type) => type === turn.goal))
        return { kind: "untyped", state: turn.after };
      if (turn.kind === "stuck") await this.#report(search, types, typed);
      return { kind: "failed", reason: "no short lemma excludes a counterexample to induction" };
    } finally {
      queries.dispose();
    }
  }

  /** Runs turns until one ends the search. Between them the sample grows, and inductive lemmas are reported. */
  async #runTurns(search: Strengthening, types: ProofTypes, typed: TypedSystem): Promise<Turn> {
    const sources = this.#sources;
    const { sample, withLarger } = tuning.inference;
    for (;;) {
      const turn = await search.turn();
      const isStalled =
        turn.kind === "stuck" ? turn.after === undefined || !types.isInferred : this.#worked() > withLarger;
      if (sources.violation !== null || this.#budget.spent() !== null) return turn;
      if (isStalled && turn.kind !== "inductive" && sources.hasLargerInstance) sources.dropLargerInstance();
      else if (turn.kind !== "progress") return turn;
      if (sources.samplingWork < sample.share * this.#worked()) sources.grow(sample.portion);
      if (this.#worked() >= this.#nextReportAt) await this.#report(search, types, typed);
    }
  }

  /** Encodes a step within the types, with the choices from Nat cut short. */
  async #systemFor({ searched }: ProofTypes): Promise<TypedSystem | Ending | null> {
    const { problem } = this.#sources.sample.configured;
    const subject = { problem, constantInit: this.#module.constantInit };
    // without wide integers the encodings agree, and "mixed" shares the step of Houdini
    const encoding = this.#sources.survey.allowsInfinite ? "bits" : "mixed";
    const settings = { encoding, size: tuning.lemmas.maxLength, maxWork: tuning.lemmas.encoding } as const;
    try {
      return await this.#steps.systemFor(subject, searched, settings, this.#budget);
    } catch (error) {
      if (!isUnsupported(error)) throw error;
      return { kind: "failed", reason: error.message };
    }
  }

  async #validate(search: Strengthening, { proved, isFinite }: ProofTypes): Promise<ProofResult | Ending> {
    const module = this.#module;
    await search.minimize(this.#budget.child({ workSeconds: 1 + this.#worked() / 2 }));
    const invariants = checksOf(module.problem, "required", "state").map(({ expr }) => expr);
    const certificate = module.certificate(
      conjunctsFor(module, this.#sources, [...proved, ...invariants], search.lemmas()),
    );
    const budget = this.#options.budget.child({ workSeconds: tuning.integerProofs.validation, timeoutSeconds: null });
    const method = isFinite ? { encoding: "bits" } : { triesAll: true };
    const checked = await this.#options.recheck(certificate, { budget, ...method });
    if (!checked.proved) return { kind: "failed", reason: whyNotValidated(certificate, checked.obligations) };
    return { ...reportOf(module.problem, certificate, checked, this.#seconds()), engine: "lemmas" };
  }

  /** Passes the lemmas that are inductive so far to `onLearned`, unless they are those of the last report. */
  async #report(search: Strengthening, { proved: types }: ProofTypes, typed: TypedSystem): Promise<void> {
    const { onLearned, besideOthers } = this.#options;
    this.#nextReportAt = 3 * this.#worked();
    if (onLearned === undefined || besideOthers === true) return;
    const inductive = search.inductivePart().filter(({ expr }) => !types.includes(expr));
    const lemmas: readonly Expr[] = conjunctsFor(this.#module, this.#sources, [], inductive);
    const key = inductive.map(({ expr }) => expressionKey(expr)).join();
    if (key === this.#reportedKey) return;
    this.#reportedKey = key;
    const budget = this.#budget.child({ workSeconds: Math.max(tuning.lemmas.firstReport, this.#worked() / 4) });
    const solver = autoSolver(typed.system.machine.m.terms, {});
    try {
      // a choice from a part of Nat is a truncation too
      const queries = new CandidateQueries({ ...typed, isTruncated: true }, solver, budget, tuning.lemmas.query);
      await reportLearned(this.#module, { types, lemmas, isExact: false }, queries, { ...this.#options, budget });
    } finally {
      solver.dispose();
    }
    this.#nextReportAt = 3 * this.#worked();
  }
}
