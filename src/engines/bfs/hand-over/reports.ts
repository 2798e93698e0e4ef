import type { Reporter, StepProgress } from "../../../semantics/verdict/report.ts";
import type { BreadthFirstSearch } from "../breadth-first-search.ts";
import type { BreadthFirstSettings } from "../explore-options.ts";

/** The reports of the searches of a hand-over. One that starts again from Init reports nothing until it has passed the
 *  earlier ones, so no level is reported twice, and no count goes back. */
export class Reports {
  /** Replace those of the settings. */
  readonly callbacks: Pick<BreadthFirstSettings, "onInitialStates" | "onViolation">;
  readonly #reporter: Reporter;
  readonly #mayBeCompiled: () => boolean;
  /** The point of the last report, and the searches that have passed the reports before their own. */
  #last: Pick<BreadthFirstSearch, "steps" | "expanded"> | null = null;
  readonly #ahead = new WeakSet<BreadthFirstSearch>();
  #progress: StepProgress | null = null;

  constructor(reporter: Reporter, settings: BreadthFirstSettings, mayBeCompiled: () => boolean) {
    this.#reporter = reporter;
    this.#mayBeCompiled = mayBeCompiled;
    let [knowsInitialStates, violations] = [settings.checkpoints?.saved != null, 0];
    this.callbacks = {
      onInitialStates: (count) => {
        if (!knowsInitialStates) settings.onInitialStates?.(count);
        knowsInitialStates = true;
      },
      onViolation: (found, statistics) => {
        if (found.length > violations) settings.onViolation?.(found, statistics);
        violations = Math.max(violations, found.length);
      },
    };
  }

  /** Whether a report of this search is new. If so, it counts as made. */
  isNew(search: BreadthFirstSearch): boolean {
    const [last, { steps, expanded }] = [this.#last, search];
    if (last === null || steps > last.steps || expanded > last.expanded) this.#ahead.add(search);
    if (!this.#ahead.has(search)) return false;
    this.#last = { steps, expanded };
    return true;
  }

  /** Lets the next search report from Init on. */
  forget(): void {
    this.#last = null;
  }

  /** Returns the reporter of a search. Until its reports are new, the last progress stands for its own. */
  reporterFor(isNew: () => boolean, whileBehind?: StepProgress["search"]): Reporter {
    const step = (progress: StepProgress): void => {
      if (isNew()) {
        this.#progress = progress;
        this.#emit(progress);
      } else if (this.#progress !== null && progress.done !== true) {
        const { depth, done, states } = this.#progress;
        const same = { depth: done === true ? depth + 1 : depth, seconds: progress.seconds, terms: 0, done: false };
        this.#emit({ ...same, states, ...(whileBehind && { search: whileBehind }) });
      }
    };
    return { ...this.#reporter, step };
  }

  #emit(progress: StepProgress): void {
    this.#reporter.step(this.#mayBeCompiled() ? { ...progress, mayBeCompiled: true } : progress);
  }
}
