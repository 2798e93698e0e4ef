import { WarmChild } from "../../runtime/warm-child.node.ts";

/** All kept results are copied to each run, which takes a few milliseconds per megabyte. */
const defaultMaxCharacters = 16_000_000;

/** The state that an editor, an MCP server or `--watch` keeps between runs. The results are stored in the
 *  parent process, because the child may be killed at any time. */
export interface InductionSession {
  /** The cached results of proof obligations. */
  readonly results: ResultStore;
  /** The hints of each model. */
  readonly hints: ResultStore;
  /** A child process that stays alive between runs, to save its start-up time. */
  readonly child: WarmChild;
}

export const newInductionSession = (): InductionSession => ({
  results: new ResultStore(),
  hints: new ResultStore(),
  child: new WarmChild(),
});

/** A cache for the results of `induct`, which a long-lived client keeps between runs; see `KeptResults`. Invariant:
 *  keys and texts together have at most `maxCharacters`. The oldest entries are dropped first. */
export class ResultStore {
  readonly #entries = new Map<string, string>();
  readonly #maxCharacters: number;
  #characters = 0;

  constructor(maxCharacters: number = defaultMaxCharacters) {
    this.#maxCharacters = maxCharacters;
  }

  get entries(): ReadonlyMap<string, string> {
    return this.#entries;
  }

  add(key: string, text: string): void {
    this.#delete(key);
    // A single large entry, such as a sample of states, must not displace all the proofs.
    if (key.length + text.length > this.#maxCharacters / 2) return;
    this.#entries.set(key, text);
    this.#characters += key.length + text.length;
    for (const oldest of this.#entries.keys()) {
      if (this.#characters <= this.#maxCharacters) break;
      this.#delete(oldest);
    }
  }

  #delete(key: string): void {
    const text = this.#entries.get(key);
    if (text !== undefined) this.#characters -= key.length + text.length;
    this.#entries.delete(key);
  }
}
