import { checksOf } from "../../core/ir/checks-of.ts";
import type { BuiltinName } from "../../core/ir/builtins.ts";
import type { Expr, NamedExpr, Problem } from "../../core/ir/ir.ts";
import { splitNext } from "../../core/ir/split-next.ts";
import { noSpan as span } from "../../base/span.ts";
import { invariant } from "../../base/invariant.ts";
import type { Value } from "../../core/value/index.ts";
import { createEvaluator, type Evaluator } from "../../eval/explicit/index.ts";
import { NotLifted } from "../../eval/first-order/lifted.ts";
import { type Claimed, SizeQuestions } from "../../eval/first-order/size-questions.ts";
import { mentionsWideSet } from "../../eval/first-order/unenumerated.ts";
import { splitConjuncts } from "../../eval/problem/split-conjuncts.ts";
import { tuning } from "../../runtime/index.ts";
import { quantifiedSolver } from "../../solver/index.ts";
import { coveringPaths, Disagreement, pathsIn } from "../cross-check/index.ts";
import { assignmentsAndTests, assumedBy, untypedVariables } from "./candidate-states.ts";
import type { InductOptions, Part, Parts } from "./check-inductive.ts";
import { leftToOthers, noDeadlock, type Obligation, undecided } from "./obligation.ts";

/** Returns the parts with the obligations that are undecided, or decided only up to a size, proved in first-order logic
 *  with arithmetic. Without such a proof, `partsWith` looks for larger counterexamples, and the rest is unknown. The proof
 *  does not follow the list of obligations, because a truncated part omits the actions and errors that need larger values. */
export async function decideUnbounded(
  problem: Problem,
  options: InductOptions,
  parts: Parts,
  partsWith: (size: number | undefined) => Promise<Parts>,
): Promise<Parts> {
  const all = parts.flatMap((part) => part.obligations);
  const open = all.filter((o) => o.answer === "unknown" && o.reason !== leftToOthers);
  const isTruncated = parts.some((part) => part.isTruncated);
  const { program, next } = problem;
  const evaluator = createEvaluator(program);
  const assumed = assumedBy(options);
  const isWide = (): boolean => mentionsWideSet(evaluator)(and([assumed.expr, next ?? truth]));
  if (!isTruncated && (open.length === 0 || untypedVariables(program, assumed).length > 0 || !isWide())) return parts;
  const isOver = (): boolean => options.budget.spent() !== null;
  const needs = {
    initiation: parts[0].obligations.some((o) => open.includes(o)),
    steps: isTruncated || open.some((o) => o.conjunct.name !== noDeadlock),
  };
  const isRefuted = all.some((o) => o.answer === "fails");
  const obstacle = isRefuted || isOver() ? "" : await obstacleTo(problem, options, evaluator, needs, isOver);
  if (obstacle === null) return revised(parts, (o) => (open.includes(o) ? { ...o, answer: "holds", reason: null } : o));
  if (!isTruncated) return parts;
  const larger = await partsWith(options.size);
  const bound = `it holds for sets and sequences of up to ${options.size} elements`;
  const reason =
    options.budget.spent() ?? (isRefuted ? bound : `${bound}; it was not proved for arbitrary sizes: ${obstacle}`);
  const [initiation, steps, safety] = revised(isRefuted && isOver() ? parts : larger, (o, part) =>
    o.answer === "holds" && part.isTruncated ? { ...o, answer: "unknown", reason } : o,
  );
  if (steps.obligations.length > 0) return [initiation, steps, safety];
  // no action is enabled at this size
  const whole = { kind: "consecution", conjunct: options.candidate, action: null, steps: 0 } as const;
  return [initiation, { ...steps, obligations: [{ ...whole, ...undecided, reason }] }, safety];
}

function revised(parts: Parts, revise: (o: Obligation, part: Part<unknown>) => Obligation): Parts {
  const each = <T>(part: Part<T>): Part<T> => ({ ...part, obligations: part.obligations.map((o) => revise(o, part)) });
  return [each(parts[0]), each(parts[1]), each(parts[2])];
}

const truth: Expr = { kind: "literal", value: true, span };
const and = (items: readonly Expr[]): Expr => ({ kind: "and", items, span });
const apply = (operator: BuiltinName, ...args: Expr[]): Expr => ({ kind: "builtin", operator, arguments: args, span });

/** Returns null if the candidate is inductive in one step and implies all that is asked; otherwise the reason. The
 *  preconditions are those of `holdForAll`, but a CONSTRAINT is assumed, and an ACTION_CONSTRAINT is only evaluated. */
