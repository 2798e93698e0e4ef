import { type OptionTable, traceCommands } from "./option-entry.ts";

const formats = ["aiger", "smtlib"] as const;

/** Options that control what is printed and written. */
export const outputOptions = {
  format: {
    value: "FORMAT",
    text: "output format, AIGER (ASCII and binary) or SMT-LIB",
    default: "aiger",
    choices: formats,
    commands: ["export"],
    read: (value) => ({ options: { format: value.choice(formats) } }),
  },
  explain: {
    value: null,
    text: "explain the first counterexample",
    commands: ["check", "mutate", "prove", "induct", "explore", "simulate", "dfs", "merge"],
    read: () => ({ explain: true }),
  },
  markdown: {
    value: null,
    text: "print the explanation as Markdown",
    commands: ["explain"],
    read: () => ({ markdown: true }),
  },
  coverage: {
    value: null,
    text: "list every premise and action with the depth at which it was seen; explore counts the states per action",
    commands: ["check", "prove", "explore"],
    read: () => ({ coverage: true, options: { coverage: true } }),
  },
  profile: {
    value: null,
    text: "list the most expensive expressions by formula size and time; --out also writes .cpuprofile files",
    commands: ["check", "prove", "induct", "explore", "simulate"],
    read: () => ({ options: { profile: true } }),
  },
  full: {
    value: null,
    text: "print every variable in each trace state, not only the changed ones",
    commands: [
      "check",
      "mutate",
      "prove",
      "induct",
      "explore",
      "replay",
      "explain",
      "simulate",
      "dfs",
      "merge",
      "step",
    ],
    byCommand: { step: { text: "print every state of the behaviour, and every enabled step" } },
    read: () => ({ full: true }),
  },
  out: {
    value: "DIR",
    text: "write counterexamples (text, ITF, TLA+, JSON, .out, HTML), explanations and certificates to DIR",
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
      "step",
    ],
    byCommand: {
      step: { text: "write the behaviour to DIR, as SPEC_Steps.itf.json" },
      tests: { text: "write each test to DIR, as ITF and as a log" },
      export: { text: "write the exported model to DIR" },
    },
    read: (value) => ({ out: value.text }),
  },
  "typed-itf": {
    value: null,
    text: "encode ITF traces according to the variables' @type annotations, as Apalache does",
    commands: [...traceCommands, "step", "compare", "tests"],
    read: () => ({ request: { typedItf: true } }),
  },
  html: {
    value: null,
    text: "write the result and each trace as self-contained interactive HTML pages",
    commands: [...traceCommands],
    read: () => ({ html: true }),
  },
  graph: {
    value: null,
    text: "write the state graph for Graphviz, and as HTML if it has at most 100 states",
    commands: ["explore"],
    read: () => ({ options: { graph: true } }),
  },
  open: {
    value: null,
    text: "like --html, and open the first page in the browser",
    commands: [...traceCommands],
    read: () => ({ html: true, open: true }),
  },
  update: {
    value: null,
    text: "record the current results in talus.json as the expected ones",
    commands: ["test"],
    read: () => ({ update: true }),
  },
  junit: {
    value: "FILE",
    text: "also write a JUnit XML report to FILE",
    commands: ["test"],
    read: (value) => ({ junit: value.text }),
  },
  force: {
    value: null,
    text: "replace an existing configuration, and keep a backup",
    commands: ["init", "translate"],
    byCommand: { translate: { text: "replace a translation that may contain edits, and keep a backup" } },
    read: () => ({ options: { force: true } }),
  },
  json: { value: null, text: "print the result as a single JSON object", read: () => ({ json: true }) },
  quiet: {
    value: null,
    text: "print only the verdict and the counterexample",
    alias: "q",
    read: () => ({ quiet: true }),
  },
  debug: {
    value: null,
    text: "print a stack trace on an internal error",
    read: () => ({}), // `reportBug` looks for it itself, since a bug can precede parsing
  },
  stdio: {
    value: null,
    text: "use standard input and output; this is the default, and some editors pass the flag",
    commands: ["lsp"],
    read: () => ({}),
  },
} as const satisfies OptionTable;
