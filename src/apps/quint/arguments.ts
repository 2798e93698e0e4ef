// The flags of `quint verify` in Quint 0.35. They are read by the same parser as there.
import { Parser } from "yargs/helpers";
import { parseCount, type SearchRequest } from "../apalache/arguments.ts";
import { UsageError } from "../cli/usage-error.ts";
import { readApalacheConfig, readTlcWorkers } from "./config-files.ts";

/** A `quint verify` command line as plain data. Its formulas are in Quint. */
export interface VerifyRequest {
  readonly spec: string;
  readonly main: string | undefined;
  readonly init: string;
  readonly step: string;
  /** Each may be a comma-separated list. If undefined, the spec's `invariant` definitions are checked. */
  readonly invariants: readonly string[] | undefined;
  readonly inductiveInvariant: string | undefined;
  readonly synthesizeInvariant: string | undefined;
  /** The names of predicates. A state that violates one is neither counted, checked nor expanded. */
  readonly stateConstraints: readonly string[];
  readonly temporal: string | undefined;
  readonly observations: readonly string[];
  readonly searchesObservations: boolean;
  /** Whether the states of a trace get the action and the choices that led to them, as in `quint run --mbt`. */
  readonly isMbt: boolean;
  readonly backend: Backend;
  readonly out: string | undefined;
  readonly outItf: string | undefined;
  readonly verbosity: number;
  /** The number of columns for a trace. */
  readonly width: number;
}

export type Backend =
  | ({ readonly kind: "apalache"; readonly seed: number | undefined } & SearchRequest)
  | { readonly kind: "tlc"; readonly workers: number | undefined }
  | VeilBackend;

/** `symbolicLength` is the bound of `--symbolic`; undefined without that flag. */
export interface VeilBackend {
  readonly kind: "veil";
  readonly symbolicLength: number | undefined;
}

/** The supported flags, each with the placeholder of its value (empty for a switch) and its help text. */
const supportedFlags = {
  main: ["NAME", "main module (default: the only one, or the one named after the file)"],
  init: ["ACTION", "initial action (default init)"],
  step: ["ACTION", "step action (default step)"],
  invariant: ["EXPR,...", "invariants (default: the `invariant` definitions)"],
  invariants: ["EXPR ...", "invariants that are reported separately"],
  "no-invariant": ["", "check no invariant"],
  "inductive-invariant": ["EXPR", "check that EXPR is inductive and implies the invariants"],
  temporal: ["EXPR,...", "temporal properties"],
  observation: ["EXPR", "stop at a state that satisfies EXPR, and fail if there is none"],
  "search-observations": ["", "report which `observation` definitions are reachable"],
  backend: ["NAME", "apalache: a bounded search (default); tlc, veil: a complete search"],
  "state-constraints": ["NAME ...", "veil: ignore the states that violate one of these definitions"],
  symbolic: ["", "veil: check each invariant up to --max-steps"],
  "synthesize-invariant": ["NAME", "veil: find an inductive invariant that proves NAME and the invariants"],
  mbt: ["", "veil: add the action and the nondet choices to each state of a trace"],
  "max-steps": ["K", "bound of the bounded search (default 10)"],
  "random-transitions": ["", "search only random sequences of actions"],
  "apalache-config": ["FILE", "no-deadlock, smt.randomSeed and search.simulation.maxRun have an effect"],
  "tlc-config": ["FILE", "workers has an effect"],
  "out-itf": ["FILE", "write the trace as ITF"],
  out: ["FILE", "write the result as JSON, and print nothing"],
  verbosity: ["N", "0: errors; 1: the result; 2: traces (default); 3: TLC's messages"],
} as const;

type Flag = keyof typeof supportedFlags;

const ignoredFlags = ["apalache-version", "server-endpoint"];
const veilFlags = ["synthesize-invariant", "symbolic", "state-constraints", "mbt"];
const leanFlags = ["proofs", "trust-smt"];
const knownFlags = [...Object.keys(supportedFlags), ...ignoredFlags, ...leanFlags];
const lists = ["invariants", "observation", "state-constraints"];
const switches = [
  ...Object.entries(supportedFlags).flatMap(([name, [placeholder]]) => (placeholder === "" ? name : [])),
  "trust-smt",
  "help",
  "version",
];

/** Returns the help of `talus quint`. */
export function quintHelp(): string {
  return [
    "Usage: talus quint verify SPEC.qnt [OPTIONS]\n\nAny other subcommand is passed to `quint`.\n",
    ...Object.entries(supportedFlags).map(([name, [value, text]]) => `  ${`--${name} ${value}`.padEnd(30)}${text}`),
    `\nIgnored:  --${ignoredFlags.join(" --")}\nRejected: --${leanFlags.join(" --")}\n`,
  ].join("\n");
}

type Given = Readonly<Record<string, unknown>>;

