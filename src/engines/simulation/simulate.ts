import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { randomFrom } from "../../eval/explicit/runtime/random.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { Profiler } from "../../core/profile/index.ts";
import { engineDiagnostic } from "../../eval/verdict/catalogue.ts";
import { checkAssumptions } from "../../eval/verdict/check-assumptions.ts";
import { LimitReached, Limits } from "../../eval/verdict/limits.ts";
import type { CheckReport, Reporter } from "../../eval/verdict/report.ts";
import { noStates } from "../../eval/verdict/no-states.ts";
import { constraintsOf, restricted, restrictionText } from "../../eval/verdict/restriction.ts";
import type { Untaken } from "../../eval/verdict/untaken.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import { RandomWalker } from "./random-walk.ts";
import { searchTools } from "../../search/search-tools.ts";
import { SharedSearch } from "../../search/shared-search.ts";
import { untakenBy } from "../../search/vacuity-of.ts";

export interface SimulateOptions {
  /** Random walks to take. */
  readonly walks: number;
  /** Steps of a walk at most. */
  readonly length: number;
  /** What TLCGet("config").mode is; default "generate". */
  readonly mode?: "bfs" | "generate";
  /** Everything random follows from it: the same seed gives the same walks. */
  readonly seed: number;
  readonly timeoutSeconds: number | null;
  readonly signal: AbortSignal;
  /** Lets in what may abort it, without waiting. */
  readonly poll?: () => void;
  /** Seconds since 1970, for JavaTime. */
  readonly now: () => number;
  /** Measures what is evaluated. */
  readonly profiler?: Profiler;
}

export interface SimulateReport extends CheckReport {
  readonly walks: number;
  readonly generated: number;
  /** Steps of the longest walk. */
  readonly longest: number;
}

/** Takes random walks until one of them finds something wrong. When none does, the verdict is `unknown`: walks are
 *  not a proof. */
export async function simulate(
  problem: Problem,
  options: SimulateOptions,
  reporter: Reporter,
): Promise<SimulateReport> {
  const warnings: Diagnostic[] = [];
  const { seed, now, profiler, mode = "generate" } = options;
  let walks = 0;
  let longest = 0;
  const tools = searchTools(problem, {
    mode,
    shared: new SharedSearch(1),
    seed,
    now,
    profiler,
    salt: () => walks,
    print: mode === "bfs" ? undefined : (text) => reporter.note(text), // beside a search, that search prints
    warn: (warning) => warnings.push(warning),
  });
  const limits = new Limits(options);
  const walker = new RandomWalker(tools, randomFrom(seed), () => limits.look(0));
  const report = (verdict: Verdict): SimulateReport => {
    const { generated } = walker.expander;
    const stats = { solverSeconds: 0, terms: 0, generated, walks };
    const engine = { engine: "random-walks", solver: "none" };
    return { verdicts: [verdict], warnings, depth: longest, ...engine, walks, generated, longest, stats };
  };
  const wrong = checkAssumptions(problem, tools.evaluator);
  if (wrong !== null) return report(wrong);
  if (problem.init === null || problem.next === null) return report({ kind: "holds", depth: 0, complete: true });
  try {
    while (walks < options.walks) {
      const verdict = walker.walk(options.length);
      walks++;
      longest = Math.max(
        longest,
        verdict !== null && "trace" in verdict ? verdict.trace.states.length - 1 : walker.steps,
      );
      if (verdict !== null) return report(verdict);
      const { generated } = walker.expander;
      if (walker.starts === 0) {
        warnings.push(noStates(problem, generated === 0 ? "initial" : "expanded"));
        const depth = generated === 0 ? -1 : 0;
        return report(restricted({ kind: "holds", depth, complete: true }, constraintsOf(problem)));
      }
      if (!limits.due) continue;
      await limits.pause(0);
      const states = { generated, distinct: 0, queue: 0 };
      reporter.step({ depth: longest, seconds: tools.facts.duration(), terms: 0, states, phase: `${walks} walks` });
    }
  } catch (error) {
    if (error instanceof LimitReached) return report(error.verdict(-1));
    throw error;
  }
  const untaken = untakenBy(problem, walker.expander.counts.actions, 0);
  warnings.push(...notWalked(untaken));
  return { ...report(noError(problem, walks)), untaken };
}

function notWalked(untaken: readonly Untaken[]): readonly Diagnostic[] {
  return untaken.length === 0
    ? []
    : [engineDiagnostic("W608", { names: untaken.map(({ name }) => name) }, untaken[0].span)];
}

function noError(problem: Problem, walks: number): Verdict {
  const constraints = constraintsOf(problem);
  const within = constraints.length === 0 ? "" : ` within ${restrictionText(constraints)}`;
  const detail = `no error in ${walks} random ${walks === 1 ? "walk" : "walks"}${within} (this is not a proof)`;
  return { kind: "unknown", depth: -1, reason: "incomplete", detail };
}
