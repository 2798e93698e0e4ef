import type { EngineName } from "../answer/index.ts";
import type { StrategyExecutor } from "./executors.ts";
import { compareResults, strengthOf } from "./rank.ts";
import { isLast, type LastEvent, type StrategyEvent } from "./strategy.ts";
import type { PlainOptions } from "./options.ts";
import { verdictOf } from "../eval/verdict/conclude.ts";

/** Starts an engine outside this process, such as on a queue; returns a function that ends it. */
export type StartEngine = (
  engine: EngineName,
  options: PlainOptions,
  emit: (event: StrategyEvent) => void,
  /** Resolves when the local run has ended undecided, so that only the remote one is still awaited. */
  awaited?: Promise<void>,
) => () => Promise<void>;

/** Runs each strategy both locally and remotely. The first result that decides something ends both; otherwise the
 *  better one counts. Only local work is counted, so a remote result counts when it arrives. */
export function alsoRemote(local: StrategyExecutor<EngineName>, remote: StartEngine): StrategyExecutor<EngineName> {
  return (request, listener) => {
    const undecided: LastEvent[] = [];
    let onAwaited = (): void => {};
    const awaited = new Promise<void>((resolve) => {
      onAwaited = resolve;
    });
    const emit = (event: StrategyEvent, at?: number): void => {
      if (!isLast(event) || decides(event)) return listener.emit(event, at);
      undecided.push(event);
      if (undecided.length === 1) return onAwaited(); // the other run may still decide
      const answers = undecided.filter((result) => result.kind === "answer");
      listener.emit(answers.sort((a, b) => compareResults(a.answer, b.answer)).at(0) ?? event, at);
    };
    // after the local run has ended, it owes no more work, so the schedule does not wait for it
    const running = local(request, { emit, worked: listener.worked, ended: () => listener.worked(Infinity) });
    const endRemote = remote(request.name, request.options, emit, awaited);
    return { ...running, stop: async () => void (await Promise.all([running.stop(), endRemote()])) };
  };
}

/**
 * Whether an event is final for both runs: a verdict, a rejected model, or a bug, which the other result must not hide.
 */
function decides(event: LastEvent): boolean {
  if (event.kind === "failure") return event.failure === "bug";
  return strengthOf(verdictOf(event.answer)) !== "unknown" || verdictOf(event.answer).kind === "error";
}

/** Wraps an executor so that no strategy starts working before `turn` resolves. */
export function afterTurn(executor: StrategyExecutor, turn: Promise<void>): StrategyExecutor {
  return (request, listener) => {
    const running = executor(request, listener);
    return { ...running, allow: (seconds, threads) => void turn.then(() => running.allow(seconds, threads)) };
  };
}
