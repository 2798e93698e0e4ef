// States an induction as goals in first-order logic, so that it holds for unbounded sets, sequences and integers.
// `SizeQuestions` encodes a goal and queries Z3; it throws `NotLifted` for a construct that has no encoding.
// `goal-prover.ts` decides which goals are tried, and with which lemmas.
import { invariant } from "../../base/invariant.ts";
import { call, implication, literal, prime } from "../../core/ir/build.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Expr, NamedExpr, Problem, Program, VariableId } from "../../core/ir/ir.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import { splitNext } from "../../core/ir/split-next.ts";
import { noSpan as span } from "../../base/span.ts";
import type { Evaluator } from "../../semantics/evaluator/index.ts";
import { NotLifted } from "../../../encodings/first-order/lifted.ts";
import { type Claimed, type Known, SizeQuestions } from "../../../encodings/first-order/size-questions.ts";
import { innerActions } from "../../semantics/actions/index.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import { assignmentsAndTests, assumedBy, untypedVariables } from "./candidate-states.ts";
import type { InductOptions } from "./check-inductive.ts";
import { withGreatestWitness } from "./greatest-witness.ts";
import { nextIsEvaluable, noDeadlock, type Question, type Selection } from "./obligation.ts";
import { frameOf } from "./frames.ts";
import { checkOf, isProperty } from "./is-property.ts";

/** A conjunct of the candidate that a query may assume or omit. */
export interface Lemma extends NamedExpr {
  readonly variables: readonly VariableId[];
}

/** The part of the candidate that can be encoded. Omitting the rest only weakens the hypothesis. */
export interface Hypothesis {
  /** The type conjuncts, which every query assumes. */
  readonly types: readonly Expr[];
  readonly lemmas: readonly Lemma[];
}

/** A first-order obligation. */
export interface Goal {
  readonly question: Question;
  /** The predicate to prove; null if the goal is only that the action can be evaluated. */
  readonly claim: Expr | null;
  /** The action whose steps it is about, if any. */
  readonly action: NamedExpr | null;
  /** Whether the goal follows from the hypothesis. Throws `NotLifted` if it cannot be encoded. */
  proves(queries: SizeQuestions, assumed: Assumed): Promise<boolean>;
  /** Of a consecution: returns the goal for a predicate that the conjunct implies. */
  forPart?(part: Expr): Goal;
}

/** The hypothesis of one query. */
export interface Assumed extends Hypothesis {
  /** The name of a Boolean selector for each lemma, from which an unsat core is read; null if no core is wanted. */
  readonly selectors: readonly string[] | null;
}

/** Returns all goals of a group. Those of an action count only together with the first, that it can be evaluated. */
export const goalsOf = ({ evaluable, goals }: ObligationGroup): readonly Goal[] =>
  evaluable === null ? goals : [evaluable, ...goals];

/** Goals that one query can prove together. */
export interface ObligationGroup {
  readonly section: "initiation" | "deadlock" | "steps";
  /** The goal that the action can be evaluated. The other goals count only if this one is proved. */
  readonly evaluable: Goal | null;
  readonly goals: readonly Goal[];
  /** Proves `evaluable` and all `goals`. */
  readonly together: Goal["proves"];
}

/** The obligations of an induction of length 1. The sections are independent proofs, and `steps` includes safety. */
export interface FirstOrderObligations {
  readonly groups: readonly ObligationGroup[];
  /** Throws `NotLifted` if the types cannot be encoded. */
  hypothesis(): Promise<Hypothesis>;
}

const truth = literal(true);
const and = (items: readonly Expr[]): Expr => ({ kind: "and", items, span });

/** Wraps a formula in an implication, so that its disjunctions are not split into branches. */
const asTest = (e: Expr): Expr => call("=>", truth, e);

function premisesOf({ types, lemmas, selectors }: Assumed, more: readonly Expr[] = []): Known {
  if (selectors === null) return and([...types, ...lemmas.map(({ expr }) => asTest(expr)), ...more]);
  const selected = new Map(lemmas.map(({ expr }, i) => [selectors[i], expr]));
  return { kind: "selected", always: and([...types, ...more]), selected };
}

