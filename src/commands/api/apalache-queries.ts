// The queries that only Apalache's command line needs: its notion of deadlock, its simulation, and its numbering.
import { plural } from "../../base/format-count.ts";
import { sampleBehaviours } from "../../engines/shared/cross-check/index.ts";
import type { Trace } from "../../core/trace/index.ts";
import { type Verdict, unknownVerdict, type Unknown } from "../../semantics/verdict/verdict.ts";
import { type Model, pose } from "../../frontend/model/index.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import { bounded } from "./bounded.ts";
import type { Options } from "./options.ts";
import type { Checked } from "../answer/index.ts";
import type { Expr, Program } from "../../core/ir/ir.ts";
import { createEvaluator, truthOf } from "../../semantics/evaluator/index.ts";
import { plans } from "../runner/plans.ts";
import { runPlan } from "../runner/run-plan.ts";

/** `TLCGet("level")` in the scope of any module. */
export const levelText = '(LET Talus_TLC == INSTANCE TLC IN Talus_TLC!TLCGet("level"))';

/**
 * Returns a behaviour of `length` steps or, if there is none, a longest one; it has no states if Init is unsatisfiable.
 * Returns a verdict if that cannot be decided, or if an error prevents it. A random walk usually suffices; otherwise
 * bounded searches bisect the length. Precondition: the model has no errors, and `request.invariants` names its
 * invariants.
 */
export async function longestBehaviour(model: Model, length: number, options: Options): Promise<Trace | Verdict> {
  const { generated } = pose(model, { generators: true, traceInvariants: true });
  const request = { ...model.request, invariants: [], properties: [], deadlock: false };
  const { problem } = pose({ ...model, request }, { undefinedValues: options.undefinedValues });
  let longest: Trace = { variables: [], states: [] };
  const walks = problem === null || generated ? [] : sampleBehaviours(problem, length).walks;
  for (const walk of walks) if (walk.states.length > longest.states.length) longest = walk;
  // Keep the invariants if the spec uses Gen, because its values are inferred from them too.
  const keptInvariants = generated ? (model.request.invariants ?? []) : [];
  // Bisect: a longest behaviour has at least `longest.states.length` states, and at most `maxStates`.
  let maxStates = length + 1;
  let states = maxStates;
  while (longest.states.length < maxStates) {
    // A counterexample to this invariant is a behaviour of exactly `states` states.
    const isShorter = `${levelText} # ${states}`;
    const query = readModel({ ...request, invariants: [isShorter, ...keptInvariants] }, model.host);
    const own = { ...options, length: states - 1, findVacuous: false };
    const { verdict } = await runPlan(plans.longestBehaviour, { name: "check", search: bounded }, query, own);
    if (verdict.kind === "violated" && verdict.property === isShorter) longest = verdict.trace;
    else if (verdict.kind === "holds") maxStates = states - 1;
    else if (verdict.kind === "unknown") return undecided(states - 1, verdict);
    else return verdict;
    states = (longest.states.length + maxStates + 1) >> 1;
  }
  return longest;
}

function undecided(steps: number, { detail, reason }: Unknown): Verdict {
  return unknownVerdict(`could not decide whether any behaviour has ${plural(steps, "step")} (${detail})`, -1, reason);
}

/**
 * Searches up to `runs` random sequences of actions symbolically, so that each covers all data values. Without an
 * error, the verdict is `unknown` with the cause "walks", and `stats` has the number of `runs` and the length of the
 * `longest`. A run is a deadlock only if no action is enabled after it, whatever the data.
 */
export function symbolicRuns(model: Model, runs: number, options: Options): Promise<Checked> {
  return bounded(model, { ...options, symbolicRuns: runs });
}

/** Returns the number by which `talus apalache` names a violation, as Apalache does: the index of the first violated
 *  conjunct among the conjuncts of all state invariants, or of all action properties, except the `skipped` ones. For
 *  any other property, it returns the number of these conjuncts. */
export function violatedConjunct(
  { of, property, trace }: Extract<Verdict, { kind: "violated" }>,
  model: Model,
  skipped: readonly string[],
): number {
  const { problem } = pose(model, { traceInvariants: true, undefinedValues: "skip" });
  if (problem === null) return 0;
  const isAction = of === "action-property";
  const [state, next = null] = trace.states.slice(isAction ? -2 : -1).map(({ values }) => values);
  const evaluator = createEvaluator(problem.program);
  const conjuncts = problem.checks
    .filter(({ about, name }) => about === (isAction ? "step" : "state") && !skipped.includes(name))
    .flatMap((check) => split(problem.program, check.expr).map((expr) => ({ ...check, expr })));
  const ofProperty = conjuncts.filter(({ name }) => name === property);
  const violated =
    ofProperty.find((conjunct) => truthOf(evaluator, conjunct, state, next) === false) ?? ofProperty.at(0);
  return violated === undefined ? conjuncts.length : conjuncts.indexOf(violated);
}

/** Splits a formula into conjuncts, through definitions. Unlike `splitConjuncts`, it also distributes `\A`. */
function split(program: Program, e: Expr): readonly Expr[] {
  if (e.kind === "and") return e.items.flatMap((item) => split(program, item));
  if (e.kind === "forall") return split(program, e.body).map((body) => ({ ...e, body }));
  const isName = e.kind === "apply" && e.arguments.length === 0 && !program.definitions[e.definition].recursive;
  return isName ? split(program, program.definitions[e.definition].body) : [e];
}

/** Returns an answer after the search for bad prefixes, which a run that was ended early has not had. */
export function withBadPrefixes(answer: Checked, options: Options): Promise<Checked> {
  return runPlan(plans.prefixes, { name: answer.command, search: async () => answer }, answer.model, options);
}
