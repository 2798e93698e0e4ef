// The chained search, a bug finder for deep errors that need exact data. It adds layers to a formula (see chain.ts,
// which defines layers and turns) and queries it, until it finds a counterexample or gives up.
import { chooseEncoding } from "../../../encodings/index.ts";
import { plural } from "../../base/format-count.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { splitActions } from "../../core/ir/split-actions.ts";
import { isUnsupported, type Machine } from "../../../encodings/tla/index.ts";
import { Assertions } from "../../../encodings/unrolling/assertions.ts";
import { createMachine, mostComposites } from "../../../encodings/unrolling/create-machine.ts";
import { watchEncoding } from "../../../encodings/unrolling/watch-encoding.ts";
import { checkAssumptions } from "../../semantics/verdict/check-assumptions.ts";
import type { Reporter } from "../../semantics/verdict/report.ts";
import { errorIn, type Evidence, evidenceOf } from "../../semantics/verdict/evidence.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import { abandonAfter, type Budget, every, LimitReached, stopwatch, tuning, workwatch } from "../../runtime/index.ts";
import { createSolver, LemmaLog, type Solver } from "../../solver/index.ts";
import { Chain, type ChainTarget } from "./chain.ts";
import { ChainQueries, type Hit } from "./chain-queries.ts";
import { orderActions } from "./order-actions.ts";
import { type Actions, splitInstances } from "./split-instances.ts";
import { noBehaviours } from "../../semantics/verdict/coverage.ts";

/** The greatest factor by which the layers grow between two queries. */
const maxLayerGrowth = 1.5;

export interface ChainedOptions {
  /** The maximum number of steps of a counterexample; Infinity for no bound. */
  readonly maxSteps: number;
  /** "auto" or the name of an integer encoding. */
  readonly encoding: string;
  /** The search gives up after this much counted work. */
  readonly workSeconds: number;
  /** Called with a counterexample before the solver shortens it. */
  readonly onFound?: (result: Evidence) => void;
  readonly budget: Budget;
}

/** Searches for a counterexample in chained layers: in each layer, every action gets an optional turn in a fixed order
 *  (serial step semantics: Dubrovin, Junttila and Heljanko, 2012). A counterexample is replayed, but need not be a
 *  shortest one. Without one the verdict is `unknown`, since queries are cut off and unsupported parts are left out.
 *  Precondition: the spec uses no registers, statistics or random values, so a replay repeats each evaluation. */
export async function searchChained(problem: Problem, options: ChainedOptions, reporter: Reporter): Promise<Evidence> {
  const { program, init, next } = problem;
  const failedAssumption = checkAssumptions(problem);
  if (failedAssumption !== null) return chainedResult(failedAssumption);
  if (init === null || next === null)
    return { ...evidenceOf([], [noBehaviours(problem)]), depth: -1, engine: "chained", solver: "none" };
  const worked = workwatch();
  const split = splitActions(program, next);
  const turns = splitInstances({ ...split, actions: orderActions(problem, split.program, split.actions) });
  const search = async (unwinding: number): Promise<Evidence> => {
    const limits = { size: tuning.chained.maxElements, composites: mostComposites, unwinding };
    const machine = createMachine(turns.program, chooseEncoding(options.encoding, "auto"), limits);
    const sat = { stableFirst: true, lemmas: new LemmaLog(tuning.bounded.sharedClauses) };
    const solver = await createSolver("auto", machine.m.terms, sat);
    try {
      const chain = new Chain(problem, machine, new Assertions(machine, solver, sat), options.maxSteps);
      const parts = { problem, init, turns, machine, solver, chain, worked };
      const result = await new LayerSearch(parts, options, reporter).run();
      if (errorIn(result) !== undefined || !needsUnwinding(machine)) return result;
    } finally {
      solver.dispose();
    }
    return search(tuning.chained.unwinding);
  };
  return search(0);
}

