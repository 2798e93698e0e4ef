import { tuning } from "../../runtime/index.ts";
import { parentPort, workerData } from "node:worker_threads";
import { invariant } from "../../base/invariant.ts";
import { Lockstep } from "../../runtime/lockstep.ts";
import { unpackCircuit } from "./circuit.ts";
import { ClauseLog } from "./clause-log.ts";
import { Ic3 } from "./ic3.ts";
import { imagesOf } from "../../transforms/symmetry/symmetry-of.ts";
import type { SearchEnd, SearchRequest, SentResult } from "./search-messages.ts";

// The entry of an additional IC3 thread. It is terminated when any thread has a result.
const port = parentPort;
invariant(port !== null, "this is the entry of a thread");
const { circuit, preferred, exchanges, log, clocks, thread } = workerData as SearchRequest; // written by search-together.ts
const lockstep = new Lockstep(clocks, thread);
const system = unpackCircuit(circuit);
const preferredBits = new Set(preferred);

/** Multiples of this number are spread evenly modulo 1, so each thread gets a different order of the literals. */
const goldenRatio = 0.618034;

const search = new Ic3(system, {
  images: (cube) => imagesOf(exchanges, cube),
  preferred: (bit) => preferredBits.has(bit),
  log: new ClauseLog(lockstep, log),
  // a tie-breaker below 1, so that an occurrence in a clause counts more
  bias: (literal) => ((literal + 1) * thread * goldenRatio) % 1,
  // waits for the slower threads; this thread has no reason of its own to stop
  stop: async () => !(await lockstep.advance(tuning.ic3.lag, () => Promise.resolve(false))),
});

void search.run().then((result) => {
  const sent: SentResult = result.kind === "reachable" ? { ...result, bad: system.bad.indexOf(result.bad) } : result;
  port.postMessage({ kind: "result", result: sent, epoch: lockstep.now() } satisfies SearchEnd);
});