/** Lists the obligations without running a query. */
export function firstOrderObligations(
  problem: Problem,
  options: InductOptions,
  evaluator: Evaluator,
): FirstOrderObligations {
  let encodable: Promise<Hypothesis> | undefined;
  const hypothesis = (): Promise<Hypothesis> => (encodable ??= hypothesisOf(problem, options, evaluator));
  return { groups: firstOrderGroups(problem, options), hypothesis };
}

/** Returns the goals of an induction. The preconditions are those of `SizeObligations`. A CONSTRAINT is assumed before a
 *  step, and an ACTION_CONSTRAINT only has to be evaluable. */
export function firstOrderGroups(
  problem: Problem,
  options: Pick<InductOptions, "candidate" | "safety" | "properties" | "complete" | "triesAll" | "only">,
): readonly ObligationGroup[] {
  const { program, next } = problem;
  const { candidate, safety, properties = [], complete, only } = options;
  invariant(next !== null, "there is a next-state relation");
  const constraints = checksOf(problem, "restriction", "state");
  const within = constraints.map((c) => asTest(c.expr));
  const conjuncts = splitConjuncts(program, candidate).map((c) => ({
    ...c,
    expr: withGreatestWitness(program, c.expr),
  }));
  const stepChecks = [
    ...evaluable(
      checksOf(problem, "restriction", "step"),
      constraints.map(({ expr }) => prime(expr)),
    ),
    ...(complete ? checksOf(problem, "required", "step") : []),
  ];
  const actions = properties.filter(({ about }) => about === "step");
  const successor = [{ ...candidate, name: noDeadlock, expr: { kind: "enabled", body: next, span } } as const];
  const stateClaims = [...safety.map((p) => splitConjuncts(program, p)), ...evaluable(constraints, []).map((c) => [c])];
  const selected = (kind: Question["kind"], claims: readonly NamedExpr[]): readonly (readonly NamedExpr[])[] => {
    const own = claims.filter((conjunct) => only?.has({ kind, conjunct, action: null, steps: 0 }) ?? true);
    return own.length === 0 ? [] : [own];
  };
  const initial = [...conjuncts, ...properties.filter(({ about }) => about !== "step")];
  return [
    ...selected("initiation", initial).map((claims) =>
      stateGroup("initiation", claims, (queries, _, claim) => queries.holdsAtFirst(claim)),
    ),
    ...(complete && problem.checkDeadlock
      ? [stateGroup("deadlock", successor, (queries, assumed) => queries.hasSuccessor(premisesOf(assumed, within)))]
      : []),
    ...stateClaims
      .flatMap((claims) => selected("safety", claims))
      .map((claims) =>
        stateGroup("steps", claims, (queries, assumed, claim) => queries.follows(premisesOf(assumed), claim)),
      ),
    ...splitNext(program, next, options.triesAll === true ? innerActions(program, next) : undefined).flatMap(
      (action) => actionGroup(program, action, { conjuncts, actions, stepChecks }, within, only) ?? [],
    ),
  ];
}

/** Returns for each constraint the claim `c => TRUE`, which holds exactly where `c` can be evaluated. It applies only
 *  if `guards` and the earlier constraints hold. */
const evaluable = (constraints: readonly NamedExpr[], guards: readonly Expr[]): readonly NamedExpr[] =>
  constraints.map((c, i) => ({
    ...c,
    name: `${c.name} can be evaluated`,
    expr: implication([...guards, ...constraints.slice(0, i + 1).map(({ expr }) => expr)], truth),
  }));

/** Returns the goals for claims about a single state. */
export function stateGroup(
  section: ObligationGroup["section"],
  claims: readonly NamedExpr[],
  proves: (queries: SizeQuestions, assumed: Assumed, claim: NamedExpr) => Promise<boolean>,
): ObligationGroup {
  const kind = section === "initiation" ? "initiation" : "safety";
  const goals = claims.map(
    (conjunct): Goal => ({
      question: { kind, conjunct, action: null, steps: 0 },
      claim: conjunct.expr,
      action: null,
      proves: (queries, assumed) => proves(queries, assumed, conjunct),
    }),
  );
  const all = { ...claims[0], expr: and(claims.map((c) => c.expr)) };
  return { section, evaluable: null, goals, together: (queries, assumed) => proves(queries, assumed, all) };
}