/** Reads a command line; "other" is one for Quint itself. `columns` is the terminal's width. Throws `UsageError`. */
export function readQuintArguments(args: readonly string[], columns: number): VerifyRequest | "help" | "other" {
  // Quint also accepts --maxSteps
  const dashed = args.map((word) => word.replace(/(?<=^--)[a-z]\w*/, (name) => Parser.decamelize(name)));
  const { argv, error } = Parser.detailed(dashed, {
    string: knownFlags.filter((name) => !switches.includes(name)),
    boolean: switches,
    array: lists,
    narg: { observation: 1 },
    configuration: { "dot-notation": false, "camel-case-expansion": false },
  });
  const { _: words, ...given } = argv;
  const [command, ...files] = words.map(String);
  if (given.help === true && (command ?? "verify") === "verify") return "help";
  if (command !== "verify" || given.version === true) return "other";
  if (error !== null) throw new UsageError(error.message);
  rejectUnsupported(given);
  if (files.length !== 1) {
    const list = ["invariants", "state-constraints"].find((flag) => flag in given);
    const hint = files.length === 0 && list !== undefined ? `name the spec before --${list}` : null;
    throw new UsageError(`verify takes one spec, but is given ${files.length}`, hint);
  }
  const text = (flag: Flag): string | undefined => textsOf(given, flag).at(0);
  const invariants = [...textsOf(given, "invariant"), ...textsOf(given, "invariants")];
  const backend = backendOf(text, given);
  const verbosity = parseCount("--verbosity", text("verbosity"), 0) ?? (backend.kind === "tlc" ? 3 : 2);
  return {
    spec: files[0],
    main: text("main"),
    init: text("init") ?? "init",
    step: text("step") ?? "step",
    invariants:
      invariants.length > 0 || isSet(given, "no-invariant") ? invariants.filter((one) => one !== "true") : undefined,
    inductiveInvariant: text("inductive-invariant"),
    synthesizeInvariant: namesOf(given, "synthesize-invariant").at(0),
    stateConstraints: namesOf(given, "state-constraints"),
    temporal: text("temporal"),
    observations: [...new Set(textsOf(given, "observation"))],
    searchesObservations: isSet(given, "search-observations"),
    isMbt: isSet(given, "mbt"),
    backend,
    out: text("out"),
    outItf: text("out-itf"),
    verbosity: text("out") === undefined ? verbosity : 0,
    width: Number.isFinite(columns) ? columns : 80,
  };
}

const textsOf = (given: Given, flag: string): readonly string[] =>
  [given[flag]].flat().filter((value) => typeof value === "string");

/** Returns the values of a flag that takes no expressions. */
function namesOf(given: Given, flag: Flag): readonly string[] {
  const expression = textsOf(given, flag).find((text) => !/^[A-Za-z_]\w*(::[A-Za-z_]\w*)*$/.test(text));
  if (expression !== undefined) throw new UsageError(`--${flag} takes the name of a definition, not ${expression}`);
  return textsOf(given, flag);
}

function isSet(given: Given, flag: string): boolean {
  // the parser reads --no-invariant as the negation of --invariant
  if (flag === "no-invariant" && [given.invariant].flat().includes(false)) return true;
  return given[flag] === true || textsOf(given, flag).length > 0;
}

const conflicts: readonly (readonly [Flag, Flag])[] = [
  ["no-invariant", "invariant"],
  ["no-invariant", "invariants"],
  ["search-observations", "observation"],
  ["observation", "inductive-invariant"],
  ["search-observations", "inductive-invariant"],
  // Quint accepts these two, but its [ok] then does not mean that the property holds
  ["temporal", "inductive-invariant"],
  ["random-transitions", "inductive-invariant"],
  ["state-constraints", "inductive-invariant"],
  ["mbt", "inductive-invariant"],
  ["symbolic", "synthesize-invariant"],
  ...(
    ["inductive-invariant", "mbt", "observation", "search-observations", "state-constraints", "temporal"] as const
  ).flatMap((flag) => (["symbolic", "synthesize-invariant"] as const).map((check) => [flag, check] as const)),
];

const withoutLean = "talus prove SPEC.qnt --inv NAME --temporal NAME searches for a proof of its own";

function rejectUnsupported(given: Given): void {
  const conflict = conflicts.find((pair) => pair.every((flag) => isSet(given, flag)));
  if (conflict !== undefined) throw new UsageError(`--${conflict[0]} cannot be combined with --${conflict[1]}`);
  for (const [name, value] of Object.entries(given)) {
    const isNegated = [value].flat().includes(false) && !switches.includes(name) && name !== "invariant";
    if (isNegated || !knownFlags.includes(name))
      throw new UsageError(`Unknown argument: ${isNegated ? "no-" : ""}${name}`, "talus help quint lists the flags");
    if (leanFlags.includes(name) && isSet(given, name))
      throw new UsageError(`--${name} is not supported: Talus does not check Lean proofs`, withoutLean);
    if (veilFlags.includes(name) && isSet(given, name) && !textsOf(given, "backend").includes("veil"))
      throw new UsageError(`--${name} needs --backend veil`);
    if (Array.isArray(value) && !lists.includes(name))
      throw new UsageError(`--${name} cannot be specified more than once`);
    if (textsOf(given, name).some((text) => text.trim() === "")) throw new UsageError(`--${name} needs a value`);
  }
}

function backendOf(text: (flag: Flag) => string | undefined, given: Given): Backend {
  const kind = text("backend") ?? "apalache";
  const length = parseCount("--max-steps", text("max-steps"), 0) ?? 10;
  if (kind === "apalache") {
    const search = { length, maxErrors: 1, filter: null, outputTraces: false };
    return {
      kind,
      command: isSet(given, "random-transitions") ? "simulate" : "check",
      ...search,
      ...readApalacheConfig(text("apalache-config")),
    };
  }
  if (kind === "veil") return { kind, symbolicLength: isSet(given, "symbolic") ? length : undefined };
  if (kind !== "tlc")
    throw new UsageError(`--backend ${kind} is not supported`, "the backends are apalache, tlc and veil");
  // Quint ignores the flag, and prints [ok]
  if (text("inductive-invariant") !== undefined)
    throw new UsageError("--inductive-invariant cannot be combined with --backend tlc");
  return { kind, workers: readTlcWorkers(text("tlc-config")) };
}
