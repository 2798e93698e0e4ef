import { withoutChecks } from "../../core/ir/checks-of.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { checkAssumptions } from "../../semantics/verdict/check-assumptions.ts";
import { type Budget, LimitReached } from "../../runtime/index.ts";
import type { Reporter } from "../../semantics/verdict/report.ts";
import { restrictionsOf } from "../../semantics/verdict/restriction.ts";
import { isExitVerdict, type Verdict } from "../../semantics/verdict/verdict.ts";
import { type Evidence, evidenceOf } from "../../semantics/verdict/evidence.ts";
import { exitVerdict, isExitRequested } from "../shared/states/exit-request.ts";
import { Expander, type State, type Visitor } from "../shared/states/expander.ts";
import type { Claim } from "../shared/states/finding.ts";
import { concludePath } from "../shared/states/rebuild-trace.ts";
import { type SearchTools, searchTools } from "../shared/states/search-tools.ts";
import { SharedSearch } from "../shared/states/shared-search.ts";
import { vacuityOf } from "../shared/states/vacuity-of.ts";
import { cover, type Reach, safetyOf, untilStopped } from "../../semantics/verdict/coverage.ts";
import { asSample } from "../shared/states/as-sample.ts";
import { afterSearch, asksOnlyPostcondition } from "../shared/states/after-search.ts";

export interface DepthFirstOptions {
  /** The maximum number of steps. */
  readonly length: number;
  readonly budget: Budget;
  /** Seconds since 1970, for JavaTime. */
  readonly now: () => number;
}

/**
 * Searches all behaviours of up to `length` steps depth first. A deep error is often found after only a few states, but
 * its trace is seldom a shortest one. A state is expanded again if it is reached in fewer steps than before, so the
 * search is exhaustive up to the bound. Memory: the current path, and one string per visited state.
 */
export async function searchDepthFirst(
  problem: Problem,
  options: DepthFirstOptions,
  reporter: Reporter,
): Promise<Evidence> {
  const { now } = options;
  const print = (text: string): void => reporter.note(text);
  const tools = searchTools(problem, { mode: "dfs", shared: new SharedSearch(1), seed: 0, now, print });
  const budget = options.budget.child();
  const search = new DepthFirstSearch(tools, options.length, () => budget.look(0));
  const report = (verdict: Verdict | "finished"): Evidence => {
    const { counts } = search.expander;
    const reach = { ...search.reach, within: restrictionsOf(problem, counts.cut) };
    const vacuity = verdict === "finished" ? vacuityOf(problem, reach, counts) : null;
    return asSample(problem, {
      ...(verdict === "finished"
        ? evidenceOf([], [cover(safetyOf(problem), reach)])
        : stoppedBy(verdict, tools, reach.within)),
      facts: vacuity?.facts,
      warnings: vacuity?.findings ?? [],
      details: { untaken: vacuity?.untaken },
      stats: { solverSeconds: 0, terms: 0, distinct: counts.distinct },
      depth: verdict === "finished" ? reach.depth : -1,
      engine: "depth-first",
      solver: "no solver",
    });
  };
  const failedAssumption = checkAssumptions(problem, tools.evaluator);
  if (failedAssumption !== null) return report(failedAssumption);
  try {
    for (let verdict: Verdict | "finished" | null = search.start(); ; verdict = search.next()) {
      if (verdict !== null) return report(verdict);
      if (!budget.due) continue;
      await budget.pause(0);
      const { generated, distinct } = tools.facts.shared;
      const states = { generated, distinct, queue: search.waiting };
      reporter.step({ depth: search.steps, seconds: tools.facts.duration(), terms: 0, states });
    }
  } catch (error) {
    if (error instanceof LimitReached) return report(error.verdict(-1));
    throw error;
  }
}

