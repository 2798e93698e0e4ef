import { type ReplyMessage, type Ask, type QueriesOf, type QueryMessage, engineName } from "./queries.ts";
import { type Port, startWebWorker } from "../../runtime/web-worker.ts";

/** A page's connection to the model checker, which runs in a web worker. `Q` lists the queries that it answers. */
export interface Engine<Q extends QueriesOf<Q>> {
  readonly ask: Ask<Q>;
  /** Terminates the worker and rejects all pending queries. The next query starts a new worker. */
  end(): void;
}

/** Returns an engine whose worker starts at the first query. `loadScript` returns its code, which calls `serve`. */
export function startEngine<Q extends QueriesOf<Q>>(loadScript: () => Promise<string>): Engine<Q> {
  let worker: Promise<Port> | null = null;
  let lastId = 0;
  const pending = new Map<number, (answer: ReplyMessage) => void>();
  const start = async (): Promise<Port> => {
    const script = new Blob([await loadScript()], { type: "text/javascript" });
    const started = startWebWorker(URL.createObjectURL(script), engineName);
    started.onmessage = ({ data }: { readonly data: ReplyMessage }) => pending.get(data.id)?.(data);
    return started;
  };
  return {
    ask: (name, question) =>
      new Promise((resolve, reject) => {
        const id = ++lastId;
        pending.set(id, (answer) => {
          pending.delete(id);
          if ("error" in answer) reject(new Error(answer.error));
          else resolve(answer.answer as never); // `Q` gives the answer's type for this name
        });
        worker ??= start();
        worker.then((port) => port.postMessage({ id, name, question } satisfies QueryMessage), reject);
      }),
    end() {
      void worker?.then((port) => port.terminate());
      worker = null;
      for (const [id, settle] of pending) settle({ id, error: "Stopped." });
    },
  };
}
