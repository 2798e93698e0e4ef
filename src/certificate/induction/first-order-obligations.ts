import { invariant } from "../../base/invariant.ts";
import { call, literal } from "../../core/ir/build.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { splitNext } from "../../core/ir/split-next.ts";
import { noSpan as span } from "../../base/span.ts";
import type { Value } from "../../core/value/index.ts";
import type { Evaluator } from "../../eval/explicit/index.ts";
import { NotLifted } from "../../eval/first-order/lifted.ts";
import { type Claimed, SizeQuestions } from "../../eval/first-order/size-questions.ts";
import { splitConjuncts } from "../../eval/problem/split-conjuncts.ts";
import { stopwatch, tuning } from "../../runtime/index.ts";
import { coveringPaths, Disagreement, pathsIn } from "../cross-check/index.ts";
import { assignmentsAndTests, assumedBy, untypedVariables } from "./candidate-states.ts";
import type { InductOptions } from "./check-inductive.ts";
import { withGreatestWitness } from "./greatest-witness.ts";
import { describe, noDeadlock, type Obligation, type Question } from "./obligation.ts";

/** Obligations that one first-order query can prove together. */
export interface ObligationGroup {
  readonly section: "initiation" | "deadlock" | "steps";
  readonly obligations: readonly { readonly question: Question; readonly claim: Claimed }[];
  /** Whether all the claims are proved. Throws `NotLifted`. */
  proves(claims: readonly Claimed[], attempt: Attempt): Promise<boolean>;
}

/** "own" assumes only the types and the claims, and gives up early; "long" has a larger budget than "usual". */
export type Attempt = "own" | "usual" | "long";

/** The obligations of an induction of length 1. The sections are independent proofs, and `steps` includes safety. */
export interface FirstOrderObligations {
  readonly groups: readonly ObligationGroup[];
  /** Throws `Disagreement` if the encoding proves that a sampled step is impossible. */
  crossCheck(): Promise<void>;
}

const truth = literal(true);
const and = (items: readonly Expr[]): Expr => ({ kind: "and", items, span });

/** Under an implication, a disjunction is not split into branches. */
const asTest = (e: Expr): Expr => call("=>", truth, e);

type Hypothesis = ReturnType<typeof assignmentsAndTests>;

/** Lists the obligations without running a query. The preconditions are those of `holdForAll`, but a CONSTRAINT is
 *  assumed, and an ACTION_CONSTRAINT is only evaluated. */
export function firstOrderObligations(
  problem: Problem,
  options: InductOptions,
  evaluator: Evaluator,
  queries: Readonly<Record<Attempt, SizeQuestions>>,
): FirstOrderObligations {
  const { program, next } = problem;
  const { candidate, safety, complete } = options;
  invariant(next !== null, "there is a next-state relation");
  let encodable: Promise<Hypothesis> | undefined;
  const known = async (claims: readonly Claimed[] = [], attempt: Attempt = "usual"): Promise<Expr> => {
    encodable ??= hypothesis(problem, evaluator, assumedBy(options));
    const { assignments, tests } = await encodable;
    const used = tests.filter((test) => attempt !== "own" || claims.some(({ expr }) => expr === test));
    return and([...assignments, ...used.map(asTest)]);
  };
  const constraints = checksOf(problem, "restriction", "state");
  const expanded = async (claims?: readonly Claimed[], attempt?: Attempt): Promise<Expr> =>
    and([await known(claims, attempt), ...constraints.map((c) => asTest(c.expr))]);
  const evaluable = (c: NamedExpr): NamedExpr => ({
    ...c,
    name: `${c.name} can be evaluated`,
    expr: call("=>", c.expr, truth),
  });
  const listed = (kind: Question["kind"], claims: readonly NamedExpr[], action: string | null, primed = false) =>
    claims.map((conjunct) => ({ question: { kind, conjunct, action, steps: 0 }, claim: { ...conjunct, primed } }));
  const joined = (claims: readonly Claimed[]): NamedExpr => ({ ...candidate, expr: and(claims.map((c) => c.expr)) });
  const conjuncts = splitConjuncts(program, candidate).map((c) => ({
    ...c,
    expr: withGreatestWitness(program, c.expr),
  }));
  const ofSteps = [
    ...checksOf(problem, "restriction", "step").map(evaluable),
    ...(complete ? checksOf(problem, "required", "step") : []),
  ];
  const initiation: ObligationGroup = {
    section: "initiation",
    obligations: listed("initiation", conjuncts, null),
    proves: (claims, attempt) => queries[attempt].holdsAtFirst(joined(claims)),
  };
  const deadlock: ObligationGroup = {
    section: "deadlock",
    obligations: listed("safety", [{ ...candidate, name: noDeadlock }], null),
    proves: async (_, attempt) => queries[attempt].hasSuccessor(await expanded()),
  };
  const implied = [...safety.map((p) => splitConjuncts(program, p)), ...constraints.map((c) => [evaluable(c)])].map(
    (parts): ObligationGroup => ({
      section: "steps",
      obligations: listed("safety", parts, null),
      proves: async (claims, attempt) => queries[attempt].follows(await known(claims, attempt), joined(claims)),
    }),
  );
  const actions = splitNext(program, next).map(
    ({ name, expr }): ObligationGroup => ({
      section: "steps",
      obligations: [...listed("consecution", conjuncts, name, true), ...listed("safety", ofSteps, name)],
      proves: async (claims, attempt) => queries[attempt].holdsAfter(await expanded(claims, attempt), expr, claims),
    }),
  );
  return {
    groups: [initiation, ...(complete && problem.checkDeadlock ? [deadlock] : []), ...implied, ...actions],
    crossCheck: () =>
      crossCheck(problem, options, async (from, claim) =>
        queries.usual.holdsAfter(and([await expanded(), from]), next, [claim]),
      ),
  };
}

