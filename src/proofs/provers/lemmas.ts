import { Probe } from "../../engines/shared/cross-check/probe.ts";
import { junction } from "../../core/ir/build.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import { expressionKey } from "../../core/ir/expression-key.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { type Concrete, Strengthening, type Turn } from "../houdini/strengthening.ts";
import { typedSystem } from "../houdini/typed-system.ts";
import { type ProofResult, type ProveOptions, engineOptions, type ProofTask, silenced } from "../task.ts";
import { settledAtFirst } from "../settled-at-first.ts";
import { StateSample } from "../../engines/simulation/state-sample.ts";
import { isUnsupported } from "../../../encodings/tla/index.ts";
import { createMachine } from "../../../encodings/unrolling/create-machine.ts";
import { silentReporter } from "../../semantics/verdict/report.ts";
import { type Budget, checkpoint, metered, stopwatch, ticksPerSecond, tuning, workwatch } from "../../runtime/index.ts";
import { SolverUnavailable } from "../../solver/index.ts";
import type { Row } from "../integers/scopes.ts";
import type { LemmaMiner } from "../lemmas/lemma-miner.ts";
import { type ProofModule, proofModule } from "../candidates/proof-module.ts";
import { reportOf } from "../certify.ts";
import { learnedFrom } from "../candidates/learned.ts";
import { hasQuorums, minerFor, sampledTypes, specPrinter } from "../candidates/lemma-module.ts";
import { type SearchTypes, searchTypes } from "../candidates/search-types.ts";

/** The lemma languages, tried in turn. A richer one excludes more counterexamples, but more of its clauses hold in the
 *  sample by accident. */
const stages = [
  { isBasic: true, maxLiterals: 3 },
  { isBasic: false, maxLiterals: 3 },
  { isBasic: false, maxLiterals: 4 },
] as const;
/** Types that were widened this often will not converge. */
const maxWidenings = 4;
/** A given formula below this cost was written by the user. */
const statedCost = 1;

/**
 * Proves the problem by quantified lemmas. It finds a counterexample to induction among small values, mines a lemma
 * that excludes it and holds in all sampled states, and repeats until the lemmas are inductive.
 *
 * Returns null if it finds no proof; `onLearned` gets the inductive lemmas along the way. The search is not trusted:
 * `proved` requires that `recheck` validates the certificate.
 */
export async function proveByLemmas(task: ProofTask): Promise<ProofResult | null> {
  const { model, problem: posed } = task;
  const options = engineOptions(silenced(task));
  const problem = { ...posed, liveness: [] };
  if (problem.program.variables.length === 0 || (await settledAtFirst(problem, options, silentReporter)) !== null)
    return null;
  try {
    return await new LemmaProof(
      proofModule(model, problem, task.options.lemmas),
      new StateSample(posed),
      options,
    ).run();
  } catch (error) {
    if (isUnsupported(error) || error instanceof SolverUnavailable) return null;
    throw error;
  }
}

class LemmaProof {
  readonly #module: ProofModule;
  readonly #sample: StateSample;
  readonly #options: ProveOptions;
  readonly #budget: Budget;
  readonly #seconds = stopwatch();
  readonly #worked = workwatch();
  /** States that the types must admit, besides the sample. */
  readonly #outliers: Row[] = [];
  /** The work seconds that were spent on the sample. */
  #samplingWork = 0;
  #nextReportAt: number = tuning.lemmas.firstReport;
  /** Identifies the lemmas of the last report. */
  #reportedKey: string | null = null;

  constructor(module: ProofModule, sample: StateSample, options: ProveOptions) {
    this.#module = module;
    this.#sample = sample;
    this.#options = options;
    const workSeconds = tuning.lemmas.seconds[hasQuorums(module) ? "withQuorums" : "without"];
    this.#budget = options.budget.child({ workSeconds, timeoutSeconds: null });
  }

