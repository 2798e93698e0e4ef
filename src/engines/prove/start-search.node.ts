// Starts further searches. A browser gets `start-search.browser.ts` in place of this file.
import { Worker } from "node:worker_threads";
import { heapForHelper } from "../../runtime/memory.node.ts";
import { workerFile } from "../../runtime/worker-file.ts";
import type { SearchOrder, SentResult } from "./search-together.ts";

/** Starts a search in a thread of its own; the function that comes back ends it. A thread that fails tells nothing. */
export function startSearch(order: SearchOrder, tell: (result: SentResult) => void): () => Promise<unknown> {
  const resourceLimits = { maxOldGenerationSizeMb: heapForHelper() };
  const worker = new Worker(workerFile("ic3-worker"), { workerData: order, resourceLimits });
  worker.on("message", tell);
  worker.on("error", () => undefined);
  return () => worker.terminate();
}
