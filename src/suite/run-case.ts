import { invariant } from "../base/invariant.ts";
import { supervise } from "../runtime/supervise.node.ts";
import type { CutReason } from "../runtime/supervised-messages.ts";
import type { CaseRequest, CaseResult, CaseRun } from "./case-messages.ts";
import { nothingFound } from "./found.ts";
import { whyUnknown } from "../answer/headline.ts";
import { cutCauses } from "../runtime/cut-causes.ts";

/** Extra seconds before the process is killed, for reading the model and for the engine to notice its limit. */
const graceSeconds = 20;

/** Returns the headline of a process that was ended early. */
function cutSentence(reason: CutReason): string {
  return `${whyUnknown(cutCauses[reason]).replace(/^./, (first) => first.toUpperCase())}.`;
}

/** Checks one model in a supervised process. A time or memory limit gives `unknown`, as does a bug in Talus, so that
 *  the other models still run. Returns `caseRequest.earlier` if its certificate is still valid. */
export async function runCase(caseRequest: CaseRequest, signal: AbortSignal): Promise<CaseRun> {
  const unknownRun = (why: string, isCut: boolean): CaseRun => ({
    found: nothingFound(why, isCut),
    engine: caseRequest.engine ?? "explore",
    inputs: null,
    certificate: null,
  });
  // The time limit applies to each attempt. A second one is the fallback engine or a recount, or follows an invalid
  // certificate.
  const attempts = caseRequest.engine === null || (caseRequest.earlier ?? caseRequest.recorded) !== null ? 2 : 1;
  let partial: CaseRun | undefined; // the last result that the worker has emitted
  try {
    const ending = await supervise<CaseRun, CaseResult>("case-worker", caseRequest, {
      megabytes: caseRequest.memoryMegabytes,
      timeoutSeconds: caseRequest.timeoutSeconds * attempts + graceSeconds,
      soon: signal,
      now: signal,
      onEvent: (run) => {
        partial = run;
      },
    });
    if (ending.kind === "cut") return partial ?? unknownRun(cutSentence(ending.reason), ending.reason !== "incomplete");
    const run = ending.result === "confirmed" ? caseRequest.earlier : ending.result;
    invariant(run !== null, "only an earlier proof is confirmed");
    return run;
  } catch (error) {
    return unknownRun(`A bug in Talus: ${error instanceof Error ? error.message : String(error)}`, false);
  }
}
