// Apalache's command line: its arguments and its exit codes.
import { homedir } from "node:os";
import { delimiter } from "node:path";
import { Parser } from "yargs/helpers";
import { javaArguments } from "../cli/java-arguments.ts";
import { solvers } from "../cli/options/search-options.ts";
import { UsageError } from "../cli/usage-error.ts";
import { readOptionsFile, readTuningFile } from "./option-files.ts";
import { type InvariantFilter, invariantFilter, tuningPairs } from "./tuning.ts";

const commands = ["check", "simulate", "parse", "typecheck"] as const;

/** An Apalache command line as plain data. */
export interface ApalacheRequest {
  readonly command: (typeof commands)[number];
  /** The arguments without the JVM's options, for `run.txt`. */
  readonly args: readonly string[];
  readonly spec: string;
  /** The module search path; "" is the working directory. */
  readonly libraries: readonly string[];
  readonly config: string | undefined;
  readonly init: string | undefined;
  readonly next: string | undefined;
  readonly constantInit: string | undefined;
  readonly invariants: readonly string[] | undefined;
  readonly properties: readonly string[] | undefined;
  /** If undefined, the configuration decides. */
  readonly noDeadlock: boolean | undefined;
  readonly noPostcondition: boolean;
  readonly trustsTranslation: boolean;
  /** The bound, in steps. */
  readonly length: number;
  readonly maxErrors: number;
  readonly maxRuns: number;
  readonly view: string | undefined;
  readonly seed: number | undefined;
  readonly solver: string | undefined;
  readonly filter: InvariantFilter | null;
  readonly outputTraces: boolean;
  readonly outDir: string;
  readonly runDir: string | undefined;
}

/** `talus apalache server`, with its options by name. */
export interface ServerRequest {
  readonly command: "server";
  readonly given: ReadonlyMap<string, string>;
}

/** The part of a request that decides the outcome for a model. */
export type SearchRequest = Pick<
  ApalacheRequest,
  "command" | "length" | "noDeadlock" | "maxRuns" | "maxErrors" | "filter" | "outputTraces"
> &
  Partial<Pick<ApalacheRequest, "view" | "properties">>;

/** The supported options, each with the placeholder of its value (empty for a switch) and its help text. */
const supportedOptions = {
  config: ["FILE", "TLC configuration (default SPEC.cfg, if a constant has no value)"],
  init: ["NAME", "initial predicate (default Init)"],
  next: ["NAME", "next-state relation (default Next)"],
  cinit: ["NAME", "predicate that initializes the constants"],
  inv: ["NAME,...", "state, action and trace invariants"],
  temporal: ["NAME,...", "temporal properties"],
  length: ["K", "check behaviours of at most K steps (default 10)"],
  "no-deadlock": ["", "accept that all behaviours are shorter than K steps"],
  "max-error": ["N", "find up to N counterexamples (default 1)"],
  view: ["NAME", "expression in which the counterexamples differ"],
  "max-run": ["N", "simulate: number of random runs (default 100)"],
  solver: ["NAME", "SAT or SMT solver, such as z3 (default auto); an option of Talus"],
  "no-postcondition": ["", "pass although the POSTCONDITION is not checked; an option of Talus"],
  "trust-translation": [
    "",
    "check only the PlusCal translation, even if its algorithm has changed; an option of Talus",
  ],
  "output-traces": ["", "also write example traces"],
  "save-runs": ["", "the same as --output-traces"],
  "out-dir": ["DIR", "parent of the output directory (default _apalache-out)"],
  "run-dir": ["DIR", "also write the files directly into DIR"],
  "config-file": ["FILE", "these options as JSON (default .apalache.json)"],
  "tuning-options": ["K=V:...", "search.invariantFilter and smt.randomSeed have an effect"],
  "tuning-options-file": ["FILE", "the same, one on each line"],
} as const;

const serverOptions = {
  "server-type": ["explorer", "serve the JSON-RPC explorer; gRPC is not served"],
  port: ["N", "default 8822, or the variable PORT; 0 takes a free one"],
  host: ["ADDRESS", "listen there instead of on loopback; an option of Talus, like the next ones"],
  timeout: ["SECONDS", "limit of each call (default 600)"],
  memory: ["MB", "limit of each loaded spec (default 2048)"],
  "max-specs": ["N", "number of specs that may be loaded at once (default 16)"],
} as const;

