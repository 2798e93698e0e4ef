// Parameterized verification: checks that an invariant is inductive for all values of some open constants.
import type { Evaluator } from "../../semantics/evaluator/index.ts";
import { implication, junction, literal, prime } from "../../core/ir/build.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Check, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import { NotLifted } from "../../../encodings/first-order/lifted.ts";
import type { OpenConstant } from "../../../encodings/first-order/open-constants.ts";
import { type SizePremises, SizeQuestions } from "../../../encodings/first-order/size-questions.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import { assignmentsAndTests, untypedVariables } from "../induction/candidate-states.ts";
import {
  firstOrderGroups,
  type Goal,
  goalsOf,
  type Hypothesis,
  type ObligationGroup,
  stateGroup,
} from "../induction/first-order-obligations.ts";
import { evaluable, keyOf, noDeadlock, type Obligation, type Selection } from "../induction/obligation.ts";
import {
  type GoalProof,
  type GoalSolver,
  type GoalTask,
  QuantifiedProver,
  restarts,
} from "../induction/quantified-prover.ts";
import { splitClaim } from "../induction/split-claim.ts";

/** How hard a goal is tried. */
export type Effort = "short" | "usual" | "long";

/** The obligations Init => P, P /\ Next => P' and P => Safety, for all values of the open constants that each method is
 *  given. It ignores the ASSUMEs, and assumes no CONSTRAINT. Each method throws NotLifted for a formula without an
 *  encoding, and returns false once `isOver` is true.
 *
 *  Precondition: every counterexample to induction, for any such values, is a model of the formulas. That requires:
 *  - the constants come from `freeSets` and `integerConstants`, so each can change while the others do not;
 *  - no ground value depends on one of them (`Lifter.isFixed`, `isOpaque`, `withOpenIntegers`);
 *  - `Lifter.value` is exact wherever `failures` is false. Both list what they encode and throw NotLifted otherwise;
 *  - `pick` (Skolemization) occurs only positively, `sample` (an under-approximation) only negatively. */
export class SizeObligations {
  readonly groups: readonly ObligationGroup[];
  readonly hypothesis: Hypothesis;
  readonly proofs: GoalProof[] = [];
  /** Those of the proofs, and of the assumptions. */
  readonly premises: SizePremises[] = [];
  readonly #problem: Problem;
  readonly #evaluator: Evaluator;
  readonly #solver: GoalSolver;
  readonly #prover: QuantifiedProver;
  readonly #isOver: () => boolean;
  readonly #persists: boolean;
  readonly #supports: ReadonlyMap<string, readonly string[] | undefined>;