/** Returns the goals for one action: it can be evaluated, preserves each conjunct, and satisfies the `actions` of the
 *  properties and each step check. Null if `only` has none of them. */
function actionGroup(
  program: Program,
  action: NamedExpr,
  { conjuncts, actions, stepChecks }: Record<"conjuncts" | "actions" | "stepChecks", readonly NamedExpr[]>,
  within: readonly Expr[],
  only: Selection | undefined,
): ObligationGroup | null {
  const claims: readonly Claimed[] = [
    ...conjuncts.map((c) => ({ ...c, primed: true, frame: frameOf(program, c.expr) })),
    ...actions.map((c) => ({ ...c, primed: false })),
    ...stepChecks.map(({ name, expr, span: at }) => ({ name, expr, span: at, primed: false })),
  ];
  const proves =
    (claimsToProve: readonly Claimed[], orFails: boolean): Goal["proves"] =>
    (queries, assumed) =>
      queries.holdsAfter(premisesOf(assumed, within), action.expr, claimsToProve, orFails);
  const goalFor = (claim: Claimed): Goal => {
    const { name, expr, span: at, primed } = claim;
    const conjunct = isProperty(claim) ? checkOf({ name, expr, span: at, about: "step" }) : { name, expr, span: at };
    const kind = primed || isProperty(claim) ? "consecution" : "safety";
    const question = { kind, conjunct, action: action.name, steps: 0 } as const;
    const forPart = (part: Expr): Goal => goalFor({ ...claim, expr: part, frame: frameOf(program, part) });
    return { question, claim: expr, action, proves: proves([claim], false), ...(primed && { forPart }) };
  };
  const selected = claims.filter((claim) => only?.has(goalFor(claim).question) ?? true);
  const question = { kind: "safety", conjunct: { ...action, name: nextIsEvaluable }, action: null, steps: 0 } as const;
  const evaluated = { question, claim: null, action, proves: proves([], true) };
  if (selected.length === 0 && only?.has(question) === false) return null;
  return { section: "steps", evaluable: evaluated, goals: selected.map(goalFor), together: proves(selected, true) };
}

/** Returns the conjuncts of the candidate that can be encoded. A dry run without a solver tests each of them. */
async function hypothesisOf(problem: Problem, options: InductOptions, evaluator: Evaluator): Promise<Hypothesis> {
  const { program } = problem;
  const assumed = assumedBy(options);
  const { assignments, tests } = assignmentsAndTests(program, assumed);
  const dryRun = new SizeQuestions(problem, [], evaluator, () => Promise.resolve(true));
  const types: Expr[] = [];
  const isEncodable = async (e: Expr): Promise<boolean> => {
    try {
      await dryRun.follows(and([...types, e]), { ...assumed, expr: truth });
      return true;
    } catch (error) {
      const isNeeded = untypedVariables(program, { ...assumed, expr: and([truth, ...types]) }).length > 0;
      if (!(error instanceof NotLifted) || isNeeded) throw error;
      return false;
    }
  };
  for (const { expr } of assignments) if (await isEncodable(expr)) types.push(expr);
  const conjuncts = splitConjuncts(program, options.candidate);
  const lemmas: Lemma[] = [];
  const constantFacts: Expr[] = [];
  for (const { written, expr } of tests) {
    if (!(await isEncodable(asTest(expr)))) continue;
    const conjunct = conjuncts.find((c) => c.expr === written);
    if (conjunct === undefined) constantFacts.push(asTest(expr));
    else lemmas.push({ ...conjunct, expr, variables: [...mentionedVariables(program, expr)] });
  }
  return { types: [...types, ...constantFacts], lemmas };
}