const ignoredValues = ["algo", "smt-encoding", "smt-solver", "timeout-smt", "features", "nworkers"];
const ignoredSwitches = ["discard-disabled", "smtprof", "profiling", "write-intermediate", "infer-poly", "debug"];
/** The options that have no effect on the result. */
export const ignoredOptions: readonly string[] = [...ignoredValues, ...ignoredSwitches];
const knownOptions = [...Object.keys(supportedOptions), ...ignoredOptions];
const switches = [
  ...Object.entries(supportedOptions).flatMap(([name, [placeholder]]) => (placeholder === "" ? [name] : [])),
  ...ignoredSwitches,
];

/** Returns the help of `talus apalache`. */
export function apalacheHelp(): string {
  const lineOf = ([name, [placeholder, text]]: [string, readonly [string, string]]): string => {
    const usage = placeholder === "" ? `--${name}` : `--${name}=${placeholder}`;
    return `  ${usage.padEnd(28)}${text}`;
  };
  return [
    `Usage: talus apalache ${commands.join("|")} [OPTIONS] SPEC.tla\n       talus apalache server --server-type=explorer [OPTIONS]\n       talus apalache config --enable-stats=BOOL\n       talus apalache version\n`,
    ...Object.entries(supportedOptions).map(lineOf),
    "\nOptions of server:",
    ...Object.entries(serverOptions).map(lineOf),
    `\nIgnored: --${ignoredValues.join(" --")}\n         --${ignoredSwitches.join(" --")}\n`,
  ].join("\n");
}

/** Reads Apalache's options from the arguments, the environment and its JSON file, in this order of precedence. Throws
 *  `UsageError`. */
export function readApalacheArguments(
  args: readonly string[],
  env: NodeJS.ProcessEnv,
): ApalacheRequest | ServerRequest | "help" | "version" | "config" {
  const { rest, libraries } = javaArguments(args, "at.forsyte.apalache.tla.Tool", env);
  const { words, given } = parse(rest);
  if (words[0] === "help" || given.has("help") || given.has("h")) return "help";
  if (words[0] === "version" || given.has("version")) return "version";
  if (words[0] === "config") return configCommand(words, given);
  if (words[0] === "server") {
    if (words.length > 1) throw new UsageError(`server takes no operand, but is given '${words[1]}'`);
    return { command: "server", given };
  }
  const { command, spec } = operands(words);
  const stored = readOptionsFile(given.get("config-file") ?? env.CONFIG_FILE);
  rejectUnknown(given, "");
  rejectUnknown(stored.options, ` in ${stored.path}`);
  const text = (name: keyof typeof supportedOptions, fromEnvironment?: string): string | undefined => {
    const value = given.get(name) ?? (fromEnvironment || stored.options.get(name));
    return value?.replace(/^~(?=\/|$)/, homedir);
  };
  const tuning = new Map([
    ...stored.tuning,
    ...readTuningFile(text("tuning-options-file")),
    ...tuningPairs(text("tuning-options") ?? ""),
  ]);
  const length = parseCount("--length", text("length"), 0) ?? 10;
  const outputTraces = text("output-traces") ?? text("save-runs") ?? tuning.get("search.outputTraces");
  return {
    command,
    args: rest,
    spec,
    libraries: ["", ...libraries, ...(env.TLA_PATH?.split(delimiter) ?? [])],
    config: text("config"),
    init: text("init"),
    next: text("next"),
    constantInit: text("cinit"),
    invariants: text("inv")?.split(","),
    properties: text("temporal")?.split(","),
    noDeadlock: parseBoolean("--no-deadlock", text("no-deadlock")),
    noPostcondition: parseBoolean("--no-postcondition", text("no-postcondition")) ?? false,
    trustsTranslation: parseBoolean("--trust-translation", text("trust-translation")) ?? false,
    length,
    maxErrors: parseCount("--max-error", text("max-error"), 1) ?? 1,
    maxRuns: parseCount("--max-run", text("max-run"), 1) ?? 100,
    view: text("view"),
    seed: parseCount("smt.randomSeed", tuning.get("smt.randomSeed"), 0),
    solver: parseSolver(text("solver")),
    filter: invariantFilter(tuning, length),
    outputTraces: parseBoolean("--output-traces", outputTraces) ?? false,
    outDir: text("out-dir", env.OUT_DIR) ?? "_apalache-out",
    runDir: text("run-dir", env.RUN_DIR),
  };
}

