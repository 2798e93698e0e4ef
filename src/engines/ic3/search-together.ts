import { tuning } from "../../runtime/index.ts";
import { epochsOf, Lockstep, newClocks } from "../../runtime/lockstep.ts";
import type { BadTerm } from "../../transforms/finite-domains/transition-system.ts";
import { type Circuit, packCircuit } from "./circuit.ts";
import { ClauseLog } from "./clause-log.ts";
import { Ic3, type Ic3Options, type Ic3Progress, type Ic3Result } from "./ic3.ts";
import { startSearch } from "./start-search.node.ts";
import type { Exchanges, Symmetry } from "../../transforms/symmetry/symmetry-of.ts";
import type { SearchEnd, SentResult } from "./search-messages.ts";

export interface TogetherOptions extends Omit<Ic3Options, "images" | "log" | "bias"> {
  /** The number of threads, including this one. */
  readonly workers: number;
  /** The work seconds before the other threads start. */
  readonly secondsAlone: number;
  readonly note?: (text: string) => void;
}

/**
 * Runs IC3 in several threads, in lockstep. Each uses a different literal order, and they share their clauses; the
 * result that took the least work wins. The search continues without a thread that runs out of memory, and throws if
 * one crashes. `queries` counts only those of this thread.
 */
export async function searchTogether(
  system: Circuit,
  { images, exchanges }: Pick<Symmetry, "images" | "exchanges">,
  options: TogetherOptions,
): Promise<{ readonly result: Ic3Result; readonly queries: number }> {
  const others = options.workers > 1 ? new OtherSearches(system, exchanges, options) : null;
  try {
    const ic3 = new Ic3(system, { ...options, images, log: others?.log, stop: others?.stop ?? options.stop });
    const result = await ic3.run();
    return { result: others?.result ?? result, queries: ic3.progress().queries };
  } finally {
    await others?.dispose();
  }
}

/** The additional threads, as seen from thread 0. */
class OtherSearches {
  readonly log: ClauseLog;
  /** The result that has stopped thread 0. */
  result: Ic3Result | null = null;
  readonly #system: Circuit;
  readonly #exchanges: Exchanges;
  readonly #options: TogetherOptions;
  readonly #clocks: Int32Array;
  readonly #lockstep: Lockstep;
  readonly #terminators: (() => Promise<unknown>)[] = [];
  /** Indexed by thread; a thread that is still running has a hole. */
  readonly #ends: SearchEnd[] = [];

  constructor(system: Circuit, exchanges: Exchanges, options: TogetherOptions) {
    this.#system = system;
    this.#exchanges = exchanges;
    this.#options = options;
    this.#clocks = newClocks(options.workers);
    this.#lockstep = new Lockstep(this.#clocks, 0);
    this.log = new ClauseLog(this.#lockstep);
  }

  /** The `stop` callback of thread 0. It starts the other threads when they are due, and waits for those that lag
   *  behind. Returns true if the caller ends the search, or another thread has won or crashed. */
  readonly stop = async (progress: Ic3Progress): Promise<boolean> => {
    const lockstep = this.#lockstep;
    const isOver = (): Promise<boolean> => this.#options.stop(progress);
    if (this.#terminators.length === 0 && lockstep.now() >= epochsOf(this.#options.secondsAlone)) this.#start();
    if ((await isOver()) || !(await lockstep.advance(tuning.ic3.lag, isOver))) return true;
    // a result counts only once no other thread can still deliver an earlier one
    const earliest = this.#ends
      .filter((end) => end.kind === "result")
      .sort((a, b) => a.epoch - b.epoch)
      .at(0);
    if (earliest !== undefined && earliest.epoch < lockstep.horizon)
      this.result = received(earliest.result, this.#system.bad);
    return this.result !== null || this.#ends.some((end) => end.kind === "crash");
  };

  /** Ends all threads; throws the error of one that has crashed. */
  async dispose(): Promise<void> {
    this.#lockstep.dispose();
    await Promise.all(this.#terminators.map((terminate) => terminate()));
    for (const { error } of this.#ends.filter((end) => end.kind === "crash")) throw error;
  }

  #start(): void {
    const { workers, preferred = () => false, note } = this.#options;
    const request = {
      circuit: packCircuit(this.#system),
      preferred: [...this.#system.bits.keys()].filter(preferred),
      exchanges: this.#exchanges,
      log: this.log.memory,
      clocks: this.#clocks,
    };
    const threads = Array.from({ length: workers - 1 }, (_, i) => i + 1);
    for (const thread of threads) this.#lockstep.set(thread, this.#lockstep.now() + epochsOf(tuning.ic3.warmUp));
    for (const thread of threads) {
      const onEnd = (end: SearchEnd): void => {
        if (end.kind === "memory") note?.("An IC3 thread ran out of memory. The search continues without it.");
        this.#ends[thread] = end;
        this.#lockstep.set(thread); // only now, so that the horizon cannot pass a result that is still in transit
      };
      this.#terminators.push(startSearch({ ...request, thread }, onEnd));
    }
  }
}

/** Replaces the index in another thread's result by this thread's bad term. */
function received(result: SentResult, bad: readonly BadTerm[]): Ic3Result {
  return result.kind === "reachable" ? { ...result, bad: bad[result.bad] } : result;
}
