// The strategies of `check`, one row each. Scheduling, merging and jobs read a row's traits, and never its name.
import { type EngineName, engineNames } from "../answer/engine-names.ts";
import type { Checked, Details } from "../answer/index.ts";
import type { Problem } from "../core/ir/ir.ts";
import { infinityAsLimit } from "../eval/verdict/limit-verdict.ts";
import type { Model } from "../frontend/model/index.ts";
import { largeConstants } from "../transforms/resize/large-constants.ts";
import { withinBound } from "./strategies/length-bound.ts";
import type { Options } from "./options.ts";
import type { Strategy } from "./strategy.ts";
import type { Evidence } from "../eval/verdict/evidence.ts";
import { plainEvidence } from "./plain-evidence.ts";

/** The options that only some strategies honour. All honour the others, or have no use for them. */
export type SpecialOption = "maxErrors" | "view" | "solver" | "encoding" | "profile" | "undefinedValues";

/** A strategy of `check`. `tuning.check.strategies` has its delay and its weight. */
export interface Row {
  /**
   * The part of the model that it covers:
   * - "behaviours": step by step, including lassos, regardless of VIEW, and without enumerating every choice.
   * - "states": step by step, except those that a VIEW or a hidden input merges.
   * - "everything": all reachable states at once, by a proof.
   * - "sets": all reachable states at once. Unless the user lists it, it skips a model with a check of the search
   *   itself, such as a POSTCONDITION.
   * - "samples": it only finds violations.
   */
  readonly covers: "behaviours" | "states" | "everything" | "sets" | "samples";
  readonly honours: readonly SpecialOption[];
  /** How its work divides into jobs. */
  readonly splitsBy: readonly ("invariant" | "action" | "seed")[];
  /** The fraction of the threads that it starts with, at least one. "elastic": as many as the scheduler grants. */
  readonly threads: number | "elastic";
  /** The most threads that it can keep busy. The scheduler lends the rest of its fraction to the elastic strategy. */
  readonly maxThreads?: (problem: Problem) => number;
  /** The fraction of the memory budget that limits its heap. */
  readonly heap: number;
  /** It needs no solver, so it starts quickly. */
  readonly isConcrete?: true;
  /** It can be restarted with a bound below the length of a trace, to look for a shorter one. */
  readonly shortens?: true;
  /** It decides few models that the others do not. So it starts late even if there are threads for all, and keeps a
   *  run going only if the user has listed it or it is promising. Mutants, lemma tests and jobs do without it. */
  readonly isAuxiliary?: true;
  /** Loads its code and runs it. Only the bounded search stops at the user's `--length` by itself. For the others,
   *  `withinBound` takes two ways to run: first without a limit, and then limited to the bound. */
  readonly run: (model: Model, options: Options) => Promise<Checked>;
}

