// Parses TLC's command line.
import { javaArguments } from "../cli/java-arguments.ts";
import { UsageError } from "../cli/usage-error.ts";
import { type Flag, supportedFlags, ignoredFlags, rejectedFlags } from "./flags.ts";
import { ignoredProperties, isDepthFirst } from "./system-properties.ts";

export const traceFormats = ["json", "tla", "tlcplain", "dot"] as const;
export type TraceFormat = (typeof traceFormats)[number];

/** A TLC command line as plain data. */
export interface TlcRequest {
  readonly spec: string;
  readonly config: string | undefined;
  readonly libraries: readonly string[];
  /** The jars that may supply Java overrides, which Talus does not run. */
  readonly jars: readonly string[];
  readonly systemProperties: readonly string[];
  /** The directories below which the spec may write files. */
  readonly writable: readonly string[];
  readonly invariants: readonly string[];
  /** The names of all given flags, without their dash. */
  readonly flags: ReadonlySet<string>;
  /** Undefined for `-workers auto`. */
  readonly workers: number | undefined;
  readonly seed: number | undefined;
  readonly hashSeed: number | undefined;
  readonly timeoutSeconds: number | undefined;
  /** The seconds between two progress messages. */
  readonly progressSeconds: number | undefined;
  /** The newest state is expanded first. */
  readonly isDepthFirst: boolean;
  readonly simulation: Simulation | null;
  /** `dot` has the options of a graph, and is null for a plain list of states. */
  readonly dump: { readonly path: string; readonly dot: readonly string[] | null } | null;
  readonly traces: readonly { readonly format: TraceFormat; readonly path: string }[];
  readonly userFile: string | undefined;
  readonly checkpointMinutes: number | undefined;
  readonly metadir: string | undefined;
  readonly recover: string | undefined;
  /** One sentence for each requested output that is not produced, and each ignored property. */
  readonly skipped: readonly string[];
}

export interface Simulation {
  readonly mode: "simulate" | "generate";
  readonly walksPerWorker: number;
  readonly length: number;
  /** If given, each walk is written to a file whose name begins with it. */
  readonly prefix: string | undefined;
}

/** The values of each occurrence of a flag; operands are under "". */
type FlagValues = (flag: Flag | "") => readonly (readonly string[])[];

/** Reads the arguments of `java ... tlc2.TLC`, or of TLC alone. Throws `UsageError`. */
export function readTlcArguments(args: readonly string[], env: NodeJS.ProcessEnv): TlcRequest | "help" | "version" {
  const { rest, libraries, jars, properties } = javaArguments(args, "tlc2.TLC", env);
  const groups = groupWords(rest);
  const given: FlagValues = (flag) => groups.filter(([name]) => name === flag).map((group) => group.slice(1));
  const last = (flag: Flag): string | undefined => given(flag).at(-1)?.[0];
  const flags = new Set(groups.map(([name]) => name));
  if (flags.has("help")) return "help";
  if (flags.has("version")) return "version";
  const specs = given("").flat();
  if (specs.length === 0) throw new UsageError("Missing input TLA+ module", "talus tlc -help lists the flags");
  if (specs.length > 1) throw new UsageError(`more than one input files: ${specs.join(" and ")}`);
  parseInteger("-coverage", last("coverage"), 0); // validated only, since coverage is printed once at the end
  const stopAfter = parseInteger("-Dtlc2.TLC.stopAfter", properties.get("tlc2.TLC.stopAfter"), -Infinity) ?? 0;
  const interval = Number.parseInt(properties.get("tlc2.TLC.progressInterval") ?? "", 10);
  const simulation = simulationOf(given);
  const hasStack = simulation === null && isDepthFirst(properties);
  if (hasStack && flags.has("recover")) throw new UsageError("-recover is not supported with the queue StateDeque");
  const lacksCheckpoints = hasStack && Number(last("checkpoint") ?? 0) > 0;
  return {
    spec: specs[0],
    config: last("config"),
    libraries,
    jars,
    systemProperties: [...properties].map((property) => property.join("=")),
    writable: [".", ...given("-allow-write").flat()],
    invariants: given("inv").flat(),
    flags,
    workers: workersOf(last("workers")),
    seed: seedOf(last("seed")),
    hashSeed: parseInteger("-fp", last("fp"), 0),
    timeoutSeconds: stopAfter <= 0 ? undefined : stopAfter,
    progressSeconds: Number.isNaN(interval) ? undefined : Math.max(1, Math.abs(interval)),
    isDepthFirst: hasStack,
    simulation,
    dump: dumpOf(given("dump").at(-1)),
    traces: given("dumpTrace").flatMap(traceOf),
    userFile: last("userFile"),
    checkpointMinutes: parseInteger("-checkpoint", last("checkpoint"), 0),
    metadir: last("metadir"),
    recover: last("recover"),
    skipped: [
      ...skippedOutputs(given),
      ...(lacksCheckpoints ? ["-checkpoint: a search with the queue StateDeque is not saved."] : []),
      ...ignoredProperties(properties),
    ],
  };
}

/** Words that a flag takes only if they match. This syntax is why yargs cannot parse TLC's command line. */
const optionalValues: Readonly<Partial<Record<string, RegExp>>> = {
  simulate: /^(num|file|stats|sched)=/,
  generate: /^(num|file|stats|sched)=/,
  dump: /^dot(,|$)/,
  generateSpecTE: /^nomonolith$/,
};

