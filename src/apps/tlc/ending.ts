// The verdicts and the exit code of `talus tlc`. A success needs a `NoError`, which only `noErrorIn` returns.
import { exitCodeOfVerdict, exitCodes } from "../../commands/answer/exit-code.ts";
import {
  type Checked,
  headline,
  isBadPrefixVerdict,
  isExitVerdict,
  isSuccess,
  type NoError,
  noErrorIn,
  verdictsOf,
  notChecked,
  type Counterexample,
  exitCodeOf,
  type Success,
  type Unknown,
  type Verdict,
} from "../../commands/answer/index.ts";
import { invariant } from "../../base/invariant.ts";
import type { TlcMessage } from "../../core/trace/tlc-message.ts";
import { messageCodeOf, messageCodes } from "./message-codes.ts";
import type { Span } from "../../base/span.ts";
import { tlcMessage } from "../../commands/report/trace-files.ts";
import { type Diagnostic, renderDiagnostics } from "../../core/diagnostic/index.ts";
import { actionPlace } from "../../core/trace/index.ts";
import { tlcState, traceMessages } from "../../core/trace/to-tlc.ts";

export interface Ending {
  readonly messages: readonly TlcMessage[];
  readonly code: number;
}

/** TLC's exit code for a failure that has none of its own, such as a missing file. */
export const generalError = 255;

/** Returns the messages and the exit code for an answer. With `isDiff`, a trace shows only the changed variables. */
export function endingOf(answer: Checked, isDiff: boolean): Ending {
  // TLC checks the temporal properties before it obeys TLCSet("exit", TRUE); only a depth-first search does too
  const areChecked = answer.covered.some(({ obligations }) => obligations.some(({ kind }) => kind === "temporal"));
  const undecided = isExitVerdict(answer.verdict) && !areChecked ? (answer.problem?.liveness ?? []) : [];
  const noError = noErrorIn(answer, notChecked(undecided.map(({ name }) => name)), ["walks", "exit"]);
  if (noError !== null) return { messages: [successMessage(noError, answer)], code: exitCodes.ok.code };
  const failures = verdictsOf(answer).filter((one) => !isSuccess(one));
  invariant(failures.length > 0, "a run without a success has an error or is undecided");
  return {
    messages: [
      ...failures.flatMap((failure) => verdictMessages(failure, answer, isDiff)),
      ...whyTlcPasses(failures, answer),
    ],
    code: tlcExitCode(failures[0]),
  };
}

/** Says why TLC finds no error where Talus does not pass. */
function whyTlcPasses(failures: readonly Verdict[], { command }: Checked): readonly TlcMessage[] {
  if (command === "simulate" && failures.every((one) => one.kind === "violated" && one.of === "initial-property")) {
    const text =
      "Note: TLC's simulation does not check the initial condition of a property. --skip-initial skips it too.";
    return [{ code: messageCodes.general, text }];
  }
  const isCutOff = (one: Verdict): boolean =>
    isBadPrefixVerdict(one) || (one.kind === "unknown" && one.cause === "vacuous");
  const text = "Note: TLC reports no error here, because it looks only for fair behaviours within the constraints.";
  return failures.every(isCutOff) ? [{ code: messageCodes.general, text }] : [];
}

function tlcExitCode(failure: Checked["verdict"]): number {
  // TLC evaluates the invariants of an initial state as a part of Init
  if (failure.kind === "evaluation-error" && failure.in === "invariant" && failure.trace.states.length === 1)
    return exitCodes.evaluationNext.code;
  const code = exitCodeOfVerdict(failure);
  return code === exitCodes.usage.code ? generalError : code;
}

/** Whether the spec has ended the search, and its POSTCONDITION holds. TLC reports that as a complete search. */
export const isAcceptedAtExit = ({ verdict, obligations = [] }: Checked): boolean =>
  isExitVerdict(verdict) &&
  obligations.some(({ kind, result }) => kind === "postcondition" && result.status === "proved");

/** A partial search exits with 0, as in TLC. It prints TLC's sentence for success only if a POSTCONDITION accepts it. */
function successMessage(noError: NoError, answer: Checked): TlcMessage {
  const completed = "Model checking completed. No error has been found.";
  if (noError.kind === "unknown") {
    const sample = isExitVerdict(noError) ? 'The search up to TLCSet("exit", TRUE)' : "The random walks";
    const text = `${sample} met no violation. This is not a proof.`;
    return isAcceptedAtExit(answer)
      ? { code: messageCodes.success, text: `${completed}\n  ${text}` }
      : { code: messageCodes.general, text };
  }
  const isSample = noError.kind === "holds" && noError.sampled !== undefined && noError.isExit !== true;
  const isPartial = isSample || noError.within?.some(({ kind }) => kind === "VIEW") === true;
  return { code: messageCodes.success, text: isPartial ? `${completed}\n  ${headline(noError)}` : completed };
}

