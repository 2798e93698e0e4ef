// Reads an expression that a user has written about the states of a trace.
import { directoryOf, inDirectory } from "../../base/path.ts";
import { type Diagnostic, hasErrors } from "../../core/diagnostic/index.ts";
import type { Expr, Problem, Program } from "../../core/ir/ir.ts";
import { type Trace, undeclaredModelValues } from "../../core/trace/index.ts";
import type { Value } from "../../core/value/value.ts";
import { createLevelled } from "../../semantics/evaluator/index.ts";
import { missingConstants } from "../../frontend/lower/missing-constants.ts";
import { type Model, type ModelRequest, pose } from "../../frontend/model/index.ts";
import { memoryHost } from "../../frontend/model/memory-host.ts";
import { givenFor, readModel } from "../../frontend/model/read-model.ts";
import type { FileHost } from "../../frontend/module/loaded.ts";
import { stepDiagnostic } from "./step-catalogue.ts";

/** A state or action expression. */
export interface TraceExpression {
  readonly program: Program;
  /** The problem of the model, in that program; null if it poses none. */
  readonly problem: Problem | null;
  readonly body: Expr;
  readonly isAction: boolean;
  /** Evaluates it in the state with this index, followed by `next` if it is an action. Throws `EvaluationError`. */
  valueAt(index: number, values: readonly Value[], next: readonly Value[]): Value;
}

interface Read {
  /** Null if there are errors. */
  readonly expression: TraceExpression | null;
  readonly errors: readonly Diagnostic[];
  /** The given model, with the text of the expression among its sources. */
  readonly model: Model;
}

/** Reads an expression in the scope of the root module. It may also name the model values of the configuration and of
 *  the trace. `file` names the text in diagnostics, and `print` receives the output of `Print`. */
export function readTraceExpression(
  given: Model,
  trace: Trace,
  { file, text: written }: { readonly file: string; readonly text: string },
  print?: (text: string) => void,
): Read {
  const text = `${written} `; // a trailing space makes even a plain name count as an expression
  const extra = [givenFor(file, [text])];
  const plain = readModel(given.request, given.host, extra);
  const names = hasErrors(plain.diagnostics) ? modelValuesIn(written, given, trace) : [];
  const read = names.length === 0 ? plain : readModel(...withModelValues(given, names), extra);
  const model = { ...given, sources: new Map([...read.sources, ...given.sources]) };
  const failed = (errors: readonly Diagnostic[]): Read => ({ expression: null, errors, model });
  const definition = read.lowered?.find(text) ?? null;
  if (read.lowered === null || definition === null || hasErrors(read.diagnostics))
    return failed(read.diagnostics.filter(({ severity }) => severity === "error"));
  if (definition.level > 2) return failed([stepDiagnostic("E788", undefined, definition.span)]);
  // in the problem's program, the constants of `--cinit` are variables, as in the trace
  const { problem } = pose(read, { generators: true });
  const { program } = problem ?? read.lowered;
  const missing = given.request.constantInit === undefined ? missingConstants(read.lowered, [definition.body]) : [];
  if (missing.length > 0) return failed(missing);
  const { body } = program.definitions[definition.id];
  const isAction = definition.level === 2;
  const { evaluator, atLevel } = createLevelled(program, print === undefined ? {} : { print });
  const valueAt: TraceExpression["valueAt"] = (index, values, next) => {
    atLevel(index + 1);
    return isAction ? evaluator.step(body, values, next) : evaluator.state(body, values);
  };
  return { expression: { program, problem, body, isAction, valueAt }, errors: [], model };
}

/** Returns the model values that the text mentions, and that the spec does not declare. */
function modelValuesIn(text: string, { lowered }: Model, trace: Trace): readonly string[] {
  const declared = new Set(lowered?.names);
  const known = new Set([...(lowered?.program.modelValues ?? []), ...undeclaredModelValues(trace, declared)]);
  return [...new Set(text.match(/\w+/g))].filter((word) => known.has(word) && !declared.has(word));
}

/** Returns the request and the host of a module that extends the spec and declares these model values. */
function withModelValues({ request, name, files, host }: Model, names: readonly string[]): [ModelRequest, FileHost] {
  const spec = inDirectory(directoryOf(request.spec), `${name}_Expression.tla`);
  const text = `---- MODULE ${name}_Expression ----\nEXTENDS ${name}\nCONSTANTS ${names.join(", ")}\n====`;
  const constants = [...(request.constants ?? []), ...names.map((value) => `${value} = ${value}`)];
  const config = files.config === null ? {} : { config: files.config };
  return [{ ...request, ...config, spec, constants }, memoryHost({ [spec]: text }, host)];
}
