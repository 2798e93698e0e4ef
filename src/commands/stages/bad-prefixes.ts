// A few steps may violate a temporal property whatever follows, while a constraint cuts off all their fair
// continuations. A search for fair cycles then finds nothing, so this stage looks for such prefixes after its answer.
// In a machine closed spec they are counterexamples, and otherwise only facts.
import type { Checked } from "../answer/index.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import { mayInfluenceSearch } from "../../engines/shared/states/hidden-input.ts";
import { placeOf } from "../../frontend/value-flow/index.ts";
import { tuning } from "../../runtime/index.ts";
import { createEvaluator } from "../../semantics/evaluator/index.ts";
import { confirmPrefixOf } from "../../semantics/lasso/index.ts";
import { isMachineClosed } from "../../semantics/temporal/is-machine-closed.ts";
import { decides, strongest } from "../../semantics/verdict/coverage.ts";
import { errorIn, withOmissions } from "../../semantics/verdict/evidence.ts";
import { isComplete, type Verdict } from "../../semantics/verdict/verdict.ts";
import { withCheckErrors } from "../portfolio/further-errors.ts";
import type { Strategy } from "../portfolio/strategy.ts";
import type { Stage, Turn } from "../runner/stage.ts";
import { defaultLength, type Options } from "../task/options.ts";
import type { Result } from "../task/strategy-events.ts";
import { premiseDiagnostic } from "./goals/catalogue.ts";
import { workFor } from "./goals/decide-goals.ts";
import { sideQuery } from "./side-query.ts";
import { type Fact, factsIn, withFacts } from "../../semantics/verdict/fact.ts";
import { conclusionOf } from "../../semantics/temporal/conclusion-of.ts";

export const badPrefixes: Stage = ({ model: { request }, options }) => {
  if (options.besideOthers === true || request.mutation !== undefined) return null;
  const found: Found = { errors: [], facts: [], warnings: [], pending: [] };
  return {
    after: (main) => {
      const { problem } = main;
      const hasEnded = errorIn(main) !== undefined && main.details.hasKeptGoing !== true;
      const unsearched = problem?.liveness.filter((property) => lacksPrefixSearch(property, main)) ?? [];
      if (problem === null || unsearched.length === 0 || hasEnded) return null;
      const checks = checksOf(problem, "restriction");
      const temporal = { ...problem, checks, liveness: unsearched, checkDeadlock: false, postcondition: null };
      return (turn) => search(temporal, main, options, turn, found);
    },
    join: (main) => {
      const { pending: checks, facts, warnings } = found;
      if ([checks, facts, warnings, found.errors].every(({ length }) => length === 0)) return main;
      const detail = `the search for finite violations of ${checks.join(", ")} has not finished; with \`talus check --length K\`, it stops after K steps`;
      const omissions = checks.length === 0 ? [] : [{ reason: "undecided", detail, checks } as const];
      const warned = { ...withOmissions(withFacts(main, facts), omissions), warnings: [...main.warnings, ...warnings] };
      if (main.problem === null || found.errors.length === 0) return warned;
      const joined = withCheckErrors(warned, found.errors, main.problem);
      return { ...joined, details: { ...joined.details, hasKeptGoing: main.details.hasKeptGoing } };
    },
  };
};

/** The results so far. */
interface Found {
  readonly errors: Result[];
  readonly facts: Fact[];
  readonly warnings: Diagnostic[];
  /** The properties that a bad prefix would violate, until a search has found one or excluded all. */
  pending: readonly string[];
}

/** The bounded search finds the short prefixes. After a complete answer, a complete search looks for the others. */
async function search(problem: Problem, main: Checked, options: Options, turn: Turn, found: Found): Promise<void> {
  const { mayHideBadPrefix } = await import("../../semantics/temporal/may-hide-bad-prefix.ts");
  let open = mayHideBadPrefix(problem);
  const evaluator = createEvaluator(problem.program);
  const closed = open.filter(({ expr }) => isMachineClosed(problem, evaluator, expr));
  found.pending = [...new Set(closed.map(({ name }) => name))];
  if (found.pending.length > 0) turn.report();
  const settle = (isSettled: (name: string) => boolean): void => {
    found.pending = found.pending.filter((name) => !isSettled(name));
  };
  const { stutters, seed, length = main.bound ?? defaultLength } = options;
  const ask: Ask = (own, engine, workSeconds, settings) => {
    const [model, share] = [{ ...main.model, problem: own }, turn.budget.child({ workSeconds })];
    return turn.ask(sideQuery(model, options, engine, share, { crossCheck: false, ...settings, seed }));
  };
  /** Records a counterexample, and returns whether there is one. */
  const record = (answer: Checked, verdict: Verdict | null): boolean => {
    if (verdict?.kind !== "violated") return false;
    const depth = verdict.trace.states.length - 1;
    const details = { isShortest: answer.engine === "bmc" };
    found.errors.push({ ...answer, findings: [verdict], refuted: undefined, covered: [], depth, details });
    const isDone = (name: string): boolean => main.details.hasKeptGoing !== true || name === verdict.property;
    open = open.filter(({ name }) => !isDone(name));
    settle(isDone);
    return true;
  };
  while (open.length > 0) {
    const { bounded } = await import("../portfolio/strategies/bounded.ts");
    const workSeconds = Math.max(tuning.stages.sideQuery, workFor(main, false).engine);
    const answer = await ask({ ...problem, liveness: open }, bounded, workSeconds, { length, stutters });
    if (record(answer, answer.verdict)) continue;
    const cutShort = open.filter((property) => lacksPrefixSearch(property, answer, true));
    const needsAll = (name: string): boolean => main.bound === undefined && isProved(name, main);
    settle((name) => !cutShort.some((one) => one.name === name) && (!needsAll(name) || isProved(name, answer)));
    found.facts.push(...factsIn(answer).filter(({ kind }) => kind === "bad prefix"));
    const names = cutShort.filter((property) => !closed.includes(property)).map(({ name }) => name);
    if (names.length > 0) found.warnings.push(premiseDiagnostic("N619", { names, length }, open[0].span));
    break;
  }
  for (;;) {
    const conjuncts = closed.filter(({ name }) => found.pending.includes(name) && isProved(name, main));
    if (conjuncts.length === 0) return;
    const { answer, prefix } = await searchAll({ ...problem, liveness: conjuncts }, main, ask, options);
    if (!record(answer, prefix)) return settle((name) => isProved(name, answer));
  }
}

