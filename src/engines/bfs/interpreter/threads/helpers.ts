import type { Diagnostic } from "../../../../core/diagnostic/diagnostic.ts";
import { isOutOfMemory } from "../../../../runtime/is-out-of-memory.ts";
import type { Counts } from "../../../shared/states/counters.ts";
import { sharedBuffer } from "../../../shared/states/shared-buffer.ts";
import type { HelperThread } from "../../expansion/helper-thread.ts";
import type { SetMemory } from "../../store/fingerprint-set.ts";
import type { HelperReply, HelperRequest, ThreadNews } from "./helper-protocol.ts";
import type { SpeculativeRound } from "./speculation.ts";
import type { QueuedBatch } from "../../store/state-batches.ts";
import type { LogPages } from "../../store/value-log.ts";

interface Helper extends HelperThread {
  readonly thread: number;
  ready: boolean;
  readonly whenReady: Promise<unknown>;
  /** What it was told of each thread's log: so many pages and parts of the index. */
  readonly told: { pages: number; index: number }[];
  counts: Counts | null;
  bytes: number;
  diameter: number;
  level: ((reply: Extract<HelperReply, { kind: "level" }>) => void) | null;
}

/** The coordinator's side of the helper threads: starts them, gives them levels, and collects what they find. */
export class Helpers {
  readonly #helpers: Helper[] = [];
  /** All of each thread's log so far. */
  readonly #logs: { readonly pages: SharedArrayBuffer[]; readonly index: SharedArrayBuffer[] }[];
  readonly #crashes: unknown[] = [];
  #abandon: (error: unknown) => void = () => {};
  /** The batches of a round; used again for the next. */
  #round = new Uint8Array(sharedBuffer(0));
  readonly #onFull: () => void;
  readonly #onNote: (text: string) => void;
  readonly #onWarning: (warning: Diagnostic) => void;
  readonly #onNews: (thread: number, news: LogPages) => void;

  constructor(
    threads: number,
    on: {
      readonly full: () => void;
      readonly note: (text: string) => void;
      readonly warning: (warning: Diagnostic) => void;
      readonly news: (thread: number, news: LogPages) => void;
    },
  ) {
    this.#logs = Array.from({ length: threads }, () => ({ pages: [], index: [] }));
    this.#onFull = on.full;
    this.#onNote = on.note;
    this.#onWarning = on.warning;
    this.#onNews = on.news;
  }

  get started(): boolean {
    return this.#helpers.length > 0;
  }

  get size(): number {
    return this.#helpers.length;
  }

  /** Helpers that have read the spec. */
  get ready(): number {
    return this.#helpers.filter((h) => h.ready).length;
  }

  get counts(): readonly Counts[] {
    return this.#helpers.flatMap((h) => (h.counts === null ? [] : [h.counts]));
  }

  get bytes(): number {
    return this.#helpers.reduce((sum, h) => sum + h.bytes, 0);
  }

  get diameter(): number {
    return Math.max(1, ...this.#helpers.map((h) => h.diameter));
  }

  start(thread: HelperThread, number: number): void {
    const helper: Helper = {
      ...thread,
      thread: number,
      ready: false,
      whenReady: new Promise((resolve) => {
        thread.port.once("message", resolve); // the first one is "ready"
        thread.failure.catch(resolve);
      }),
      told: this.#logs.map(() => ({ pages: 0, index: 0 })),
      counts: null,
      bytes: 0,
      diameter: 1,
      level: null,
    };
    helper.port.on("message", (reply: HelperReply) => this.#receive(helper, reply));
    helper.failure.catch((error: unknown) => {
      this.#crashes.push(error);
      this.#abandon(error);
    });
    this.#helpers.push(helper);
  }

  /** Waits until every helper has read the spec or has crashed. */
  async whenReady(): Promise<void> {
    await Promise.all(this.#helpers.map((helper) => helper.whenReady));
  }

  /** Throws the error of a helper that has crashed, even before it got any work. */
  throwIfCrashed(): void {
    for (const error of this.#crashes) if (!isOutOfMemory(error)) throw error;
  }

  /** Adds to what is known of a thread's log. */
  learn(thread: number, news: LogPages): void {
    this.#logs[thread].pages.push(...news.pages);
    this.#logs[thread].index.push(...news.index);
  }

  /** Gives a round to the helpers that are ready; the promise is kept when all of them are done. */
  expand(
    steps: number,
    round: readonly QueuedBatch[],
    speculation: SpeculativeRound | null,
    dropped: readonly string[],
  ): Promise<readonly Extract<HelperReply, { kind: "level" }>[]> {
    const batches = this.#share(round);
    const busy = this.#helpers.filter((h) => h.ready);
    const done = busy.map(
      (helper) =>
        new Promise<Extract<HelperReply, { kind: "level" }>>((resolve) => {
          helper.level = resolve;
          this.#send(helper, { kind: "level", steps, batches, news: this.#newsFor(helper), speculation, dropped });
        }),
    );
    return new Promise((resolve, reject) => {
      // not a race with each `failure`, which would retain the replies of all rounds
      this.#abandon = reject;
      if (this.#crashes.length > 0) reject(this.#crashes[0]);
      void Promise.all(done).then(resolve);
    });
  }

  tellSet(memory: SetMemory): void {
    for (const helper of this.#helpers) this.#send(helper, { kind: "set", memory });
  }

  async end(): Promise<void> {
    await Promise.all(this.#helpers.map((h) => h.end()));
  }

  #share(batches: readonly QueuedBatch[]): readonly QueuedBatch[] {
    const length = batches.reduce((sum, { bytes }) => sum + bytes.length, 0);
    if (length > this.#round.length) this.#round = new Uint8Array(sharedBuffer(2 * length));
    let end = 0;
    return batches.map(({ first, count, bytes }) => {
      this.#round.set(bytes, end);
      end += bytes.length;
      return { first, count, bytes: this.#round.subarray(end - bytes.length, end) };
    });
  }

  #send(helper: Helper, request: HelperRequest): void {
    helper.port.postMessage(request);
  }

  #newsFor(helper: Helper): readonly ThreadNews[] {
    return this.#logs.flatMap((log, thread) => {
      const told = helper.told[thread];
      const pages: LogPages = { pages: log.pages.slice(told.pages), index: log.index.slice(told.index) };
      helper.told[thread] = { pages: log.pages.length, index: log.index.length };
      return thread === helper.thread || pages.pages.length + pages.index.length === 0 ? [] : [{ thread, pages }];
    });
  }

  #receive(helper: Helper, reply: HelperReply): void {
    switch (reply.kind) {
      case "ready":
        helper.ready = true;
        return;
      case "note":
        return this.#onNote(reply.text);
      case "warning":
        return this.#onWarning(reply.warning);
      case "full":
        return this.#onFull();
      case "level":
        helper.counts = reply.counts;
        helper.bytes = reply.bytes;
        helper.diameter = reply.diameter;
        this.learn(helper.thread, reply.news);
        this.#onNews(helper.thread, reply.news);
        return helper.level?.(reply);
    }
  }
}
