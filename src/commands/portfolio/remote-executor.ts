import { unknownIn } from "../../semantics/verdict/conclude.ts";
import type { StrategyExecutor } from "./executors.ts";
import type { Options } from "../task/options.ts";
import { compareResults } from "./rank.ts";
import { isEngine } from "./strategies.ts";
import { isLast } from "./strategy.ts";
import type { LastEvent, StrategyEvent } from "../task/strategy-events.ts";

/** Runs each engine locally once it is this machine's `turn`, and also `elsewhere`. The first result that decides
 *  something ends both; otherwise the better one counts. Only local work is counted, so a remote result counts when it
 *  arrives. */
export function onCluster(executor: StrategyExecutor, { elsewhere, turn }: Options): StrategyExecutor {
  const local: StrategyExecutor = (request, listener) => {
    const running = executor(request, listener);
    return turn ? { ...running, allow: (...allowed) => void turn.then(() => running.allow(...allowed)) } : running;
  };
  return (request, listener) => {
    if (elsewhere === undefined || !isEngine(request.name)) return local(request, listener);
    const undecided: LastEvent[] = [];
    let onAwaited = (): void => {};
    const awaited = new Promise<void>((resolve) => (onAwaited = resolve));
    const emit = (event: StrategyEvent, at?: number): void => {
      if (!isLast(event) || decides(event)) return listener.emit(event, at);
      if (undecided.push(event) === 1) return onAwaited(); // the other run may still decide
      const answers = undecided.filter((result) => result.kind === "answer");
      listener.emit(answers.sort((a, b) => compareResults(a.answer, b.answer)).at(0) ?? event, at);
    };
    // after the local run has ended, it owes no more work, so the schedule does not wait for it
    const running = local(request, { emit, worked: listener.worked, ended: () => listener.worked(Infinity) });
    const endRemote = elsewhere(request.name, request.options, emit, awaited);
    return { ...running, stop: async () => void (await Promise.all([running.stop(), endRemote()])) };
  };
}

/** Whether an event is final for both runs: a verdict, a rejected model, or a bug, which must not be hidden. */
const decides = (event: LastEvent): boolean =>
  event.kind === "failure" ? event.failure === "bug" : !unknownIn(event.answer);
