// Turns the user's options into a plan for `check`: which engines run, with which options and how many threads.
import { type EngineName, engineNames } from "../answer/index.ts";
import { noSpan } from "../base/span.ts";
import type { Diagnostic } from "../core/diagnostic/index.ts";
import type { Problem } from "../core/ir/ir.ts";
import { tuning } from "../runtime/index.ts";
import { findsMoreErrors, type Goal } from "./standing.ts";
import type { Request } from "./executors.ts";
import { type Options, type PlainOptions, plainOptions } from "./options.ts";
import { runDiagnostic } from "./run/catalogue.ts";
import { defaultLength } from "./run/options.ts";
import { inPortfolio, mainEngines, onlyFindsViolations, type SpecialOption, strategies } from "./strategies.ts";

/** The command-line flag and the default of each option that only some engines honour. */
const special: Readonly<Record<SpecialOption, { readonly flag: string; readonly default?: unknown }>> = {
  maxErrors: { flag: "max-error", default: 1 },
  view: { flag: "view" },
  solver: { flag: "solver", default: "auto" },
  encoding: { flag: "encoding", default: "auto" },
  profile: { flag: "profile", default: false },
  undefinedValues: { flag: "undefined", default: "error" },
};

const specialNames = Object.keys(special) as SpecialOption[]; // the keys of a literal table

/** Returns the special options that differ from their defaults. */
export const givenOptions = (options: Options): readonly SpecialOption[] =>
  specialNames.filter((name) => options[name] !== undefined && options[name] !== special[name].default);

/**
 * Returns the engines that `check` runs, in table order unless the user lists them.
 * - `--solver` and `--profile` concern the bounded search. Another engine might answer first, so it then runs alone,
 *   with the warning W732.
 * - An option that none of the engines honours gets the warning W733.
 * - Auxiliary engines are left out if a cluster takes part, or if memory is short.
 */
export function chooseEngines(options: Options): {
  readonly names: readonly EngineName[];
  readonly warnings: readonly Diagnostic[];
} {
  const given = givenOptions(options);
  const exclusive =
    options.engines === undefined ? given.find((name) => name === "solver" || name === "profile") : undefined;
  const { memoryMegabytes = Infinity, elsewhere } = options;
  const hasRoom = elsewhere === undefined && memoryMegabytes >= tuning.check.auxiliaryMegabytes;
  const defaultEngines = hasRoom ? engineNames : mainEngines;
  const names = options.engines ?? defaultEngines.filter((engine) => exclusive === undefined || engine === "bounded");
  const ignored = given.filter((option) => !names.some((engine) => honours(engine, option, names.length > 1)));
  return {
    names,
    warnings: [
      ...(exclusive === undefined ? [] : [runDiagnostic("W732", { option: special[exclusive].flag }, noSpan)]),
      ...ignored.map((option) =>
        runDiagnostic("W733", { option: special[option].flag, engines: names.join(",") }, noSpan),
      ),
    ],
  };
}

/**
 * Whether an engine honours an option. In a portfolio none honours `profile`, which measures a single engine, and only
 * one honours `maxErrors`, since all counterexamples of an answer come from the same engine.
 */
function honours(engine: EngineName, option: SpecialOption, isInPortfolio: boolean): boolean {
  if (isInPortfolio && option === "profile") return false;
  if (isInPortfolio && option === "maxErrors") return findsMoreErrors({ engine }, { maxErrors: Infinity });
  return strategies[engine].honours.includes(option);
}

/** Returns the length beyond which an error is only a warning, or undefined if errors at any depth count. */
export const boundOf = ({ length, beyondLength = false }: Options): number | undefined =>
  beyondLength ? undefined : length;

/** Collects the options that determine when `check` ends. */
export function goalOf(options: Options): Goal {
  const { length = defaultLength, maxErrors = 1, timeoutSeconds, waitsForSearch } = options;
  const withoutBound = length === defaultLength ? "all" : "beyond";
  return {
    length,
    asksFor: boundOf(options) === undefined ? withoutBound : "length",
    hasTimeLimit: timeoutSeconds !== undefined,
    maxErrors,
    waitsForSearch,
    hasListedEngines: options.engines !== undefined,
  };
}

/** Returns how many of the `workers` threads a strategy starts with. */
export function threadsOf(engine: EngineName, problem: Problem, options: Options, workers: number): number {
  const { threads, maxThreads } = strategies[engine];
  if (threads === "elastic") return workers;
  const share = Math.floor(threads * workers);
  if (share <= 1 || (onlyFindsViolations({ engine }) && boundOf(options) !== undefined)) return 1;
  return Math.min(share, maxThreads?.(problem) ?? share);
}

/**
 * Returns the options of a strategy in a portfolio: those of the run, without the ones that it does not honour or that
 * the portfolio applies itself. Random walks continue until the run ends.
 */
export function optionsOf(engine: EngineName, options: Options, threads: number): PlainOptions {
  const ignored = specialNames.filter((option) => !honours(engine, option, true));
  // without the bounded search, nothing else would end the run at the bound
  const { looksBeyond = options.engines?.includes("bounded") ?? true } = options;
  return plainOptions({
    ...options,
    ...Object.fromEntries([...ignored, "timeoutSeconds", "explain"].map((name) => [name, undefined])),
    bound: boundOf(options),
    looksBeyond,
    workers: threads,
    walks: Infinity,
    besideOthers: true,
    besideSearch: true,
  });
}

/** Returns the request that starts a row in a portfolio, with `threads` threads at first. */
export function requestOf(name: EngineName, options: Options, threads = 1): Request<EngineName> {
  const row = strategies[name];
  const isElastic = row.threads === "elastic";
  return {
    name,
    load: () => inPortfolio(row),
    options: optionsOf(name, options, threads),
    threads: isElastic ? "elastic" : threads,
  };
}
