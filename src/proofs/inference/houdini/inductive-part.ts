// Finds the largest inductive subset of the predicates that a spec itself states, such as the conjuncts of TypeOK.
import { checksOf, withoutChecks } from "../../../core/ir/checks-of.ts";
import { expressionKey } from "../../../core/ir/expression-key.ts";
import type { Expr, NamedExpr, Problem } from "../../../core/ir/ir.ts";
import { initialStep, isUnsupported } from "../../../../encodings/tla/index.ts";
import { createMachine } from "../../../../encodings/unrolling/create-machine.ts";
import { holdsIn } from "../../../../encodings/unrolling/holds-in.ts";
import { abandonAfter, type Budget, checkpoint, ticksPerSecond, ticksSpent, tuning } from "../../../runtime/index.ts";
import { FALSE } from "../../../solver/term/term-table.ts";
import { distinctConjuncts, typesAmong } from "../sources/stated/stated-conjuncts.ts";
import { withErrorsOf } from "../steps/integer-system.ts";
import { CandidateBudget } from "../steps/candidate-budget.ts";
import { CandidateQueries } from "../steps/candidate-queries.ts";
import { Houdini } from "./houdini.ts";
import { SharedSteps } from "../steps/shared-steps.ts";

/** Conjuncts that are inductive together. */
export interface InductivePart {
  readonly conjuncts: readonly NamedExpr[];
  /** Whether they were proved to exclude all errors of the problem. */
  readonly isSafe: boolean;
  /** A set or sequence was cut to `size` elements, so the conjuncts need not be inductive in the problem. */
  readonly isTruncated: boolean;
  /** The conjuncts that were dropped because their encoding exceeded its budget. */
  readonly tooCostly: readonly NamedExpr[];
}

export interface PartOptions {
  /** The work seconds for each query about `isSafe`. Without it, safety is not tested. */
  readonly safetySeconds?: number;
  /** The maximum number of elements of an unbounded set or sequence. With the default, 0, these are unsupported. */
  readonly size?: number | undefined;
  /** The predicates that must be encoded whatever they cost, besides the invariants. Default: all. */
  readonly needed?: readonly NamedExpr[];
  /** Tests a conjunct before it is encoded. */
  readonly isPlausible?: (conjunct: NamedExpr) => boolean;
  /** Default: the steps are not shared. */
  readonly steps?: SharedSteps | undefined;
  /** Called with the reason why there is no proof. */
  readonly onObstacle?: ((reason: string) => void) | undefined;
  /** Called with an inductive part that is too weak to exclude the errors, before its solver is disposed. */
  readonly onWeak?: ((part: InductivePart, queries: CandidateQueries) => Promise<void>) | undefined;
}

/** Runs Houdini on the conjuncts of the predicates, which also provide the type invariant, and returns the inductive
 *  ones. Returns null if the type invariant is refuted or unsupported, or if the budget ends. */
export async function inductivePart(
  problem: Problem,
  predicates: readonly NamedExpr[],
  budget: Budget,
  options: PartOptions = {},
): Promise<InductivePart | null> {
  const { safetySeconds, size = 0, onWeak, onObstacle, steps = new SharedSteps() } = options;
  const { program, init } = problem;
  if (init === null) return null;
  const needed = [...checksOf(problem, "required", "state"), ...(options.needed ?? predicates)];
  // the lemmas are of use even if a check cannot be encoded over their types
  const subject = {
    problem: { ...withoutChecks(problem, "required"), checkDeadlock: false },
    constantInit: null,
    needed,
  };
  const settings = { encoding: "mixed", size, maxWork: tuning.prove.encodingTurn.max } as const;
  const houdini = new Houdini((types) => steps.systemFor(subject, types, settings, budget), budget);
  let part: InductivePart | null = null;
  try {
    const { possible, slow } = await possibleConjuncts(problem, init, predicates, { ...options, needed }, budget);
    const found = await houdini.run(({ survives, isTypeRefuted }) => {
      const exprs = possible.map(({ expr }) => expr).filter(survives);
      return exprs.length === 0 || isTypeRefuted ? null : { types: typesAmong(program, exprs, size), exprs };
    });
    if (found === null) {
      onObstacle?.("the spec's predicates contain no inductive type invariant");
      return null;
    }
    const { typed } = found.queries;
    const among = (keys: ReadonlySet<string>): readonly NamedExpr[] =>
      possible.filter(({ expr }) => keys.has(expressionKey(expr)));
    const conjuncts = among(new Set(found.lemmas.map(({ expr }) => expressionKey(expr))));
    part = {
      conjuncts,
      isSafe: false,
      isTruncated: typed.isTruncated,
      tooCostly: [...slow, ...among(typed.encoder.tooCostly)],
    };
    if (safetySeconds === undefined) return part;
    const system = withErrorsOf(typed.system, problem);
    const queries = new CandidateQueries(
      { ...typed, system },
      houdini.solverFor(system.machine.m.terms),
      budget,
      safetySeconds,
    );
    if (await queries.isSafe(found.lemmas)) return { ...part, isSafe: true };
    onObstacle?.("the inductive predicates of the spec are too weak");
    await onWeak?.(part, queries);
    return part;
  } catch (error) {
    if (!isUnsupported(error)) throw error;
    onObstacle?.(error.message);
    return part;
  } finally {
    houdini.dispose();
  }
}

/** Returns the distinct conjuncts of the predicates, without those that are implausible, unsupported or plainly false
 *  initially. The `slow` ones have exceeded their budget already in the initial states. */
async function possibleConjuncts(
  { program }: Problem,
  init: Expr,
  predicates: readonly NamedExpr[],
  { isPlausible, needed = [] }: PartOptions,
  budget: Budget,
): Promise<Readonly<Record<"possible" | "slow", readonly NamedExpr[]>>> {
  const start = (): { readonly holds: (e: Expr) => boolean; readonly work: number } => {
    const machine = createMachine(program, "mixed");
    const started = ticksSpent();
    const { state } = initialStep(machine, init);
    return { holds: (e) => holdsIn(machine, e, state) !== FALSE, work: ticksSpent() - started };
  };
  const unlimited = new Set(distinctConjuncts(program, needed).map(({ expr }) => expr));
  const [possible, slow]: NamedExpr[][] = [[], []];
  let initial = start();
  const allowed = new CandidateBudget(initial.work / ticksPerSecond, 1);
  for (const conjunct of distinctConjuncts(program, predicates)) {
    if (budget.due) await checkpoint(budget.signal);
    if (budget.spent() !== null) break;
    if (isPlausible?.(conjunct) === false) continue;
    try {
      const maxTicks = unlimited.has(conjunct.expr) ? Infinity : Math.ceil(allowed.seconds * ticksPerSecond);
      const result = abandonAfter(maxTicks / ticksPerSecond, () => initial.holds(conjunct.expr));
      if (result === true) possible.push(conjunct);
      if (result !== undefined) continue;
      slow.push(conjunct);
      allowed.noteOverrun();
      initial = start(); // the abandoned machine may be half-updated
    } catch (error) {
      if (!isUnsupported(error)) throw error;
    }
  }
  return { possible, slow };
}
