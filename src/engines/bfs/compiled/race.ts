// Decides between the interpreter and the compiled search. Compiling takes seconds and may fail, so the interpreter
// starts, and lends the compiled search a share of its work. That starts again from Init, with a table of its own, and
// earns further work by each state that its kernel expands. So it goes on for good once it is faster, and otherwise
// costs only its share. Whichever search has expanded more states is the leader, and only the leader is heard.
import { InternalError } from "../../../base/invariant.ts";
import { noSpan } from "../../../base/span.ts";
import { tuning, workwatch } from "../../../runtime/index.ts";
import { markPhase } from "../../../runtime/mark-phase.ts";
import { engineDiagnostic } from "../../../semantics/verdict/catalogue.ts";
import type { Reporter, StepProgress } from "../../../semantics/verdict/report.ts";
import type { Verdict } from "../../../semantics/verdict/verdict.ts";
import type { SearchTools } from "../../shared/states/search-tools.ts";
import { BreadthFirstSearch, type Observe } from "../breadth-first-search.ts";
import type { BreadthFirstSettings } from "../explore-options.ts";
import type { Turn } from "./compiler.ts";
import { Disagreement, NoCircuit } from "./failures.ts";

/** Thrown through the search that waits for its turn, when the other has ended. */
class Overtaken {}

const tooLarge = "compiling needs too much memory";

/** Called after each level of either search; a verdict ends both. A search `isHeard` while it is the leader. */
export type ObserveEach = (search: BreadthFirstSearch, isHeard: boolean) => ReturnType<Observe>;

/** The search that has ended, and the result of its `run`. */
export interface Finished {
  readonly search: BreadthFirstSearch;
  readonly verdict: Verdict | null;
}

/** One breadth-first search, by the interpreter and the compiled search in turns. Precondition: `obstacleToCompiling`
 *  finds none. */
export class Race {
  readonly #tools: SearchTools;
  readonly #settings: BreadthFirstSettings;
  readonly #reporter: Reporter;
  readonly #observe: Observe;
  readonly #isForced: boolean;
  readonly #interpreter: BreadthFirstSearch;
  #compiled: BreadthFirstSearch | null = null;
  /** Settles when the compiled search has ended or was discarded; null before its first turn. */
  #running: Promise<void> | null = null;
  /** The search that has decided, and its verdict. */
  #winner: Finished | null = null;
  /** Ends the wait of the search that does not have the turn. */
  #resume = (): void => {};
  #isOver = false;
  readonly #worked = workwatch();
  /** The work of the compiled search in its finished turns, and in the running one. */
  #lent = 0;
  #inTurn = (): number => 0;
  /** The part of that work for observing its levels, such as the search for fair cycles. */
  #observed = 0;
  /** The work of enumerating the initial states; null until they are known. */
  #initialWork: number | null = null;
  /** As of the interpreter's last turn: the work that it lends in all, and its own work for a state. */
  #loan = 0;
  #secondsPerState = 0;
  /** The compiled search's share of the time limit; that less its finished turns; and when the running turn exhausts it.
   *  All are milliseconds, the last before the limit. */
  readonly #timeShare: number;
  #timeLoan: number;
  #cutOff = 0;
  /** The search that was heard last, and the states that it had expanded then. */
  #heard: { readonly search: BreadthFirstSearch; readonly expanded: number } | null = null;
  #lastProgress: StepProgress | null = null;

