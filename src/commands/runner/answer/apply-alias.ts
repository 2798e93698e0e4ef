import {
  createEvaluator,
  EvaluationError,
  type Evaluator,
  setConstantRegisters,
} from "../../../semantics/evaluator/index.ts";
import { behaviourValue } from "../../../engines/shared/states/facts.ts";
import { historyVariable } from "../../../frontend/config/trace-invariants.ts";
import { behaviourName } from "../../../core/ir/builtins.ts";
import { isDrawnOnce, mayDraw, mayHave, mayReadRegister, writesRegister } from "../../../core/ir/effects.ts";
import type { Expr, Problem, Program } from "../../../core/ir/ir.ts";
import { mentionedVariables } from "../../../core/ir/mentioned-variables.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import type { Trace } from "../../../core/trace/index.ts";
import type { Value } from "../../../core/value/value.ts";
import { remember } from "../../../base/remember.ts";

/** The function that turns a trace into the one that ALIAS asks for: each state becomes the record that the alias has
 *  there (and in the next state; the last is followed by the state that the loop begins with, or by itself), its fields
 *  the variables. A trace is left as it is where the problem has no alias, or where the alias has no value, no record,
 *  or not the same fields everywhere: a counterexample is never lost to its presentation. */
export function aliasOf(problem: Problem): (trace: Trace) => Trace {
  const { alias } = problem;
  if (alias === null || readsSeededValue(problem.program, alias.expr)) return (trace) => trace;
  let level = 0;
  let states: readonly (readonly Value[])[] = [];
  const names = problem.program.variables.map((v) => v.name);
  const history = names.indexOf(historyVariable);
  const variables = names.filter((_, i) => i !== history);
  // Traces do not show the history, and an alias cannot name it: any value will do.
  const whole = (values: readonly Value[]): readonly Value[] =>
    history < 0 ? values : values.toSpliced(history, 0, false);
  const evaluator = createEvaluator(problem.program, {
    writesFiles: () => true,
    statistic: (name) =>
      name === "level" ? level : name === behaviourName ? behaviourValue(variables, states.slice(0, level)) : undefined,
  });
  setConstantRegisters(evaluator, problem.program);
  const apply = (trace: Trace): Trace => {
    states = trace.states.map((s) => s.values);
    const records = trace.states.map((state, i) => {
      level = i + 1;
      return valueOr(null, () =>
        evaluator.step(
          alias.expr,
          whole(state.values),
          whole((trace.states[i + 1] ?? trace.states[trace.loop ?? i]).values),
        ),
      );
    });
    return rename(trace, records) ?? trace;
  };
  return remember(apply, new WeakMap<Trace, Trace>()); // an alias may append to a file
}

/** The effect "other" includes a computed key, which may be "config". */
const dependsOnSeed = mayHave(["random", "config", "other"]);

const readsRandomConstant = reaches(
  (e, program) => isDrawnOnce(program, e) && mayDraw(program, e) && mentionedVariables(program, e).size === 0,
);

/** Whether the alias may read a constant or a register that the search has drawn from its seed. Threads and jobs have
 *  their own seeds, and a trace does not say which, so the alias would show another value. */
function readsSeededValue(program: Program, alias: Expr): boolean {
  const storesOne = program.assumptions.some(
    ({ expr }) => writesRegister(program, expr) && dependsOnSeed(program, expr),
  );
  return (storesOne && mayReadRegister(program, alias)) || readsRandomConstant(program, alias);
}

function rename(trace: Trace, records: readonly (Value | null)[]): Trace | null {
  const [first] = records;
  if (first === undefined || first === null || typeof first !== "object" || first.kind !== "record") return null;
  const states = [];
  for (const [i, record] of records.entries()) {
    if (
      record === null ||
      typeof record !== "object" ||
      record.kind !== "record" ||
      record.fields.join() !== first.fields.join()
    )
      return null;
    states.push({ ...trace.states[i], values: record.values });
  }
  return { ...trace, variables: first.fields, states };
}

function valueOr<T>(other: T, value: () => ReturnType<Evaluator["step"]>): Value | T {
  try {
    return value();
  } catch (error) {
    if (error instanceof EvaluationError) return other;
    throw error;
  }
}
