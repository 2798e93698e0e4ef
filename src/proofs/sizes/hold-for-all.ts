// Parameterized verification: checks that an invariant is inductive for all values of some open constants.
import type { Evaluator } from "../../semantics/evaluator/index.ts";
import { remember } from "../../base/remember.ts";
import { implication, junction, literal, prime } from "../../core/ir/build.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Check, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import { choosesQuorums } from "../../../encodings/first-order/free-sets.ts";
import { NotLifted } from "../../../encodings/first-order/lifted.ts";
import type { OpenConstant } from "../../../encodings/first-order/open-constants.ts";
import { type SizePremises, SizeQuestions } from "../../../encodings/first-order/size-questions.ts";
import type { Z3Settings } from "../../../encodings/first-order/sorts.ts";
import { tuning } from "../../runtime/index.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import { assignmentsAndTests, untypedVariables } from "../induction/candidate-states.ts";
import {
  firstOrderGroups,
  type Goal,
  goalsOf,
  type Hypothesis,
  type Lemma,
  type ObligationGroup,
  stateGroup,
} from "../induction/first-order-obligations.ts";
import { lemmasFor } from "../induction/goal-prover.ts";
import { evaluable, keyOf, noDeadlock, type Obligation } from "../induction/obligation.ts";
import { isAmong } from "./conditions.ts";
import { splitClaim } from "./split-claim.ts";

/** Whether the solver refutes the lines within so many work seconds. */
export type Refutes = (lines: readonly string[], maxSeconds?: number) => Promise<boolean>;

/** How hard a goal is tried. */
export type Effort = "usual" | "long";

/** The settings of one query. Z3's effort varies so much with them that several short queries beat a long one. */
interface Attempt {
  readonly lemmas: readonly Lemma[];
  readonly seconds: number;
  readonly settings: Z3Settings;
}