/** Returns a result of this engine that has only a verdict. */
export function chainedResult(verdict: Verdict): Evidence {
  const depth = "trace" in verdict ? verdict.trace.states.length - 1 : -1;
  return { ...evidenceOf([verdict]), depth, engine: "chained", solver: "none" };
}

/** Whether something was unsupported that NOTE(unwinding) can encode. */
const needsUnwinding = ({ limits, exceeded }: Machine): boolean => limits.unwinding === 0 && exceeded.has("unwinding");

/** The objects that one run of the layer search works with. */
interface Parts {
  readonly problem: Problem;
  readonly init: Expr;
  readonly turns: Actions;
  readonly machine: Machine;
  readonly solver: Solver;
  readonly chain: Chain;
  /** Returns the work seconds of the whole search. */
  readonly worked: () => number;
}

// Reasons for giving up, as the verdict states them.
const tooLarge: string = "the formulas grew too large";
const lastLayer: string = "no further layer is allowed";

/** Thrown when encoding one turn exceeds its work budget. */
class FormulaTooLarge extends Error {}

/** Alternates between adding layers and querying them. */
class LayerSearch {
  readonly #parts: Parts;
  readonly #options: ChainedOptions;
  readonly #reporter: Reporter;
  readonly #budget: Budget;
  readonly #queries: ChainQueries;
  readonly #elapsed = stopwatch();
  readonly #isReportDue = every(tuning.progress);
  /** The violation targets of the earlier queries that ran out of budget, oldest first. */
  #undecided: (readonly ChainTarget[])[] = [];
  #layers = 0;

  constructor(parts: Parts, options: ChainedOptions, reporter: Reporter) {
    this.#parts = parts;
    this.#options = options;
    this.#reporter = reporter;
    this.#budget = options.budget.child();
    this.#queries = new ChainQueries(parts.problem, parts.chain, parts.machine.m.terms, parts.solver, this.#budget);
  }

