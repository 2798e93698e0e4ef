import type { Problem } from "../../core/ir/ir.ts";
import { createSolver, isSolverName, LemmaLog } from "../../solver/index.ts";
import { type Exchange, OrderMatters, Unsupported, isUnsupported } from "../../eval/symbolic/index.ts";
import { createMachine, mostComposites } from "../../eval/unrolling/create-machine.ts";
import { checkAssumptions } from "../../eval/verdict/check-assumptions.ts";
import type { CheckOptions, Reporter } from "../../eval/verdict/report.ts";
import { constraintsOf, restricted } from "../../eval/verdict/restriction.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import { bareResult, splitVerdicts, type Result } from "../../eval/verdict/result.ts";
import { exchangesOf } from "../../transforms/symmetry/exchanges-of.ts";
import { noUnwinding, raiseLimits, type UnwindingLimits } from "./raise-limits.ts";
import { Search } from "./search.ts";
import { invariant } from "../../base/invariant.ts";
import { type EncodingName, chooseEncoding } from "../../../encodings/index.ts";
import { createLevelled } from "../../eval/explicit/levelled.ts";
import { tuning } from "../../runtime/index.ts";

/** Bounded model checking (Biere, Cimatti, Clarke, Zhu, TACAS'99): unrolls Next step by step and asks, at each depth,
 *  for something bad. So the first counterexample is a shortest one, unless an arithmetic query was postponed.
 *  Every counterexample is replayed by the explicit evaluator before it is reported. */
export async function checkBounded(problem: Problem, options: CheckOptions, reporter: Reporter): Promise<Result> {
  // without behaviours no other engine runs, and what the assumptions print is the model's result
  const print = problem.init === null ? (text: string): void => reporter.note(text) : undefined;
  const { evaluator } = createLevelled(problem.program, { deadlock: problem.checkDeadlock, print });
  const wrong = checkAssumptions(problem, evaluator);
  if (wrong !== null) return report(wrong, -1, options.solver);
  if (problem.init === null || problem.next === null)
    return report({ kind: "holds", depth: 0, complete: true }, 0, options.solver);
  const encoding = chooseEncoding(options.encoding, options.solver);
  let exchanges = options.maxErrors > 1 ? [] : exchangesOf(problem); // each counterexample stands for its permutations
  let limits = noUnwinding;
  for (let attempt = 0; ; ) {
    try {
      const found = await searchWith(problem, { ...options, attempt }, reporter, encoding, exchanges, limits);
      if (found === null) attempt++;
      else if ("unwinding" in found) limits = found;
      else return found;
    } catch (error) {
      if (!(error instanceof OrderMatters)) throw error;
      exchanges = exchanges.filter((exchange) => !error.exchanges.includes(exchange));
    }
  }
}

/** Of what a choice from Seq(S), or from all subsets of an infinite set, is tried with: more would be found with larger
 *  values, but each element multiplies the choices. */
const mostElements = 4;

/** If nothing was found, returns the limits for another search, or null if some queries need a larger budget. */
async function searchWith(
  problem: Problem,
  options: CheckOptions,
  reporter: Reporter,
  encoding: EncodingName,
  exchanges: readonly Exchange[],
  limits: UnwindingLimits,
): Promise<Result | UnwindingLimits | null> {
  const machine = createMachine(
    problem.program,
    encoding,
    { ...limits, size: mostElements, composites: mostComposites },
    options.profiler ?? null,
  );
  machine.exchanges = exchanges;
  invariant(isSolverName(options.solver), "the solver is one of the known ones");
  const sat = { stableFirst: true, lemmas: new LemmaLog(tuning.bounded.sharedClauses) };
  const solver = await createSolver(options.solver, machine.m.terms, sat);
  // a lemma is asserted to be defined, which would hide the states that exceed a limit
  const findLemmas = limits === noUnwinding ? options.findLemmas : undefined;
  const search = new Search(problem, machine, { solver, sat }, { ...options, findLemmas }, reporter);
  try {
    await search.run();
  } catch (error) {
    if (!isUnsupported(error)) throw error;
    search.verdicts.push({
      kind: "unknown",
      depth: search.depth,
      reason: "incomplete",
      detail: error.message,
      ...(error instanceof Unsupported ? { span: error.span } : {}),
    });
  } finally {
    solver.dispose();
  }
  if (search.verdicts.every((v) => v.kind === "unknown" && v.reason === "incomplete")) {
    const raised = raiseLimits(machine);
    if (raised !== null || search.open.hasPostponed) return raised;
  }
  const { seconds = 0, ...counts } = solver.statistics();
  return {
    ...splitVerdicts(search.verdicts.map((verdict) => restricted(verdict, constraintsOf(problem)))),
    warnings: search.warnings,
    details: { untaken: search.untaken, ...(search.isShortest ? {} : { isShortest: false }) },
    depth: search.depth,
    engine: "bmc",
    solver: solver.name,
    stats: {
      ...counts,
      ...search.crossCheck?.confirm(search.verdicts[0], search.untaken),
      solverSeconds: seconds,
      terms: machine.m.terms.size,
    },
  };
}

function report(verdict: Verdict, depth: number, solver: string): Result {
  return { ...bareResult(verdict), depth, engine: "bmc", solver };
}
