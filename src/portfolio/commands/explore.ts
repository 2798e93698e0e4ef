import { tuning } from "../../runtime/index.ts";
import { withoutChecks } from "../../core/ir/checks-of.ts";
import type { Checked, Details, StateGraph } from "../../answer/index.ts";
import { explore as exploreProblem } from "../../engines/bfs/explore.ts";
import type { CheckReport } from "../../eval/verdict/report.ts";
import { dependsOnOrder } from "../../search/facts.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { checked } from "../run/checked.ts";
import { judge, refusalsOf } from "../run/judge.ts";
import { defaultMegabytes, startExploreHelper } from "../run/machine.node.ts";
import { begin, defaultLength, type ProfileOptions, type RunOptions } from "../run/options.ts";
import { refused } from "../run/refused.ts";
import { workersFor } from "../run/workers.ts";

export interface ExploreOptions extends RunOptions, ProfileOptions {
  /** Greatest number of steps: states that are that far away are checked and not expanded. Default: all states. */
  readonly depth?: number;
  /** Threads that search. With one, the search has always the same order. Default: one at first, then one for each
   *  processor; only one where the answer depends on the order. */
  readonly workers?: number;
  /** Seed of everything random. Default 1. */
  readonly seed?: number;
  /** Memory for the states; the search ends with `unknown` before it takes more. Default: 60 % of the machine's. */
  readonly memoryMegabytes?: number;
  /** Collect the states with the steps between them, for a drawing. Default false. */
  readonly graph?: boolean;
  /** Takes what is known as soon as nothing is wrong within `length` steps; the search goes on. Not told with a VIEW, nor
   *  where whole behaviours are asked about. */
  readonly onBound?: (answer: Checked) => void;
  /** Default 10. */
  readonly length?: number;
}

/** Checks every reachable state, one by one, as TLC does. `details.search` has TLC's counts. */
export async function explore(model: Model, options: ExploreOptions = {}): Promise<Checked> {
  const run = begin(options);
  const { problem, diagnostics } = pose(model, { checks: ["POSTCONDITION", "_POSSIBLE"] });
  if (problem === null) return refused("explore", model, diagnostics, run);
  const { memoryMegabytes = defaultMegabytes() } = options;
  const workers = workersFor(options.workers ?? (dependsOnOrder(problem) ? 1 : undefined), memoryMegabytes);
  const startHelper = startExploreHelper(model, Math.max(tuning.memory.minHeap, memoryMegabytes / workers));
  const { onBound, length: steps = defaultLength } = options;
  const refusals = refusalsOf({
    ...withoutChecks(problem, "possible"),
    liveness: [],
    postcondition: problem.init === null ? problem.postcondition : null,
  });
  const answer = (judged: CheckReport, details: Details, isPartial = run.isPartial): Checked =>
    checked("explore", model, problem, judged, diagnostics, { ...run, isPartial }, details);
  const report = await run.engine(problem.program, (common) =>
    exploreProblem(
      problem,
      {
        ...common,
        depth: options.depth ?? null,
        workers: common.profiler === undefined && startHelper !== undefined ? workers : 1,
        secondsAlone: options.workers === undefined ? tuning.secondsAlone : 0,
        startHelper,
        seed: options.seed ?? 1,
        memoryBytes: Math.floor(memoryMegabytes * 2 ** 20),
        ...(onBound === undefined
          ? {}
          : { bound: { steps, tell: (seen) => onBound(answer(judge(seen, refusals), {}, true)) } }),
      },
      run.reporter,
    ),
  );
  const judged = judge(report, refusals);
  const { search } = report;
  const whole =
    search.queue === 0 &&
    judged.verdicts.every(
      (v) =>
        v.kind === "holds" ||
        (v.kind === "unknown" && v.reason === "incomplete") ||
        (v.kind === "assumption" && search.distinct > 0),
    );
  return answer(judged, {
    search: { ...search, whole },
    ...(options.graph === true ? { graph: await drawnGraph(problem, judged.verdicts[0]) } : {}),
  });
}

/** Its code is loaded only for this. */
async function drawnGraph(problem: Problem, verdict: Verdict): Promise<StateGraph> {
  const [{ stateGraph }, { placeStates }] = await Promise.all([
    import("./state-graph.ts"),
    import("./place-states.ts"),
  ]);
  const graph = stateGraph(problem, verdict);
  const places = await placeStates(graph);
  return places === undefined ? graph : { ...graph, places };
}
