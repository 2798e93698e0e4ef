import { readLogSettings } from "./log-settings.ts";
import { engineNames, proofEngineNames } from "../../answer/engine-names.ts";
import { coverGoals } from "../../api/report/cover-goals.ts";
import { combinationsOf } from "./combinations.ts";
import type { CommandName } from "../../answer/index.ts";
import { longSearchOptions } from "./long-search-options.ts";
import { noOperands, type Operands } from "./operands.ts";
import { choice, count, percentage, seconds } from "./option-values.ts";
import type { Settings } from "./settings.ts";
import { splitList } from "./split-list.ts";
import { type GivenOptions, type OptionName, options } from "./options.ts";

/** Reads the values of options; throws `UsageError` for one that is not of its kind. */
export function readOptions(
  spec: string,
  given: GivenOptions,
  operands: Operands = noOperands,
  command?: CommandName,
): Settings {
  const text = (name: OptionName): string | null => {
    const value = given[name];
    return typeof value === "string" ? value : null;
  };
  const list = (name: OptionName): readonly string[] | null => {
    const value = given[name];
    return value === undefined || value === true ? null : [value].flat().flatMap(splitList);
  };
  return {
    ...operands,
    ...(command === "explore" ? { longSearch: longSearchOptions(given, text) } : {}),
    spec,
    ...readLogSettings(text, list),
    stdin: given.stdin !== undefined,
    config: text("config"),
    libraries: list("library") ?? [],
    constants: list("const") ?? [],
    sweep: combinationsOf(list("sweep") ?? []),
    init: text("init"),
    next: text("next"),
    invariants: list("inv"),
    temporal: list("temporal"),
    safety: list("safety"),
    constantInit: text("cinit"),
    crossCheck: given["no-cross-check"] === undefined,
    deadlock: given["no-deadlock"] === undefined,
    length: count("length", text("length") ?? options.length.default, 0),
    beyondLength: given["beyond-length"] !== undefined || text("length") === null,
    assumed: Math.max(1, count("length", text("length") ?? "1", 0)),
    maxErrors: count("max-error", text("max-error") ?? options["max-error"].default, 1),
    view: text("view"),
    depth: text("depth") === null ? null : count("depth", text("depth") ?? "", 0),
    workers: text("workers") === null ? null : count("workers", text("workers") ?? "", 1),
    strategies: list("strategy")?.map((name) => choice("strategy", proofEngineNames, name)) ?? null,
    engines: list("engine")?.map((name) => choice("engine", engineNames, name)) ?? null,
    simulate: given.simulate !== undefined,
    walks: text("walks") === null ? undefined : count("walks", text("walks") ?? "", 1),
    uniform: given.uniform !== undefined,
    walkLength: count("length", text("length") ?? "100", 0),
    coverage: given.coverage !== undefined,
    profile: given.profile !== undefined,
    explain: given.explain !== undefined,
    markdown: given.markdown !== undefined,
    tlc: text("tlc"),
    timeoutSeconds: seconds("timeout", text("timeout")),
    memoryMegabytes: text("memory") === null ? null : count("memory", text("memory") ?? "", 64),
    solver: choice("solver", options.solver.choices, text("solver") ?? options.solver.default),
    encoding: choice("encoding", options.encoding.choices, text("encoding") ?? options.encoding.default),
    cover: choice("cover", coverGoals, text("cover") ?? options.cover.default),
    mutant: text("mutant") === null ? undefined : count("mutant", text("mutant") ?? "", 1),
    threshold: percentage("threshold", text("threshold")),
    cluster: text("cluster"),
    acceptOtherBuilds: given["accept-other-builds"] !== undefined,
    allowRead: list("allow-read") ?? [],
    allowEnvironment: given["allow-env"] !== undefined,
    continue: given.continue !== undefined,
    induct: list("induct"),
    parts: count("parts", text("parts") ?? options.parts.default, 1),
    seed: count("seed", text("seed") ?? options.seed.default, 0),
    format: choice("format", options.format.choices, text("format") ?? options.format.default),
    full: given.full !== undefined,
    out: text("out"),
    typedItf: given["typed-itf"] !== undefined,
    writable: list("allow-write") ?? [],
    html: given.html !== undefined || given.open !== undefined,
    graph: given.graph !== undefined,
    open: given.open !== undefined,
    update: given.update !== undefined,
    fresh: given.fresh !== undefined,
    watch: given.watch !== undefined,
    junit: text("junit"),
    force: given.force !== undefined,
    json: given.json !== undefined,
    quiet: given.quiet !== undefined,
    debug: given.debug !== undefined,
  };
}
