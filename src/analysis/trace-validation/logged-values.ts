import type { Problem } from "../../core/ir/ir.ts";
import { ownValue } from "../../base/own-value.ts";
import { type Json, type LogLine, textOf } from "../../core/log/index.ts";
import type { Term } from "../../solver/term/term-table.ts";
import { type Condition, fitsJson } from "../symbolic-path/index.ts";
import { misfitsOfState } from "./fits.ts";

/** Returns the condition that the last state of a symbolic path has the values of a line. */
export function hasLoggedValues(problem: Problem, line: LogLine): Condition {
  // with a process, a value may be that of the whole variable or of the process's entry
  const patternsOf = (logged: Json): readonly Json[] =>
    line.process === null ? [logged] : [logged, { [textOf(line.process)]: logged }];
  return {
    scope: "state",
    encode: (cx) =>
      cx.m.terms.all(
        problem.program.variables.flatMap(({ id, name }): readonly Term[] => {
          const [logged, sym] = [ownValue(line.values, name), cx.state?.[id]];
          if (logged === undefined || sym == null) return [];
          return [cx.m.terms.any(patternsOf(logged).map((pattern) => fitsJson(cx, sym, pattern)))];
        }),
      ),
    holds: (_, state) => misfitsOfState(problem, state, line).length === 0,
  };
}
