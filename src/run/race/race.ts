import { timerMilliseconds } from "../../runtime/timer-milliseconds.ts";
import type { EngineName } from "../../answer/index.ts";
import { invariant } from "../../base/invariant.ts";
import type { Reporter, StepProgress } from "../../engines/report.ts";
import { defaultLength } from "../options.ts";
import { endOfRun } from "./end-of-run.ts";
import type { PlainOptions } from "./engine-messages.ts";
import {
  afterEvent,
  type EngineState,
  isBounded,
  isShortest,
  lengthOf,
  newState,
  violationsIn,
} from "./engine-state.ts";
import { makeNicer, processorSeconds } from "./thread-priority.ts";
import { niceness } from "./niceness.ts";
import type { StartEngine } from "./start-engine.ts";

export interface RaceOptions {
  readonly engines: readonly EngineName[];
  /** Whether a VIEW or a hidden input may hide states from the explicit search. */
  readonly hasView: boolean;
  /** What each engine is told. */
  readonly orders: Readonly<Record<EngineName, PlainOptions>>;
  /** Seconds after which an engine begins. */
  readonly delays: Readonly<Record<EngineName, number>>;
  readonly start: StartEngine;
  /** Seconds; null: the race ends by itself, see `endOfRun`. */
  readonly limit: number | null;
  readonly signal: AbortSignal;
  readonly reporter: Reporter;
  /** Told of a violation that may have a shorter trace, with the seconds that are left to look for one. */
  readonly onLonger: (found: EngineState, seconds: number) => void;
}

/** Runs the engines side by side until one knows enough, and comes back with what each of them has found out, after the
 *  others are ended. An engine that is cut off leaves the steps that it has finished. */
export async function race(options: RaceOptions): Promise<readonly EngineState[]> {
  const run = new Race(options);
  try {
    return await run.states();
  } finally {
    await run.end();
  }
}

class Race {
  readonly #options: RaceOptions;
  readonly #begin = performance.now();
  readonly #states: Map<EngineName, EngineState>;
  /** How each engine that was started is ended. */
  readonly #ends = new Map<EngineName, () => Promise<void>>();
  /** The threads of engines, where the system has priorities for them. */
  readonly #threads = new Map<string, { readonly thread: number; niceness: number }>();
  /** Engines that have not begun. */
  readonly #waiting = new Map<EngineName, ReturnType<typeof setTimeout>>();
  #resolve: (states: readonly EngineState[]) => void = () => {};
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Steps of the violation that a shorter one is looked for. */
  #longer = Infinity;

  constructor(options: RaceOptions) {
    this.#options = options;
    this.#states = new Map(options.engines.map((engine) => [engine, newState(engine, options.hasView)]));
  }

  states(): Promise<readonly EngineState[]> {
    return new Promise((resolve) => {
      this.#resolve = resolve;
      const { engines, orders, delays, signal } = this.#options;
      if (signal.aborted) return this.#finish();
      signal.addEventListener("abort", () => this.#finish(), { once: true });
      for (const engine of engines) {
        const begin = (): void => this.#start(engine, orders[engine]);
        if (delays[engine] === 0) begin();
        else this.#waiting.set(engine, setTimeout(begin, delays[engine] * 1000));
      }
      this.#reconsider();
    });
  }

  async end(): Promise<void> {
    clearTimeout(this.#timer);
    this.#waiting.forEach((timer) => clearTimeout(timer));
    await Promise.all([...this.#ends.values()].map((end) => end()));
  }

  #seconds(): number {
    return (performance.now() - this.#begin) / 1000;
  }

  #finish(): void {
    this.#resolve([...this.#states.values()]);
  }

  #state(engine: EngineName): EngineState {
    const state = this.#states.get(engine);
    invariant(state !== undefined, "an engine that was started takes part");
    return state;
  }

  #start(engine: EngineName, order: PlainOptions): void {
    const end = this.#options.start(engine, order, (event) => {
      if (event.kind === "note") return this.#options.reporter.note(event.text);
      if (event.kind === "thread") return void this.#threads.set(engine, { thread: event.thread, niceness: 0 });
      const known = event.kind === "progress" && event.progress.done === true ? this.#threads.get(engine) : undefined;
      const spent = known === undefined ? undefined : processorSeconds(known.thread);
      const state = afterEvent(this.#state(engine), event, this.#seconds(), spent);
      this.#states.set(engine, state);
      if (event.kind === "progress") this.#tell(engine, event.progress);
      // it has answered the question of the bounded search
      if (event.kind === "bound" && isBounded(state) && this.#states.get("bounded")?.isRunning === true)
        this.#cut("bounded", this.#seconds());
      this.#reconsider();
    });
    this.#ends.set(engine, end);
  }

  /** Ends an engine that can say nothing more of use. */
  #cut(engine: EngineName, seconds?: number): void {
    const state = this.#states.get(engine);
    if (state !== undefined)
      this.#states.set(engine, { ...state, isRunning: false, seconds: seconds ?? state.seconds });
    clearTimeout(this.#waiting.get(engine));
    void this.#ends.get(engine)?.();
  }

  #shareProcessors(states: readonly EngineState[]): void {
    const { length = defaultLength } = this.#options.orders.bounded;
    for (const [engine, wanted] of Object.entries(niceness(states, this.#seconds(), length))) {
      const known = this.#threads.get(engine);
      if (known === undefined || known.niceness >= wanted) continue; // only root may take it back
      known.niceness = wanted;
      makeNicer(known.thread, wanted);
    }
  }

  /** Progress is shown of one engine: the first that is at work. */
  #tell(engine: EngineName, progress: StepProgress): void {
    const shown = this.#options.engines.find((name) => this.#state(name).isRunning);
    if (engine === shown) this.#options.reporter.step(progress);
  }

  #reconsider(): void {
    const states = [...this.#states.values()];
    this.#shareProcessors(states);
    const [found] = violationsIn(states);
    if (found !== undefined && !isShortest(found, states)) this.#shorten(found);
    const end = endOfRun([...this.#states.values()], this.#options.limit);
    clearTimeout(this.#timer);
    if (end <= this.#seconds()) return this.#finish();
    // one that is too early only looks again
    if (end < Infinity)
      this.#timer = setTimeout(() => this.#reconsider(), timerMilliseconds((end - this.#seconds()) * 1000 + 1));
  }

  /** Sets the engines that are free on the search for a trace with fewer steps. A proof would be one of nothing. */
  #shorten(found: EngineState): void {
    const { orders, onLonger } = this.#options;
    const length = lengthOf(found);
    const isNew = length < this.#longer;
    this.#longer = length;
    if (isNew) {
      onLonger(found, endOfRun([...this.#states.values()], this.#options.limit) - this.#seconds());
      this.#cut("proof");
    }
    for (const { engine, isRunning, failure, depth } of this.#states.values()) {
      if (isRunning || failure !== null) continue;
      const order = { ...orders[engine], length: length - 1, walkLength: length - 1, seed: length };
      const isUseful = engine === "walks" ? isNew : engine === "bounded" && depth < length - 1;
      if (!isUseful) continue;
      this.#states.set(engine, { ...this.#state(engine), isRunning: true });
      this.#start(engine, order);
    }
  }
}
