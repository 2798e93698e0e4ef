import type { Ask, PageModel, TraceQueries } from "../queries.ts";
import { type Engine, type LocateScript, startEngine } from "../start-engine.ts";

export type TraceEngine = Engine<TraceQueries>;

/** Returns an engine that answers queries about the traces of a model. Its worker starts at the first query, and reads
 *  the model again after `end` or a failure. */
export function traceEngine(locateScript: LocateScript, { request, files }: PageModel): TraceEngine {
  const engine = startEngine<TraceQueries>(locateScript);
  let opened: Promise<unknown> | null = null;
  const ask: Ask = async (name, query) => {
    opened ??= engine.ask("open", { request, files });
    const opening = opened;
    try {
      await opening;
      return await engine.ask(name, query);
    } catch (error) {
      if (opened === opening) opened = null;
      throw error;
    }
  };
  const end = (): void => {
    opened = null;
    engine.end();
  };
  return { ask, end };
}
