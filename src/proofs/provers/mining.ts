import { Disagreement, sampleOf, testClaim } from "../../engines/shared/cross-check/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { checkBounded } from "../../engines/bmc/check-bounded.ts";
import type { Candidate } from "../inference/steps/candidate-encoder.ts";
import { isUnsupported } from "../../../encodings/tla/index.ts";
import { silentReporter } from "../../semantics/verdict/report.ts";
import { stopwatch, tuning } from "../../runtime/index.ts";
import { SolverUnavailable } from "../../solver/index.ts";
import { type ProveOptions, type ProofResult, engineOptions, type ProofTask, silenced } from "../task.ts";
import { reportOf } from "../certify.ts";
import { settledAtFirst } from "../settled-at-first.ts";
import { reportLearned } from "../inference/partial-proofs/learned.ts";
import { InvariantSearch, type Mined, type Templates } from "../inference/houdini/invariant-search.ts";
import { type ProofModule, proofModule } from "../inference/proof-module.ts";
import type { Workbench } from "../inference/workbench.ts";
import { untilStopped } from "../../semantics/verdict/coverage.ts";
import { errorIn } from "../../semantics/verdict/evidence.ts";
import { unknownVerdict } from "../../semantics/verdict/verdict.ts";

/** Mined candidates are reported before Spacer only if they are this few: pruning them takes a query for each. */
const maxReported = 40;

/**
 * Proves a problem over unbounded integers, or finds a counterexample. It runs Houdini with each of the `stages` of
 * templates in turn, and then Spacer with Houdini's lemmas. If neither succeeds, a bounded search looks for an error.
 * The search is not trusted: `proved` requires that `recheck` validates the certificate's text.
 */
export async function proveOverIntegers(task: ProofTask, stages: readonly Templates[]): Promise<ProofResult> {
  const options = engineOptions(silenced(task));
  const problem = { ...task.problem, liveness: [] };
  const earlyResult = await settledAtFirst(problem, options, silentReporter);
  if (earlyResult !== null) return earlyResult;
  return new IntegerProof(proofModule(task.model, problem, task.options.lemmas), options, task.bench).run(stages);
}

/** Whether a random walk shows an error, so that there is no proof to look for. */
export function isRefutedBySample(problem: Problem): boolean {
  try {
    testClaim(problem, sampleOf(problem), {});
    return false;
  } catch (error) {
    if (error instanceof Disagreement) return true;
    throw error;
  }
}

class IntegerProof {
  readonly #module: ProofModule;
  readonly #options: ProveOptions;
  readonly #bench: Workbench | undefined;
  readonly #seconds = stopwatch();
  /** The explanation of an `unknown` verdict. A more specific one may replace it. */
  #failureReason =
    "no inductive invariant was found; state one for talus induct, or bound the integers with a CONSTRAINT";

  constructor(module: ProofModule, options: ProveOptions, bench?: Workbench) {
    this.#module = module;
    this.#bench = bench;
    this.#options = options;
  }

