import type { Problem } from "../../core/ir/ir.ts";
import type { Limits } from "../../eval/verdict/limits.ts";
import type { CheckReport } from "../../eval/verdict/report.ts";
import { type Counterexample, isCounterexample, type Verdict } from "../../eval/verdict/verdict.ts";
import { metered, ticksPerSecond, tuning } from "../../runtime/index.ts";
import type { Facts } from "../../search/facts.ts";
import { searchTools } from "../../search/search-tools.ts";
import { SharedSearch } from "../../search/shared-search.ts";
import { GuidedWalker } from "./guided-walk.ts";
import { isResumable } from "./is-resumable.ts";
import { Minimizer } from "./minimize.ts";
import { type Path, prefixesOf, type Violation } from "./path.ts";
import { Stepper } from "./stepper.ts";

/** Returns a shorter, replayed counterexample for the same error of any engine; otherwise the verdict itself. Lassos, and
 *  traces of specs that are not `isResumable`, stay as they are. */
export async function minimizeVerdict(
  problem: Problem,
  verdict: Verdict,
  limits: Limits,
  { mode, seed }: Pick<Facts, "mode" | "seed">,
  effort: "quick" | "full" = "full",
): Promise<Verdict> {
  if (!isCounterexample(verdict) || verdict.trace.states.length < 3 || !isResumable(problem)) return verdict;
  if (verdict.kind === "violated" && verdict.of === "liveness") return verdict;
  const stepper = new Stepper(searchTools(problem, { mode, seed, shared: new SharedSearch(1) }), seed);
  const found = metered(tuning.minimize.reduce * ticksPerSecond, () => retrace(stepper, verdict)).result;
  if (found?.path == null) return verdict;
  const minimizer = new Minimizer(stepper, limits, found);
  await minimizer.reduce();
  const walker = new GuidedWalker(stepper, prefixesOf(found.path)[0], () => limits.look(0));
  if (effort === "full") await minimizer.searchAgain(walker);
  if (prefixesOf(minimizer.best.path).length >= verdict.trace.states.length) return verdict;
  const shorter = stepper.replayer.verdictOf(minimizer.best);
  return shorter.kind === verdict.kind && propertyOf(shorter) === propertyOf(verdict) ? shorter : verdict;
}

/** `minimizeVerdict` for the first verdict of a report. */
export async function minimizeReport<Report extends CheckReport>(
  problem: Problem,
  report: Report,
  limits: Limits,
  mode: Facts["mode"],
): Promise<Report> {
  const [first, ...others] = report.verdicts;
  const verdict = await minimizeVerdict(problem, first, limits, { mode, seed: 1 });
  if (verdict === first || !isCounterexample(verdict)) return report;
  return { ...report, verdicts: [verdict, ...others], depth: Math.min(report.depth, verdict.trace.states.length - 1) };
}

const propertyOf = (verdict: Verdict): string | null => ("property" in verdict ? verdict.property : null);

/** Recovers the action and the choices of each step; null if sampling misses one. */
function retrace(stepper: Stepper, { kind, trace }: Counterexample): Violation | null {
  let path: Path | null = null;
  for (const { values } of trace.states) {
    const stepped = stepper.towards(path, values);
    if (stepped?.kind !== "path") return stepped;
    path = stepped;
  }
  const end = kind === "deadlock" && path !== null ? stepper.deadlock(path) : stepper.towards(path, null);
  return end?.kind === "violation" ? end : null;
}
