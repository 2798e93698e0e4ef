// Reads a trace that TLC has written as JSON. That format loses information: for example, sets and sequences are both
// arrays. So the values are recovered by searching for a behaviour of the spec that prints the same.
import type { Problem } from "../../core/ir/ir.ts";
import { matchesTlcJson, type TlcJsonTrace } from "../../core/trace/from-tlc-json.ts";
import type { Trace, TraceState } from "../../core/trace/trace.ts";
import { equalValues } from "../../core/value/compare.ts";
import type { Value } from "../../core/value/value.ts";
import { createLevelled, EvaluationError } from "../evaluator/index.ts";

/** A behaviour that matches a prefix of the JSON, as its last state and a link to the path before it. */
interface Path {
  readonly values: readonly Value[];
  readonly before: Path | null;
}

/** Returns a behaviour of the spec that matches the JSON, or the reason why none was found. It enumerates the initial
 *  states, and the successors of each state that matches. */
export function resolveTlcJson({ program, init, next }: Problem, json: TlcJsonTrace): Trace | string {
  if (init === null || next === null) return "the model has no behaviours";
  const { evaluator, atLevel } = createLevelled(program);
  const variables = program.variables.map(({ name }) => name);
  let paths: readonly (Path | null)[] = [null]; // null is the empty path, which Init extends
  for (const [i, fields] of json.states.entries()) {
    const found: Path[] = [];
    let reason = `state ${i + 1} matches no ${i === 0 ? "initial state" : `successor of state ${i}`}`;
    atLevel(i);
    for (const before of paths) {
      const visit = (values: readonly Value[]): void => {
        const matches = variables.every((name, v) => matchesTlcJson(values[v], fields[name]));
        if (!matches) return;
        const isKnown = found.some((path) => path.values.every((value, v) => equalValues(value, values[v])));
        if (!isKnown) found.push({ values: values.slice(0, variables.length), before });
      };
      try {
        if (before === null) evaluator.visitInitial(init, visit);
        else evaluator.visitSuccessors(next, before.values, visit);
      } catch (error) {
        if (!(error instanceof EvaluationError)) throw error;
        reason = `the candidates for state ${i + 1} cannot be enumerated: ${error.diagnostic.message}`;
      }
      if (before !== null && json.loop !== undefined) visit(before.values); // a lasso may stutter
    }
    if (found.length === 0) return reason;
    paths = found;
  }
  const states: TraceState[] = [];
  for (let [path] = paths; path !== null; path = path.before) states.push({ values: path.values, action: null });
  return { ...json, variables, states: states.reverse() };
}