/** Returns TLC's messages for an error or an `unknown`. With `isDiff`, a trace shows only the changed variables. */
function verdictMessages(verdict: Exclude<Verdict, Success>, answer: Checked, isDiff: boolean): readonly TlcMessage[] {
  switch (verdict.kind) {
    case "unknown":
      return [unknownMessage(verdict, answer)];
    case "error": {
      const errors = verdict.diagnostics.filter(({ severity }) => severity === "error");
      const messages = errors.map((item) => error(messageCodeOf(item), withCodeFrame(item, answer), spansOf(item)));
      if (exitCodeOf(answer) !== exitCodes.spec.code) return messages;
      return [...messages, error(messageCodes.parsingFailed, "Parsing or semantic analysis failed.")];
    }
    case "assumption":
      return [assumptionMessage(verdict, answer)];
    default:
      return counterexampleMessages(verdict, answer, isDiff);
  }
}

/** TLC prints no error if its time limit or a signal stops it, and scripts that limit its time look for "Error:". */
function isStopped(verdict: Verdict): boolean {
  return verdict.kind === "unknown" && (verdict.reason === "timeout" || verdict.reason === "interrupted");
}

function unknownMessage(verdict: Unknown, { verdict: first, others, model }: Checked): TlcMessage {
  const text = headline(verdict);
  if ([first, ...others].some(isStopped)) return { code: messageCodes.general, text };
  const { span } = verdict;
  const location = span === undefined ? "" : actionPlace({ span }, model.sources);
  if (span === undefined || location === "") return error(messageCodes.general, text);
  return error(messageCodes.general, `${text}\n  at ${location}`, [span]);
}

/** The verdict `assumption` covers all checks that have no trace. */
function assumptionMessage(verdict: Extract<Verdict, { kind: "assumption" }>, answer: Checked): TlcMessage {
  const { diagnostic, name, of } = verdict;
  const assumption = answer.problem?.program.assumptions.find((item) => item.name === name);
  const definitions = of === "postcondition" ? answer.problem?.program.definitions : undefined;
  const postcondition = definitions?.find((item) => item.name === name);
  const location = actionPlace(postcondition?.body ?? assumption?.expr ?? diagnostic, answer.model.sources);
  const spans = spansOf(diagnostic);
  if (of === "postcondition")
    return error(messageCodes.postconditionFalse, `Postcondition ${name} at ${location} is false.`, spans);
  if (of === "possible") {
    const text = `The _POSSIBLE predicate ${name} at ${location} was never witnessed.\n${headline(verdict)}`;
    return error(messageCodes.possibleUnwitnessed, text, spans);
  }
  if (diagnostic.code === "E534") return error(messageCodes.assumptionFalse, `Assumption ${location} is false.`, spans);
  const text = `Evaluating assumption ${location} failed.\n${withCodeFrame(diagnostic, answer)}`;
  return error(messageCodes.assumptionEvaluationError, text, spans);
}

/** Renders a diagnostic with its code frame, to follow "Error: " or "Warning: ". */
export function withCodeFrame(diagnostic: Diagnostic, { model }: Pick<Checked, "model">): string {
  return renderDiagnostics([diagnostic], model.sources, { color: false }).replace(/^(error|warning) /, "");
}

/** Returns the locations of a diagnostic: its own, and then those of the operators around it. */
export function spansOf({ span, related = [] }: Diagnostic): readonly Span[] {
  return [span, ...related.map((other) => other.span)];
}

function error(code: number, text: string, spans: readonly Span[] = []): TlcMessage {
  return { code, kind: "error", text, spans };
}

function counterexampleMessages(verdict: Counterexample, answer: Checked, isDiff: boolean): readonly TlcMessage[] {
  const trace = answer.shown(verdict.trace);
  if (verdict.kind === "violated" && verdict.of !== "liveness" && trace.states.length === 1) {
    const rest = `${verdict.property} is violated by the initial state:\n${tlcState(trace.variables, trace.states[0].values)}`;
    if (verdict.of === "invariant") return [error(messageCodes.invariantViolatedInitially, `Invariant ${rest}`)];
    return [error(messageCodes.propertyViolatedInitially, `Property ${rest}`)];
  }
  const states = trace.states.length === 0 ? [] : traceMessages(trace, answer.model.sources, isDiff);
  const spans = "diagnostic" in verdict ? spansOf(verdict.diagnostic) : [];
  return [error(tlcMessage(verdict).code, counterexampleSentence(verdict, answer), spans), ...states];
}

function counterexampleSentence(verdict: Counterexample, answer: Checked): string {
  if (verdict.kind === "assert") {
    const argument = verdict.diagnostic.message.replace(/^Assert failed: /, "");
    return `The first argument of Assert evaluated to FALSE; the second argument was:\n${argument}\n${withCodeFrame(verdict.diagnostic, answer)}`;
  }
  if (verdict.kind === "evaluation-error") {
    const subject = verdict.in === "invariant" ? "invariant" : "action property";
    const first =
      verdict.in === "next" ? headline(verdict, { brief: true }) : `Evaluating ${subject} ${verdict.property} failed.`;
    return `${first}\n${withCodeFrame(verdict.diagnostic, answer)}`;
  }
  const { code, text } = tlcMessage(verdict);
  // TLC's versions word this differently, and scripts match one wording, so both are printed
  return code === messageCodes.temporalPropertyViolated ? `${text}\nError: Temporal properties were violated.\n` : text;
}
