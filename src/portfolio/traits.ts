import { type EngineName, engineNames } from "../answer/engine-names.ts";
import type { Strength } from "./rank.ts";

/** The options that only some strategies of `check` honour. All honour the others, or have no use for them. */
export type SpecialOption = "maxErrors" | "view" | "solver" | "encoding" | "profile" | "undefinedValues";

/** The properties of a strategy of `check`. Scheduling and merging read these, and never its name. */
export interface Traits {
  /** The verdicts that it can reach. One that only finds violations never ends by itself. */
  readonly decides: readonly Strength[];
  /**
   * The part of the model that it has covered after each step:
   * - "behaviours": all behaviours, including lassos, regardless of VIEW, and without enumerating every choice.
   * - "states": all states, except those that a VIEW or a hidden input merges.
   * - null: it does not search step by step.
   */
  readonly covers: "behaviours" | "states" | null;
  readonly honours: readonly SpecialOption[];
  /** It can be restarted with a bound below the length of a trace, to look for a shorter one. */
  readonly shortens: boolean;
  /**
   * The fraction of the threads that it starts with, at least one thread. "elastic": as many as the scheduler grants.
   */
  readonly threads: number | "elastic";
  /** The fraction of the memory budget that limits its heap. */
  readonly heap: number;
  /**
   * It decides few models that the others do not. So it starts late even if there are threads for all, and keeps a run
   * going only if the user has listed it. Mutants, lemma tests and jobs do without it.
   */
  readonly isAuxiliary?: true;
}

/**
 * The traits of each strategy. "bounded" is bounded model checking, "explore" the explicit breadth-first search,
 * "walks" guided random search, "proof" the provers, and "chained" a bounded search in layers of actions.
 */
export const traits: Readonly<Record<EngineName, Traits>> = {
  bounded: {
    decides: ["violated", "complete", "bounded"],
    covers: "behaviours",
    honours: ["maxErrors", "view", "solver", "encoding", "profile", "undefinedValues"],
    shortens: true,
    threads: 0,
    heap: 1 / 4,
  },
  explore: {
    decides: ["violated", "complete", "bounded"],
    covers: "states",
    honours: ["profile"],
    shortens: false,
    threads: "elastic",
    heap: 1 / 2,
  },
  walks: {
    decides: ["violated"],
    covers: null,
    honours: ["maxErrors", "profile"],
    shortens: true,
    threads: 1 / 4,
    heap: 1 / 4,
  },
  proof: {
    decides: ["violated", "complete"],
    covers: null,
    honours: ["encoding", "profile"],
    shortens: false,
    threads: 3 / 8,
    heap: 1 / 4,
  },
  chained: {
    decides: ["violated"],
    covers: null,
    honours: ["encoding"],
    shortens: false,
    threads: 0,
    heap: 1 / 4,
    isAuxiliary: true,
  },
};

interface Named {
  readonly engine: EngineName;
}

/** Whether it is the bounded search. */
export const coversBehaviours = ({ engine }: Named): boolean => traits[engine].covers === "behaviours";

/** Whether it is the explicit search. */
export const coversStates = ({ engine }: Named): boolean => traits[engine].covers === "states";

export const onlyFindsViolations = ({ engine }: Named): boolean => !traits[engine].decides.includes("complete");

export const isAuxiliary = ({ engine }: Named): boolean => traits[engine].isAuxiliary === true;

/** The engines that are not auxiliary, in table order. */
export const mainEngines: readonly EngineName[] = engineNames.filter((engine) => !isAuxiliary({ engine }));

/** Whether it can decide the model without covering it step by step. */
export const isProver = (strategy: Named): boolean =>
  traits[strategy.engine].covers === null && !onlyFindsViolations(strategy);
