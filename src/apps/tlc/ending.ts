// The verdicts and the exit code of `talus tlc`. A success needs a `NoError`, which only `noErrorIn` returns.
import { exitCodeOfVerdict, exitCodes } from "../../answer/exit-code.ts";
import {
  type Checked,
  headline,
  isExitVerdict,
  isSuccess,
  type NoError,
  noErrorIn,
  verdictsOf,
  notChecked,
} from "../../answer/index.ts";
import { invariant } from "../../base/invariant.ts";
import type { TlcMessage } from "../../core/trace/tlc-message.ts";
import { messageCodes } from "./message-codes.ts";
import { verdictMessages } from "./verdict-messages.ts";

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
    messages: failures.flatMap((failure) => verdictMessages(failure, answer, isDiff)),
    code: tlcExitCode(failures[0]),
  };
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
  return { code: messageCodes.success, text: isSample ? `${completed}\n  ${headline(noError)}` : completed };
}
