// The supervised half of `talus apalache`. Scripts match Apalache's lines and file names, so their wording is fixed.
import { randomInt } from "node:crypto";
import { basename, join, resolve } from "node:path";
import { exitCodeOfVerdict, exitCodes } from "../../commands/answer/exit-code.ts";
import { type Counterexample, headline, isBadPrefixVerdict, type Verdict } from "../../commands/answer/index.ts";
import { version } from "../../commands/report/version.ts";
import { type Diagnostic, hasErrors, renderDiagnostics } from "../../core/diagnostic/index.ts";
import { printTrace, type Trace } from "../../core/trace/index.ts";
import { timeText } from "../../core/trace/tlc-message.ts";
import type { Model } from "../../frontend/model/index.ts";
import { stopwatch } from "../../runtime/index.ts";
import type { Session } from "../cli/drop-ins.ts";
import { OutputError, writeOutput } from "../cli/write-output.ts";
import { type ApalacheRequest, apalacheCodes, exitLine, stepLine } from "./arguments.ts";
import { findOutcome, type Passed } from "./find-outcome.ts";
import { readApalacheModel } from "./read-apalache-model.ts";
import { apalacheTraceFiles } from "./trace-files.ts";
import { violatedConjunct } from "../../commands/api/apalache-queries.ts";
import { uncheckedAlgorithm, whyTranslationPasses } from "../../frontend/model/unchecked-algorithm.ts";

/** Everything that the steps of one run share. */
interface Run extends Session {
  readonly request: ApalacheRequest;
  readonly model: Model;
  readonly print: (line: string) => void;
  /** Writes a file into the output directory and `--run-dir`, and returns its path in the former. */
  readonly write: (name: string, text: string) => string;
}

/** Runs an Apalache command line: emits Apalache's closing lines, fills its output directory and returns its exit
 *  code. */
export async function runApalache(request: ApalacheRequest, session: Session): Promise<number> {
  const { command, outDir, runDir, spec } = request;
  const elapsed = stopwatch();
  const directory = newOutputDirectory(outDir, spec);
  let log = "";
  const print = (line: string): void => {
    log += `${line}\n`;
    session.emit(`${line}\n`);
  };
  const write = (name: string, text: string): string => {
    for (const folder of [directory, runDir]) if (folder !== undefined) writeOutput(join(folder, name), [text]);
    return join(directory, name);
  };
  let code: number;
  try {
    write("run.txt", `${request.args.join(" ")}\n`);
    print(`Output directory: ${directory}\n# Talus ${version}, with Apalache's command line`);
    const run: Run = { ...session, request, model: readApalacheModel(request), print, write };
    code = command === "parse" || command === "typecheck" ? parse(run) : await check(run);
    print(`Total time: ${elapsed().toFixed(3)} sec`);
    write("detailed.log", log);
  } catch (error) {
    if (!(error instanceof OutputError)) throw error;
    print(`Error: ${error.message}`);
    code = apalacheCodes.error;
  }
  session.emit(exitLine(code));
  return code;
}

/** Names a directory as Apalache does: OUT_DIR/Spec.tla/TIME_RANDOM. */
function newOutputDirectory(outDir: string, spec: string): string {
  const time = timeText(new Date()).replace(" ", "T").replaceAll(":", "-");
  return resolve(outDir, basename(spec), `${time}_${randomInt(2 ** 47)}`);
}

function printDiagnostics(diagnostics: readonly Diagnostic[], { model, print }: Run): void {
  if (diagnostics.length > 0) print(renderDiagnostics(diagnostics, model.sources, { color: false }));
}

function parse(run: Run): number {
  const { request, model, print } = run;
  printDiagnostics(model.diagnostics, run);
  if (hasErrors(model.diagnostics)) return reportFailure({ kind: "error", diagnostics: model.diagnostics }, run);
  print(`Parsed successfully\nRoot module: ${model.name}`);
  if (request.command === "typecheck") print("Types were not checked: Talus needs none, and has no type checker.");
  return apalacheCodes.ok;
}

async function check(run: Run): Promise<number> {
  const { request, model, print, signal, poll } = run;
  const isRandom = request.command === "simulate";
  const seed = request.seed ?? (isRandom ? randomInt(2 ** 31) : 1);
  if (isRandom) print(`Tuning: smt.randomSeed=${seed}`);
  const options = { seed, solver: request.solver, signal, poll };
  const outcome = await findOutcome(model, request, {
    ...options,
    onProgress: ({ depth, done }) => (done === true && depth <= request.length ? print(stepLine(depth)) : undefined),
  });
  const algorithm = request.trustsTranslation || outcome.kind === "failed" ? null : uncheckedAlgorithm(model);
  const second = algorithm && (await findOutcome(algorithm, { ...request, outputTraces: false }, options));
  const isOverruled = algorithm !== null && second?.kind === "failed";
  const decisive = isOverruled ? { ...run, model: algorithm } : run;
  // W731 reports a violation beyond the bound, which Apalache would not see, and W365 is advice on layout
  const warnings = (isOverruled ? second : outcome).warnings.filter(({ code }) => code !== "W731" && code !== "W365");
  if (isOverruled) print(whyTranslationPasses("Apalache", "--trust-translation"));
  printDiagnostics(warnings, decisive);
  if (request.outputTraces) {
    const firstNumber = isRandom ? 1 : 0;
    for (const [i, trace] of outcome.examples.entries()) writeTrace(trace, null, firstNumber + i, run);
  }
  if (outcome.kind === "failed") return reportFailures(outcome.failures, run);
  if (isOverruled) return reportFailures(second.failures, decisive);
  const unchecked = request.noPostcondition ? [] : (model.config?.ignoredPostconditions ?? []);
  if (unchecked.length === 0) return reportSuccess(outcome, run);
  const detail = `POSTCONDITION ${unchecked.map(({ text }) => text).join(", ")} was not checked`;
  print("Apalache reports no error here, because it ignores a POSTCONDITION. --no-postcondition accepts that.");
  return reportFailure({ kind: "unknown", depth: -1, reason: "incomplete", detail }, run);
}