/** Counts the required values in a usage such as `[dot] FILE`: the words that do not begin with a bracket. */
const requiredValues = (usage: string): number => usage.match(/(^| )\w/g)?.length ?? 0;

/** The number of required values of each accepted flag. */
const arities: ReadonlyMap<string, number> = new Map([
  ...Object.entries(supportedFlags).map(([name, [usage]]) => [name, requiredValues(usage)] as const),
  ...ignoredFlags.flatMap((names, arity) => names.map((name) => [name, arity] as const)),
]);

/** Returns each flag's name followed by its values. */
function groupWords(args: readonly string[]): readonly (readonly string[])[] {
  const words = [...args];
  const groups: string[][] = [];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (!word.startsWith("-")) {
      groups.push(["", word]);
      continue;
    }
    const name = flagName(word);
    if (name === "dump" && words[0]?.startsWith("class,")) throw new UsageError("-dump class is not supported");
    const hasOptionalValue = optionalValues[name]?.test(words[0] ?? "") === true;
    const count = (arities.get(name) ?? 0) + (hasOptionalValue ? 1 : 0);
    if (words.length < count) throw new UsageError(`${word} needs ${count === 1 ? "a value" : "two values"}`);
    groups.push([name, ...words.splice(0, count)]);
  }
  return groups;
}

/** Returns the canonical name of a flag, ignoring case. Throws `UsageError` for an unknown or rejected flag. */
function flagName(word: string): string {
  if (word === "-h" || word === "--help") return "help";
  if (word === "--version") return "version";
  const name = [...arities.keys(), ...Object.keys(rejectedFlags)].find(
    (known) => `-${known.toLowerCase()}` === word.toLowerCase(),
  );
  if (name === undefined) throw new UsageError(`unrecognized option: ${word}`, "talus tlc -help lists the flags");
  if (name in rejectedFlags) throw new UsageError(`${word} is not supported`, rejectedFlags[name]);
  return name;
}

function parseInteger(name: string, text: string | undefined, min: number): number | undefined {
  if (text === undefined) return undefined;
  if (!/^-?\d+$/.test(text) || Number(text) < min)
    throw new UsageError(`${name} takes an integer${min === -Infinity ? "" : ` of at least ${min}`}, not '${text}'`);
  return Number(text);
}

function workersOf(text = "1"): number | undefined {
  return text.toLowerCase() === "auto" ? undefined : parseInteger("-workers", text, 1);
}

/** Reduces a seed of TLC, which has 64 bits, to 31. */
function seedOf(text: string | undefined): number | undefined {
  parseInteger("-seed", text, -Infinity);
  return text === undefined ? undefined : Number(BigInt.asUintN(31, BigInt(text)));
}

function simulationOf(given: FlagValues): Simulation | null {
  const mode = (["generate", "simulate"] as const).find((flag) => given(flag).length > 0);
  if (mode === undefined) return null;
  if (given("recover").length > 0) throw new UsageError(`-recover is not supported with -${mode}`);
  const settings = given(mode).flat().join(",").split(",");
  const setting = (name: string): string | undefined =>
    settings.findLast((item) => item.startsWith(name))?.slice(name.length);
  const walksPerWorker = parseInteger(`-${mode} num`, setting("num="), 1) ?? Infinity;
  const prefix = setting("file=");
  if (prefix !== undefined && walksPerWorker === Infinity) throw new UsageError(`-${mode} file= needs num= too`);
  const depth = parseInteger("-depth", given("depth").at(-1)?.[0], -1) ?? 100;
  return { mode, walksPerWorker, length: depth < 0 ? Infinity : depth, prefix };
}

/** Reads the values of `-dump [dot,OPTIONS] FILE`. As in TLC, the file name gets a suffix if it lacks one. */
function dumpOf(values: readonly string[] | undefined): TlcRequest["dump"] {
  if (values === undefined) return null;
  const [path, format] = values.toReversed();
  const suffix = format === undefined ? ".dump" : ".dot";
  return { path: path.endsWith(suffix) ? path : path + suffix, dot: format?.toLowerCase().split(",") ?? null };
}

function traceOf([name, path]: readonly string[]): TlcRequest["traces"] {
  if (name.toLowerCase() === "tlc") return []; // skipped, not rejected: vscode-tlaplus always asks for it
  const format = traceFormats.find((known) => known === name.toLowerCase());
  if (format === undefined)
    throw new UsageError(`-dumpTrace ${name} is not supported`, `the formats are ${traceFormats.join(", ")}`);
  return [{ format, path }];
}

/** Returns a note for each output that the flags request and Talus does not produce. */
function skippedOutputs(given: FlagValues): readonly string[] {
  const has = (flag: Flag, pattern = /^/): boolean => given(flag).some(([value = ""]) => pattern.test(value));
  const simulates = (pattern?: RegExp): boolean => has("simulate", pattern) || has("generate", pattern);
  return [
    has("dumpTrace", /^tlc$/i) && "-dumpTrace tlc: TLC's binary format is not written.",
    has("generateSpecTE") && "-generateSpecTE: no trace specification is written; talus explore --out writes one.",
    has("dump", /^dot,.*(snapshot|stuttering)/i) &&
      "-dump dot: snapshots and implicit stuttering steps are not written.",
    simulates(/stats=/) && "stats=: no action graph is written.",
    simulates() && has("dump") && "-dump: a simulation has no state graph to write.",
  ].filter((sentence) => sentence !== false);
}