/** Answers a query with one engine, within so many work seconds if they are given. */
type Ask = (problem: Problem, engine: Strategy, workSeconds: number | undefined, options?: Options) => Promise<Checked>;

/** Looks for a bad prefix of any length. Without fairness, a behaviour may stop anywhere, so the safety part of a property
 *  has a lasso exactly if the property has a bad prefix. */
async function searchAll(
  problem: Problem,
  main: Checked,
  ask: Ask,
  { crossCheck }: Options,
): Promise<{ answer: Checked; prefix: Verdict | null }> {
  const { program } = problem;
  const { safetyPart } = await import("../../semantics/temporal/safety-part.ts");
  const conclusions = problem.liveness.map((one) => ({
    ...one,
    expr: conclusionOf(program, one.expr)?.expr ?? one.expr,
  }));
  const liveness = conclusions.map((one) => ({ ...one, expr: safetyPart(program, one.expr) }));
  // a check's writes to registers may change the behaviours
  const whole = main.problem ?? problem;
  const writing = checksOf(whole, "required").filter(({ expr }) => mayInfluenceSearch(whole, expr));
  const query = {
    ...problem,
    checks: [...problem.checks, ...writing],
    liveness,
    fairness: [],
    view: null,
    symmetry: null,
  };
  const { explore } = await import("../portfolio/strategies/explore.ts");
  // if the explicit search has been through these states once, it needs no limit
  const workSeconds = main.engine === "explicit" ? undefined : workFor(main, true).engine;
  const { diagrams } = await import("../portfolio/strategies/diagrams.ts");
  // a compiled search is long, and trusts the symbolic evaluator anyway, so the diagrams get a short try after it
  const isCompiled = main.details.search?.compiled !== undefined;
  const forDiagrams = workSeconds ?? (isCompiled ? workFor(main, false).search : undefined);
  const symbolic = forDiagrams === undefined ? null : await ask(query, diagrams, forDiagrams, { crossCheck });
  const isDecided = symbolic !== null && (isComplete(symbolic.verdict) || symbolic.verdict.kind === "violated");
  const answer = isDecided ? symbolic : await ask(query, explore, workSeconds);
  const { verdict } = answer;
  if (verdict.kind !== "violated") return { answer, prefix: null };
  const violated = conclusions.filter(({ name }) => name === verdict.property);
  return { answer, prefix: confirmPrefixOf(problem, violated, verdict.trace) };
}

const resultOf = (name: string, { obligations }: Checked): string | undefined =>
  obligations?.find((one) => one.kind === "temporal" && one.name === name)?.result.status;

/** Whether a search or a proof has finished without finding a violation, be it a sample or vacuous. */
function isProved(name: string, answer: Checked): boolean {
  const id = { kind: "temporal", name } as const;
  const coverage = strongest(answer.covered, id);
  const hasFinished = coverage !== undefined && (coverage.extent === "all" || coverage.isExhausted === true);
  return hasFinished && decides(coverage, id) && resultOf(name, answer) !== "violated";
}

/** Whether the answer has neither a bad prefix of the property, nor a finished bounded search for one. Unless `isAsked`,
 *  only a property in which the answer has found no error needs that. */
function lacksPrefixSearch({ name, span }: NamedExpr, answer: Checked, isAsked = false): boolean {
  const holds = resultOf(name, answer) === "holds" || isProved(name, answer);
  const isShown = factsIn(answer).some((one) => one.kind === "bad prefix" && placeOf(one.span) === placeOf(span));
  return !isShown && (holds ? answer.engine !== "bmc" : isAsked);
}