  async run(): Promise<Evidence> {
    const watch = watchEncoding(this.#parts.machine, this.#budget);
    try {
      const end = await this.#search();
      if (typeof end === "string") return this.#giveUp(end);
      this.#options.onFound?.(this.#result(end.verdict));
      const { min, share } = tuning.chained.shortening;
      return this.#result((await this.#queries.shorten(end, Math.max(min, share * this.#parts.worked()))).verdict);
    } catch (error) {
      if (error instanceof LimitReached) return this.#result(error.verdict(-1));
      if (error instanceof FormulaTooLarge) return this.#giveUp(tooLarge);
      if (isUnsupported(error)) return this.#giveUp(error.message);
      throw error;
    } finally {
      watch.stop();
    }
  }

  /** Returns a counterexample, or the reason for giving up. */
  async #search(): Promise<Hit | string> {
    const { init, chain, machine, worked } = this.#parts;
    const { maxLayers } = tuning.chained;
    const { targets, enter } = this.#encode(() => chain.begin(init));
    const initError = await this.#query(targets);
    if (initError !== null) return initError;
    this.#encode(enter);
    // a behaviour needs at most a layer for each step
    const layerLimit = Math.min(maxLayers, this.#options.maxSteps);
    for (let stopReason = layerLimit === 0 ? lastLayer : null; ;) {
      const isWhole = stopReason !== tooLarge && this.#layers > 0;
      const layerTargets = this.#encode(() => chain.targets(isWhole));
      const workBeforeQuery = worked();
      const found = await this.#query(layerTargets);
      if (found !== null) return found;
      if (stopReason !== null) return stopReason;
      // a refutation proves little, so layers are added for as much work as the last query took
      const [layerGoal, workDeadline] = [
        Math.min(layerLimit, maxLayerGrowth * this.#layers),
        2 * worked() - workBeforeQuery,
      ];
      do stopReason = await this.#addLayer();
      while (stopReason === null && this.#layers < layerGoal && worked() < workDeadline);
      if (needsUnwinding(machine)) return "an interval has no static bound";
      if (this.#layers === layerLimit) stopReason ??= lastLayer;
    }
  }

  /** Returns the reason why no further layer should follow, or null. */
  async #addLayer(): Promise<string | null> {
    const { turns, chain, machine, worked } = this.#parts;
    const { maxTerms, maxLayerWork } = tuning.chained;
    const [start, before] = [worked(), chain.turns.length];
    this.#layers++;
    chain.beginLayer();
    for (const action of turns.actions) {
      if (this.#budget.due) await this.#budget.pause(0);
      if (this.#isReportDue()) this.#report("unroll");
      if (machine.m.terms.size > maxTerms || worked() - start > maxLayerWork) return tooLarge;
      this.#encode(() => chain.turn(action));
    }
    if (chain.turns.length === before) return "no action can be taken";
    return worked() < this.#options.workSeconds ? null : "the work budget was spent";
  }

  /** Queries the violations, and then the other errors: these are many, rarely reachable, and costly to refute. */
  async #query(targets: readonly ChainTarget[]): Promise<Hit | null> {
    this.#report("solve");
    const isViolation = ({ claim }: ChainTarget): boolean => claim.kind === "violated";
    const { min, share, forErrors } = tuning.chained.query;
    const seconds = Math.max(min, share * this.#parts.worked());
    const violations = targets.filter(isViolation);
    const violation = await this.#queries.find(violations, seconds);
    if (typeof violation !== "string") return violation;
    const others = targets.filter((target) => !isViolation(target));
    const error = await this.#queries.find(others, seconds * forErrors);
    if (typeof error !== "string") return error;
    if (violation === "none") this.#undecided = [];
    else this.#undecided.push(violations);
    return this.#undecided.length > 1 ? this.#resume(seconds) : null;
  }

  /** Continues the oldest undecided query. Further layers make a query harder if its behaviours do not need them, so
   *  queries of several lengths share the work (Rintanen, ECAI'04). */
  async #resume(workSeconds: number): Promise<Hit | null> {
    const found = await this.#queries.find(this.#undecided[0], workSeconds);
    if (found === "none") this.#undecided.shift();
    return typeof found === "string" ? null : found;
  }

  /** Runs an encoding on a work budget. An abandoned encoding leaves the machine unusable, so it ends the search. */
  #encode<T>(encode: () => T): T {
    const encoded = abandonAfter(tuning.chained.maxTurnWork, () => [encode()]);
    if (encoded === undefined) throw new FormulaTooLarge();
    return encoded[0];
  }

  #report(phase: "unroll" | "solve"): void {
    const { machine, solver } = this.#parts;
    const sizes = { seconds: this.#elapsed(), terms: machine.m.terms.size, solver: solver.name };
    this.#reporter.step({ ...sizes, depth: this.#layers, unit: "layer", phase });
  }

  /** Builds the `unknown` result of a search that gave up for this reason. */
  #giveUp(reason: string): Evidence {
    const { omitted } = this.#parts.chain;
    const reasons = [
      reason,
      ...(omitted === null || omitted === reason ? [] : [`left out: ${omitted}`]),
      ...(this.#queries.hasUnconfirmed ? ["the explicit evaluator cannot confirm a counterexample"] : []),
    ].join("; ");
    const detail = `no error found in ${plural(this.#layers, "chained layer")}, which is not a proof (${reasons})`;
    return this.#result({ kind: "unknown", depth: -1, reason: "incomplete", detail });
  }

  #result(verdict: Verdict): Evidence {
    const { machine, solver, turns } = this.#parts;
    const { seconds = 0, ...counts } = solver.statistics();
    const sizes = { terms: machine.m.terms.size, layers: this.#layers, turns: turns.actions.length };
    return { ...chainedResult(verdict), solver: solver.name, stats: { ...counts, solverSeconds: seconds, ...sizes } };
  }
}
