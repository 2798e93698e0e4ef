import { spend, stopwatch, ticks } from "../../runtime/index.ts";
import { invariant } from "../../base/invariant.ts";
import { Evaluator } from "../term/evaluate.ts";
import { FALSE, TRUE, type Term, type TermTable } from "../term/term-table.ts";
import { Slices } from "../slices.ts";
import { type Answer, budgetSpent, type CheckLimits, type Solver } from "../solver.ts";
import { PacketWriter } from "./packet-writer.ts";
import { type NoReply, SolverThread, type ThreadPort } from "./solver-thread.ts";
import type { CheckRequest, SolverCounts, ThreadReply } from "./thread-protocol.ts";

/** A solver in a worker thread. The thread is started by the first check, ended by an abort or a crash, and started again
 *  (with all assertions) by the check after that. */
export class ThreadSolver implements Solver {
  readonly name: string;
  readonly #table: TermTable;
  readonly #start: () => ThreadPort;
  readonly #asserted: Term[] = [];
  readonly #slices = new Slices();
  #sent = 0; // how many of them the worker has
  #encoder: PacketWriter;
  #worker: SolverThread | undefined;
  #checking = false;
  #seconds = 0;
  #checks = 0;
  #restarts = -1;
  #counts: SolverCounts = {};

  constructor(name: string, table: TermTable, start: () => ThreadPort) {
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
    for (let index = 0, left = limits.workSeconds ?? Infinity; left > 0; index++) {
      const workSeconds = await this.#slices.begin(index, left, limits.budget?.signal);
      if (limits.budget?.signal.aborted === true) return { kind: "unknown", reason: "interrupted" };
      const worker = (this.#worker ??= this.#startWorker());
      const reply = await worker.send(this.#request(literals, { ...limits, workSeconds }), limits.budget?.signal);
      spend(ticks.request);
      const answer = this.#answer(reply, literals);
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
    return new SolverThread(this.name, this.#start());
  }

  #endWorker(): void {
    this.#worker?.stop();
    this.#worker = undefined;
  }

  #request(assumptions: readonly Term[], { budget, workSeconds }: CheckLimits): CheckRequest {
    const assertions = this.#asserted.slice(this.#sent);
    this.#sent = this.#asserted.length;
    const definitions = this.#encoder.packet([...assertions, ...assumptions]);
    const references = (terms: readonly Term[]): Int32Array =>
      Int32Array.from(terms, (t) => this.#encoder.reference(t));
    return {
      kind: "check",
      ...definitions,
      assertions: references(assertions),
      assumptions: references(assumptions),
      limits: { timeoutSeconds: budget?.deadline.left() ?? null, workSeconds },
    };
  }

  #answer(reply: ThreadReply | NoReply, assumptions: readonly Term[]): Answer {
    invariant(reply.kind !== "output" && reply.kind !== "instances", "a check gets the reply to a check");
    if (!("counts" in reply)) {
      this.#endWorker();
      if (reply.kind === "died") return { kind: "unknown", reason: reasonOf(reply.detail), detail: reply.detail };
      return { kind: "unknown", reason: reply.kind };
    }
    this.#slices.end(reply.workSeconds);
    this.#counts = reply.counts;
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
