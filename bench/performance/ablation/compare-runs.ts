import { geometricMean } from "../../geometric-mean.ts";

/** One method on one model. */
export interface Run {
  readonly outcome: "error" | "no error" | "undecided";
  /** In work seconds. */
  readonly work: number;
  /** The characters of its certificate, or the states of its minimized trace. */
  readonly size?: number | undefined;
}

/** The runs of one model with a heuristic and without it. */
export interface Pair {
  readonly model: string;
  readonly on: Run;
  readonly off: Run;
}

/** The effect of a heuristic. The lists name models. */
export interface Comparison {
  /** The work without it over the work with it, on the models that both runs decide; null if there are none. */
  readonly gain: { readonly mean: number; readonly max: number } | null;
  readonly onlyWith: readonly string[];
  readonly onlyWithout: readonly string[];
  readonly shorter: readonly string[];
  /** Any of these is a bug in Talus. */
  readonly contradictions: readonly string[];
}

const isDecided = ({ outcome }: Run): boolean => outcome !== "undecided";

/** Returns the cheapest of the runs that decide a model, with the least size of any; or else the first run. */
export function bestOf(runs: readonly Run[]): Run {
  const decided = runs.filter(isDecided).toSorted((a, b) => a.work - b.work);
  const sizes = decided.flatMap(({ size }) => size ?? []);
  return { ...(decided.at(0) ?? runs[0]), size: sizes.length === 0 ? undefined : Math.min(...sizes) };
}

export function compareRuns(pairs: readonly Pair[]): Comparison {
  const namesOf = (some: readonly Pair[], test: (pair: Pair) => boolean): readonly string[] =>
    some.filter(test).map(({ model }) => model);
  const decided = pairs.filter(({ on, off }) => isDecided(on) && isDecided(off));
  const gains = decided.map(({ on, off }) => off.work / on.work);
  return {
    gain: gains.length === 0 ? null : { mean: geometricMean(gains), max: Math.max(...gains) },
    onlyWith: namesOf(pairs, ({ on, off }) => isDecided(on) && !isDecided(off)),
    onlyWithout: namesOf(pairs, ({ on, off }) => !isDecided(on) && isDecided(off)),
    shorter: namesOf(decided, ({ on, off }) => (on.size ?? Infinity) < (off.size ?? Infinity)),
    contradictions: namesOf(decided, ({ on, off }) => on.outcome !== off.outcome),
  };
}
