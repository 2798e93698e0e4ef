import type { CommandName } from "../../answer/index.ts";
import { coverGoals } from "../../api/report/cover-goals.ts";

/** One option of the command line. The table below feeds the parser, `--help`, the reference and the tests. */
export interface OptionEntry {
  readonly group: "What to check" | "How" | "Output" | "About";
  /** The name of the value in the help; null for a switch. */
  readonly value: string | null;
  readonly text: string;
  /** Shown in the help; the engine's own default where null. */
  readonly default: string | null;
  /** May be given several times, and as a list with commas. */
  readonly repeatable?: boolean;
  /** The only values that it takes. */
  readonly choices?: readonly string[];
  readonly alias?: string;
  /** Commands that take it; absent: every command. */
  readonly commands?: readonly CommandName[];
}

/** Commands whose answers have traces to look at. */
const withTraces: readonly CommandName[] = [
  "check",
  "prove",
  "induct",
  "explore",
  "replay",
  "trace",
  "explain",
  "simulate",
  "dfs",
  "mutate",
];

/** The commands that ask something of the behaviours of a model. */
const ofBehaviours: readonly CommandName[] = [...withTraces, "export", "compare", "tests", "split"];

/** Every command that has one model. */
const ofModels: readonly CommandName[] = [...ofBehaviours, "parse", "eval", "init", "translate"];