async function obstacleTo(
  problem: Problem,
  options: InductOptions,
  evaluator: Evaluator,
  needs: { readonly initiation: boolean; readonly steps: boolean },
  isOver: () => boolean,
): Promise<string | null> {
  const { program, next } = problem;
  const { candidate, safety, complete } = options;
  invariant(next !== null, "there is a next-state relation");
  const solver = await quantifiedSolver(options.budget.signal);
  const queries = new SizeQuestions(problem, "arithmetic", evaluator, solver.refutes, isOver);
  const show = async (claim: string, answer: Promise<boolean>): Promise<void> => {
    if (!(await answer)) throw new NotLifted(`Z3 did not prove ${claim}`);
  };
  const evaluable = (c: NamedExpr): NamedExpr => ({ ...c, expr: apply("=>", c.expr, truth) });
  try {
    const known = await hypothesis(problem, evaluator, assumedBy(options));
    const constraints = checksOf(problem, "restriction", "state");
    const expanded = and([known, ...constraints.map((c) => apply("=>", truth, c.expr))]);
    if (needs.initiation) await show(`Init => ${candidate.name}`, queries.holdsAtFirst(candidate));
    if (complete && problem.checkDeadlock) await show(`that ${noDeadlock}`, queries.hasSuccessor(expanded));
    if (!needs.steps) return null;
    for (const c of [...safety, ...constraints.map(evaluable)])
      await show(`${candidate.name} => ${c.name}`, queries.follows(known, c));
    const ofSteps = [
      ...checksOf(problem, "restriction", "step").map(evaluable),
      ...(complete ? checksOf(problem, "required", "step") : []),
    ];
    const claims: readonly Claimed[] = [
      ...splitConjuncts(program, candidate).map((c) => ({ ...c, primed: true })),
      ...ofSteps.map((c) => ({ ...c, primed: false })),
    ];
    for (const { name, expr } of splitNext(program, next))
      if (!(await queries.holdsAfter(expanded, expr, claims)))
        for (const c of claims) await show(`${c.name} after ${name}`, queries.holdsAfter(expanded, expr, [c]));
    await crossCheck(problem, options, (from, claim) => queries.holdsAfter(and([expanded, from]), next, [claim]));
    return null;
  } catch (error) {
    if (error instanceof NotLifted) return error.message;
    throw error;
  } finally {
    solver.dispose();
  }
}

/** Returns the conjuncts that can be encoded, assignments first. Omitting the others only weakens the hypothesis. */
async function hypothesis(problem: Problem, evaluator: Evaluator, assumed: NamedExpr): Promise<Expr> {
  const { assignments, tests } = assignmentsAndTests(problem.program, assumed);
  const dryRun = new SizeQuestions(problem, "arithmetic", evaluator, () => Promise.resolve(true));
  const kept: Expr[] = [];
  // under an implication, a disjunction is not split into branches
  for (const e of [...assignments, ...tests.map((test) => apply("=>", truth, test))]) {
    try {
      await dryRun.follows(and([...kept.filter((k) => assignments.includes(k)), e]), { ...assumed, expr: truth });
      kept.push(e);
    } catch (error) {
      const isNeeded = untypedVariables(problem.program, { ...assumed, expr: and([truth, ...kept]) }).length > 0;
      if (!(error instanceof NotLifted) || isNeeded) throw error;
    }
  }
  return and(kept);
}

/** Throws `Disagreement` if the encoding proves that a sampled step is impossible. */
async function crossCheck(
  { program }: Problem,
  { sample }: InductOptions,
  proves: (from: Expr, claim: Claimed) => Promise<boolean>,
): Promise<void> {
  if (sample === undefined) return;
  const isState = (values: readonly Value[]): Expr =>
    and(
      program.variables.map(({ id }) =>
        apply("=", { kind: "variable", variable: id, span }, { kind: "literal", value: values[id], span }),
      ),
    );
  // early states are small
  const walks = sample.walks.map((walk) => ({ ...walk, states: walk.states.slice(0, 2 * tuning.integerProofs.size) }));
  for (const path of coveringPaths(pathsIn({ ...sample, walks }, 2, "anywhere")).slice(
    0,
    tuning.integerProofs.admittedSteps,
  )) {
    const [from, to] = path.states.map(({ values }) => isState(values));
    if (await proves(from, { name: "another successor", expr: apply("~", to), span, primed: true }))
      throw new Disagreement("the first-order encoding excludes a real step", path);
  }
}
