import { isNamed } from "../../../analysis/trace-validation/index.ts";
import { noSpan } from "../../../base/span.ts";
import type { Diagnostic } from "../../../core/diagnostic/index.ts";
import type { Definition, Program } from "../../../core/ir/ir.ts";
import { reachable } from "../../../core/ir/reachable.ts";
import { runDiagnostic } from "../../task/catalogue.ts";
import type { Options } from "../options.ts";

/** Validates the options of trace validation against the spec. Returns E770 for each variable that `--field` names, and
 *  each action or parameter that `--actor` names, if the spec lacks it. */
export function checkLogOptions(program: Program, { fields = {}, actors = {} }: Options): readonly Diagnostic[] {
  const fieldProblems = Object.entries(fields)
    .filter(([field, role]) => role === "variable" && !program.variables.some(({ name }) => name === field))
    .map(([field]) => ({ option: "--field", problem: `the spec has no variable '${field}'` }));
  const actorProblems = Object.entries(actors).flatMap(([action, paths]) => {
    const definitions = program.definitions.filter((definition) => isNamed({ action }, definition));
    if (definitions.length === 0) return [`the spec has no action '${action}'`];
    const names = definitions.flatMap(argumentNames);
    // A path is a parameter (`n`) or one of its fields (`m.dest`). Only the parameter can be validated here.
    return paths
      .filter((path) => !names.includes(path.split(".")[0]))
      .map((path) => `${action} has no parameter '${path}'`);
  });
  const problems = [...fieldProblems, ...actorProblems.map((problem) => ({ option: "--actor", problem }))];
  return problems.map((problem) => runDiagnostic("E770", problem, noSpan));
}

/** Returns the names of the arguments in an action's labels: its parameters or, without any, its `\E` variables. */
function argumentNames({ parameters, body }: Definition): readonly string[] {
  if (parameters.length > 0) return parameters.map(({ name }) => name);
  return [...reachable(body)].flatMap((e) =>
    e.kind === "exists" ? e.bindings.map(({ variable }) => variable.name) : [],
  );
}
