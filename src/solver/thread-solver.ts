import { deadlineIn, spend, stopwatch, ticks } from "../runtime/index.ts";
import { invariant } from "../base/invariant.ts";
import { Evaluator } from "./term/evaluate.ts";
import { FALSE, TRUE, type Term, type TermTable } from "./term/term-table.ts";
import { flatLemmas, type LemmaLog, lemmasIn } from "./lemma-log.ts";
import { Slices } from "./slices.ts";
import { type Answer, budgetSpent, type CheckLimits, type Solver } from "./solver.ts";
import { PacketWriter } from "./packet-writer.ts";
import type { SolverCounts, ThreadReply, ThreadRequest } from "./thread-protocol.ts";

/** A solver gets this long to notice its own time limit before its thread is ended. */
const graceMilliseconds = 500;

type Ending =
  | { readonly kind: "reply"; readonly reply: ThreadReply }
  | { readonly kind: "died"; readonly detail: string }
  | { readonly kind: "timeout" | "interrupted" };

/** A method of an object may take fewer kinds of values than it is given; that is what this type allows. */
export type Listener = { bivarianceHack(value: unknown): void }["bivarianceHack"];

/** The part of a worker thread that a solver needs. */
export interface SolverThread {
  postMessage(request: ThreadRequest, transfer: readonly ArrayBuffer[]): void;
  /** "message" comes with a `ThreadReply`, "error" with what was thrown, "exit" with a code. */
  on(event: string, listener: Listener): unknown;
  off(event: string, listener: Listener): unknown;
  /** A running check holds the process; nothing else does. */
  ref(): void;
  unref(): void;
  terminate(): unknown;
}

/** A solver in a worker thread. The thread is started by the first check, ended by an abort or a crash, and started again
 *  (with all assertions) by the check after that. */
export class ThreadSolver implements Solver {
  readonly name: string;
  readonly isApart = true;
  readonly #table: TermTable;
  readonly #start: () => SolverThread;
  readonly #asserted: Term[] = [];
  readonly #slices = new Slices();
  #sent = 0; // how many of them the worker has
  #encoder: PacketWriter;
  #worker: SolverThread | undefined;
  #requests = 0;
  #checking = false;
  #seconds = 0;
  #checks = 0;
  #restarts = -1;
  #counts: SolverCounts = {};
  readonly #log: LemmaLog | undefined;
  #place = 0; // in the log

  /** `log`: what others over the table learn, and where they read what this solver learns. */
  constructor(name: string, table: TermTable, start: () => SolverThread, log?: LemmaLog) {
    this.#log = log;
    this.name = name;
    this.#table = table;
    this.#start = start;
    this.#encoder = new PacketWriter(table);
  }

  assert(t: Term): void {
    this.#asserted.push(t);
  }

