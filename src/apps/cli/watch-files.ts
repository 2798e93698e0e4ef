// The loop of `--watch`. It polls paths, so it also follows a file that an editor replaces by renaming another.
// `fs.watchFile` compares with its own first look, and would miss a change between the read of a file and that look.
import { resolve } from "node:path";
import { paintFor } from "../../core/diagnostic/index.ts";
import { fileStamp } from "../../base/file-stamp.node.ts";
import { isInForeground } from "../../base/platform.node.ts";
import type { Terminal } from "./terminal.ts";
import { nextKey, type WatchKey } from "./watch-keys.ts";
import { callAfter } from "../../runtime/timers.node.ts";

const pollMilliseconds = 300;

/** The files that one run depends on, each with the stamp that it had before the run read it. */
export class WatchedFiles {
  readonly #stamps = new Map<string, string>();
  readonly #changed = new AbortController();
  readonly #list: () => readonly string[];
  /** Aborted once a file has changed. */
  readonly stale: AbortSignal = this.#changed.signal;

  /** `list` returns the files that count even if the run does not `add` them; a new one among them is a change. */
  constructor(list: () => readonly string[]) {
    this.#list = list;
    for (const path of list()) this.add(path, fileStamp(path));
  }

  add(path: string, stamp: string): void {
    if (!this.#stamps.has(resolve(path))) this.#stamps.set(resolve(path), stamp);
  }

  /** Accepts the present state of a file that the run itself has written. */
  accept(path: string): void {
    if (this.#stamps.has(resolve(path))) this.#stamps.set(resolve(path), fileStamp(path));
  }

  /** Polls until a file changes, or `signal` is aborted. */
  async poll(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await new Promise<void>((done) => callAfter(pollMilliseconds, done));
      for (const path of this.#list()) this.add(path, "");
      if ([...this.#stamps].some(([path, stamp]) => fileStamp(path) !== stamp)) return this.#changed.abort();
    }
  }
}

/** What a command offers between its runs. */
export interface Idling {
  /** Returns the keys besides r and q, as in "e to explain". */
  readonly keys?: () => readonly string[];
  /** Optional work, which has to end soon after `signal`. */
  readonly work?: (signal: AbortSignal) => Promise<void>;
}

/** Calls `run`, and calls it again after each change of its files, or on a key; for `list`, see `WatchedFiles`. Returns
 *  the last exit code once `signal` is aborted, or the user quits. */
export async function watchFiles(
  list: () => readonly string[],
  terminal: Terminal,
  signal: AbortSignal,
  run: (files: WatchedFiles, key: WatchKey | null) => Promise<number>,
  idling: Idling = {},
): Promise<number> {
  const tell = (text: string): void => terminal.tell(`${paintFor(terminal.errorColor).faint(text)}\n`);
  const hasKeys = terminal.live && process.stdin.isTTY === true;
  const prompt = (): string =>
    hasKeys ? ["r to run again", ...(idling.keys?.() ?? []), "q to quit"].join(", ") : "Ctrl-C to stop";
  let key: WatchKey | null = null;
  for (;;) {
    const files = new WatchedFiles(list);
    const pressed = new AbortController();
    const polling = files.poll(AbortSignal.any([signal, pressed.signal]));
    const code = await run(files, key);
    process.exitCode = code;
    const isIdle = !signal.aborted && !files.stale.aborted;
    if (isIdle) tell(`Watching for changes${hasKeys && !isInForeground(process.pid) ? "" : `; press ${prompt()}`}.`);
    const working = isIdle ? idling.work?.(AbortSignal.any([signal, pressed.signal, files.stale])) : undefined;
    key = isIdle && hasKeys ? await nextKey(process.stdin, polling) : null;
    if (key !== null) pressed.abort();
    await polling;
    await working;
    if (signal.aborted || key === "quit") return code;
    terminal.clear();
    tell(key === null ? `${terminal.live ? "" : "\n"}A file has changed; running again.` : "Running again.");
  }
}
