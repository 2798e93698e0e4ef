import { remember } from "../../base/remember.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { definitionBodies, orderedStrings } from "../../frontend/value-flow/ordered-strings.ts";
import { portableText } from "../../core/ir/portable-text.ts";
import { fromValueJson, toValueJson } from "../../core/value/value-json.ts";
import type { StepStore } from "./step-store.ts";
import { readsOnlyState } from "../../core/ir/effects.ts";

/** The results that a long-lived client keeps between runs of `induct`. They are stored as text, so that they can be
 *  sent between processes and their size can be measured. */
export interface KeptResults {
  readonly entries: ReadonlyMap<string, string>;
  /** A collision-resistant hash function. */
  readonly digest: (text: string) => string;
  readonly onResult: (key: string, text: string) => void;
  /** @internal An object, empty at first, in which a process that serves one run after another keeps more. */
  readonly memory?: { steps?: StepStore };
}

/** The cache entry of one result, which is plain data and may contain TLA+ values. */
export interface Entry<T> {
  /** Returns the result of an earlier run. */
  readonly get: () => T | undefined;
  /** Like `get`, but includes the changes of this run. */
  readonly latest: () => T | undefined;
  readonly set: (result: T) => void;
}

const noEntry = { get: () => undefined, latest: () => undefined, set: () => {} };

/**
 * Gives one run access to the results of earlier runs. Without `kept`, it finds and stores nothing.
 *
 * A key is a digest of the variables, the model values, the ASSUMEs, the constraints and the formulas that the caller
 * names, with all definitions that they reach. That covers constants, overrides and INSTANCE substitutions. A result
 * that reads a file, the environment, a register or a random choice is never kept.
 */
export class ResultCache {
  /** Whether a cached result was used in place of a proof. Such a run must not answer `proved`. */
  isTrusted = false;
  readonly #problem: Problem;
  readonly #kept: KeptResults | undefined;
  readonly #added = new Map<string, string>();
  /** The digest of the parts of the model that are in every key; null if nothing can be cached. */
  readonly #context: string | null;

  constructor(problem: Problem, kept: KeptResults | undefined) {
    this.#problem = problem;
    this.#kept = kept;
    const { variables, modelValues, assumptions, skipsUndefined } = problem.program;
    const restrictions = checksOf(problem, "restriction");
    const order = kept === undefined ? [] : (orderedStrings(problem.program, definitionBodies(problem.program)) ?? []);
    this.#context = this.#keyOf(
      [
        variables.map(({ name }) => name),
        modelValues,
        skipsUndefined,
        restrictions.map(({ about }) => about),
        ...order,
      ],
      [...assumptions, ...restrictions].map(({ expr }) => expr),
    );
  }

  /** Returns a digest of the formula with all that it reaches; null if results about it are not kept. */
  readonly digestOf = remember((e: Expr): string | null => {
    const { program } = this.#problem;
    return this.#kept !== undefined && readsOnlyState(program, e)
      ? this.#kept.digest(portableText(program, [e]))
      : null;
  });

  /** Returns the entry of a result. `data` names its kind and the options that it depends on, and `reads` has the
   *  formulas. */
  entry<T>(data: readonly unknown[], reads: readonly Expr[]): Entry<T> {
    return this.#entryAt(this.#context === null ? null : this.#keyOf([this.#context, data], reads));
  }

  /** Returns an entry that survives every edit of the model. No answer may depend on it. */
  lastingEntry<T>(data: readonly unknown[]): Entry<T> {
    return this.#entryAt(this.#keyOf(data, []));
  }

  #entryAt<T>(key: string | null): Entry<T> {
    const kept = this.#kept;
    if (kept === undefined || key === null) return noEntry;
    const stored = (): string | undefined => this.#added.get(key) ?? kept.entries.get(key);
    const read = (text: string | undefined): T | undefined => (text === undefined ? undefined : fromValueJson(text));
    return {
      get: () => read(kept.entries.get(key)),
      latest: () => read(stored()),
      set: (result) => {
        const text = toValueJson(result, this.#problem.program.modelValues);
        if (text === null || text === stored()) return;
        this.#added.set(key, text);
        kept.onResult(key, text);
      },
    };
  }

  /** Like `entry`, for a result about the reachable states. */
  reachableEntry<T>(data: readonly unknown[], reads: readonly Expr[] = []): Entry<T> {
    const { init, next } = this.#problem;
    return init === null || next === null ? noEntry : this.entry(data, [init, next, ...reads]);
  }

  #keyOf(data: readonly unknown[], reads: readonly Expr[]): string | null {
    const digests = reads.map((e) => this.digestOf(e));
    return digests.includes(null) ? null : (this.#kept?.digest(JSON.stringify([data, digests])) ?? null);
  }
}