  async run(): Promise<ProofResult | null> {
    while (this.#samplingWork < tuning.lemmas.sample.first) {
      if ((await this.#growSample()) === null) break;
    }
    if (this.#sample.states.length === 0) return null;
    for (let stage = 0; stage < stages.length && this.#outliers.length <= maxWidenings; ) {
      const ended = await this.#attempt(stages[stage]);
      if (ended === null || "covered" in ended) return ended;
      // a state outside the inferred types repeats the stage with wider ones
      if (ended.kind === "untyped") this.#outliers.push(ended.state);
      else stage++;
    }
    return null;
  }

  /** Runs one search with fixed types. Returns a proof, the turn that ended the search, or null if no search can
   *  succeed. */
  async #attempt({ isBasic, maxLiterals }: (typeof stages)[number]): Promise<ProofResult | Turn | null> {
    const module = this.#module;
    const { problem, glossary } = module;
    const samples = this.#sample.states;
    const states = [...samples, ...this.#outliers];
    const sampled = sampledTypes(glossary, states);
    const slack = checksOf(problem, "restriction").length > 0 ? 1 : 0; // a step may leave a CONSTRAINT
    const types = searchTypes(sampled, states, glossary, slack);
    const print = specPrinter(module.model, problem);
    const miner = minerFor(module, sampled, samples, (e) => print(e) !== null, { isBasic });
    const invariants = checksOf(problem, "required", "state").map(({ expr }) => expr);
    if (invariants.some((expr) => samples.some((state) => miner.fails(expr, state)))) return null;
    await checkpoint(this.#budget.signal);
    const { result: typed } = metered(tuning.lemmas.encoding * ticksPerSecond, () =>
      typedSystem(module, types.searched, createMachine(problem.program, "bits"), tuning.lemmas.maxLength),
    );
    if (typed === undefined) return null;
    const type = junction("and", types.proved);
    const concrete = concreteOf(problem, samples);
    const search = new Strengthening({ typed, miner, concrete, type, invariants, maxLiterals, budget: this.#budget });
    try {
      for (const conjecture of miner.plausible(statedCost)) await search.add(conjecture);
      const turn = await this.#runTurns(search, miner, types);
      if (this.#budget.spent() !== null) return null;
      const proof = turn.kind === "inductive" ? await this.#validate(types, turn.lemmas) : null;
      if (proof === null && turn.kind !== "untyped") await this.#report(search, types);
      return proof ?? (turn.kind === "inductive" ? null : turn);
    } finally {
      search.dispose();
    }
  }

  /**
   * Runs turns of the strengthening loop until one ends the search. Between turns the sample grows, and inductive
   * lemmas are reported.
   */
  async #runTurns(search: Strengthening, miner: LemmaMiner, types: SearchTypes): Promise<Turn> {
    const type = junction("and", types.proved);
    for (;;) {
      const turn = await search.turn();
      if (turn.kind !== "progress" || this.#budget.spent() !== null) return turn;
      const isSamplingDue = this.#samplingWork < tuning.lemmas.sample.share * this.#worked();
      const added = (isSamplingDue ? await this.#growSample() : null) ?? [];
      const state = added.find((sampled) => !miner.holds(type, sampled));
      if (state !== undefined) return { kind: "untyped", state };
      search.dropRefuted(added);
      if (this.#worked() >= this.#nextReportAt) await this.#report(search, types);
    }
  }

  /** Extends the sample by one portion, and returns the new states; null if it cannot grow. */
  async #growSample(): Promise<readonly Row[] | null> {
    const { portion, states: maxStates } = tuning.lemmas.sample;
    const { states, isExhausted } = this.#sample;
    const { length } = states;
    if (isExhausted || length >= maxStates || this.#budget.spent() !== null) return null;
    this.#sample.grow(portion, maxStates);
    this.#samplingWork += portion;
    await checkpoint(this.#budget.signal);
    return states.slice(length);
  }

  async #validate({ proved, isFinite }: SearchTypes, lemmas: readonly Expr[]): Promise<ProofResult | null> {
    const certificate = this.#module.certificate([...proved, ...lemmas]);
    const budget = this.#options.budget.child({ workSeconds: tuning.integerProofs.validation, timeoutSeconds: null });
    const checked = await this.#options.recheck(certificate, { budget, encoding: isFinite ? "bits" : "integers" });
    if (!checked.proved) return null;
    return { ...reportOf(this.#module.problem, certificate, checked, this.#seconds()), engine: "lemmas" };
  }

  /** Passes the lemmas that are inductive so far to `onLearned`, unless they are those of the last report. */
  async #report(search: Strengthening, { proved: types }: SearchTypes): Promise<void> {
    const { onLearned } = this.#options;
    if (onLearned === undefined) return;
    const lemmas = (await search.inductivePart()).map(({ expr }) => expr);
    const key = lemmas.map(expressionKey).join();
    const budget = this.#budget.child({ workSeconds: Math.max(tuning.lemmas.firstReport, this.#worked() / 2) });
    const options = { ...this.#options, budget, isExact: false };
    const learned =
      key === this.#reportedKey ? null : await learnedFrom(this.#module, { types, lemmas }, search.queries, options);
    if (learned !== null) onLearned(learned);
    this.#reportedKey = key;
    this.#nextReportAt = 3 * this.#worked();
  }
}

/**
 * Returns the explicit evaluation that the search needs: the samples, successors within the constraints, and random
 * numbers.
 */
function concreteOf(problem: Problem, samples: readonly Row[]): Concrete {
  const probe = new Probe(problem, tuning.crossCheck.ticksAtOnce, Infinity);
  const { next } = problem;
  const stateConstraints = checksOf(problem, "restriction", "state");
  const actionConstraints = checksOf(problem, "restriction", "step");
  const successors = (state: Row): readonly Row[] => {
    if (next === null || !stateConstraints.every((check) => probe.truth(check, 1, state) === true)) return [];
    const found = probe.successors(next, state);
    const states = found !== undefined && "states" in found ? found.states : [];
    return states.filter((after) => actionConstraints.every((check) => probe.truth(check, 1, state, after) === true));
  };
  return { samples, successors, below: (limit) => probe.sampler.below(limit) };
}