function reportFailures(failures: readonly Verdict[], run: Run): number {
  const counterexamples = failures.filter((verdict) => verdict.kind === "violated" || verdict.kind === "deadlock");
  const otherFailures = failures.filter(({ kind }) => kind !== "violated" && kind !== "deadlock");
  const codes = otherFailures.map((verdict) => reportFailure(verdict, run));
  return counterexamples.length > 0 ? reportCounterexamples(counterexamples, run) : codes[0];
}

function reportSuccess({ isTooShort, caveat, examples }: Passed, { request, print }: Run): number {
  if (request.command === "simulate" && request.outputTraces && examples.length < request.maxRuns)
    print(
      `Warning: wrote ${examples.length} of ${request.maxRuns} examples, because random walks do not support this run.`,
    );
  if (isTooShort === true) print("All executions are shorter than the provided bound.");
  print(`The outcome is: ${isTooShort === true ? "ExecutionsTooShort" : "NoError"}`);
  print(`Checker reports no error up to computation length ${request.length}${caveat}`);
  return apalacheCodes.ok;
}

function reportCounterexamples(verdicts: readonly Counterexample[], run: Run): number {
  const { model, print } = run;
  const [first] = verdicts;
  if (first.kind === "deadlock") {
    const isEmpty = first.trace.states.length === 0;
    if (!isEmpty) writeTrace(first.trace, first, 0, run);
    print(`Found a deadlock.${isEmpty ? " No state satisfies the initial predicate." : ""}\nThe outcome is: Deadlock`);
  } else {
    for (const [i, verdict] of verdicts.entries()) {
      writeTrace(verdict.trace, verdict, i + 1, run);
      if (verdict.kind === "violated")
        print(`${violationLine(verdict, model)}\n  ${headline(verdict, { numbersSteps: true })}`);
      if (isBadPrefixVerdict(verdict)) print("  Apalache looks only for lassos, so it may report no error here.");
    }
    print(`Found ${verdicts.length} error(s)\nThe outcome is: Error`);
  }
  print("Checker has found an error");
  return apalacheCodes.counterexample;
}

/** Reports a result that is neither a success nor a counterexample. */
function reportFailure(verdict: Verdict, run: Run): number {
  const { model, print } = run;
  if (verdict.kind === "error") {
    const isParser = exitCodeOfVerdict(verdict) === exitCodes.spec.code;
    print(isParser ? "Parser has failed" : `Configuration error: ${headline(verdict)}`);
    return apalacheCodes.error;
  }
  print(headline(verdict, { brief: true }));
  if ("diagnostic" in verdict) printDiagnostics([verdict.diagnostic], run);
  if ("trace" in verdict) print(printTrace(verdict.trace, { color: false, sources: model.sources, marks: false }));
  print(`The outcome is: ${verdict.kind === "unknown" ? "Unknown" : "RuntimeError"}`);
  const wasStopped = verdict.kind === "unknown" && verdict.reason !== "incomplete";
  return wasStopped ? apalacheCodes.error : apalacheCodes.evaluation;
}

/** Writes the files of a counterexample, or of an example if `verdict` is null. */
function writeTrace(trace: Trace, verdict: Counterexample | null, number: number, { model, print, write }: Run): void {
  const { files, mistyped } = apalacheTraceFiles(trace, verdict, number, model);
  for (const name of mistyped)
    print(`Warning: a value of ${name} contradicts its @type, so it is written without a type.`);
  const paths = files.map(({ name, text }) => write(name, text));
  const numberedPaths = paths.slice(0, paths.length / 2); // the second half are copies without the number
  print(`Check the trace in: ${numberedPaths.join(", ")}`);
}

/** Returns `State N: state invariant I violated.` Apalache numbers the conjuncts of all invariants of one kind from 0;
 *  a temporal property is a state invariant after these. */
function violationLine(verdict: Extract<Verdict, { kind: "violated" }>, model: Model): string {
  const { of, property, trace } = verdict;
  const { invariants = [] } = model.request;
  // a lasso has one more step, which leads back into the loop
  const steps = trace.loop === undefined ? trace.states.length - 1 : trace.states.length;
  // a trace invariant is an operator with one parameter, the sequence of states
  const traceInvariants = invariants.filter((name) => model.lowered?.find(name)?.parameters.length === 1);
  if (traceInvariants.includes(property))
    return `State ${steps}: trace invariant ${traceInvariants.indexOf(property)} violated.`;
  const number = violatedConjunct(verdict, model, traceInvariants);
  if (of === "action-property") return `State ${steps - 1}: action invariant ${number} violated.`;
  return `State ${steps}: state invariant ${number} violated.`;
}