export const strategies: Readonly<Record<EngineName, Row>> = {
  bounded: {
    covers: "behaviours",
    honours: ["maxErrors", "view", "solver", "encoding", "profile", "undefinedValues"],
    splitsBy: ["invariant", "action"],
    threads: 0,
    heap: 1 / 4,
    shortens: true,
    run: async (model, options) => (await import("./strategies/bounded.ts")).bounded(model, options),
  },
  explore: {
    covers: "states",
    honours: ["profile"],
    splitsBy: ["action"],
    threads: "elastic",
    heap: 1 / 2,
    isConcrete: true,
    run: async (model, options) => {
      const { explore } = await import("./strategies/explore.ts");
      return withinBound(
        options,
        async (own) => (await import("./strategies/explore-either-order.ts")).exploreEitherOrder(model, own),
        (own) => explore(model, { ...own, depth: own.bound }),
      );
    },
  },
  walks: {
    covers: "samples",
    honours: ["maxErrors", "profile"],
    splitsBy: ["seed"],
    threads: 1 / 4,
    heap: 1 / 4,
    isConcrete: true,
    shortens: true,
    run: (model, options) => runWalks(model, options, true),
  },
  proof: {
    covers: "everything",
    honours: ["encoding", "profile"],
    splitsBy: ["invariant"],
    threads: 3 / 8,
    // the provers share one, and only the prover of a smaller model gets another
    maxThreads: ({ program }) => (largeConstants(program).length > 0 ? 2 : 1),
    heap: 1 / 4,
    run: async (model, options) => {
      const { prove } = await import("./strategies/prove.ts");
      return withinBound(
        { ...options, looksBeyond: true },
        (own) => prove(model, own),
        (own) => strategies.bounded.run(model, { ...own, length: own.bound }),
      );
    },
  },
  chained: {
    covers: "samples",
    honours: ["encoding"],
    splitsBy: [],
    threads: 0,
    heap: 1 / 4,
    isAuxiliary: true,
    run: async (model, options) => {
      const { chained } = await import("./strategies/chained.ts");
      if (options.bound === undefined) return chained(model, { ...options, onFound: options.onBound });
      return withinBound(
        options,
        (own) => chained(model, { ...own, minimize: own.minimize ?? "quick" }),
        (own) => chained(model, own, own.bound),
      );
    },
  },
  diagrams: {
    covers: "sets",
    honours: [],
    splitsBy: [],
    threads: 0,
    heap: 1 / 4,
    isAuxiliary: true,
    run: async (model, options) => {
      const { diagrams } = await import("./strategies/diagrams.ts");
      if (options.bound === undefined) return diagrams(model, { ...options, onFound: options.onBound });
      return withinBound(
        { ...options, looksBeyond: true },
        (own) => diagrams(model, { ...own, minimize: own.minimize ?? "quick" }),
        (own) => strategies.bounded.run(model, { ...own, length: own.bound }),
      );
    },
  },
};

/** Runs the walks. If they stand in for a search, they report only errors that a search would find too. */
export async function runWalks(model: Model, options: Options, replacesSearch: boolean): Promise<Checked> {
  const { simulate } = await import("./strategies/simulate.ts");
  const walk = (own: Options): Promise<Checked> => simulate(model, own, replacesSearch);
  const { walkLength, bound } = options;
  if (bound === undefined) return walk({ ...options, length: walkLength, onFound: options.onBound });
  return withinBound(
    options,
    (own) => walk({ ...own, length: walkLength, minimize: own.minimize ?? "quick" }),
    (own) => walk({ ...own, length: Math.min(bound, walkLength ?? bound) }),
  );
}

interface Named {
  readonly engine: EngineName;
}

/** Whether it is the bounded search. */
export const coversBehaviours = ({ engine }: Named): boolean => strategies[engine].covers === "behaviours";

/** Whether it is the explicit search. */
export const coversStates = ({ engine }: Named): boolean => strategies[engine].covers === "states";

export const isProver = ({ engine }: Named): boolean => strategies[engine].covers === "everything";

/** Whether it is the search with decision diagrams. */
export const coversSets = ({ engine }: Named): boolean => strategies[engine].covers === "sets";

export const onlyFindsViolations = ({ engine }: Named): boolean => strategies[engine].covers === "samples";

export const isAuxiliary = ({ engine }: Named): boolean => strategies[engine].isAuxiliary === true;

/** The engines that are not auxiliary, in table order. */
export const mainEngines: readonly EngineName[] = engineNames.filter((engine) => !isAuxiliary({ engine }));

/** Returns a row in the form that a portfolio runs. */
export function checkStrategy(name: EngineName): Strategy<EngineName> {
  const resultOf = (answer: Checked): Evidence<Details> => infinityAsLimit(plainEvidence(answer));
  const run: Strategy["run"] = ({ model, options, run: { budget, reporter }, onPartial }) =>
    strategies[name]
      .run(model, {
        ...options,
        signal: budget.signal,
        onProgress: reporter.step,
        onNote: reporter.note,
        onBound: (answer) => onPartial(resultOf(answer)),
        onDraft: (answer) => onPartial(resultOf(answer)),
      })
      .then(resultOf);
  return { name, run };
}

/** Their order decides between equally good results. */
export const checkStrategies: readonly Strategy<EngineName>[] = engineNames.map(checkStrategy);