  /** The supports of the obligations that are `proved` for the configured constants are tried first. With `only`, the
   *  goals are not a proof of the invariant. */
  constructor(
    problem: Problem,
    candidate: NamedExpr,
    evaluator: Evaluator,
    solver: GoalSolver,
    isOver: () => boolean = () => false,
    proved: readonly Obligation[] = [],
    only?: Selection,
  ) {
    this.#persists = only?.persists ?? false;
    this.#problem = withoutConstraints(problem);
    this.#evaluator = evaluator;
    this.#solver = solver;
    this.#prover = new QuantifiedProver(this.#problem, evaluator, isOver);
    this.#isOver = isOver;
    this.#supports = new Map(proved.map((o) => [keyOf(o), o.support]));
    const safety = checksOf(this.#problem, "required", "state").filter(({ expr }) => expr !== candidate.expr);
    const initial = checksOf(problem, "required", "initial state").filter(
      (conjunct) => only?.has({ kind: "initiation", conjunct, action: null, steps: 0 }) ?? true,
    );
    this.groups = [
      ...initial.map((claim) => stateGroup("initiation", [claim], (queries) => queries.holdsAtFirst(claim))),
      ...firstOrderGroups(this.#problem, { candidate, safety, complete: true, triesAll: proved.length > 0, only }),
    ];
    this.hypothesis = hypothesisOf(problem, candidate);
  }

  /** Encodes every obligation, with only the types as its hypothesis, and calls no solver. */
  async encode(open: readonly OpenConstant[]): Promise<void> {
    const queries = new SizeQuestions(this.#problem, open, this.#evaluator, async () => true, this.#isOver);
    for (const group of this.groups) await group.together(queries, { ...this.hypothesis, lemmas: [], selectors: null });
  }

  /** Whether one short query proves all goals of the group. */
  async provesAll(group: ObligationGroup, open: readonly OpenConstant[]): Promise<boolean> {
    const proof = await this.#prover.together(
      { proves: group.together, hypothesis: this.hypothesis, open },
      this.#solver,
    );
    if (proof !== null) this.#record([proof]);
    return proof !== null;
  }

  /** Whether the goal is proved. */
  async proves(goal: Goal, open: readonly OpenConstant[], effort: Effort): Promise<boolean> {
    const task = this.#taskFor(goal, open);
    let proofs = await this.#prover.prove(task, effort === "usual" ? ["short", "usual"] : [effort], this.#solver);
    for (const round of effort === "long" && this.#persists ? restarts : [])
      if (proofs === "unknown" && !this.#isOver()) proofs = await this.#prover.prove(task, [round], this.#solver);
    if (typeof proofs !== "string") this.#record(proofs);
    return typeof proofs !== "string";
  }

  /** See `QuantifiedProver.sketch`. */
  sketch(goal: Goal, open: readonly OpenConstant[]): Promise<readonly string[] | null> {
    return this.#prover.sketch(this.#taskFor(goal, open), this.#solver);
  }

  #taskFor(goal: Goal, open: readonly OpenConstant[]): GoalTask {
    const support = this.#supports.get(keyOf(goal.question));
    return { goal, hypothesis: this.hypothesis, support, open, findsSupport: false };
  }

  #record(proofs: readonly GoalProof[]): void {
    this.proofs.push(...proofs);
    this.premises.push(...proofs.map(({ premises }) => premises));
  }
}

/** Returns a goal as a clause, such as "Vote preserves OneLeader". */
export function statementOf({ question: { kind, conjunct }, action, claim }: Goal): string {
  if (kind === "initiation") return `${conjunct.name} holds initially`;
  if (kind === "consecution") return `${action?.name} preserves ${conjunct.name}`;
  if (action !== null) return claim === null ? evaluable(action.name) : `${action.name} satisfies ${conjunct.name}`;
  if (conjunct.name.endsWith(evaluable(""))) return conjunct.name;
  return conjunct.name === noDeadlock ? "there is no deadlock" : `the invariant implies ${conjunct.name}`;
}

/** Returns the problem in which the constraints restrict nothing, and only have to be evaluable. */
function withoutConstraints(problem: Problem): Problem {
  const ofStates = checksOf(problem, "restriction", "state");
  const checks = problem.checks.map((check): Check => {
    if (check.role !== "restriction") return check;
    // as in a search, a constraint is evaluated only where the earlier ones hold
    const guards =
      check.about === "state"
        ? ofStates.slice(0, ofStates.indexOf(check)).map(({ expr }) => expr)
        : ofStates.map(({ expr }) => prime(expr));
    return {
      ...check,
      role: "required",
      name: evaluable(check.name),
      expr: implication([...guards, check.expr], literal(true)),
    };
  });
  return { ...problem, checks };
}

/** Divides the candidate into its types and its lemmas. It stays whole unless each variable has a type conjunct. */
function hypothesisOf({ program }: Problem, candidate: NamedExpr): Hypothesis {
  if (untypedVariables(program, candidate).length > 0) return { types: [candidate.expr], lemmas: [] };
  const { assignments, tests } = assignmentsAndTests(program, candidate);
  const conjuncts = splitConjuncts(program, candidate);
  const lemmas = tests.map(({ written, expr }) => ({
    ...(conjuncts.find((conjunct) => conjunct.expr === written) ?? candidate),
    expr: junction("and", splitClaim(program, expr)), // each part gets triggers of its own
    variables: [...mentionedVariables(program, expr)],
  }));
  return { types: assignments.map(({ expr }) => expr), lemmas };
}

/** Whether an invariant is inductive for all values of the open constants, or why that is unknown. */
export type ForAll =
  | { readonly kind: "holds"; readonly premises: readonly SizePremises[] }
  | { readonly kind: "unknown"; readonly reason: string };

/** Tries all `SizeObligations` for these constants. */
export async function holdForAll(
  problem: Problem,
  candidate: NamedExpr,
  open: readonly OpenConstant[],
  evaluator: Evaluator,
  solver: GoalSolver,
  isOver?: () => boolean,
): Promise<ForAll> {
  const obligations = new SizeObligations(problem, candidate, evaluator, solver, isOver);
  try {
    for (const group of obligations.groups)
      for (const goal of (await obligations.provesAll(group, open)) ? [] : goalsOf(group))
        if (!(await obligations.proves(goal, open, "usual")))
          return { kind: "unknown", reason: `Talus did not prove that ${statementOf(goal)}` };
    return { kind: "holds", premises: obligations.premises };
  } catch (error) {
    if (error instanceof NotLifted) return { kind: "unknown", reason: error.message };
    throw error;
  }
}
