import { type ReplyMessage, type Ask, type QueriesOf, type QueryMessage, engineName } from "./queries.ts";
import { type Port, startWebWorker } from "../../runtime/web-worker.ts";

/** A page's connection to the model checker, which runs in a web worker. `Q` lists the queries that it answers. */
export interface Engine<Q extends QueriesOf<Q>> {
  readonly ask: Ask<Q>;
  /** Terminates the worker and rejects all pending queries with `stopped`. The next query starts a new worker. */
  end(): void;
}

/** The message of a query that `end` has rejected. */
export const stopped = "Stopped.";

/** Returns the address of the engine's script, which calls `serve`. */
export type LocateScript = () => Promise<string>;

/** Returns a function that calls `load` until that has succeeded, so that all workers share one copy of the script. */
export function sharedScript(load: () => Promise<string>): LocateScript {
  let address: Promise<string> | null = null;
  return () => {
    address ??= load().then(
      (script) => URL.createObjectURL(new Blob([script], { type: "text/javascript" })),
      (error: unknown) => {
        address = null;
        throw error;
      },
    );
    return address;
  };
}

/** Returns an engine whose worker starts at the first query. If the worker cannot start, the pending
 *  queries are rejected with the reason, and the next query tries again. */
export function startEngine<Q extends QueriesOf<Q>>(locateScript: LocateScript): Engine<Q> {
  let worker: Promise<Port> | null = null;
  let lastId = 0;
  const pending = new Map<number, (message: ReplyMessage) => void>();
  const end = (error: string): void => {
    worker?.then(
      (port) => port.terminate(),
      () => {},
    );
    worker = null;
    for (const [id, receive] of pending) receive({ id, error });
  };
  const start = async (): Promise<Port> => {
    const started = startWebWorker(await locateScript(), engineName);
    started.onerror = ({ message = "no reason is known" }) => end(`The checker did not start (${message}).`);
    started.onmessage = ({ data }: { readonly data: ReplyMessage }) => {
      started.onerror = () => {}; // the errors of its own workers arrive here too, and a run survives those
      pending.get(data.id)?.(data);
    };
    return started;
  };
  return {
    ask: (name, question, onProgress) =>
      new Promise((resolve, reject) => {
        const id = ++lastId;
        // `Q` gives the types of the progress and the answer for this name
        pending.set(id, (message) => {
          if ("progress" in message) return onProgress?.(message.progress as never);
          pending.delete(id);
          if ("error" in message) reject(new Error(message.error));
          else resolve(message.answer as never);
        });
        worker ??= start();
        worker.then(
          (port) => port.postMessage({ id, name, question } satisfies QueryMessage),
          (error: Error) => pending.has(id) && end(error.message),
        );
      }),
    end: () => end(stopped),
  };
}
