import type { OptionTable } from "./option-entry.ts";
import { engineNames, proverNames } from "../../../commands/answer/engine-names.ts";
import { choice, readActors, readFields } from "./option-value.ts";

/** The coverage criteria of test generation. */
const coverGoals = ["actions", "pairs", "branches", "all"] as const;

/** The values of `--solver`. */
export const solvers = ["auto", "z3", "sat", "portfolio", "z3-native", "cvc5", "cadical", "kissat", "minisat"];
const compileModes = ["auto", "always", "never"] as const;
const adviceLevels = ["none", "basic", "full"] as const;
const undefinedModes = ["error", "skip"] as const;
const encodings = ["auto", "mixed", "bits", "integers"];

/** Without `--length`, the engines of `check` go on beyond their first bound. */
const openLength = {
  text: "check only behaviours of up to K steps (default: no bound, but 10 if the bounded search runs alone)",
  default: undefined,
} as const;

/** Options that select and tune the engines. */
export const searchOptions = {
  length: {
    value: "K",
    text: "check behaviours of up to K steps",
    default: "10",
    alias: "k",
    commands: ["check", "induct", "compare", "explain", "simulate", "dfs", "split"],
    byCommand: {
      check: openLength,
      explain: openLength,
      induct: { text: "use k-induction: assume the invariant in K consecutive states", default: "1" },
      simulate: { text: "maximum length of a walk, in steps", default: "100" },
      dfs: { default: "100" },
    },
    read: (value) => ({ options: { length: value.count(0) } }),
  },
  "beyond-length": {
    value: null,
    text: "report an error beyond --length as the verdict instead of a warning (the default without --length)",
    commands: ["check", "explain", "split"],
    read: () => ({ options: { beyondLength: true } }),
  },
  engine: {
    value: "NAME,...",
    text: "engines to run in parallel: bounded, explore, walks, proof, chained, diagrams (default: all; with --solver or --profile, bounded)",
    repeatable: true,
    commands: ["check", "explain", "split"],
    read: (value) => ({ options: { engines: value.list().map((name) => choice("engine", engineNames, name)) } }),
  },
  strategy: {
    value: "NAME,...",
    text: "proof strategies to run in parallel: ic3, guards, houdini, smaller, mining, spacer, inductive, lemmas, samples (default: all that apply)",
    repeatable: true,
    commands: ["prove"],
    read: (value) => ({
      options: { strategies: value.list().map((name) => choice("strategy", proverNames, name)) },
    }),
  },
  lemma: {
    value: "EXPR,...",
    text: "state predicates to try first as lemmas; each is proved before it is used",
    repeatable: true,
    commands: ["prove"],
    read: (value) => ({ options: { lemmas: value.list() } }),
  },
  "accept-other-builds": {
    value: null,
    text: "trust results from other builds of Talus; counterexamples are still replayed",
    commands: ["merge"],
    read: () => ({ options: { acceptOtherBuilds: true } }),
  },
  parts: {
    value: "N",
    text: "number of jobs of an induction or of guided search; above 1, also one for each invariant",
    default: "8",
    commands: ["split"],
    read: (value) => ({ options: { parts: value.count(1) } }),
  },
  continue: {
    value: null,
    text: "continue after a violation and report each one",
    commands: ["explore", "split"],
    byCommand: { split: { text: "repeat the timed-out jobs in DIR with twice the time limit" } },
    read: () => ({ options: { continue: true } }),
  },
  "keep-going": {
    value: null,
    text: "go on after an error, and answer each invariant, property and deadlock check",
    commands: ["check", "prove"],
    read: () => ({ options: { keepGoing: true } }),
  },
  fit: {
    value: null,
    text: "find the largest instance that finishes within --timeout (default 60), by lower constants and constraints",
    commands: ["check"],
    read: () => ({ options: { fit: true } }),
  },
  hints: {
    value: "FILE",
    text: "keep traces in FILE, try them first in the next run, and report what has changed",
    commands: ["check", "explore", "simulate"],
    byCommand: {
      explore: { text: "keep a sample in FILE, to compile sooner in the next run, and report what has changed" },
    },
    read: (value) => ({ hints: value.text }),
  },
  "require-complete": {
    value: null,
    text: "exit with 20 if a success is bounded, sampled or limited by Gen",
    commands: ["check", "explore", "dfs", "merge"],
    read: () => ({ requireComplete: true }),
  },
  witness: {
    value: "EXPR,...",
    text: "predicates to reach, or actions for Next to take, such as Vote or Vote(ann); prints a trace to each",
    repeatable: true,
    commands: ["check", "prove", "simulate", "tests"],
    byCommand: { tests: { text: "state predicates or actions that some test must reach" } },
    read: (value) => ({ options: { witnesses: value.list() } }),
  },
  "max-error": {
    value: "N",
    text: "find up to N distinct counterexamples",
    default: "1",
    commands: ["check", "induct", "explore", "simulate"],
    byCommand: {
      explore: { text: "with --continue, print up to N traces", default: "100" },
      simulate: { text: "find up to N errors of different causes" },
    },
    read: (value) => ({ options: { maxErrors: value.count(1) } }),
  },
  "max-size": {
    value: "N",
    text: "search for counterexamples with up to N elements in each unbounded set or sequence",
    default: "3",
    commands: ["induct"],
    read: (value) => ({ options: { maxSize: value.count(1) } }),
  },
  focus: {
    value: "LEMMA",
    text: "show the counterexample and the conjectures for this lemma instead of the first broken one",
    commands: ["induct"],
    read: (value) => ({ options: { focus: value.text || undefined } }),
  },
  "focus-action": {
    value: "ACTION",
    text: "show the counterexample and the conjectures for a failure under this action",
    commands: ["induct"],
    read: (value) => ({ options: { focusAction: value.text || undefined } }),
  },
  only: {
    value: null,
    text: "check only the obligations of --focus and --focus-action, retrying until --timeout; never a proof",
    commands: ["induct"],
    read: () => ({ options: { only: true } }),
  },
  generalize: {
    value: "NAME,...",
    text: "the constants for whose other sizes the proof is tried (default: all)",
    repeatable: true,
    commands: ["induct"],
    read: (value) => ({ options: { generalize: value.list() } }),
  },
  advice: {
    value: "LEVEL",
    text: "work after the verdict: no conjectures, supports or other sizes; only the short searches; or all",
    default: "full",
    choices: adviceLevels,
    commands: ["induct", "prove"],
    byCommand: { prove: { text: "work after the verdict: no other sizes, only the short searches, or all" } },
    read: (value) => ({ options: { advice: value.choice(adviceLevels) } }),
  },
  compile: {
    value: "WHEN",
    text: "compile the spec for the explicit search: in a long search, from the first state on, or never",
    default: "auto",
    choices: compileModes,
    commands: ["check", "explore"],
    read: (value) => ({ options: { compile: value.choice(compileModes) } }),
  },
  undefined: {
    value: "MODE",
    text: "at an undefined value such as f[x] outside the domain: stop with an error, or skip the steps that need it",
    default: "error",
    choices: undefinedModes,
    commands: ["check", "explain", "replay"],
    read: (value) => ({ options: { undefinedValues: value.choice(undefinedModes) } }),
  },
  view: {
    value: "EXPR",
    text: "expression that distinguishes counterexamples (default: the whole state)",
    commands: ["check", "induct"],
    read: (value) => ({ options: { view: value.text } }),
  },
  "trust-view": {
    value: null,
    text: "identify states by the VIEW alone, as TLC does, even if that may hide errors",
    commands: ["check", "explore", "dfs", "mutate", "compare", "split"],
    read: () => ({ options: { trustView: true } }),
  },
  simulate: {
    value: null,
    text: "run guided search like `talus simulate`; --depth sets the length of a walk",
    commands: ["explore"],
    read: () => ({ simulate: true }),
  },
  depth: {
    value: "N",
    text: "limit the search to N steps from the initial states (default: no limit)",
    commands: ["explore", "tests"],
    read: (value) => ({ options: { depth: value.count(0) } }),
  },
  cover: {
    value: "GOAL",
    text: "coverage goal (all: actions, branches, premises and outcomes of expressions, plus long walks)",
    default: "actions",
    choices: coverGoals,
    commands: ["tests"],
    read: (value) => ({ options: { goal: value.choice(coverGoals) } }),
  },
  steps: {
    value: "N",
    text: "limit the suite to N steps in all; with --cover all, walks use up those that the goals leave",
    commands: ["tests"],
    read: (value) => ({ options: { totalSteps: value.count(1) } }),
  },
  walks: {
    value: "N",
    text: "number of walks (default: while coverage grows, up to --timeout or about a minute; 1000 with --uniform)",
    commands: ["explore", "simulate"],
    byCommand: { explore: { text: "with --simulate, the number of walks" } },
    read: (value) => ({ options: { walks: value.count(1) } }),
  },
  uniform: {
    value: null,
    text: "take uniform walks instead of guided ones",
    commands: ["explore", "simulate"],
    byCommand: { explore: { text: "with --simulate, take uniform walks" } },
    read: () => ({ options: { uniform: true } }),
  },
  tlc: {
    value: "JAR",
    text: "also run TLC: tla2tools.jar, or a Java class path (default: the environment variable TLA2TOOLS_JAR)",
    commands: ["compare"],
    read: (value) => ({ options: { tlc: value.text } }),
  },
  solver: {
    value: "NAME",
    text: "SAT or SMT solver",
    default: "auto",
    choices: solvers,
    commands: ["check", "induct", "compare", "explain"],
    read: (value) => ({ options: { solver: value.choice(solvers) } }),
  },
  encoding: {
    value: "NAME",
    text: "integer encoding",
    default: "auto",
    choices: encodings,
    commands: ["check", "prove", "induct", "compare", "explain", "split"],
    read: (value) => ({ options: { encoding: value.choice(encodings) } }),
  },
  "no-cross-check": {
    value: null,
    text: "do not test a success against sampled concrete behaviours",
    commands: ["check", "explore", "mutate", "prove", "induct", "explain"],
    read: () => ({ options: { crossCheck: false } }),
  },
  seed: {
    value: "N",
    text: "random seed; it also selects the fingerprints of the explicit search",
    default: "1",
    commands: ["check", "mutate", "explore", "compare", "explain", "simulate", "split", "tests"],
    read: (value) => ({ options: { seed: value.count(0) } }),
  },
  unlogged: {
    value: "N",
    text: "maximum number of unlogged steps before each line",
    default: "0",
    commands: ["trace"],
    read: (value) => ({ options: { unlogged: value.count(0) } }),
  },
  field: {
    value: "NAME=ROLE,...",
    text: "role of a log field: action, arguments, process, clock, variable or ignore",
    repeatable: true,
    commands: ["trace"],
    read: (value) => ({ options: { fields: readFields(value.list()) } }),
  },
  actor: {
    value: "ACTION=ARG,...",
    text: "action argument that identifies the process: Send=from, Receive=m.dest, Tick=none",
    repeatable: true,
    commands: ["trace"],
    read: (value) => ({ options: { actors: readActors(value.list()) } }),
  },
  stdin: {
    value: null,
    text: "stream the log from standard input, and print one JSON result per line",
    commands: ["trace"],
    read: () => ({ stdin: true }),
  },
  fresh: {
    value: null,
    text: "ignore cached results",
    commands: ["test"],
    read: () => ({ fresh: true }),
  },
  watch: {
    value: null,
    text: "re-run when files change",
    commands: ["check", "induct", "test"],
    read: () => ({ watch: true }),
  },
} as const satisfies OptionTable;
