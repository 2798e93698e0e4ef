// The table of the strategies of `check`. The other commands select rows of it, and the row "proof" has a table of its
// own in `provers.ts`.
import { type EngineName, engineNames } from "../answer/engine-names.ts";
import type { CommandName } from "../answer/index.ts";
import type { Problem } from "../core/ir/ir.ts";
import { largeConstants } from "../transforms/resize/large-constants.ts";
import { runOnOpenChecks } from "./keep-going.ts";
import { begin } from "./run/options.ts";
import { beyondSafety } from "./run/skip-checks.ts";
import { type Result, type Strategy, withinLimits } from "./strategy.ts";

/** The options that only some strategies honour. All honour the others, or have no use for them. */
export type SpecialOption = "maxErrors" | "view" | "solver" | "encoding" | "profile" | "undefinedValues";

/** A strategy of `check`. `tuning.check.weights` has its weight. */
export interface Row {
  /**
   * The part of the model that it covers:
   * - "behaviours": step by step, including lassos, regardless of VIEW, and without enumerating every choice.
   * - "states": step by step, except those that a VIEW or a hidden input merges.
   * - "everything": all reachable states at once.
   * - "samples": it only finds violations.
   */
  readonly covers: "behaviours" | "states" | "everything" | "samples";
  /** The command that answers as it does when it runs alone. */
  readonly command: CommandName;
  readonly honours: readonly SpecialOption[];
  /** How its work divides into jobs. */
  readonly splitsBy: readonly ("invariant" | "action" | "seed")[];
  /** The fraction of the threads that it starts with, at least one. "elastic": as many as the scheduler grants. */
  readonly threads: number | "elastic";
  /** The most threads that it can keep busy. The scheduler lends the rest of its fraction to the elastic strategy. */
  readonly maxThreads?: (problem: Problem) => number;
  /** The fraction of the memory budget that limits its heap. */
  readonly heap: number;
  /** After another's error, it starts again: with a bound below the length of that trace, or without the failed check. */
  readonly restartsFor?: "a shorter trace" | "the open checks";
  /** It decides few models that the others do not, so it keeps a run going only if the user has listed it or it is
   *  promising. Mutants, lemma tests and jobs do without it. */
  readonly isAuxiliary?: true;
  /** Whether it runs unless the user lists the engines. Default: always. */
  readonly applies?: (problem: Problem) => boolean;
  /** Loads its code. */
  readonly load: () => Promise<Strategy>;
}

/** The order of the rows decides between equally good results. */
export const strategies: Readonly<Record<EngineName, Row>> = {
  bounded: {
    covers: "behaviours",
    command: "check",
    honours: ["maxErrors", "view", "solver", "encoding", "profile", "undefinedValues"],
    splitsBy: ["invariant", "action"],
    threads: 0,
    heap: 1 / 4,
    restartsFor: "a shorter trace",
    load: async () => (await import("./strategies/bounded.ts")).bounded,
  },
  explore: {
    covers: "states",
    command: "explore",
    honours: ["profile"],
    splitsBy: ["action"],
    threads: "elastic",
    heap: 1 / 2,
    load: async () => (await import("./strategies/explore-either-order.ts")).exploreEitherOrder,
  },
  walks: {
    covers: "samples",
    command: "simulate",
    honours: ["maxErrors", "profile"],
    splitsBy: ["seed"],
    threads: 1 / 4,
    heap: 1 / 4,
    restartsFor: "a shorter trace",
    load: async () => (await import("./strategies/simulate.ts")).walks(true),
  },
  proof: {
    covers: "everything",
    command: "prove",
    honours: ["encoding", "profile"],
    splitsBy: ["invariant"],
    threads: 3 / 8,
    // the provers share one, and only the prover of a smaller model gets another
    maxThreads: ({ program }) => (largeConstants(program).length > 0 ? 2 : 1),
    heap: 1 / 4,
    restartsFor: "the open checks",
    load: async () => (await import("./strategies/prove.ts")).prove,
  },
  chained: {
    covers: "samples",
    command: "check",
    honours: ["encoding"],
    splitsBy: [],
    threads: 0,
    heap: 1 / 4,
    isAuxiliary: true,
    load: async () => (await import("./strategies/chained.ts")).chained,
  },
  diagrams: {
    covers: "everything",
    command: "check",
    honours: [],
    splitsBy: [],
    threads: 0,
    heap: 1 / 4,
    isAuxiliary: true,
    // it cannot complete a model with a check of the search itself, such as a POSTCONDITION
    applies: (problem) => beyondSafety({ ...problem, liveness: [] }).length === 0,
    load: async () => (await import("./strategies/diagrams.ts")).diagrams,
  },
};

interface Named {
  readonly engine: EngineName;
}

export const onlyFindsViolations = ({ engine }: Named): boolean => strategies[engine].covers === "samples";

export const isAuxiliary = ({ engine }: Named): boolean => strategies[engine].isAuxiliary === true;

/** The engines that are not auxiliary, in table order. */
export const mainEngines: readonly EngineName[] = engineNames.filter((engine) => !isAuxiliary({ engine }));

export const loadStrategy = (engine: EngineName): Promise<Strategy> => strategies[engine].load();

/** Loads a row as a part of a portfolio: it has its own clock and statistics, and only the portfolio's signal stops it. */
export async function inPortfolio(row: Row): Promise<Strategy> {
  const strategy = withinLimits(await row.load());
  const run: Strategy["run"] = async (task) => {
    const own = { ...begin({ ...task.options, signal: task.run.budget.signal }), reporter: task.run.reporter };
    const measured = (result: Result): Result => ({ ...result, stats: own.measured(result.stats) });
    const emit = (partial: Result): void => task.emit(measured(partial));
    return measured(await runOnOpenChecks(strategy, { ...task, run: own, emit, reportsBound: true }));
  };
  return { ...strategy, run };
}
