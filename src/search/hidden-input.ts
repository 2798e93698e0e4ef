// Syntactic tests for what a spec reads besides its variables: random values, the level, registers, the clock or
// statistics.
import { behaviourName, builtin, compositionProperty } from "../core/ir/builtins.ts";
import { checksOf } from "../core/ir/checks-of.ts";
import type { Argument, Check, Expr, Problem, Program } from "../core/ir/ir.ts";
import { evaluatedParts } from "../core/ir/reachable.ts";
import { reaches } from "../core/ir/reaches.ts";
import { splitConjuncts } from "../eval/problem/split-conjuncts.ts";
import { levelOf } from "../frontend/lower/levels.ts";
import { levelOfFirstSteps } from "../frontend/model/first-steps.ts";
import { searchedExpressions } from "./aspect.ts";

/** Returns what Init, Next and the checks read besides the state, as a noun phrase; null if there is nothing. An
 *  explicit search evaluates each state once, so it is exhaustive only in that case. An operator with an effect counts
 *  unless it is allowed here.
 *
 *  `isTree` says that no state was reached twice, so each has one level and one history. */
export function hiddenInput(problem: Problem, isTree = false): string | null {
  const { program, checks, fairness, liveness } = problem;
  const perState = searchedExpressions({ ...problem, checks: checks.filter((check) => !limitsLevel(program, check)) });
  const all = [...perState, ...fairness, ...liveness.map(({ expr }) => expr)];
  const uses = (test: typeof isRandom, list: readonly Expr[] = all): boolean => list.some((e) => test(program, e));
  if (uses(isRandom)) return "random values";
  if (!isTree && uses(readsPath)) return 'TLCGet("level") or Trace';
  // a register that only assumptions write is a constant
  const assumptions = program.assumptions.map(({ expr }) => expr);
  if (uses(readsRegister) && (uses(writesRegister) || uses(drawsAnywhere, assumptions))) return "TLCGet registers";
  // a temporal property that reads the queue is about the search itself
  return uses(readsOther) || uses(readsQueue, perState) ? "the clock or the statistics of the search" : null;
}

/**
 * Returns the conjuncts of the constraints that have the same value whenever a path is evaluated again. The others read
 * the statistics, the clock, random values, or registers that the search writes.
 */
export function repeatableConstraints(problem: Problem): readonly Check[] {
  const { program } = problem;
  const changesRegisters = searchedExpressions(problem).some((e) => writesRegister(program, e));
  const inputs = [isRandom, readsQueue, readsOther, ...(changesRegisters ? [readsRegister] : [])];
  return checksOf(problem, "restriction")
    .flatMap((check) => splitConjuncts(program, check).map(({ expr }) => ({ ...check, expr })))
    .filter(({ expr }) => !inputs.some((uses) => uses(program, expr)));
}

type Input = "random" | "path" | "register" | "queue" | "other";

/** Classifies the input that this one operator reads; null if it reads none. The key of a register is a number, or a
 *  string that starts with "s:". */
function inputOf(e: Argument): Input | null {
  if (e.kind !== "builtin" || e === levelOfFirstSteps) return null;
  const { effect } = builtin(e.operator);
  if (effect === undefined || ["Print", "PrintT", "Assert", "TLCSet", "WriteFile"].includes(e.operator)) return null;
  if (effect === "random") return "random";
  if (e.operator !== "TLCGet" && e.operator !== "TLCGetOrDefault") return "other";
  const [key] = e.arguments;
  if (key.kind !== "literal") return "other";
  if (key.value === "config" || key.value === compositionProperty) return null;
  if (key.value === "level" || key.value === behaviourName) return "path";
  if (key.value === "queue") return "queue";
  return typeof key.value !== "string" || key.value.startsWith("s:") ? "register" : "other";
}

/** Values that are only printed or stored do not influence the result. */
function influencingParts(e: Argument, program: Program): readonly Argument[] {
  if (e.kind === "builtin" && ["PrintT", "TLCSet", "WriteFile"].includes(e.operator)) return [];
  return e.kind === "builtin" && e.operator === "Print" ? e.arguments.slice(1) : evaluatedParts(e, program);
}

const reads = (input: Input): ReturnType<typeof reaches> => reaches((e) => inputOf(e) === input, influencingParts);
const isRandom = reads("random");
const readsPath = reads("path");
const readsRegister = reads("register");
const readsQueue = reads("queue");
const readsOther = reads("other");
const drawsAnywhere = reaches((e) => inputOf(e) === "random");
const readsAnything = reaches((e) => inputOf(e) !== null);
const writesRegister = reaches((e) => e.kind === "builtin" && e.operator === "TLCSet");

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