/** Returns the evidence of a search that has ended early. If the spec has ended it, the POSTCONDITION is evaluated. */
function stoppedBy(verdict: Verdict, tools: SearchTools, within: Reach["within"]): Evidence {
  const { problem } = tools;
  // no depth is complete before the end
  const finding = verdict.kind === "unknown" ? { ...verdict, depth: -1 } : verdict;
  const stopped = evidenceOf([finding], untilStopped(problem, [finding], within));
  if (!isExitVerdict(verdict)) return stopped;
  const reach: Reach = { extent: "exit", depth: -1, within };
  const { findings, covered } = afterSearch({
    ...tools,
    problem: withoutChecks(problem, "possible"),
    possible: [],
    reach,
  });
  if (findings.length > 0) return evidenceOf(findings);
  if (asksOnlyPostcondition(problem)) return evidenceOf([], [cover(safetyOf(problem), reach), ...covered]);
  return { ...stopped, covered: [...stopped.covered, ...covered] };
}

/** The state of the search. The expander generates and checks states, and passes them to the `Visitor` methods. */
class DepthFirstSearch implements Visitor {
  readonly expander: Expander;
  readonly #tools: SearchTools;
  readonly #length: number;
  /** The smallest depth at which each state was reached, by its fingerprint. */
  readonly #seen = new Map<string, number>();
  readonly #path: State[] = [];
  /**
   * The stack: first the unexpanded initial states, then the unexpanded successors of each state of the path. The last
   * one of each list is expanded next.
   */
  readonly #stack: State[][] = [];
  #deepest = 0;
  #isCut = false; // whether the bound has cut off a path

  constructor(tools: SearchTools, length: number, poll: () => void) {
    this.expander = new Expander(tools, this, poll);
    this.#tools = tools;
    this.#length = length;
  }

  /** The depth of the state that was expanded last. */
  get steps(): number {
    return Math.max(0, this.#path.length - 1);
  }

  /** The number of states on the stack. */
  get waiting(): number {
    return this.#stack.reduce((n, states) => n + states.length, 0);
  }

  /** Generates the initial states. Returns a verdict if one of them has an error. */
  start(): Verdict | null {
    return this.#generate(() => this.expander.start());
  }

  /** Expands one more state. Returns a verdict when the search is over. */
  next(): Verdict | "finished" | null {
    while (this.#stack.at(-1)?.length === 0) this.#stack.pop();
    const state = this.#stack.at(-1)?.pop();
    if (state === undefined) return "finished";
    if (isExitRequested(this.#tools.evaluator)) return exitVerdict(-1);
    this.#path.length = this.#stack.length - 1;
    this.#path.push(state);
    if (this.steps < this.#length) return this.#generate(() => this.expander.expand(state, this.#path.length));
    this.#isCut = true;
    return null;
  }

  /** Pushes a generated state, unless it was already reached in as few steps. Returns whether it is new. */
  enter(state: State): boolean {
    const { facts } = this.#tools;
    const key = this.#key(state);
    const steps = this.#path.length;
    const known = this.#seen.get(key);
    if (known !== undefined && known <= steps) return false;
    this.#seen.set(key, steps);
    this.#stack[this.#stack.length - 1].push(state.slice());
    this.#deepest = Math.max(this.#deepest, steps);
    facts.diameter = this.#deepest + 1;
    if (known === undefined) facts.shared.countDistinct();
    return known === undefined;
  }

  /** Does nothing, because `enter` has already stored the state. */
  keep(): void {}

  /** Returns the path to the state that is being expanded. */
  way(): readonly State[] {
    return this.#path;
  }

  #key(state: State): string {
    const { identity } = this.#tools;
    identity.of(state);
    return identity.words.join();
  }

  /** Collects the states that `search` generates in a new list on the stack. Returns the verdict if it meets an
   *  error. */
  #generate(search: () => Claim | null): Verdict | null {
    this.#stack.push([]);
    const claim = search();
    this.#stack[this.#stack.length - 1].reverse(); // so that the first successor is expanded first
    return claim === null ? null : concludePath(this.#path, claim, this.#tools);
  }

  /** The states that a finished search has checked. */
  get reach(): Omit<Reach, "within"> {
    if (this.#isCut) return { extent: "bound", depth: this.#length };
    return { extent: "all", depth: this.expander.generated === 0 ? -1 : this.#deepest };
  }
}
