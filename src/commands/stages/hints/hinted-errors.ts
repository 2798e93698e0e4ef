import type { Problem } from "../../../core/ir/ir.ts";
import { type HintSearch, searchHints } from "../../../engines/simulation/hints/search-hints.ts";
import { hasResumableLassos } from "../../../engines/simulation/is-resumable.ts";
import { lassoGoal } from "../../../engines/simulation/lasso-goal.ts";
import { Stepper } from "../../../engines/simulation/stepper.ts";
import { checkAssumptions } from "../../../semantics/verdict/check-assumptions.ts";
import { endsRun } from "../../../semantics/verdict/ends-run.ts";
import { isAboutInfinity } from "../../../semantics/verdict/limit-verdict.ts";
import { type Counterexample, isCounterexample, type Verdict } from "../../../semantics/verdict/verdict.ts";
import { boundFor } from "../../portfolio/rank.ts";
import { abandonAfter, LimitReached, tuning } from "../../../runtime/index.ts";
import { aspectOf } from "../../../engines/shared/states/aspect.ts";
import { type SearchTools, searchTools } from "../../../engines/shared/states/search-tools.ts";
import { SharedSearch } from "../../../engines/shared/states/shared-search.ts";
import type { Hints, HintTrace } from "../../task/hints.ts";
import { symmetryError } from "../../../engines/shared/symmetry/symmetry.ts";

interface Limits extends Pick<HintSearch, "length" | "budget"> {
  readonly seed: number;
}

/** Yields the replayed counterexamples that the hints lead to, within a bounded amount of work. It yields none if an
 *  ASSUME or the SYMMETRY is wrong, which the ordinary search reports. Precondition: `acceptsHints`. */
export async function* hintedErrors(problem: Problem, hints: Hints, limits: Limits): AsyncGenerator<Counterexample> {
  try {
    for await (const verdict of findings(problem, hints, limits))
      if (isErrorOfSpec(verdict) && boundFor(verdict) <= limits.length) yield verdict;
  } catch (error) {
    if (!(error instanceof LimitReached)) throw error;
  }
}

async function* findings(problem: Problem, hints: Hints, { seed, ...limits }: Limits): AsyncGenerator<Verdict> {
  const { phase, lassoPhase } = tuning.hints.seconds;
  const toolsOf = (searched: Problem): SearchTools =>
    searchTools(searched, { mode: "bfs", seed, shared: new SharedSearch(1) });
  const tools = toolsOf(problem);
  const isWellFormed = (): boolean =>
    checkAssumptions(problem, tools.evaluator) === null && symmetryError(problem)?.kind !== "error";
  if (abandonAfter(phase, isWellFormed) !== true) return;

  const finite = hints.traces.filter(({ kind }) => kind !== "lasso");
  const traces = tracesToSearch(finite, hints);
  yield* searchHints(new Stepper(tools, seed), { ...limits, ...traces, paths: hints.paths, workSeconds: phase });

  const behaviours = aspectOf(problem, "behaviours");
  if (!hasResumableLassos(behaviours)) return;
  for (const [property, conjuncts] of Map.groupBy(problem.liveness, ({ name }) => name)) {
    const lassos = hints.traces.filter(({ kind, name }) => kind === "lasso" && name === property);
    if (lassos.length === 0) continue;
    const own = toolsOf(behaviours);
    const search = { ...limits, ...tracesToSearch(lassos, hints), paths: [], workSeconds: lassoPhase };
    yield* searchHints(new Stepper(own, seed, lassoGoal(own, conjuncts)), search);
  }
}

/** A proof shows that a fix was complete, so the traces of its check are only replayed, in case the fix is undone. */
function tracesToSearch(traces: readonly HintTrace[], { checks }: Hints): Pick<HintSearch, "traces" | "varied"> {
  const isRepaired = ({ name }: HintTrace): boolean => {
    const results = checks.filter((check) => check.name === name);
    return results.length > 0 && results.every(({ status }) => status === "proved");
  };
  const unrepaired = traces.filter((trace) => !isRepaired(trace));
  return { traces: traces.map(({ path }) => path), varied: unrepaired.map(({ path }) => path) };
}

/** A set that the explicit evaluator cannot enumerate is no obstacle to other engines. */
function isErrorOfSpec(verdict: Verdict): verdict is Counterexample {
  if (!isCounterexample(verdict) || !endsRun(verdict, false)) return false;
  return !("diagnostic" in verdict && isAboutInfinity(verdict.diagnostic));
}
