// Shortens the counterexample of any engine. The trace is first retraced to recover its actions and choices;
// `Minimizer` then works on that path.
import type { Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/trace.ts";
import { type Counterexample, isCounterexample, type Verdict } from "../../semantics/verdict/verdict.ts";
import type { Evidence } from "../../semantics/verdict/evidence.ts";
import { abandonAfter, type Budget, tuning } from "../../runtime/index.ts";
import { aspectOf } from "../shared/states/aspect.ts";
import type { Facts } from "../shared/states/facts.ts";
import { searchTools } from "../shared/states/search-tools.ts";
import { SharedSearch } from "../shared/states/shared-search.ts";
import { type Cause, causeOf } from "./cause-of.ts";
import { GuidedWalker } from "./guided-walk.ts";
import { hasResumableLassos, isResumable } from "./is-resumable.ts";
import { lassoGoal } from "./lasso-goal.ts";
import { Minimizer } from "./minimize.ts";
import { type Path, prefixesOf, type Violation } from "./path.ts";
import { Stepper } from "./stepper.ts";

/** Returns a shorter, replayed counterexample for the same error if it finds one, and otherwise the verdict itself. The
 *  traces of specs that are not `isResumable` stay as they are. `known` has the causes of earlier errors, which the
 *  shorter trace must not have. */
export async function minimizeVerdict(
  problem: Problem,
  verdict: Verdict,
  budget: Budget,
  { mode, seed, simulation }: Pick<Facts, "mode" | "seed" | "simulation">,
  effort: "quick" | "full" = "full",
  known: ReadonlySet<Cause> = new Set(),
): Promise<Verdict> {
  if (!isCounterexample(verdict) || verdict.trace.states.length < 2) return verdict;
  const isLasso = verdict.trace.loop !== undefined;
  const searched = isLasso ? aspectOf(problem, "behaviours") : problem;
  const canMinimize = isLasso ? hasResumableLassos(searched) : isResumable(searched);
  if (!canMinimize) return verdict;
  const tools = searchTools(searched, { mode, seed, shared: new SharedSearch(1) });
  tools.facts.simulation = simulation;
  const conjuncts = problem.liveness.filter(({ name }) => name === propertyOf(verdict));
  const stepper = new Stepper(tools, seed, isLasso ? lassoGoal(tools, conjuncts) : undefined);
  const found = abandonAfter(tuning.minimize.reduce, () => retrace(stepper, verdict));
  if (found?.path == null) return verdict;

  const minimizer = new Minimizer(stepper, budget, found, known);
  await minimizer.reduce();
  const walker = new GuidedWalker(stepper, prefixesOf(found.path)[0], () => budget.look(0));
  if (effort === "full") await minimizer.searchAgain(walker);

  if (prefixesOf(minimizer.best.path).length >= statesOf(verdict.trace).length) return verdict;
  const shorter = minimizer.verdict();
  if (shorter === undefined || known.has(causeOf(shorter))) return verdict;
  const isSameError = shorter.kind === verdict.kind && propertyOf(shorter) === propertyOf(verdict);
  return isSameError ? shorter : verdict;
}

/** Applies `minimizeVerdict` to the first finding of a report. */
export async function minimizeReport<Report extends Evidence>(
  problem: Problem,
  report: Report,
  budget: Budget,
  facts: Pick<Facts, "mode" | "seed">,
  effort?: "quick" | "full",
): Promise<Report> {
  const [first, ...others] = report.findings;
  if (first === undefined) return report;
  const verdict = await minimizeVerdict(problem, first, budget, facts, effort);
  if (verdict === first || !isCounterexample(verdict)) return report;
  return { ...report, findings: [verdict, ...others], depth: Math.min(report.depth, verdict.trace.states.length - 1) };
}

const propertyOf = (verdict: Verdict): string | null => ("property" in verdict ? verdict.property : null);

/** Returns the states of a trace, followed by the one that closes its loop. */
const statesOf = ({ states, loop }: Trace): Trace["states"] =>
  loop === undefined ? states : [...states, states[loop]];

/** Recovers the action and the choices of each step; null if sampling misses one. */
function retrace(stepper: Stepper, { kind, trace }: Counterexample): Violation | null {
  let path: Path | null = null;
  for (const { values } of statesOf(trace)) {
    const stepped = stepper.towards(path, values);
    if (stepped?.kind !== "path") return stepped;
    path = stepped;
  }
  // no step has violated a check, so the error is in expanding the last state
  const end = kind === "deadlock" && path !== null ? stepper.deadlock(path) : stepper.towards(path, null);
  return end?.kind === "violation" ? end : null;
}