  async check(assumptions: readonly Term[], limits: CheckLimits = {}): Promise<Answer> {
    invariant(!this.#checking, "one check at a time");
    if (limits.budget?.signal.aborted === true) return { kind: "unknown", reason: "interrupted" };
    if (assumptions.includes(FALSE)) return { kind: "unsat", core: [FALSE] };
    const literals = [...new Set(assumptions)].filter((t) => t !== TRUE);
    const elapsed = stopwatch();
    this.#checking = true;
    this.#checks++;
    try {
      return await this.#inSlices(literals, limits);
    } finally {
      this.#checking = false;
      this.#seconds += elapsed();
    }
  }

  async #inSlices(literals: readonly Term[], limits: CheckLimits): Promise<Answer> {
    const lastConflict = (this.#counts.conflicts ?? 0) + (limits.conflicts ?? Infinity);
    for (let index = 0, left = limits.workSeconds ?? Infinity; left > 0; index++) {
      const workSeconds = await this.#slices.begin(index, left, limits.budget?.signal);
      if (limits.budget?.signal.aborted === true) return { kind: "unknown", reason: "interrupted" };
      const worker = (this.#worker ??= this.#startWorker());
      const conflicts = lastConflict - (this.#counts.conflicts ?? 0);
      const slice = { ...limits, conflicts, workSeconds };
      const asked = this.#ask(worker, this.#request(literals, slice), slice);
      const [ending] = await Promise.all([asked, limits.passTurn?.()]);
      spend(ticks.request);
      if (ending.kind === "reply") this.#slices.end(ending.reply.workSeconds ?? 0);
      const answer = this.#answer(ending, literals);
      if (answer.kind !== "unknown" || answer.detail !== budgetSpent.detail) return answer;
      if (limits.budget?.deadline.expired() === true) return { kind: "unknown", reason: "timeout" };
      left -= workSeconds;
    }
    return budgetSpent;
  }

  statistics(): Readonly<Record<string, number>> {
    return { ...this.#counts, seconds: this.#seconds, checks: this.#checks, restarts: Math.max(0, this.#restarts) };
  }

  dispose(): void {
    this.#endWorker();
  }

  #startWorker(): SolverThread {
    this.#restarts++;
    this.#encoder = new PacketWriter(this.#table);
    this.#sent = 0;
    this.#place = 0;
    const worker = this.#start();
    worker.unref(); // only a running check holds the process
    worker.on("error", () => undefined); // `#ask` reports it where it matters
    return worker;
  }

  #endWorker(): void {
    const worker = this.#worker;
    this.#worker = undefined;
    void worker?.terminate();
  }

  #request(assumptions: readonly Term[], { budget, workSeconds, conflicts }: CheckLimits): ThreadRequest {
    const assertions = this.#asserted.slice(this.#sent);
    this.#sent = this.#asserted.length;
    const definitions = this.#encoder.packet([...assertions, ...assumptions]);
    const references = (terms: readonly Term[]): Int32Array =>
      Int32Array.from(terms, (t) => this.#encoder.reference(t));
    return {
      id: ++this.#requests,
      ...definitions,
      assertions: references(assertions),
      lemmas: this.#news(),
      assumptions: references(assumptions),
      limits: { timeoutSeconds: budget?.deadline.left() ?? null, workSeconds, conflicts },
    };
  }

  /** What others have learned about terms that the worker has. */
  #news(): Int32Array {
    if (this.#log === undefined) return new Int32Array(0);
    const { lemmas, place } = this.#log.since(this.#place, this, this.#sent);
    this.#place = place;
    const encoder = this.#encoder;
    const known = lemmas.filter(({ literals }) => literals.every((t) => encoder.has(t)));
    return flatLemmas(
      known.map(({ glue, literals }) => ({ glue, literals: literals.map((t) => encoder.reference(t)) })),
    );
  }

  /** Sends a request and waits for the first of: the reply, the end of the worker, the time limit, the abort. */
  async #ask(worker: SolverThread, request: ThreadRequest, limits: CheckLimits): Promise<Ending> {
    const signal = limits.budget?.signal;
    const { timeoutSeconds } = request.limits;
    const cleanups: (() => void)[] = [];
    worker.ref();
    try {
      return await new Promise<Ending>((resolve) => {
        const on = <E>(event: string, listener: (value: E) => void): void => {
          worker.on(event, listener);
          cleanups.push(() => worker.off(event, listener));
        };
        on("message", (reply: ThreadReply) => {
          if (reply.id === request.id) resolve({ kind: "reply", reply });
        });
        on("error", (error: unknown) =>
          resolve({ kind: "died", detail: error instanceof Error ? error.message : String(error) }),
        );
        on("exit", (code: number) =>
          resolve({ kind: "died", detail: `the thread of ${this.name} ended with code ${code}` }),
        );
        const abort = (): void => resolve({ kind: "interrupted" });
        if (signal?.aborted === true) abort();
        signal?.addEventListener("abort", abort);
        cleanups.push(() => signal?.removeEventListener("abort", abort));
        if (timeoutSeconds !== null) {
          const deadline = deadlineIn(timeoutSeconds + graceMilliseconds / 1000);
          cleanups.push(deadline.onExpiry(() => resolve({ kind: "timeout" })));
        }
        worker.postMessage(request, [request.packet.buffer as ArrayBuffer]); // not shared memory
      });
    } finally {
      for (const cleanup of cleanups) cleanup();
      worker.unref();
    }
  }

  #answer(ending: Ending, assumptions: readonly Term[]): Answer {
    if (ending.kind !== "reply") {
      this.#endWorker();
      if (ending.kind === "died") return { kind: "unknown", reason: reasonOf(ending.detail), detail: ending.detail };
      return { kind: "unknown", reason: ending.kind };
    }
    const { reply } = ending;
    this.#counts = reply.counts;
    for (const { glue, literals } of lemmasIn(reply.lemmas ?? []))
      this.#log?.add({ glue, literals: literals.map((reference) => this.#encoder.term(reference)) }, this, this.#sent);
    switch (reply.kind) {
      case "sat":
        return { kind: "sat", model: this.#model(reply.booleans, reply.integers) };
      case "unsat":
        return { kind: "unsat", core: Array.from(reply.core, (i) => assumptions[i]) };
      case "unknown":
        if (!reply.usable) this.#endWorker();
        return { kind: "unknown", reason: reasonOf(reply.detail), detail: reply.detail };
    }
  }

  /** Variables that the solver never saw are false and 0. */
  #model(booleans: Uint8Array, integers: readonly string[]): Evaluator {
    const { booleanSlots, integerSlots } = this.#encoder;
    return new Evaluator(this.#table, {
      boolean: (node) => booleans[booleanSlots.get(node) ?? booleans.length] === 1,
      integer: (variable) => BigInt(integers[integerSlots.get(variable) ?? integers.length] ?? "0"),
    });
  }
}

function reasonOf(detail: string): "timeout" | "memory" | "incomplete" {
  if (/timeout|canceled/i.test(detail)) return "timeout";
  return /memory|memout/i.test(detail) ? "memory" : "incomplete";
}
