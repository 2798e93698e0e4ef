// Finds the successor that a user's text selects, in a state whose steps are too many to list.
import {
  type Choice,
  choicesNamed,
  choicesOf,
  disabledByName,
  successorsWithin,
} from "../../analysis/stepping/index.ts";
import {
  differsFrom,
  emptyPath,
  extend,
  hasTruth,
  type Move,
  type Solving,
} from "../../analysis/symbolic-path/index.ts";
import { lineSteps } from "../../analysis/trace-validation/line-steps.ts";
import { noSpan } from "../../base/span.ts";
import { literal, variable } from "../../core/ir/build.ts";
import { mayHave } from "../../core/ir/effects.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { isList, readJson } from "../../core/log/index.ts";
import type { TraceState } from "../../core/trace/index.ts";
import { compareValues, makeTuple } from "../../core/value/index.ts";
import { withRandomChoices } from "../../frontend/generate/random/index.ts";
import { abandonAfter, type Budget, tuning } from "../../runtime/index.ts";
import { StepPaths, takenAction } from "../../semantics/actions/index.ts";
import { EvaluationError } from "../../semantics/evaluator/index.ts";
import { amongFits, invalid, type Position, type Selection, splitNumber } from "./select-step.ts";
import { readTraceExpression } from "./trace-expression.ts";

/** The most steps that are shown for an ambiguous text. */
const maxExamples = 8;

/** The path starts in the last state, and so does not know its level. */
const readsLevel = mayHave(["level"]);

/** Like `selectStep`. It first binds the arguments of the text, and then asks a symbolic path. Null if neither decides. */
export function* selectUnlisted(position: Position, step: string, budget: Budget): Solving<Selection | null> {
  if (/^\s*\d+\s*$/.test(step)) return null;
  const { problem, trace, model } = position;
  const { text, number } = splitNumber(trace, step);
  const bound = withBoundArguments(position, text);
  if (bound.length > 0) return amongFits(bound, number, step);
  const formula = formulaOf(position, text, step);
  if (formula === null || "kind" in formula) return formula;
  const found = yield* examplesOf(formula, trace.states.at(-1), budget);
  if (found === null) return null;
  const fits = choicesOf(problem, trace, found.states);
  if (!found.areAll) {
    if (number !== null) return invalid(step, "has a number, but the fitting steps are too many to number");
    return { kind: "stop", stop: { kind: "ambiguous", step, fits, isPartial: true } };
  }
  if (fits.length > 0) return amongFits(fits, number, step);
  const { seconds } = tuning.paths.enumeration;
  const guard = abandonAfter(seconds, () => disabledByName(problem, model.sources, trace, [], text));
  // the guard of an action without arguments may be that of only some of its steps, but they are all disabled
  return { kind: "stop", stop: { kind: "disabled", step, guards: guard == null ? [] : [guard] } };
}

/** Returns the steps with the label `text`, if its integer arguments leave few. */
function withBoundArguments({ problem, trace }: Position, text: string): readonly Choice[] {
  const [, action, written] = /^([\w!]+)\s*\((.*)\)$/s.exec(text) ?? [];
  const { program, next } = problem;
  if (action === undefined || next === null || trace.states.length === 0) return [];
  // an argument that is not an integer stays open, and one with commas would shift the others
  const items = written.split(",").map((item) => (/^\s*-?\d+\s*$/.test(item) ? item : "null"));
  const logged = /[[({<"].*,/s.test(written) ? null : (readJson(`[${items}]`)?.json ?? null);
  if (!isList(logged)) return [];
  const line = { file: "", line: 0, action, arguments: logged, process: null, clock: null, values: {} };
  const { restricted, pinsFor } = lineSteps(program, next, new StepPaths(program, next), line);
  try {
    const found = successorsWithin(
      { ...problem, ...restricted },
      trace,
      tuning.paths.enumeration.seconds,
      pinsFor(logged),
    );
    return found === null ? [] : choicesNamed(problem, trace, choicesOf(problem, trace, found), text);
  } catch (error) {
    if (error instanceof EvaluationError) return [];
    throw error;
  }
}

/** A formula about the next step or the initial state, in the program of `problem`. */
interface Formula {
  readonly problem: Problem;
  readonly expr: Expr;
}

function formulaOf({ model, problem, trace }: Position, text: string, step: string): Formula | Selection | null {
  const last = trace.states.at(-1);
  if (last === undefined && text === "Init") return { problem, expr: literal(true) };
  const taken = takenAction(problem, text);
  if (taken !== null && last === undefined) return { kind: "not initial" };
  if (taken !== null) return taken.isPartial ? null : { problem, expr: taken.expr };
  if (model.quint !== undefined || text === "") return null;
  const read = readTraceExpression(model, trace, { file: "step", text });
  const { expression, errors } = read;
  if (expression === null) return { kind: "stop", stop: { kind: "invalid", step }, errors, model: read.model };
  if (last === undefined && expression.isAction) return { kind: "not initial" };
  try {
    if (last !== undefined && !expression.isAction)
      return invalid(step, "is not an action", expression.valueAt(trace.states.length - 1, last.values, []));
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    return { kind: "stop", stop: { kind: "invalid", step }, errors: [error.diagnostic], model: read.model };
  }
  if (expression.problem === null) return null;
  return {
    problem: withRandomChoices(expression.problem, "once")?.problem ?? expression.problem,
    expr: expression.body,
  };
}

/** Returns the states, or some of them, to which the steps that satisfy a formula lead. Null if that is unknown. */
function* examplesOf(
  { problem: { program, init, next }, expr }: Formula,
  last: TraceState | undefined,
  budget: Budget,
): Solving<{ readonly states: readonly TraceState[]; readonly areAll: boolean } | null> {
  const action = last === undefined ? init : next;
  if (action === null || readsLevel(program, action) || readsLevel(program, expr)) return null;
  const limits = { budget, workSeconds: tuning.paths.line.seconds };
  const start: readonly Move[] = last === undefined ? [] : [{ kind: "jump", states: [last.values] }];
  const condition = hasTruth(expr, true, last === undefined ? "state" : "step");
  const moves: readonly Move[] = [...start, { kind: "step", action }, { kind: "assume", condition }];
  const variables: Expr = { kind: "tuple", elements: program.variables.map(variable), span: noSpan };
  const states: TraceState[] = [];
  let path = yield* extend(emptyPath(program), moves, limits);
  while (path.kind === "possible" && path.witness !== null && states.length < maxExamples) {
    states.push(path.witness.last);
    const other = differsFrom(variables, makeTuple(path.witness.last.values), "state");
    path = yield* extend(path, [{ kind: "assume", condition: other }], limits);
  }
  if (path.kind === "unknown" && states.length < 2) return null;
  states.sort((a, b) => compareValues(makeTuple(a.values), makeTuple(b.values)));
  return { states, areAll: path.kind === "impossible" };
}
