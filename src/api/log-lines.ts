import { InternalError } from "../base/invariant.ts";
import { noSpan } from "../base/span.ts";
import type { Diagnostic } from "../core/diagnostic/index.ts";
import { createEvaluator, EvaluationError } from "../eval/explicit/index.ts";
import type { Definition, Expr, Problem } from "../core/ir/ir.ts";
import { isList, type Json, jsonOf, type LogLine, readLine, readLog } from "../core/log/index.ts";
import type { Model } from "../frontend/model/index.ts";
import { fromJson } from "../core/outside/from-json.ts";
import { Refusal } from "../core/outside/outside.ts";
import { runDiagnostic } from "../portfolio/run/catalogue.ts";

export function isFinding(line: LogLine | Diagnostic): line is Diagnostic {
  return "code" in line;
}

/** What a log says, line by line, until something is wrong with it (E715, E716). An operator `FromLog(line)` of the root
 *  module gets each line as `ndJsonDeserialize` reads it, and gives a record with the fields that a line can have; for
 *  `<<>>` the line is skipped. */
export function* linesOf(model: Model, problem: Problem, path: string): Generator<LogLine | Diagnostic, void> {
  const text = model.host.read(path);
  if (text === null) {
    yield runDiagnostic("E715", { path, reason: model.host.why?.(path) ?? "there is no such file" }, noSpan);
    return;
  }
  const translate = translationOf(model, problem);
  const variables = problem.program.variables.map((v) => v.name);
  const wrong = (line: number, said: string): Diagnostic =>
    runDiagnostic("E716", { path, line, problem: said }, noSpan);
  for (const read of readLog(text)) {
    if ("problem" in read) {
      yield wrong(read.line, read.problem);
      return;
    }
    const json = translate(read.json);
    if (json instanceof Error) {
      yield wrong(read.line, json.message);
      return;
    }
    if (isList(json) && json.length === 0) continue;
    const line = readLine(json, path, read.line, variables);
    if ("problem" in line) {
      yield wrong(read.line, line.problem);
      return;
    }
    yield line;
  }
}

/** The translation of a line by the spec, before it is read: `FromLog(line)` where it has this operator. An error says
 *  why it cannot. */
export function translationOf(model: Model, problem: Problem): (json: Json) => Json | Error {
  const operator = model.lowered?.find("FromLog") ?? null;
  return operator?.parameters.length === 1 ? translation(problem, operator) : (json) => json;
}

function translation(problem: Problem, { id, span }: Definition): (json: Json) => Json | Error {
  const evaluator = createEvaluator(problem.program);
  return (json) => {
    try {
      const literal: Expr = { kind: "literal", value: fromJson(textOf(json)), span };
      return jsonOf(evaluator.constant({ kind: "apply", definition: id, arguments: [literal], span }));
    } catch (error) {
      if (error instanceof Refusal) return new Error(`cannot be given to FromLog: ${error.reason}`);
      if (error instanceof EvaluationError) return new Error(`fails in FromLog: ${error.diagnostic.message}`);
      throw error instanceof Error ? error : new InternalError(String(error));
    }
  };
}

/** JSON text in which long integers are numbers again. */
function textOf(json: Json): string {
  return JSON.stringify(json).replaceAll(/\{"#bigint":"(-?\d+)"\}/g, "$1");
}