  async run(stages: readonly Templates[]): Promise<ProofResult> {
    const { budget } = this.#options;
    // if a step outlasts one turn, hundreds of queries about it would not end either
    const search = new InvariantSearch(this.#module, budget, tuning.prove.encodingTurn.first, this.#bench);
    try {
      const report = isRefutedBySample(this.#module.problem) ? null : await this.#prove(search, stages);
      if (report !== null) return report;
    } catch (error) {
      if (!isUnsupported(error) && !(error instanceof SolverUnavailable)) throw error;
      this.#failureReason = error.message;
    } finally {
      search.dispose();
    }
    const report = await this.#boundedSearch(tuning.integerProofs.deepSearch);
    if (hasError(report)) return report;
    const reason = budget.spent() ?? "incomplete";
    const detail = reason === "incomplete" ? this.#failureReason : "the proof was not finished";
    const findings = [unknownVerdict(detail, 0, reason)];
    const covered = untilStopped(this.#module.problem, findings); // `settledAtFirst` has checked the initial states
    return { ...report, findings, covered, engine: "spacer", depth: 0, facts: [], warnings: [] };
  }

  /** Returns a proof or a counterexample, or null. A shallow bounded search follows the first stage of templates. */
  async #prove(search: InvariantSearch, stages: readonly Templates[]): Promise<ProofResult | null> {
    const budget = this.#options.budget.child({ workSeconds: tuning.integerProofs.houdini });
    let found: Mined | null = null;
    for (const templates of stages) {
      const stronger = await search.houdini(
        templates,
        budget,
        templates === "types" ? undefined : this.#options.onRefuted,
      );
      found = stronger ?? found;
      const report = stronger === null ? null : await this.#certify(stronger, "houdini");
      if (report !== null) return report;
      if (stronger !== null && templates === 0 && stronger.lemmas.length <= maxReported)
        await this.#reportLemmas(stronger);
      const isSearchDue = templates === 0 && this.#options.besideOthers !== true;
      const shallow = isSearchDue ? await this.#boundedSearch(tuning.integerProofs.shallowSearch) : null;
      if (shallow !== null && hasError(shallow)) return shallow;
    }
    found ??= await search.houdini("types");
    const solved = found === null ? null : await search.spacer(found);
    const report = solved === null ? null : await this.#certify(solved, "spacer");
    if (report === null && found !== null && !stages.includes("types")) await this.#reportLemmas(found);
    return report;
  }

  /** Reports the lemmas, unless sets were cut short: their validation would delay the search for a proof. */
  async #reportLemmas({ queries, lemmas }: Mined): Promise<void> {
    const { onLearned, budget } = this.#options;
    const { types, isTruncated } = queries.typed;
    if (onLearned === undefined || isTruncated || budget.spent() !== null) return;
    const kept = (await queries.irredundant(lemmas)).map(({ expr }) => expr);
    await reportLearned(this.#module, { types, lemmas: kept, isExact: true }, queries, this.#options);
  }

  /** Validates a minimal set of lemmas that suffices in the encoded system. If that fails, validates all of them, since
   *  deadlock freedom or larger sets may need more. */
  async #certify({ queries, lemmas }: Mined, engine: string): Promise<ProofResult | null> {
    const { budget, recheck } = this.#options;
    const validate = async (chosen: readonly Candidate[]): Promise<ProofResult | null> => {
      const certificate = this.#module.certificate([...queries.typed.types, ...chosen.map(({ expr }) => expr)]);
      const limits = {
        budget: budget.child({ workSeconds: tuning.integerProofs.validation, timeoutSeconds: null }),
        encoding: "integers",
      };
      const checked = await recheck(certificate, limits);
      if (checked.proved) return { ...reportOf(this.#module.problem, certificate, checked, this.#seconds()), engine };
      const undecided = checked.obligations.find((o) => o.answer !== "holds");
      if (undecided?.reason != null && !limits.budget.signal.aborted)
        this.#failureReason = `a candidate invariant was found, but not validated: ${undecided.reason}`;
      return null;
    };
    const minimal = await queries.minimalProof(lemmas);
    if (minimal === null) return null;
    const report = await validate(minimal);
    return report !== null || minimal.length === lemmas.length ? report : validate(await queries.irredundant(lemmas));
  }

  async #boundedSearch({
    length,
    seconds,
  }: {
    readonly length: number;
    readonly seconds: number;
  }): Promise<ProofResult> {
    const budget = this.#options.budget.child({ workSeconds: seconds });
    const limits = { length, maxErrors: 1, crossCheck: false, encoding: "integers", budget };
    return checkBounded(this.#module.problem, { ...this.#options, ...limits, unwinds: false }, silentReporter);
  }
}

const hasError = (report: ProofResult): boolean => errorIn(report) !== undefined;
