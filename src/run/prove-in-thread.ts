import { InternalError, invariant } from "../base/invariant.ts";
import type { ProveReport } from "../engines/prove/prove-options.ts";
import type { Reporter } from "../engines/report.ts";
import { copyOf, type Model, type ModelCopy } from "../model/index.ts";
import { heapForHelper } from "../runtime/memory.node.ts";
import type { Run } from "./options.ts";
import type { ProveOptions } from "./prove.ts";
import { askThread } from "./race/ask-thread.ts";
import type { SentAnswer } from "./race/engine-messages.ts";
import { revived } from "./race/start-engine.ts";

/** A way to a proof besides the usual one: with clauses that speak of guards, or of a model with smaller constants. */
export type ProofWay = "guards" | "smaller";

/** What the thread of a way is started with. */
export interface ProofOrder {
  readonly way: ProofWay;
  readonly model: ModelCopy;
  readonly options: Pick<ProveOptions, "encoding" | "seed" | "crossCheck" | "timeoutSeconds" | "workers">;
}

/** Whether another thread can read the files of the model. */
export const canBeSent = ({ host }: Model): boolean => host.shared !== undefined;

/** Looks for a proof in a thread of its own. Null: there is none, or not enough memory for it. */
export async function proveInThread(
  way: ProofWay,
  model: Model,
  { encoding, seed }: ProveOptions,
  run: Run,
  workers: number,
  signal: AbortSignal,
  reporter: Reporter,
): Promise<ProveReport | null> {
  const copy = copyOf(model);
  invariant(copy !== null, "the model can be sent");
  const order: ProofOrder = {
    way,
    model: copy,
    options: { encoding, seed, crossCheck: run.crossCheck, workers, timeoutSeconds: run.left() ?? undefined },
  };
  const result = await askThread("prove-worker", order, heapForHelper(), signal, (text) => reporter.note(text));
  if (result?.kind === "answer") return reportOf(revived(result.answer));
  if (result?.failure === "bug") throw new InternalError(result.message);
  return null;
}

/** A report as an answer that can be sent, and back. */
export function answerOf({ verdicts: [verdict, ...others], certificate, untaken, ...rest }: ProveReport): SentAnswer {
  const proof = certificate === null ? {} : { certificate: { ...certificate, config: "" } };
  return { kind: "checked", command: "prove", verdict, others, ...rest, details: { ...proof, untaken } };
}

function reportOf({ verdict, others, details, warnings, stats, depth, engine, solver }: SentAnswer): ProveReport {
  const { certificate = null, untaken } = details;
  const named = { engine: engine ?? "ic3", solver: solver ?? "talus-sat" };
  const counts = { solverSeconds: 0, terms: 0, ...stats };
  return { verdicts: [verdict, ...others], warnings, stats: counts, depth, ...named, certificate, untaken };
}
