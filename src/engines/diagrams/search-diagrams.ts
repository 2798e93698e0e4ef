// The search with decision diagrams; docs/internals/decision-diagrams.md describes it.
import { maxCount } from "../../base/format-count.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { keyOf } from "../../semantics/actions/index.ts";
import { checkAssumptions } from "../../semantics/verdict/check-assumptions.ts";
import { notChecked } from "../../semantics/verdict/omission.ts";
import type { Reporter, StepProgress } from "../../semantics/verdict/report.ts";
import { type Evidence, evidenceOf, withOmissions } from "../../semantics/verdict/evidence.ts";
import { type Untaken, untakenActions, untakenFindings } from "../../semantics/verdict/untaken.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import { type Budget, stopwatch, tuning, workwatch } from "../../runtime/index.ts";
import { searchedExpressions } from "../shared/states/aspect.ts";
import { symmetryError } from "../shared/symmetry/symmetry.ts";
import { hasEffect, viewError } from "./check-reductions.ts";
import { ConcreteSteps } from "../shared/states/concrete-steps.ts";
import { findError, pathToError } from "./find-errors.ts";
import { checkLiveness, leftOpen } from "./liveness/check-liveness.ts";
import { LivenessSearch } from "./liveness/liveness-search.ts";
import { gaveUp, incomplete, limitOf, resume } from "./pace.ts";
import { type Limits, Reachability } from "./reachability.ts";
import type { Diagram } from "./state-sets.ts";
import { validate } from "./validate.ts";
import { allStates, cover, safetyOf } from "../../semantics/verdict/coverage.ts";

export interface DiagramOptions {
  readonly budget: Budget;
  readonly seed: number;
  /** The search gives up at a limit of counted work, or if the diagram saves little over enumeration. */
  readonly givesUp: boolean;
  /** Takes the proof of safety before the temporal properties are checked. */
  readonly onSafety?: (evidence: Evidence) => void;
}

const noEffects = "decision diagrams do not support TLCGet, TLCSet, random values or file output";

const statesIn = ({ sets, root }: Diagram): number => Math.min(maxCount, Number(sets.count(root)));

const resultOf = (...findings: readonly Verdict[]): Evidence => ({
  ...evidenceOf(findings),
  depth: -1,
  engine: "diagrams",
  solver: "no solver",
});

const unknown = (detail: string): Evidence => resultOf(incomplete(detail));

/**
 * Checks the assumptions, invariants, action properties, deadlock and evaluation errors in all reachable states, and
 * then the temporal properties. A counterexample need not be a shortest one. Precondition: the problem has no other
 * checks.
 */
export async function searchDiagrams(given: Problem, options: DiagramOptions, reporter: Reporter): Promise<Evidence> {
  const problem = { ...given, view: null, symmetry: null };
  const { program, fairness, liveness, view } = given;
  if (searchedExpressions(problem).some((e) => hasEffect(program, e))) return unknown(noEffects);
  const malformed = symmetryError(given);
  if (malformed !== null) return resultOf(malformed);
  const budget = options.budget.child({ workSeconds: options.givesUp ? tuning.diagrams.maxWork : Infinity });
  const elapsed = stopwatch();
  const report: Report = (progress) => reporter.step({ depth: 0, seconds: elapsed(), ...progress });
  const { evidence, temporal } = await checkSafety(problem, view, { ...options, budget }, options.budget, report);
  if (liveness.length === 0 || evidence.findings.length > 0) return evidence;
  const unchecked = withOmissions(evidence, notChecked([...new Set(liveness.map(({ name }) => name))]));
  if (temporal === undefined || evidence.omissions.length > 0) return unchecked;
  if ([...fairness, ...liveness.map(({ expr }) => expr)].some((e) => hasEffect(program, e)))
    return withOmissions(evidence, [leftOpen(liveness, incomplete(noEffects))]);
  options.onSafety?.(unchecked);
  const { terms, diagramStates: states, diagramNodes: nodes } = evidence.stats;
  return checkLiveness(problem, evidence, temporal, {
    budget,
    outer: options.budget,
    report: (phase) => report({ terms, phase, diagram: { states, nodes } }),
  });
}

type Report = (progress: Pick<StepProgress, "terms" | "phase" | "diagram">) => void;

