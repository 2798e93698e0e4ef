// The helper threads of a `SatTeam`, and the clock that makes their cooperation deterministic. Work is counted in
// ticks.
import { type Budget, spend, ticks, ticksPerSecond, tuning, workwatch } from "../../runtime/index.ts";
import type { HelperPort, Job, JobResult, StartHelper } from "./job.ts";

export interface HelpersOptions {
  /** The number of threads besides the caller's. */
  readonly count: number;
  readonly start: StartHelper;
  readonly budget: Budget;
  /** Start at once, and share even the smallest queries. For tests. */
  readonly isEager?: boolean | undefined;
}

/** A running job. Its result is taken at `due`; both times are on the clock of NOTE(helper clock). */
interface Running {
  readonly start: number;
  readonly due: number;
  readonly receive: (result: JobResult) => void;
}

interface Helper {
  readonly port: HelperPort;
  running: Running | null;
}

/** The threads that help the SAT solvers of one search.
 *
 *  NOTE(helper clock): the clock is the caller's counted work, plus the work for which it had to wait. A job has a fixed
 *  amount of work, and its result is taken at the first call after the clock has advanced by that amount: not earlier if
 *  the helper is fast, and with a blocking wait if it is slow. So timing affects neither the jobs nor their results.
 *  A helper that fails ends all help; the solvers never depend on it. */
export class Helpers {
  readonly count: number;
  readonly isEager: boolean;
  readonly #options: HelpersOptions;
  readonly #worked = workwatch();
  #starting: Promise<readonly (HelperPort | null)[]> | undefined;
  #helpers: readonly Helper[] = [];
  #isStopped = false;
  #solverCount = 0;
  /** The ticks that the helpers spent while the caller was working too. */
  #overlapped = 0;

  constructor(options: HelpersOptions) {
    this.#options = options;
    this.count = options.count;
    this.isEager = options.isEager === true;
  }

  /** Whether the threads take jobs. */
  get areReady(): boolean {
    return this.#helpers.length > 0;
  }

  /** The counted work that was not on the critical path. */
  get overlappedSeconds(): number {
    return this.#overlapped / ticksPerSecond;
  }

  /** Starts the threads once the caller has worked long enough, and waits for them at a later call. */
  async prepare(): Promise<void> {
    const { secondsAlone, startSeconds } = tuning.team;
    const worked = this.isEager ? Infinity : this.#worked();
    if (this.areReady || this.#isStopped || worked < secondsAlone) return;
    this.#starting ??= Promise.all(Array.from({ length: this.count }, () => this.#options.start().catch(() => null)));
    if (worked < secondsAlone + startSeconds) return;
    const ports = (await this.#starting).filter((port) => port !== null);
    if (ports.length < this.count) this.stop();
    else this.#helpers = ports.map((port) => ({ port, running: null }));
  }

  /** Returns an id for a new solver. */
  register(): number {
    return ++this.#solverCount;
  }

  /** Delivers the result of helper `index` if it is due. Returns whether the helper is free for a job. */
  collect(index: number): boolean {
    const helper = this.#helpers.at(index);
    if (helper?.running == null) return helper !== undefined;
    const { start, due, receive } = helper.running;
    const now = this.#now();
    if (now < due) return false;
    const result = helper.port.take(() => this.#options.budget.spent() !== null);
    helper.running = null;
    if (result === null) {
      this.stop();
      return false;
    }
    this.#overlapped += Math.min(result.ticks, now - start);
    receive(result);
    spend(result.ticks);
    return true;
  }

  /** Gives a free helper a job, which takes `setup` ticks before its queries. `receive` is called by a later `collect`. */
  post(index: number, job: Job, setup: number, receive: Running["receive"]): void {
    const helper = this.#helpers[index];
    helper.port.post(job);
    const start = this.#now();
    helper.running = { start, due: start + (setup + job.ticks) * tuning.team.slack, receive };
    spend(ticks.job);
  }

  /** Ends all threads. The solvers continue without help. */
  stop(): void {
    if (this.#isStopped) return;
    this.#isStopped = true;
    this.#helpers = [];
    void this.#starting?.then((ports) => {
      for (const port of ports) port?.stop();
    });
  }

  /** Reads the clock of NOTE(helper clock). */
  #now(): number {
    return Math.round(this.#worked() * ticksPerSecond) - this.#overlapped;
  }
}