/** Splits the arguments into positional `words` and the options that are `given`, by name. */
function parse(args: readonly string[]): {
  readonly words: readonly string[];
  readonly given: ReadonlyMap<string, string>;
} {
  // switches are parsed as strings, since yargs would read `--no-deadlock=yes` as false
  const withValues = args.map((word) => (switches.some((name) => word === `--${name}`) ? `${word}=true` : word));
  const { _: positional, ...options } = Parser(withValues, {
    string: [...knownOptions, ...Object.keys(serverOptions)],
    configuration: { "boolean-negation": false, "camel-case-expansion": false, "dot-notation": false },
  });
  for (const [name, value] of Object.entries<unknown>(options)) {
    if (Array.isArray(value)) throw new UsageError(`--${name} is given twice`);
    if (value === "" && name !== "tuning-options") throw new UsageError(`--${name} needs a value`);
  }
  const given = new Map(Object.entries(options).map(([name, value]) => [name, `${value}`]));
  return { words: positional.map(String), given };
}

/** Apalache's command `config` only turns its usage statistics on or off. Throws `UsageError`. */
function configCommand([, ...operands]: readonly string[], given: ReadonlyMap<string, string>): "config" {
  if (operands.length > 0) throw new UsageError(`config takes no operand, but is given '${operands[0]}'`);
  parseBoolean("--enable-stats", given.get("enable-stats"));
  rejectUnknown(new Map([...given].filter(([name]) => name !== "enable-stats")), "");
  return "config";
}

function operands([name, ...files]: readonly string[]): Pick<ApalacheRequest, "command" | "spec"> {
  const command = commands.find((candidate) => candidate === name);
  if (command === undefined) {
    const problem = name === undefined ? "no command is given" : `the command '${name}' is not supported`;
    throw new UsageError(problem, `the commands are ${commands.join(", ")}, server, config and version`);
  }
  if (files.length !== 1) throw new UsageError(`${command} takes one spec, but is given ${files.length}`);
  if (/\.(json|qnt)$/.test(files[0]))
    throw new UsageError(`${files[0]}: Apalache's JSON IR and Quint are not supported`);
  return { command, spec: files[0] };
}

function rejectUnknown(options: ReadonlyMap<string, string>, origin: string): void {
  const name = [...options.keys()].find((candidate) => !knownOptions.includes(candidate));
  if (name !== undefined)
    throw new UsageError(`the option --${name}${origin} is not supported`, "talus apalache help lists the options");
}

function parseSolver(name: string | undefined): string | undefined {
  if (name === undefined || solvers.includes(name)) return name;
  throw new UsageError(`--solver takes one of ${solvers.join(", ")}, not '${name}'`);
}

/** Reads an integer of at least `min`. Throws `UsageError`. */
export function parseCount(name: string, text: string | undefined, min: number): number | undefined {
  if (text === undefined) return undefined;
  if (!/^\d{1,10}$/.test(text) || Number(text) < min)
    throw new UsageError(`${name} takes an integer of at least ${min}, not '${text}'`);
  return Number(text);
}

/** Reads a truth value as Apalache does. Throws `UsageError`. */
export function parseBoolean(name: string, text: string | undefined): boolean | undefined {
  if (text === undefined) return undefined;
  if (!/^(true|yes|1|false|no|0)$/.test(text)) throw new UsageError(`${name} takes true or false, not '${text}'`);
  return text === "true" || text === "yes" || text === "1";
}

/** Apalache's exit codes. A spec that does not parse is a general error. */
export const apalacheCodes = { ok: 0, counterexample: 12, evaluation: 75, error: 255 } as const;

/** Returns the line that reports a finished step. */
export const stepLine = (depth: number): string => `Step ${depth}: searched`;

/** Returns the depth of a `stepLine`; -1 for any other output. */
export const depthOfLine = (line: string): number => Number(/^Step (\d+): searched/.exec(line)?.[1] ?? -1);

/** Returns the last line of a run. */
export const exitLine = (code: number): string => `EXITCODE: ${code === 0 ? "OK" : `ERROR (${code})`}\n`;
