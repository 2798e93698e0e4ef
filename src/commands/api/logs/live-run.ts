import { solveSync } from "../../../analysis/symbolic-path/index.ts";
import { type FollowOptions, HybridFollower, type Refusal } from "../../../analysis/trace-validation/index.ts";
import { exitCodeOfErrors, exitCodeOfVerdict } from "../../answer/exit-code.ts";
import { headline } from "../../answer/index.ts";
import { noSpan } from "../../../base/span.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import type { LogLine } from "../../../core/log/index.ts";
import { checkAssumptions } from "../../../semantics/verdict/check-assumptions.ts";
import { type Model, pose } from "../../../frontend/model/index.ts";
import { runDiagnostic } from "../../task/catalogue.ts";
import { refusalSentence } from "../../report/index.ts";
import { changingRegister, hiddenAction, randomValue, unknownProcess, StepReader } from "./step-reader.ts";
import { checkLogOptions } from "./log-options.ts";
import type { Options } from "../options.ts";

/**
 * Whether the spec allows a step after the previous ones. `reason` explains a rejection as a sentence, and `refusal` as
 * data. Each warning is given once, with the first step that causes it.
 */
export type Accepted =
  | { readonly accepted: true; readonly warnings?: readonly string[] }
  | {
      readonly accepted: false;
      readonly reason: string;
      readonly refusal: Refusal | null;
      readonly warnings?: readonly string[];
    };

export type LiveOptions = FollowOptions & Pick<Options, "fields">;

export const rejected = (reason: string): Accepted => ({ accepted: false, reason, refusal: null });

/** Starts a live validation, or returns why the model cannot be used for one. */
export function startLiveRun(
  model: Model,
  options: LiveOptions,
): LiveRun | { readonly error: string; readonly exitCode: number } {
  const { problem, diagnostics } = pose(model);
  const errors =
    problem === null
      ? diagnostics.filter((d) => d.severity === "error")
      : [...checkLogOptions(problem.program, options)];
  if (problem?.init == null || problem.next === null) errors.push(runDiagnostic("E706", {}, noSpan));
  if (problem === null || errors.length > 0) return { error: errors[0].message, exitCode: exitCodeOfErrors(errors) };
  const verdict = checkAssumptions(problem);
  if (verdict !== null) return { error: headline(verdict), exitCode: exitCodeOfVerdict(verdict) };
  return new LiveRun(model, problem, options);
}

/** Validates steps one at a time, as a running implementation reports them. */
export class LiveRun {
  /** Turns the logger's records into lines. */
  readonly reader: StepReader;
  /** Tracks the states of the spec that match the lines so far. */
  readonly follower: HybridFollower;
  /** The warnings that have been given, so that none is repeated. */
  readonly #warned = new Set<string>();

  constructor(model: Model, problem: Problem, options: LiveOptions) {
    this.reader = new StepReader(model, problem.program, options);
    this.follower = new HybridFollower(problem, { sources: model.sources, ...options });
  }

  /** Consumes a line if the spec allows it. Null stands for a skipped line. */
  accepts(line: LogLine | null): Accepted {
    const answer: Accepted = line === null ? { accepted: true } : this.#take(line);
    // A clash is a field, such as `action`, that has a special role and is also the name of a variable.
    const clashes = [...this.reader.fields.clashes].map(([field, role]) =>
      runDiagnostic("W771", { field, role, outcome: "It is not compared with the variable" }, noSpan),
    );
    const warnings = [...clashes, ...this.reader.warnings(this.follower)]
      .map(({ code, message }) => `${code}: ${message}`)
      .filter((text) => !this.#warned.has(text));
    for (const text of warnings) this.#warned.add(text);
    return warnings.length === 0 ? answer : { ...answer, warnings };
  }

  #take(line: LogLine): Accepted {
    const found = solveSync(this.follower.accepts(line));
    switch (found.kind) {
      case "accepted":
        return { accepted: true };
      case "refused":
        return { accepted: false, reason: refusalSentence(found.refusal), refusal: found.refusal };
      case "too many":
        return rejected(`more than ${found.states} states match the steps so far`);
      case "unknown process":
        return rejected(unknownProcess(found.name));
      case "hidden action":
        return rejected(hiddenAction(found.name));
      case "random":
        return rejected(randomValue);
      case "register":
        return rejected(changingRegister);
      case "error":
        return rejected(`${found.subject} cannot be evaluated: ${found.diagnostic.message}`);
    }
  }
}
