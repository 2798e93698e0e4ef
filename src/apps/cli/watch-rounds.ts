import { paintFor, wrapWords } from "../../core/diagnostic/index.ts";
import { epochMilliseconds } from "../../runtime/clock.ts";
import { newInductionSession } from "./induction-session.ts";
import type { Outcome } from "./outcome.ts";
import { noProgress } from "./progress.ts";
import { runSupervised } from "./run-supervised.ts";
import { type Settings, withChanges } from "./settings.ts";
import type { Signals } from "./signals.ts";
import type { Terminal } from "./terminal.ts";
import type { WatchKey } from "./watch-keys.ts";

/** What `--watch` carries from one run of a command to the next. */
export class WatchRounds {
  readonly session = newInductionSession();
  /** The pages that earlier runs have opened. */
  readonly opened = new Set<string>();
  readonly #given: Settings;
  /** The outcome that was shown last. */
  #last: Outcome | undefined;
  /** The failure of an induction that the key n has chosen. It stays chosen for as long as it fails. */
  #focus: Outcome["nextFocus"];

  constructor(given: Settings) {
    this.#given = given;
  }

  /** Returns the settings of the run that this key starts; null stands for a changed file. */
  settingsAfter(key: WatchKey | null): Settings {
    if (key === "next") this.#focus = this.#last?.nextFocus ?? this.#focus;
    const settings = withChanges(this.#given, { options: { ...this.#focus } });
    return key === "explain" ? { ...settings, explain: true } : settings;
  }

  /** Returns the warnings that this run need not repeat. */
  shownWarnings(key: WatchKey | null): readonly string[] {
    return key === "run" ? [] : (this.#last?.warningKeys ?? []);
  }

  record(outcome: Outcome): void {
    this.#last = outcome;
    if (outcome.hasLostFocus === true) this.#focus = undefined;
  }

  keys(): readonly string[] {
    return ["e to explain", ...(this.#last?.nextFocus === undefined ? [] : ["n for the next failure"])];
  }

  /** Tests the lemmas and conjectures of a failed induction for longer, and reports each one that is false. The run
   *  finds all its other results in the cache. */
  async testFurther(terminal: Terminal, signals: Signals): Promise<void> {
    const { sweep, cluster } = this.#given;
    if (this.#last?.hasUnrefuted !== true || sweep.length > 0 || cluster !== null) return;
    const silent = { out: null, html: false, json: false, explain: false, options: { testsFurther: true } };
    const settings = withChanges(this.settingsAfter(null), silent);
    const order = { command: "induct", settings, color: false, width: terminal.width } as const;
    let told = 0;
    const tell = ({ lateRefutations = [] }: Outcome): void => {
      for (const sentence of signals.soon.aborted ? [] : lateRefutations.slice(told)) {
        const line = `${paintFor(terminal.errorColor).error(sentence)} The next run takes that into account.\n`;
        terminal.tell(wrapWords(line, terminal.errorColumns()));
        told++;
      }
    };
    const hooks = { session: this.session, onDraft: tell };
    await runSupervised({ ...order, startedAt: epochMilliseconds() }, noProgress, signals, hooks).then(tell, (error) =>
      terminal.tell(`The further tests stopped with an internal error: ${String(error).split("\n")[0]}\n`),
    );
  }
}