/** Yields each obligation of the group, as `holds` or `unknown`. They are tried together first, then one by one. */
export async function* proveGroup(group: ObligationGroup, options: InductOptions): AsyncGenerator<Obligation> {
  const { obligations } = group;
  const together = await proveTogether(group, obligations, ["usual"], options);
  const isDecided = together.answer === "holds" || obligations.length === 1;
  const attempts: readonly Attempt[] = group.section === "steps" ? ["own", "usual"] : ["usual"];
  for (const one of obligations)
    yield { ...one.question, ...(isDecided ? together : await proveTogether(group, [one], attempts, options)) };
}

/** Returns the common result of some obligations of the group, by the first attempt that proves them. */
export async function proveTogether(
  group: ObligationGroup,
  asked: ObligationGroup["obligations"],
  attempts: readonly Attempt[],
  { budget, candidate }: InductOptions,
): Promise<Omit<Obligation, keyof Question>> {
  const elapsed = stopwatch();
  const claims = asked.map(({ claim }) => claim);
  let reason = `Z3 did not prove ${describe(asked[0].question, candidate.name)}`;
  try {
    for (const attempt of attempts)
      if (budget.spent() === null && (await group.proves(claims, attempt)))
        return { answer: "holds", seconds: elapsed() / asked.length, counterexamples: [], reason: null };
  } catch (error) {
    if (!(error instanceof NotLifted)) throw error;
    reason = error.message;
  }
  return { answer: "unknown", seconds: elapsed(), counterexamples: [], reason: budget.spent() ?? reason };
}

/** Returns the conjuncts that can be encoded, assignments first. Omitting the others only weakens the hypothesis. */
async function hypothesis(problem: Problem, evaluator: Evaluator, assumed: NamedExpr): Promise<Hypothesis> {
  const { assignments, tests } = assignmentsAndTests(problem.program, assumed);
  const dryRun = new SizeQuestions(problem, "arithmetic", evaluator, () => Promise.resolve(true));
  const kept: Expr[] = [];
  for (const e of [...assignments, ...tests]) {
    const formula = assignments.includes(e) ? e : asTest(e);
    try {
      await dryRun.follows(and([...kept.filter((k) => assignments.includes(k)), formula]), { ...assumed, expr: truth });
      kept.push(e);
    } catch (error) {
      const isNeeded = untypedVariables(problem.program, { ...assumed, expr: and([truth, ...kept]) }).length > 0;
      if (!(error instanceof NotLifted) || isNeeded) throw error;
    }
  }
  return {
    assignments: kept.filter((e) => assignments.includes(e)),
    tests: kept.filter((e) => !assignments.includes(e)),
  };
}

async function crossCheck(
  { program }: Problem,
  { sample }: InductOptions,
  proves: (from: Expr, claim: Claimed) => Promise<boolean>,
): Promise<void> {
  if (sample === undefined) return;
  const isState = (values: readonly Value[]): Expr =>
    and(
      program.variables.map(({ id }) =>
        call("=", { kind: "variable", variable: id, span }, { kind: "literal", value: values[id], span }),
      ),
    );
  // early states are small
  const walks = sample.walks.map((walk) => ({ ...walk, states: walk.states.slice(0, 2 * tuning.integerProofs.size) }));
  for (const path of coveringPaths(pathsIn({ ...sample, walks }, 2, "anywhere")).slice(
    0,
    tuning.integerProofs.admittedSteps,
  )) {
    const [from, to] = path.states.map(({ values }) => isState(values));
    if (await proves(from, { name: "another successor", expr: call("~", to), span, primed: true }))
      throw new Disagreement("the first-order encoding excludes a real step", path);
  }
}