  constructor(tools: SearchTools, settings: BreadthFirstSettings, reporter: Reporter, observe: ObserveEach) {
    const onInitialStates = (count: number): void => {
      if (this.#initialWork === null) settings.onInitialStates?.(count);
      this.#initialWork ??= this.#worked();
    };
    this.#tools = tools;
    this.#settings = { ...settings, onInitialStates, dropped: [] };
    this.#reporter = reporter;
    this.#observe = (search) => observe(search, this.#hears(search));
    this.#isForced = settings.compile === "always";
    this.#timeShare = this.#timeLoan = tuning.compiled.loan.share * settings.budget.millisecondsLeft();
    const rival = {
      isDue: () => this.#isTurnDue(),
      takeTurn: () => this.#lendTurn(),
      bytes: () => this.#compiledBytes(),
    };
    const own = this.#reporterOf(() => this.#interpreter);
    this.#interpreter = new BreadthFirstSearch(tools, { ...this.#settings, rival }, own);
  }

  async run(): Promise<Finished> {
    try {
      if (this.#isForced) await this.#lendTurn();
      const verdict = await this.#interpreter.run(this.#observe);
      // a limit ends both searches, and the leader has got further
      if (verdict?.kind === "unknown" && this.#leader !== this.#interpreter) await this.#lendTurn(Infinity);
      return { search: this.#interpreter, verdict };
    } catch (thrown) {
      if (thrown instanceof Overtaken && this.#winner !== null) return this.#winner;
      throw thrown;
    } finally {
      this.#isOver = true;
      this.#resume();
      await this.#running?.catch(() => undefined); // `#lendTurn` has thrown its error
    }
  }

  get #leader(): BreadthFirstSearch {
    const compiled = this.#compiled;
    const leads = compiled !== null && (this.#isForced || compiled.expanded > this.#interpreter.expanded);
    return leads ? compiled : this.#interpreter;
  }

  /** Whether a report of this search counts now. A new leader first has to pass the old one, so that no level is
   *  reported twice. */
  #hears(search: BreadthFirstSearch): boolean {
    const [heard, { expanded }] = [this.#heard, search];
    if (search !== this.#leader || (heard !== null && heard.search !== search && expanded <= heard.expanded))
      return false;
    this.#heard = { search, expanded };
    return true;
  }

  get #isDiscarded(): boolean {
    return this.#running !== null && this.#compiled === null;
  }

  /** Counted work underrates code that has not run before, so under a time limit the clock bounds the loan too. In a
   *  portfolio, the clock would also count the turns of other engines. */
  get #isTimed(): boolean {
    return this.#timeLoan < Infinity && this.#settings.grant === undefined;
  }

  /** A share of the work that the kernel has saved the interpreter, and all work that the two searches have in common. */
  get #earned(): number {
    const byKernel = this.#compiled?.compiledStates ?? 0;
    return tuning.compiled.earnedShare * byKernel * this.#secondsPerState + this.#observed;
  }

  /** The work that the compiled search may have done by now. */
  get #allowance(): number {
    return this.#loan + this.#earned;
  }

  /** Returns the work that the interpreter lends in all, by its work so far and its forecast. */
  #loanNow(): number {
    const { delay, share, maxFactor } = tuning.compiled.loan;
    const done = this.#worked() - this.#lent;
    if (done < delay) return 0;
    const left = Math.min(this.#interpreter.secondsLeft, this.#settings.budget.millisecondsLeft() / 1000);
    // the forecast cannot know of an error in the next level
    return Math.min(share * (done + left), maxFactor * done);
  }

  #isTurnDue(): boolean {
    if (this.#isDiscarded) return false;
    // a turn has to be worth the end of a round, and the first one enumerates Init without a pause
    const { first, later } = tuning.compiled.minTurn;
    const minTurn = this.#running === null ? first + (this.#initialWork ?? 0) : later;
    return this.#loanNow() + this.#earned - this.#lent >= minTurn;
  }

  /** Runs the compiled search until it has used up its allowance, or was discarded. Throws `Overtaken` if it ends. */
  async #lendTurn(loan = this.#isForced ? Infinity : this.#loanNow()): Promise<void> {
    this.#loan = loan;
    this.#secondsPerState = this.#interpreter.secondsPerState;
    this.#inTurn = workwatch();
    if (this.#isTimed) this.#cutOff = this.#settings.budget.millisecondsLeft() - this.#timeLoan;
    const passed = this.#passTurn();
    this.#running ??= this.#runCompiled();
    await Promise.race([passed, this.#running]);
    this.#lent += this.#inTurn();
    if (this.#isTimed) this.#timeLoan = this.#settings.budget.millisecondsLeft() - this.#cutOff;
    this.#inTurn = () => 0;
    if (this.#winner !== null) throw new Overtaken();
  }

  /** Resumes the other search, and waits until it does the same. */
  #passTurn(): Promise<void> {
    const other = this.#resume;
    const back = new Promise<void>((resolve) => {
      this.#resume = resolve;
    });
    other();
    return back;
  }

  async #runCompiled(): Promise<void> {
    const { CompiledExpansion } = await import("./compiled-expansion.ts"); // loaded on demand, with the encoder
    const { budget } = this.#settings;
    const worked = (): number => this.#lent + this.#inTurn();
    const turn: Turn = {
      worked,
      allowance: () => this.#allowance,
      requireTime: (work) => this.#requireTime(work / Math.max(worked(), Number.MIN_VALUE)),
      pass: async () => {
        markPhase?.("pass");
        await this.#passTurn();
        if (this.#isOver || this.#isDiscarded) throw new Overtaken();
        markPhase?.("resume");
      },
      ahead: () => this.#interpreter,
    };
    const observe: Observe = async (search) => {
      const started = worked();
      const verdict = await this.#observe(search);
      this.#observed += worked() - started;
      return verdict;
    };
    // the interpreter keeps its states, in case it has to go on
    const settings = {
      ...this.#settings,
      budget: budget.child({ memoryBytes: budget.memoryBytes - this.#interpreter.bytes }),
    };
    try {
      const search: BreadthFirstSearch = new BreadthFirstSearch(
        this.#tools,
        settings,
        this.#reporterOf(() => search),
        (store, hooks, atoms) => new CompiledExpansion(this.#tools, store, settings, hooks, atoms, turn),
      );
      this.#compiled = search;
      const verdict = await search.run(observe);
      if (verdict?.kind === "unknown" && verdict.reason === "memory" && this.#hasOverhead(search))
        throw new NoCircuit(tooLarge);
      if (verdict?.kind === "unknown" && search !== this.#leader) this.#discard();
      else this.#winner = { search, verdict };
    } catch (thrown) {
      if (thrown instanceof Overtaken) return;
      if (!(thrown instanceof NoCircuit)) throw thrown;
      markPhase?.(`no circuit: ${thrown.message}`);
      this.#explain(thrown);
      this.#discard();
    }
  }

  /** Throws `NoCircuit` unless the compiled search has time left for so many times its work so far. Once it leads, or
   *  its kernel expands most states, the set-up is over, and counted work decides alone. */
  #requireTime(factor: number): void {
    const compiled = this.#compiled;
    if (!this.#isTimed || compiled === null || compiled === this.#leader) return;
    if (compiled.expanded < (1 + tuning.compiled.stale.trapRate) * compiled.compiledStates) return;
    const left = this.#settings.budget.millisecondsLeft() - this.#cutOff;
    if (left < factor * (this.#timeShare - left))
      throw new NoCircuit("compiling needs more than its share of the time limit");
  }

  /** Whether the interpreter alone would have considerably more memory for its states than the compiled search had. */
  #hasOverhead(search: BreadthFirstSearch): boolean {
    const overhead = search.bytes - search.stateBytes + this.#interpreter.bytes;
    return overhead > tuning.compiled.memory.overhead * this.#settings.budget.memoryBytes;
  }

  /** Returns the memory of the compiled search, which waits for its turn. While it is behind, it gives way to the
   *  interpreter, whose table needs room to double. */
  #compiledBytes(): number {
    const bytes = this.#compiled?.bytes ?? 0;
    const fits = 2 * this.#interpreter.bytes + bytes <= this.#settings.budget.memoryBytes;
    if (bytes === 0 || fits || this.#leader !== this.#interpreter) return bytes;
    this.#explain(new NoCircuit(tooLarge));
    this.#discard();
    this.#resume();
    return 0;
  }

  #discard(): void {
    this.#compiled?.removeFiles();
    this.#compiled = null;
  }

  #explain(failure: NoCircuit): void {
    if (failure instanceof Disagreement) {
      const warning = engineDiagnostic("W630", { problem: failure.message }, noSpan);
      if (globalThis.process?.env.TALUS_FAIL_ON_CONTRADICTION !== undefined) throw new InternalError(warning.message);
      this.#tools.warn(warning);
      this.#heard = null; // its reports were unreliable
    } else if (this.#isForced && (this.#compiled?.compiledStates ?? 0) === 0)
      this.#reporter.note(`The spec is not compiled: ${failure.message}.`);
    else if (this.#leader !== this.#interpreter)
      this.#reporter.note(`The interpreter takes over from the compiled search: ${failure.message}.`);
  }

  /** While a search is behind, the leader's last progress stands for its own, so that no count goes back. */
  #reporterOf(searchOf: () => BreadthFirstSearch): Reporter {
    const step = (progress: StepProgress): void => {
      const search = searchOf();
      if (this.#hears(search)) {
        this.#lastProgress = progress;
        this.#reporter.step(progress);
      } else if (this.#lastProgress?.states !== undefined && progress.done !== true) {
        const { depth, done, states } = this.#lastProgress;
        const same = {
          depth: done === true ? depth + 1 : depth,
          seconds: progress.seconds,
          terms: 0,
          done: false,
          states,
        };
        this.#reporter.step(search === this.#interpreter ? same : { ...same, search: "compiling" });
      }
    };
    return { ...this.#reporter, step };
  }
}