/** `temporal` continues on the diagram, if that is closed and the problem has temporal properties. */
async function checkSafety(
  problem: Problem,
  view: NamedExpr | null,
  { budget, seed, givesUp }: DiagramOptions,
  outer: Budget,
  report: Report,
): Promise<{ readonly evidence: Evidence; readonly temporal?: LivenessSearch }> {
  const { trial, minStatesPerNode } = tuning.diagrams;
  const worked = workwatch();
  const limits = limitsOf(budget, givesUp);
  const steps = new ConcreteSteps(problem, seed, limits.maxEnumerated);
  const rounds = search(steps, view, limits);
  try {
    for (let latest: Reachability | undefined; ;) {
      const { done, value } = resume(rounds, budget, () => latest?.best.sets.bytes ?? 0);
      if (done === true) {
        if (latest === undefined || value.findings.length > 0 || problem.liveness.length === 0)
          return { evidence: value };
        return { evidence: value, temporal: new LivenessSearch(latest, steps, budget.memoryBytes, seed) };
      }
      latest = value;
      const { sets, root, isClosed } = value.best;
      const diagram = { states: statesIn({ sets, root }), nodes: sets.nodes.size };
      report({ terms: sets.relations.circuit.terms.size, diagram });
      const isCompact = diagram.states >= minStatesPerNode * diagram.nodes;
      if (givesUp && worked() > trial && !isCompact && !isClosed) return { evidence: resultOf(gaveUp) };
      await budget.pause(0);
    }
  } catch (error) {
    return { evidence: resultOf(limitOf(error, outer)) };
  }
}

function limitsOf({ memoryBytes }: Budget, givesUp: boolean): Limits {
  const { withTimeLimit, ...usual } = tuning.diagrams;
  if (givesUp) return { ...usual, memoryBytes };
  const affordable = Math.min(memoryBytes, usual.maxMegabytes * 2 ** 20) / withTimeLimit.stateBytes;
  return { ...usual, ...withTimeLimit, memoryBytes, maxEnumerated: Math.max(usual.maxEnumerated, affordable) };
}

/** Yields after each round. */
function* search(steps: ConcreteSteps, view: NamedExpr | null, limits: Limits): Generator<Reachability, Evidence> {
  const { problem, evaluator } = steps.tools;
  const failed = checkAssumptions(problem, evaluator);
  if (failed !== null) return resultOf(failed);
  const initial = steps.expand(null);
  if (initial.error !== null) return resultOf(steps.verdictOf([], initial.error));
  if (initial.states.length === 0 || problem.next === null) return unknown("the model has no behaviour to search");
  const worked = workwatch();
  const reachability = new Reachability(steps, initial.states, limits);
  for (let checkAt: number = tuning.diagrams.firstCheck; ;) {
    reachability.round();
    yield reachability;
    if (!reachability.hasOrder) continue;
    const domains = reachability.widen();
    const { sets, root, isClosed } = reachability.best;
    const isDue = isClosed || domains === "stuck" || steps.hasMetError;
    if (!isDue && worked() < checkAt) continue;
    const errorsIn = findError(sets, root, problem.checkDeadlock && isDue);
    if (errorsIn !== null) {
      const path = pathToError(sets, sets.of(reachability.initial), errorsIn);
      const verdict = steps.replay(path.map((vector) => reachability.domains.decode(vector)));
      return verdict === null
        ? unknown("the explicit evaluator does not confirm an error in the diagram")
        : resultOf(verdict);
    }
    if (domains === "stuck") return unknown("a step leads to a value that cannot be enumerated");
    if (isClosed) {
      const proved = success(reachability, steps);
      const error = view === null ? null : viewError(problem, view, reachability);
      return error === null ? proved : resultOf(error);
    }
    checkAt = 3 * worked();
  }
}

function success({ best, domains }: Reachability, steps: ConcreteSteps): Evidence {
  const { problem } = steps.tools;
  const { sets, root } = best;
  const { omissions, terms } = sets.relations.circuit;
  const drawnStates = validate(best, domains, steps);
  const covered = [cover(safetyOf(problem), allStates(problem), { kind: "fixpoint" })];
  const untaken = omissions.length === 0 ? untakenIn(problem, best) : undefined;
  const sizes = { diagramStates: statesIn({ sets, root }), diagramNodes: sets.nodesOf(root).flat().length };
  return {
    ...withOmissions({ ...resultOf(), covered }, omissions),
    depth: 0,
    warnings: untakenFindings(untaken ?? []),
    details: { untaken },
    stats: { solverSeconds: 0, terms: terms.size, drawnStates, ...sizes },
  };
}

function untakenIn(problem: Problem, { sets, root }: Diagram): readonly Untaken[] {
  const taken = new Set<string>();
  for (const transition of sets.relations.circuit.transitions)
    for (const { guard: term, value } of transition.labels)
      if (value !== null && !taken.has(keyOf(value)) && sets.enables(root, sets.relations.test({ term, transition })))
        taken.add(keyOf(value));
  return untakenActions(
    problem,
    (action) => taken.has(keyOf(action)),
    () => null,
  );
}