const includes = (a: Attempt, b: Attempt): boolean =>
  a.settings === b.settings &&
  a.seconds >= b.seconds &&
  a.lemmas.length === b.lemmas.length &&
  a.lemmas.every((lemma) => b.lemmas.includes(lemma));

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
  /** Those of the queries that were refuted. */
  readonly premises: SizePremises[] = [];
  readonly #problem: Problem;
  readonly #evaluator: Evaluator;
  readonly #refutes: Refutes;
  readonly #isOver: () => boolean;
  /** The constants for which each goal was last proved. */
  readonly #provedFor = new Map<Goal, readonly OpenConstant[]>();
  readonly #hasQuorums: boolean;
  readonly #supports: ReadonlyMap<string, readonly string[] | undefined>;

  /** The supports of the obligations that are `proved` for the configured constants are tried first. */
  constructor(
    problem: Problem,
    candidate: NamedExpr,
    evaluator: Evaluator,
    refutes: Refutes,
    isOver: () => boolean = () => false,
    proved: readonly Obligation[] = [],
  ) {
    this.#problem = withoutConstraints(problem);
    this.#evaluator = evaluator;
    this.#refutes = refutes;
    this.#isOver = isOver;
    this.#hasQuorums = problem.next !== null && choosesQuorums(problem.program, problem.next);
    this.#supports = new Map(proved.map((o) => [keyOf(o), o.support]));
    const safety = checksOf(this.#problem, "required", "state").filter(({ expr }) => expr !== candidate.expr);
    const initial = checksOf(problem, "required", "initial state");
    this.groups = [
      ...initial.map((claim) => stateGroup("initiation", [claim], (queries) => queries.holdsAtFirst(claim))),
      ...firstOrderGroups(this.#problem, { candidate, safety, complete: true, triesAll: proved.length > 0 }),
    ];
    this.hypothesis = hypothesisOf(problem, candidate);
  }

  /** Encodes every obligation, with only the types as its hypothesis, and calls no solver. */
  async encode(open: readonly OpenConstant[]): Promise<void> {
    const queries = new SizeQuestions(this.#problem, open, this.#evaluator, async () => true, this.#isOver);
    for (const group of this.groups) await group.together(queries, { ...this.hypothesis, lemmas: [], selectors: null });
  }

  /** Whether one short query proves all goals of the group. */
  provesAll(group: ObligationGroup, open: readonly OpenConstant[]): Promise<boolean> {
    return this.#ask(group.together, open, {
      lemmas: this.hypothesis.lemmas,
      seconds: tuning.integerProofs.shortQuery,
      settings: "nested",
    });
  }

  /** Whether the goal is proved. Unless it is easy, the parts of its conjunct are proved one by one. */
  async proves(goal: Goal, open: readonly OpenConstant[], effort: Effort): Promise<boolean> {
    const parts = this.#partsOf(goal);
    if (parts.length > 1 && effort === "usual" && (await this.#provesPart(goal, open, "short"))) return true;
    for (const part of parts) {
      const known = this.#provedFor.get(part);
      if (known !== undefined && isAmong(open, known)) continue;
      if (!(await this.#provesPart(part, open, effort))) return false;
      this.#provedFor.set(part, open);
    }
    return true;
  }

  readonly #partsOf = remember((goal: Goal): readonly Goal[] => {
    const { claim, forPart } = goal;
    return claim === null || forPart === undefined ? [goal] : splitClaim(this.#problem.program, claim).map(forPart);
  });

  /** Fewer hypotheses make a query easier, so they come first. */
  async #provesPart(goal: Goal, open: readonly OpenConstant[], effort: Effort | "short"): Promise<boolean> {
    const [own, related, all] = (["own", "related", "all"] as const).map((lemmas) =>
      lemmasFor(this.#problem.program, goal, this.hypothesis, { lemmas }),
    );
    const support = this.#supports.get(keyOf(goal.question)) ?? [];
    const supporting = all.filter((lemma) => own.includes(lemma) || support.includes(lemma.name));
    const { shortQuery } = tuning.integerProofs;
    const { longQuery } = tuning.sizes;
    const likely = supporting.length > own.length ? supporting : related;
    const usual = tuning.z3.quantifiedQuery;
    const attempt = (lemmas: readonly Lemma[], seconds: number, settings: Attempt["settings"] = "nested"): Attempt => ({
      lemmas,
      seconds,
      settings,
    });
    const attempts = {
      short: [attempt(supporting, shortQuery)],
      usual: [
        attempt(supporting, shortQuery),
        attempt(supporting, shortQuery, "pulled"),
        attempt(related, shortQuery),
        ...(this.#hasQuorums ? [attempt(likely, usual, "guarded")] : []),
        attempt(all, usual / 2, "tactic"),
        attempt(all, usual / 2),
        attempt(all, usual / 2, "pulled"),
      ],
      long: [attempt(supporting.length > own.length ? supporting : all, longQuery), attempt(all, longQuery, "pulled")],
    }[effort];
    for (const [i, one] of attempts.entries()) {
      const isRepeated = attempts.slice(0, i).some((earlier) => includes(earlier, one));
      if (!isRepeated && (await this.#ask(goal.proves, open, one))) return true;
    }
    return false;
  }

  async #ask(
    proves: Goal["proves"],
    open: readonly OpenConstant[],
    { lemmas, seconds, settings }: Attempt,
  ): Promise<boolean> {
    const refutes: Refutes = (lines) => this.#refutes(lines, seconds);
    const queries = new SizeQuestions(this.#problem, open, this.#evaluator, refutes, this.#isOver, settings);
    const isProved = await proves(queries, { ...this.hypothesis, lemmas, selectors: null });
    if (isProved) this.premises.push(queries.premises);
    return isProved;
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
  refutes: Refutes,
  isOver?: () => boolean,
): Promise<ForAll> {
  const obligations = new SizeObligations(problem, candidate, evaluator, refutes, isOver);
  try {
    for (const group of obligations.groups)
      for (const goal of (await obligations.provesAll(group, open)) ? [] : goalsOf(group))
        if (!(await obligations.proves(goal, open, "usual")))
          return { kind: "unknown", reason: `Z3 did not prove that ${statementOf(goal)}` };
    return { kind: "holds", premises: obligations.premises };
  } catch (error) {
    if (error instanceof NotLifted) return { kind: "unknown", reason: error.message };
    throw error;
  }
}