export const options = {
  config: {
    group: "What to check",
    value: "FILE",
    text: "a .cfg or Toolbox .launch file; without it SPEC.cfg, MCSPEC.cfg or a CONFIG section of the spec",
    default: null,
    commands: ofModels,
  },
  library: {
    group: "What to check",
    value: "DIR,...",
    text: "search these directories for modules, too",
    default: null,
    repeatable: true,
  },
  const: {
    group: "What to check",
    value: "NAME=VALUE,...",
    text: "values of CONSTANTS, instead of those of the config: a value as in a config, or an expression",
    default: null,
    repeatable: true,
    commands: ofModels,
  },
  sweep: {
    group: "What to check",
    value: "NAME=VALUE,...",
    text: "check all combinations of these values, and say what holds for each: N=2..5 is a range, and a name that is given several times has several values",
    default: null,
    repeatable: true,
    commands: ["check", "induct", "split"],
  },
  init: {
    group: "What to check",
    value: "EXPR",
    text: "initial predicate, instead of the INIT of the config",
    default: null,
    commands: ofBehaviours,
  },
  next: {
    group: "What to check",
    value: "EXPR",
    text: "next-state relation, instead of the NEXT of the config",
    default: null,
    commands: ofBehaviours,
  },
  inv: {
    group: "What to check",
    value: "EXPR,...",
    text: 'invariants to check, names or expressions such as "x <= 10", instead of those of the config (check: also operators of one argument, the sequence of all states so far; induct: the inductive invariant)',
    default: null,
    repeatable: true,
    commands: ofBehaviours.filter((command) => command !== "tests"),
  },
  temporal: {
    group: "What to check",
    value: "EXPR,...",
    text: "temporal properties to check, instead of the PROPERTIES of the config",
    default: null,
    repeatable: true,
    commands: ["check", "mutate", "prove", "explore", "compare", "simulate", "replay", "explain", "split"],
  },
  safety: {
    group: "What to check",
    value: "EXPR,...",
    text: "properties that the inductive invariant must imply (default: the invariants of the config)",
    default: null,
    repeatable: true,
    commands: ["induct", "split"],
  },
  cinit: {
    group: "What to check",
    value: "EXPR",
    text: "predicate that gives values to the CONSTANTS that the config leaves open",
    default: null,
    commands: ofBehaviours,
  },
  "no-deadlock": {
    group: "What to check",
    value: null,
    text: "do not report states without a successor",
    default: null,
    commands: [
      "check",
      "mutate",
      "prove",
      "explore",
      "export",
      "compare",
      "replay",
      "explain",
      "simulate",
      "dfs",
      "split",
    ],
  },
  length: {
    group: "How",
    value: "K",
    text: "check behaviours of up to K steps (induct: assume the invariant in K consecutive states, default 1; simulate, dfs: default 100)",
    default: "10",
    alias: "k",
    commands: ["check", "induct", "compare", "explain", "simulate", "dfs", "split"],
  },
  "beyond-length": {
    group: "How",
    value: null,
    text: "make an error beyond --length the verdict, not a warning, as it is when --length is not given",
    default: null,
    commands: ["check", "explain", "split"],
  },
  engine: {
    group: "How",
    value: "NAME,...",
    text: "engines to run side by side: bounded, explore, walks, proof (default: all; one alone answers as its own command does)",
    default: null,
    repeatable: true,
    commands: ["check", "explain", "split"],
  },
  strategy: {
    group: "How",
    value: "NAME,...",
    text: "proof strategies to run in parallel: ic3, guards, houdini, smaller, mining, spacer (default: all that apply)",
    default: null,
    repeatable: true,
    commands: ["prove"],
  },
  cluster: {
    group: "How",
    value: "URL",
    text: "also use the machines where `talus worker URL` runs: redis://HOST:PORT, or rediss:// for TLS; TALUS_REDIS_PASSWORD holds the password",
    default: null,
    commands: ["check", "mutate", "induct"],
  },
  mutant: {
    group: "What to check",
    value: "N",
    text: "check only this mutant, and show its trace",
    default: null,
    commands: ["mutate"],
  },
  threshold: {
    group: "What to check",
    value: "PERCENT",
    text: "fail with exit code 21 if the mutation score is lower",
    default: null,
    commands: ["mutate"],
  },
  "accept-other-builds": {
    group: "How",
    value: null,
    text: "trust answers from other builds of Talus; counterexamples are still replayed",
    default: null,
    commands: ["merge"],
  },
  "allow-read": {
    group: "How",
    value: "DIR,...",
    text: "let specs read data below these directories, too; / allows every file",
    default: null,
    repeatable: true,
    commands: ["mcp"],
  },
  "allow-env": {
    group: "How",
    value: null,
    text: "let specs read environment variables",
    default: null,
    commands: ["mcp"],
  },
  parts: {
    group: "How",
    value: "N",
    text: "make up to about N jobs for each engine",
    default: "8",
    commands: ["split"],
  },
  induct: {
    group: "What to check",
    value: "EXPR,...",
    text: "make jobs of `talus induct` with this inductive invariant",
    default: null,
    repeatable: true,
    commands: ["split"],
  },
  continue: {
    group: "How",
    value: null,
    text: "explore: continue after violations and report each; split: split the jobs of DIR that have reached their time limit into smaller ones, with twice the time",
    default: null,
    commands: ["explore", "split"],
  },
  "max-error": {
    group: "How",
    value: "N",
    text: "find up to N different counterexamples (explore --continue: print N traces, default 100)",
    default: "1",
    commands: ["check", "induct", "explore"],
  },
  view: {
    group: "How",
    value: "EXPR",
    text: "expression that tells counterexamples apart (default: the whole state)",
    default: null,
    commands: ["check", "induct"],
  },
  simulate: {
    group: "How",
    value: null,
    text: "take random walks instead of searching, like `talus simulate`; --depth is their length",
    default: null,
    commands: ["explore"],
  },
  depth: {
    group: "How",
    value: "N",
    text: "search up to N steps from the initial states (default: all states)",
    default: null,
    commands: ["explore", "tests"],
  },
  cover: {
    group: "How",
    value: "GOAL",
    text: "what tests cover: each action, each pair of actions in a row, or each branch of an action",
    default: "actions",
    choices: coverGoals,
    commands: ["tests"],
  },
  walks: {
    group: "How",
    value: "N",
    text: "take N walks (default: while coverage grows, up to --timeout or about a minute; 1000 with --uniform; explore: with --simulate)",
    default: null,
    commands: ["explore", "simulate"],
  },
  uniform: {
    group: "How",
    value: null,
    text: "take plain random walks from the initial states instead of guided ones (explore: with --simulate)",
    default: null,
    commands: ["explore", "simulate"],
  },
  workers: {
    group: "How",
    value: "N",
    text: "number of threads; of test and worker: models or jobs to check at a time (default: one for each processor)",
    default: null,
    commands: ["check", "mutate", "explain", "prove", "induct", "explore", "simulate", "test", "worker"],
  },
  tlc: {
    group: "How",
    value: "JAR",
    text: "also run TLC: tla2tools.jar, or a Java class path (default: the environment variable TLA2TOOLS_JAR)",
    default: null,
    commands: ["compare"],
  },
  timeout: {
    group: "How",
    value: "SECONDS",
    text: "stop after SECONDS; undecided checks are reported as 'unknown' (test: for each model, default 60; mcp: for each call, default 30; lsp: for each run that an editor starts, default 60; split: for each job, default 600)",
    default: null,
    commands: [...ofBehaviours, "eval", "test", "mcp", "lsp"],
  },
  memory: {
    group: "How",
    value: "MEGABYTES",
    text: "memory budget of the run; Node takes up to 300 MB more, and Z3 has its own (default: 60 % of the machine or container)",
    default: null,
    commands: [...ofBehaviours, "eval", "test", "mcp", "lsp", "worker"],
  },
  disk: {
    group: "How",
    value: "MEGABYTES",
    text: "disk limit for spilled states and checkpoints; 0: never spill (default: half of the free space)",
    default: null,
    commands: ["explore"],
  },
  spill: {
    group: "How",
    value: "DIR",
    text: "spill states that exceed the memory budget to a temporary folder in DIR (default: the system's)",
    default: null,
    commands: ["explore"],
  },
  checkpoint: {
    group: "How",
    value: "DIR",
    text: "save the search in DIR periodically and when it is stopped, spill there, and resume from there",
    default: null,
    commands: ["explore"],
  },
  "checkpoint-interval": {
    group: "How",
    value: "SECONDS",
    text: "time between two checkpoints",
    default: "600",
    commands: ["explore"],
  },
  solver: {
    group: "How",
    value: "NAME",
    text: "solver to use",
    default: "auto",
    choices: ["auto", "z3", "sat", "portfolio", "z3-native", "cvc5", "cadical", "kissat", "minisat"],
    commands: ["check", "induct", "compare", "explain"],
  },
  encoding: {
    group: "How",
    value: "NAME",
    text: "how to encode integers as formulas",
    default: "auto",
    choices: ["auto", "mixed", "bits", "integers"],
    commands: ["check", "prove", "induct", "export", "compare", "explain", "split"],
  },
  "no-cross-check": {
    group: "How",
    value: null,
    text: "skip the cross-check, which tests (it does not prove) a symbolic result on sampled behaviours",
    default: null,
    commands: ["check", "mutate", "prove", "induct", "explain"],
  },
  seed: {
    group: "How",
    value: "N",
    text: "random seed",
    default: "1",
    commands: ["check", "mutate", "explore", "compare", "explain", "simulate", "split"],
  },
  format: {
    group: "Output",
    value: "FORMAT",
    text: "output format: AIGER (text and binary) or SMT-LIB",
    default: "aiger",
    choices: ["aiger", "smtlib"],
    commands: ["export"],
  },
  explain: {
    group: "Output",
    value: null,
    text: "explain the first counterexample: what fails, with which values, and why",
    default: null,
    commands: ["check", "mutate", "prove", "induct", "explore", "simulate", "dfs", "merge"],
  },
  markdown: {
    group: "Output",
    value: null,
    text: "print the explanation as Markdown, ready to paste",
    default: null,
    commands: ["explain"],
  },
  coverage: {
    group: "Output",
    value: null,
    text: "show how often each action was taken and how often it found a new state",
    default: null,
    commands: ["explore"],
  },
  profile: {
    group: "Output",
    value: null,
    text: "list the most expensive expressions, by formula size and by time; with --out also as .cpuprofile files for a browser's profiler",
    default: null,
    commands: ["check", "prove", "induct", "explore", "simulate"],
  },
  full: {
    group: "Output",
    value: null,
    text: "show all variables in every state of a trace, not only those that change",
    default: null,
    commands: ["check", "mutate", "prove", "induct", "explore", "replay", "explain", "simulate", "dfs", "merge"],
  },
  out: {
    group: "Output",
    value: "DIR",
    text: "write all results to DIR: counterexamples (TLC's text, ITF, a TLA+ module, JSON, .out, pages for a browser, explanations in Markdown), certificates, exports",
    default: null,
    commands: [
      "check",
      "mutate",
      "prove",
      "induct",
      "explore",
      "export",
      "compare",
      "tests",
      "explain",
      "simulate",
      "dfs",
      "merge",
    ],
  },
  "typed-itf": {
    group: "Output",
    value: null,
    text: "write ITF traces by the @type annotations of the variables, as Apalache does",
    default: null,
    commands: [...withTraces, "compare", "tests"],
  },
  "allow-write": {
    group: "Output",
    value: "DIR,...",
    text: "let the spec write files below these directories (JsonSerialize, CSVWrite, Serialize)",
    default: null,
    repeatable: true,
    commands: ["explore", "simulate"],
  },
  html: {
    group: "Output",
    value: null,
    text: "write each trace as a page for a browser, to look at, to change and to send: one file that needs no network",
    default: null,
    commands: [...withTraces],
  },
  graph: {
    group: "Output",
    value: null,
    text: "write all states with the steps between them, for Graphviz and, of up to 100 states, as a page for a browser",
    default: null,
    commands: ["explore"],
  },
  open: {
    group: "Output",
    value: null,
    text: "write the pages of --html, and open the first page in the browser",
    default: null,
    commands: [...withTraces],
  },
  unlogged: {
    group: "How",
    value: "N",
    text: "steps that may be missing in the log before each line",
    default: "0",
    commands: ["trace"],
  },
  field: {
    group: "How",
    value: "NAME=ROLE,...",
    text: "the meaning of a field of the log: action, arguments, process, clock, variable or ignore",
    default: null,
    repeatable: true,
    commands: ["trace"],
  },
  actor: {
    group: "How",
    value: "ACTION=ARG,...",
    text: "the argument of an action that a line's process names: Send=from, Receive=m.dest, Tick=none",
    default: null,
    repeatable: true,
    commands: ["trace"],
  },
  stdin: {
    group: "How",
    value: null,
    text: "read the log from standard input, and answer each line with a line of JSON as soon as it comes",
    default: null,
    commands: ["trace"],
  },
  update: {
    group: "What to check",
    value: null,
    text: "write what was found to talus.json, as what is expected from now on",
    default: null,
    commands: ["test"],
  },
  fresh: {
    group: "How",
    value: null,
    text: "check every model again, also where nothing has changed since the last run",
    default: null,
    commands: ["test"],
  },
  watch: {
    group: "How",
    value: null,
    text: "go on: check again what changes",
    default: null,
    commands: ["test"],
  },
  junit: {
    group: "Output",
    value: "FILE",
    text: "also write the results to FILE, as JUnit XML",
    default: null,
    commands: ["test"],
  },
  force: {
    group: "Output",
    value: null,
    text: "write over a configuration, or over a translation that was changed by hand",
    default: null,
    commands: ["init", "translate"],
  },
  json: { group: "Output", value: null, text: "print one JSON object and nothing else", default: null },
  quiet: {
    group: "Output",
    value: null,
    text: "print only the verdict and the counterexample",
    default: null,
    alias: "q",
  },
  debug: { group: "Output", value: null, text: "print a stack trace when Talus itself fails", default: null },
  help: { group: "About", value: null, text: "show this help", default: null, alias: "h" },
  version: { group: "About", value: null, text: "show the version", default: null, alias: "V" },
} as const satisfies Readonly<Record<string, OptionEntry>>;

export type OptionName = keyof typeof options;

/** The options of one command, in the order of the table. */
export function optionsOf(command: CommandName): readonly (readonly [OptionName, OptionEntry])[] {
  const entries = Object.entries(options) as [OptionName, OptionEntry][]; // keys of a literal are its names
  return entries.filter(([, entry]) => entry.commands === undefined || entry.commands.includes(command));
}

/** What was written on the command line, by option; absent where it was not given. Every value is still text. */
export type GivenOptions = Readonly<Partial<Record<OptionName, string | true | readonly string[]>>>;
