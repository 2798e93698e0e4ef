// The search with decision diagrams; docs/internals/decision-diagrams.md describes it.
import { maxCount } from "../../base/format-count.ts";
import { mayHaveOther } from "../../core/ir/effects.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { keyOf, namedActions } from "../../eval/problem/named-actions.ts";
import { isUnsupported } from "../../eval/symbolic/index.ts";
import { checkAssumptions } from "../../eval/verdict/check-assumptions.ts";
import type { Reporter } from "../../eval/verdict/report.ts";
import { type Evidence, evidenceOf, withOmissions } from "../../eval/verdict/evidence.ts";
import { type Untaken, untakenFindings } from "../../eval/verdict/untaken.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import { type Budget, LimitReached, observeWork, stopwatch, tuning, workwatch } from "../../runtime/index.ts";
import { searchedExpressions } from "../../search/aspect.ts";
import { ConcreteSteps } from "./concrete-steps.ts";
import { findError, pathToError } from "./find-errors.ts";
import { Reachability } from "./reachability.ts";
import type { Diagram } from "./state-sets.ts";
import { validate } from "./validate.ts";
import { allStates, cover, safetyOf } from "../../eval/verdict/coverage.ts";

export interface DiagramOptions {
  readonly budget: Budget;
  readonly seed: number;
  /** The search gives up at a limit of counted work, or if the diagram saves little over enumeration. */
  readonly givesUp: boolean;
}

const unfinished = "the decision diagrams gave up; with a time limit, they go on until it ends";

const hasEffect = mayHaveOther(["print", "assert", "outside", "composition"]);

const statesIn = ({ sets, root }: Diagram): number => Math.min(maxCount, Number(sets.count(root)));

const resultOf = (...findings: readonly Verdict[]): Evidence => ({
  ...evidenceOf(findings),
  depth: -1,
  engine: "diagrams",
  solver: "no solver",
});

const unknown = (detail: string): Evidence => resultOf({ kind: "unknown", depth: -1, reason: "incomplete", detail });

/**
 * Checks the assumptions, invariants, action properties, deadlock and evaluation errors in all reachable states.
 * A counterexample need not be a shortest one. Precondition: the problem has no other checks.
 */
export async function searchDiagrams(problem: Problem, options: DiagramOptions, reporter: Reporter): Promise<Evidence> {
  if (searchedExpressions(problem).some((e) => hasEffect(problem.program, e)))
    return unknown("decision diagrams do not support TLCGet, TLCSet, random values or file output");
  const { maxWork, trial, minStatesPerNode } = tuning.diagrams;
  const budget = options.budget.child({ workSeconds: options.givesUp ? maxWork : Infinity });
  const worked = workwatch();
  const elapsed = stopwatch();
  const rounds = search(new ConcreteSteps(problem, options.seed), budget.memoryBytes);
  try {
    for (let latest: Reachability | undefined; ; ) {
      const { done, value } = withinBudget(budget, latest, () => rounds.next());
      if (done === true) return value;
      latest = value;
      const { sets, root, isClosed } = value.best;
      const diagram = { states: statesIn({ sets, root }), nodes: sets.nodes.size };
      reporter.step({ depth: 0, seconds: elapsed(), terms: sets.relations.circuit.terms.size, diagram });
      const isCompact = diagram.states >= minStatesPerNode * diagram.nodes;
      if (options.givesUp && worked() > trial && !isCompact && !isClosed) return unknown(unfinished);
      await budget.pause(0);
    }
  } catch (error) {
    if (isUnsupported(error)) return unknown(error.message);
    if (error instanceof RangeError && /call stack/.test(error.message))
      return unknown("the diagram is too deep for the call stack");
    if (!(error instanceof LimitReached)) throw error;
    const isOutOfWork = error.limit === "interrupted" && options.budget.spent() === null;
    return isOutOfWork ? unknown(unfinished) : resultOf(error.verdict(-1));
  }
}

function withinBudget<T>(budget: Budget, reachability: Reachability | undefined, run: () => T): T {
  const lift = observeWork(() => budget.check(reachability?.best.sets.bytes ?? 0));
  try {
    return run();
  } finally {
    lift();
  }
}

/** Yields after each round. */
function* search(steps: ConcreteSteps, memoryBytes: number): Generator<Reachability, Evidence> {
  const { problem, evaluator } = steps.tools;
  const failed = checkAssumptions(problem, evaluator);
  if (failed !== null) return resultOf(failed);
  const initial = steps.expand(null);
  if (initial.error !== null) return resultOf(steps.verdictOf([], initial.error));
  if (initial.states.length === 0 || problem.next === null) return unknown("the model has no behaviour to search");
  const worked = workwatch();
  const reachability = new Reachability(steps, initial.states, memoryBytes);
  for (let checkAt: number = tuning.diagrams.firstCheck; ; ) {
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
    if (isClosed) return success(reachability, steps);
    checkAt = 3 * worked();
  }
}

function success({ best, domains }: Reachability, steps: ConcreteSteps): Evidence {
  const { problem } = steps.tools;
  const { sets, root } = best;
  const { omissions, terms } = sets.relations.circuit;
  const drawnStates = validate(best, domains, steps);
  const covered = [cover(safetyOf(problem), allStates(problem), { kind: "fixpoint" })];
  const untaken = omissions.length === 0 ? untakenActions(problem, best) : undefined;
  const sizes = { diagramStates: statesIn({ sets, root }), diagramNodes: sets.nodesOf(root).flat().length };
  return {
    ...withOmissions({ ...resultOf(), covered }, omissions),
    depth: 0,
    warnings: untakenFindings(untaken ?? []),
    details: { untaken },
    stats: { solverSeconds: 0, terms: terms.size, drawnStates, ...sizes },
  };
}

function untakenActions({ program, next }: Problem, { sets, root }: Diagram): readonly Untaken[] {
  const taken = new Set<string>();
  for (const transition of sets.relations.circuit.transitions)
    for (const { guard: term, value } of transition.labels)
      if (value !== null && !taken.has(keyOf(value)) && sets.enables(root, sets.relations.test({ term, transition })))
        taken.add(keyOf(value));
  const actions = next === null ? [] : namedActions(program, next);
  return actions.filter((action) => !taken.has(keyOf(action))).map(({ name, span }) => ({ name, span, steps: null }));
}
