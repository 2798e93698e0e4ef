// Turns the user's options into a plan for `check`: which engines run, with which options, threads and weights.
import { type EngineName, engineNames } from "../answer/index.ts";
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { tuning } from "../../runtime/index.ts";
import { heapOfWorker } from "../../runtime/memory.node.ts";
import type { Request } from "./executors.ts";
import { asksForAll, boundOf, type Options, type PlainOptions, plainOptions } from "../task/options.ts";
import type { Allotment } from "./policy.ts";
import { runDiagnostic } from "../task/catalogue.ts";
import type { Objective } from "./check-termination.ts";
import { mainEngines, type SpecialOption, strategies } from "./strategies.ts";
import { isExplicitSearch } from "./roles.ts";

/** If only the bound matters, the bounded search starts alone, and keeps a thread whatever the others' outlooks. */
const boundOnlyWeights = { bounded: 100, walks: 2 } as const;

/** A smaller memory budget cannot spare the workers of the auxiliary strategies. */
const auxiliaryMegabytes = 1500;

/** Each option that only some engines honour, with its command-line flag and its default. */
const special: readonly { readonly name: SpecialOption; readonly flag: string; readonly default?: unknown }[] = [
  { name: "maxErrors", flag: "max-error", default: 1 },
  { name: "view", flag: "view" },
  { name: "solver", flag: "solver", default: "auto" },
  { name: "encoding", flag: "encoding", default: "auto" },
  { name: "profile", flag: "profile", default: false },
  { name: "undefinedValues", flag: "undefined", default: "error" },
];

/** Returns the special options that differ from their defaults. */
export const givenOptions = (options: Options): typeof special =>
  special.filter((one) => options[one.name] !== undefined && options[one.name] !== one.default);

/**
 * Returns the engines that `check` runs, in table order unless the user lists them.
 * - `--solver` and `--profile` concern the bounded search. Another engine might answer first, so it then runs alone,
 *   with the warning W732.
 * - An option that none of the engines honours gets the warning W733.
 * - Auxiliary engines are left out if a cluster takes part, or if memory is short.
 */
export function chooseEngines(options: Options): { names: readonly EngineName[]; warnings: readonly Diagnostic[] } {
  const { engines, memoryMegabytes = Infinity, elsewhere } = options;
  const given = givenOptions(options);
  const exclusive = given.find(({ name }) => engines === undefined && (name === "solver" || name === "profile"));
  const hasRoom = elsewhere === undefined && memoryMegabytes >= auxiliaryMegabytes;
  const names = engines ?? (exclusive ? ["bounded"] : hasRoom ? engineNames : mainEngines);
  const ignored = given
    .filter(({ name }) => !names.some((engine) => honours(engine, name, names.length > 1)))
    .map(({ flag }) => runDiagnostic("W733", { option: flag, engines: names.join(",") }, noSpan));
  const alone = exclusive ? [runDiagnostic("W732", { option: exclusive.flag }, noSpan)] : [];
  return { names, warnings: [...alone, ...ignored] };
}

/** Whether an engine honours an option. In a portfolio none honours `profile`, which measures a single engine, and only
 *  the bounded search `maxErrors`, since all counterexamples of an answer come from the same engine. */
function honours(engine: EngineName, option: SpecialOption, isInPortfolio: boolean): boolean {
  const { honours: options = [], covers } = strategies[engine];
  if (isInPortfolio && (option === "profile" || (option === "maxErrors" && covers !== "behaviours"))) return false;
  return options.includes(option);
}

/** Returns the options of an engine in a portfolio: those of the run, without the ones that it does not honour or that
 *  the portfolio applies itself. Random walks continue until the run ends. */
export function optionsOf(engine: EngineName, options: Options, workers: number): PlainOptions {
  const ignored = special.flatMap(({ name }) => (honours(engine, name, true) ? [] : [name]));
  const removed = Object.fromEntries(
    [...ignored, "timeoutSeconds", "softTimeoutSeconds", "explain"].map((name) => [name, undefined]),
  );
  // without the bounded search, nothing else would end the run at the bound
  const { looksBeyond = options.engines?.includes("bounded") ?? true } = options;
  const beside = { bound: boundOf(options), looksBeyond, walks: Infinity, besideOthers: true, besideSearch: true };
  return plainOptions({ ...options, ...removed, ...beside, workers });
}

/** Returns the request for an engine with this allotment. */
export function requestWith(name: EngineName, options: Options, allotment: Allotment, threads = 1): Request {
  return { ...strategies[name], ...allotment, name, options: optionsOf(name, options, threads) };
}

/** Returns the request for an engine of `check`, in a worker. The provers decide few temporal properties, the bounded
 *  search decides most queries up to a given length, and walks that keep going must look for all errors at once. */
export function requestOf(name: EngineName, { options, obligations = [] }: Objective, threads = 1): Request {
  const { weights, temporalWeights, lengthWeights, keepGoingWeights, warmUp } = tuning.check;
  const temporal = obligations.some(({ kind }) => kind === "temporal") && temporalWeights;
  const isBoundOnly = options.looksBeyond === false && !asksForAll(options);
  const all = {
    ...weights,
    ...temporal,
    ...(asksForAll(options) ? options.keepGoing && keepGoingWeights : lengthWeights),
    ...(isBoundOnly && boundOnlyWeights),
  };
  const isSearch = isExplicitSearch(strategies[name]);
  const heap = heapOfWorker(options.memoryMegabytes, isSearch ? 2 : 4);
  const startsAtOnce = isSearch && !isBoundOnly;
  // up to a given length, the bounded search solves for all data
  const data = asksForAll(options) ? strategies[name].data : undefined;
  const startsAlone = isSearch && asksForAll(options) && options.keepGoing !== true && options.elsewhere === undefined;
  const allotment = { weight: all[name], heap, warmUp: startsAtOnce ? 0 : warmUp, startsAlone, data };
  return requestWith(name, options, allotment, threads);
}
