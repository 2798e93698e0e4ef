// Syntactic tests for what a spec reads besides its variables: random values, the level, registers, the clock or
// statistics.
import { type Effect, effectOf, influencingParts, mayDraw, mayHave, writesRegister } from "../../../core/ir/effects.ts";
import { checksOf, withoutChecks } from "../../../core/ir/checks-of.ts";
import type { Argument, Check, Expr, Problem, Program } from "../../../core/ir/ir.ts";
import { evaluatedParts } from "../../../core/ir/reachable.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import { splitConjuncts } from "../../../semantics/problem/split-conjuncts.ts";
import { levelOf } from "../../../frontend/lower/levels.ts";
import { searchedExpressions } from "./aspect.ts";

/** Returns what Init, Next and the checks read besides the state, as a noun phrase; null if there is nothing. An
 *  explicit search evaluates each state once, so it is exhaustive only in that case.
 *
 *  `isTree` says that no state was reached twice, so each has one level and one history. `isDepthFirst` says
 *  that a state may have been expanded above its lowest level. */
export function hiddenInput(problem: Problem, isTree = false, isDepthFirst = false): string | null {
  const { program, checks, fairness, liveness } = problem;
  const relevant = checks.filter((check) => isDepthFirst || !limitsLevel(program, check));
  const perState = searchedExpressions({ ...problem, checks: relevant });
  const all = [...perState, ...fairness, ...liveness.map(({ expr }) => expr)];
  const uses = (test: typeof isRandom, list: readonly Expr[] = all): boolean => list.some((e) => test(program, e));
  if (uses(isRandom)) return "random values";
  if (!isTree && uses(readsPath)) return 'TLCGet("level") or Trace';
  // a register that only assumptions write is a constant
  const assumptions = program.assumptions.map(({ expr }) => expr);
  if (uses(readsRegister) && (uses(writesRegister) || uses(mayDraw, assumptions))) return "TLCGet registers";
  // a temporal property that reads the queue is about the search itself
  return uses(readsOther) || uses(readsQueue, perState) ? "the clock or the statistics of the search" : null;
}

/** Whether Init, Next or a check reads something that depends on the order in which states are visited: the statistics,
 *  or a register that the search writes. Constraints do not count, since they only remove behaviours. */
export function dependsOnOrder(problem: Problem): boolean {
  const { program } = problem;
  const changesRegisters = searchedExpressions(problem).some((e) => setsRegister(program, e));
  const tests = [readsQueue, readsOther, ...(changesRegisters ? [readsRegister] : [])];
  const deciding = searchedExpressions({ ...withoutChecks(problem, "restriction"), view: null });
  return deciding.some((e) => tests.some((reads) => reads(program, e)));
}

/** Whether an assertion or an evaluation may fail in only some orders: it may also be part of a constraint, or of a
 *  value that is only printed or stored. */
export function mayFailByOrder(problem: Problem): boolean {
  const { program } = problem;
  const searched = searchedExpressions(problem);
  const changesRegisters = searched.some((e) => setsRegister(program, e));
  return searched.some((e) => mentionsStatistic(program, e) || (changesRegisters && mentionsRegister(program, e)));
}

/** Whether an expression outside the search may write a register that the search reads. */
export function mayInfluenceSearch(problem: Problem, e: Expr): boolean {
  const { program, fairness, liveness } = problem;
  const all = [...searchedExpressions(problem), ...fairness, ...liveness.map(({ expr }) => expr)];
  return setsRegister(program, e) && all.some((one) => readsRegister(program, one));
}

const mentionsStatistic = mayHave(["queue", "statistic", "other"]);
const mentionsRegister = mayHave(["register"]);
const setsRegister = mayHave(["write-register"]);

/**
 * Returns the conjuncts of the constraints that have the same value whenever a path is evaluated again. The others read
 * the statistics, the clock, random values, or registers that the search writes.
 */
export function repeatableConstraints(problem: Problem): readonly Check[] {
  const { program } = problem;
  const changesRegisters = searchedExpressions(problem).some((e) => writesRegister(program, e));
  const tests = [isRandom, readsQueue, readsOther, ...(changesRegisters ? [readsRegister] : [])];
  return checksOf(problem, "restriction")
    .flatMap((check) => splitConjuncts(program, check).map(({ expr }) => ({ ...check, expr })))
    .filter(({ expr }) => !tests.some((uses) => uses(program, expr)));
}

type Input = "random" | "path" | "register" | "queue" | "other";

/** The input that each effect reads. */
const inputs: Readonly<Record<Effect, Input | null>> = {
  print: null,
  assert: null,
  outside: null,
  "write-file": null,
  "write-register": null,
  exit: null,
  config: null,
  property: null,
  random: "random",
  level: "path",
  behaviour: "path",
  register: "register",
  queue: "queue",
  statistic: "other",
  other: "other",
};

/** Returns the input that this one operator reads; null if it reads none. */
function inputOf(e: Argument): Input | null {
  const effect = effectOf(e);
  return effect === null ? null : inputs[effect];
}

const reads = (input: Input): ReturnType<typeof reaches> => reaches((e) => inputOf(e) === input, influencingParts);
const isRandom = reads("random");
const readsPath = reads("path");
const readsRegister = reads("register");
const readsQueue = reads("queue");
const readsOther = reads("other");
const readsAnything = reaches((e) => inputOf(e) !== null);

/**
 * Matches `CONSTRAINT TLCGet("level") < N`. It hides no states within the limit, since searches expand each state at
 * its lowest level.
 */
function limitsLevel(program: Program, { role, expr }: Check): boolean {
  let e = expr;
  while (e.kind === "apply" && e.arguments.length === 0 && !program.definitions[e.definition].recursive)
    e = program.definitions[e.definition].body;
  if (role !== "restriction" || e.kind !== "builtin" || (e.operator !== "<" && e.operator !== "\\leq")) return false;
  const [level, limit] = e.arguments;
  return (
    inputOf(level) === "path" &&
    limit.kind !== "lambda" &&
    !readsAnything(program, limit) &&
    levelOf(program, limit) === 0
  );
}

/** Whether the behaviours or the checks may change with CHECK_DEADLOCK, which `TLCGet("config")` shows. */
export function readsDeadlockFlag(problem: Problem): boolean {
  const { program, fairness, liveness, postcondition } = problem;
  const named = [...liveness, ...program.assumptions, ...(postcondition === null ? [] : [postcondition])];
  const all = [...searchedExpressions(problem), ...fairness, ...named.map(({ expr }) => expr)];
  return all.some((e) => mayReadDeadlockFlag(program, e));
}

/** Whether an expression may read `TLCGet("config").deadlock`. */
const mayReadDeadlockFlag = mayHave(["config"], (e, program) => {
  const isOtherField =
    e.kind === "select" &&
    effectOf(e.function) === "config" &&
    e.argument.kind === "literal" &&
    e.argument.value !== "deadlock";
  return isOtherField ? [] : evaluatedParts(e, program);
});
