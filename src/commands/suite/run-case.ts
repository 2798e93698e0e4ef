import type { DataAccess } from "../../frontend/model/data-access.ts";
import { invariant } from "../../base/invariant.ts";
import { supervise } from "../../runtime/supervise.node.ts";
import type { CutReason } from "../../runtime/supervised-messages.ts";
import type { WarmChild } from "../../runtime/warm-child.node.ts";
import { completeEngines, maxRuns, type Method, share } from "./choose-engine.ts";
import { isLimit, isUnfinished, nothingFound, type Found } from "./found.ts";
import { whyUnknown } from "../answer/headline.ts";
import { cutCauses } from "../../runtime/cut-causes.ts";
import type { EngineName } from "../answer/index.ts";
import type { ModelRequest } from "../../frontend/model/index.ts";
import type { InputListener } from "../../frontend/model/reporting-host.ts";
import type { Certificate } from "../../proofs/certificate/invariant/certificate-module.ts";
import type { Options } from "../task/options.ts";
import type { Inputs } from "./inputs.ts";

/** Extra seconds before the process is killed, for reading the model and for the engine to notice its limit. */
const graceSeconds = 20;

/** The shared context of the models of one run. */
export interface Session {
  readonly signal: AbortSignal;
  readonly onInput: InputListener | undefined;
  /** Starting a process takes longer than checking a small model. */
  readonly warm: WarmChild;
}

/** Returns the headline of a process that was ended early. */
function cutSentence(reason: CutReason): string {
  return `${whyUnknown(cutCauses[reason]).replace(/^./, (first) => first.toUpperCase())}.`;
}

/** Checks one model. If the request names no engine and the searches leave the model open, the `completeEngines` get a
 *  turn, each as supervised work of its own, so that a crash cannot lose the partial result. Returns `caseRequest.earlier` if
 *  its certificate is still valid. */
export async function runCase(caseRequest: CaseRequest, session: Session): Promise<CaseRun> {
  const searched = await runSupervised(caseRequest, session);
  const hasFailed = searched.isFinal === undefined && !searched.found.isCut;
  if (caseRequest.engine !== null || searched.isFinal === true || hasFailed) return searched;
  const timeoutSeconds = share * caseRequest.timeoutSeconds;
  for (const engine of completeEngines) {
    const run = await runSupervised({ ...caseRequest, engine, timeoutSeconds, earlier: null }, session);
    if (run.isFinal === true) return { ...run, chosen: { engine } };
    if (session.signal.aborted) return run;
  }
  return searched;
}

/** Runs a request in a supervised process. A time or memory limit gives `unknown`, as does a bug in Talus, so that the
 *  other models still run. */
async function runSupervised(caseRequest: CaseRequest, { signal, onInput, warm }: Session): Promise<CaseRun> {
  const unknownRun = (why: string, isCut: boolean): CaseRun => ({
    found: nothingFound(why, isCut),
    engine: caseRequest.engine ?? "explore",
    inputs: null,
    certificate: null,
  });
  // The time limit applies to each attempt. A further one follows an invalid certificate.
  // The search for goals gets a share.
  const { engine, depth, earlier } = caseRequest;
  const searches = engine === null ? maxRuns : depth !== null && engine !== "explore" ? 2 : 1;
  const attempts = searches + share + (earlier === null ? 0 : 1);
  let partial: CaseRun | undefined; // the last result that the worker has emitted
  try {
    const ending = await supervise<CaseEvent, CaseResult>("case-worker", caseRequest, {
      megabytes: caseRequest.memoryMegabytes,
      timeoutSeconds: caseRequest.timeoutSeconds * attempts + graceSeconds,
      soon: signal,
      now: signal,
      warm,
      settings: caseRequest.access, // its idle threads keep their restriction
      onEvent: (event) => {
        if ("input" in event) onInput?.(event.input, event.stamp);
        else partial = event;
      },
    });
    if (ending.kind === "cut") {
      const isCut = isLimit(ending.reason);
      // a run without an error has yet to compare its size, which only a limit excuses
      const isUsable =
        isCut || (partial !== undefined && partial.found.verdict !== "holds" && !isUnfinished(partial.found));
      return (isUsable ? partial : undefined) ?? unknownRun(cutSentence(ending.reason), isCut);
    }
    const run = ending.result === "confirmed" ? caseRequest.earlier : ending.result;
    invariant(run !== null, "only an earlier proof is confirmed");
    return run;
  } catch (error) {
    return unknownRun(`A bug in Talus: ${error instanceof Error ? error.message : String(error)}`, false);
  }
}

/** The request that the worker of one model receives. */
export interface CaseRequest {
  readonly request: ModelRequest;
  /** Absent: the spec may read any data. */
  readonly access?: DataAccess;
  /** Null leaves the engine and its bounds to `chooseEngine`. */
  readonly engine: EngineName | null;
  /** The bound on the number of steps; null for the engine's default. */
  readonly length: number | null;
  /** The depth at which the explicit search stops; null for none. */
  readonly depth: number | null;
  /** The number of random walks; null for the engine's default. */
  readonly walks: number | null;
  readonly witnesses?: readonly string[] | undefined;
  readonly keepGoing?: boolean | undefined;
  /** The limit applies to each engine separately. */
  readonly timeoutSeconds: number;
  readonly memoryMegabytes: number;
  readonly view?: Pick<Options, "trustView" | "countsAsTlc">;
  /** A cached proof for the same sources. If its certificate is still valid, no engine runs. */
  readonly earlier: CaseRun | null;
}

/** A partial result, or a file that the worker is about to read. */
export type CaseEvent = CaseRun | { readonly input: string; readonly stamp: string };

/** The worker's result; "confirmed" means that the cached proof is still valid. */
export type CaseResult = CaseRun | "confirmed";

/** The result of one model, and the files that it depends on. */
export interface CaseRun {
  readonly found: Found;
  readonly engine: EngineName;
  /** Whether no other engine needs to be tried; absent if the process gave no answer. */
  readonly isFinal?: boolean;
  /** Present if the request named no engine. */
  readonly chosen?: Method;
  /** Null if the result cannot be cached, since another run on the same files may differ. */
  readonly inputs: Inputs | null;
  /** The certificate, if the result is a proof. */
  readonly certificate: Certificate | null;
}
