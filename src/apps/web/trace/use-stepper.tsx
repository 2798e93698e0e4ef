import { useEffect, useMemo, useState } from "preact/hooks";
import type { Trace } from "../../../core/trace/index.ts";
import type { Ask, StateViolation } from "../queries.ts";
import type { TraceEngine } from "./trace-engine.ts";

/** A query that takes longer than this gets a Stop button. */
const delayMilliseconds = 500;

/** Starts the engine that computes steps and searches. `stop` is null unless it has been busy for a while. */
export function useStepper(connect: () => TraceEngine): { readonly ask: Ask; readonly stop: (() => void) | null } {
  const engine = useMemo(connect, [connect]);
  const [pending, setPending] = useState(0);
  const [isSlow, setSlow] = useState(false);
  const isBusy = pending > 0;
  useEffect(() => engine.end, [engine]);
  useEffect(() => {
    setSlow(false);
    if (!isBusy) return;
    const timer = setTimeout(() => setSlow(true), delayMilliseconds);
    return () => clearTimeout(timer);
  }, [isBusy]);
  const ask = useMemo<Ask>(
    () => (name, query) => {
      setPending((count) => count + 1);
      return engine.ask(name, query).finally(() => setPending((count) => count - 1));
    },
    [engine],
  );
  return { ask, stop: isBusy && isSlow ? engine.end : null };
}

/** Returns the checks that fail in the states of a trace, or why they were not evaluated. There are none for null, and
 *  while they are computed. */
export function useViolations(ask: Ask, trace: Trace | null): readonly StateViolation[] | string {
  const [found, setFound] = useState<{
    readonly trace: Trace;
    readonly violations: readonly StateViolation[] | string;
  }>();
  useEffect(() => {
    if (trace === null) return;
    ask("violations", trace).then(
      (violations) => setFound({ trace, violations }),
      (error: Error) => setFound({ trace, violations: `The invariants were not evaluated: ${error.message}` }),
    );
  }, [ask, trace]);
  return found?.trace === trace ? found.violations : [];
}
