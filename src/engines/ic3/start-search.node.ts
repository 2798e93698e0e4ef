// Starts additional IC3 threads. A browser gets `start-search.browser.ts` in place of this file.
import { InternalError } from "../../base/invariant.ts";
import { heapForHelper } from "../../runtime/memory.node.ts";
import { isOutOfMemory } from "../../runtime/is-out-of-memory.ts";
import { startWorker } from "../../runtime/start-worker.node.ts";
import type { SearchEnd, SearchRequest } from "./search-messages.ts";

/** Starts a search in a thread of its own, and returns a function that terminates it. `onEnd` is called at most
 *  once. */
export function startSearch(request: SearchRequest, onEnd: (end: SearchEnd) => void): () => Promise<unknown> {
  let hasEnded = false;
  const end = (how: SearchEnd): void => {
    if (!hasEnded) onEnd(how);
    hasEnded = true;
  };
  const worker = startWorker("ic3-worker", request, { megabytes: heapForHelper() })
    .on("message", end)
    .on("error", (error) => end(isOutOfMemory(error) ? { kind: "memory" } : { kind: "crash", error }))
    .on("exit", (code) =>
      end({ kind: "crash", error: new InternalError(`an IC3 thread ends with a result (exit code ${code})`) }),
    );
  return () => {
    hasEnded = true;
    return worker.terminate();
  };
}
