import { type OptionTable, behaviourCommands, modelCommands } from "./option-entry.ts";
import { combinationsOf } from "./option-value.ts";

const plusCalTexts = ["algorithm", "translation"] as const;

/** Options that select the model and its properties. */
export const modelOptions = {
  config: {
    value: "FILE",
    text: "a .cfg or Toolbox .launch file (default: SPEC.cfg, MCSPEC.cfg or a CONFIG section of the spec)",
    commands: modelCommands,
    read: (value) => ({ request: { config: value.text } }),
  },
  main: {
    value: "MODULE",
    text: "the main module of a Quint spec (default: the only one, or the one named after the file)",
    commands: [...behaviourCommands, "translate"],
    read: (value) => ({ request: { main: value.text } }),
  },
  library: {
    value: "DIR,...",
    text: "add directories to the module search path",
    repeatable: true,
    read: (value) => ({ request: { libraries: value.list() } }),
  },
  pluscal: {
    value: "TEXT",
    text: "the text to check where a PlusCal algorithm and its translation differ (default: the current one; in doubt, both)",
    choices: plusCalTexts,
    commands: [...behaviourCommands, "parse", "eval", "test"],
    read: (value) => ({ request: { pluscal: value.choice(plusCalTexts) } }),
  },
  const: {
    value: "NAME=VALUE,...",
    text: "override CONSTANTS; each value is an expression or in the configuration's syntax",
    repeatable: true,
    commands: modelCommands,
    read: (value) => ({ request: { constants: value.list() } }),
  },
  state: {
    value: "N",
    text: "start from this state of the trace (default: its last state)",
    commands: ["step", "eval"],
    byCommand: { eval: { text: "evaluate only in this state of the trace, or in the step from it" } },
    read: (value) => ({ state: value.count(1) }),
  },
  sweep: {
    value: "NAME=VALUE,...",
    text: "check every combination of these constant values; give a range (N=2..5) or repeat a name",
    repeatable: true,
    commands: ["check", "induct", "split"],
    read: (value) => ({ sweep: combinationsOf(value.list()) }),
  },
  init: {
    value: "EXPR",
    text: "initial predicate; overrides INIT",
    commands: [...behaviourCommands, "translate"],
    read: (value) => ({ request: { init: value.text } }),
  },
  next: {
    value: "EXPR",
    text: "next-state relation; overrides NEXT",
    commands: [...behaviourCommands, "translate"],
    read: (value) => ({ request: { next: value.text } }),
  },
  inv: {
    synonym: "invariant",
    value: "EXPR,...",
    text: 'invariants, as names or expressions such as "x <= 10"; overrides INVARIANTS',
    repeatable: true,
    commands: [...behaviourCommands.filter((command) => command !== "tests"), "translate"],
    byCommand: {
      check: {
        text: 'invariants, as names or expressions such as "x <= 10"; overrides INVARIANTS. A unary operator is a trace invariant',
      },
      induct: { text: "the candidate inductive invariant, as names or expressions" },
    },
    read: (value, command) =>
      command === "induct" ? { options: { candidate: value.list() } } : { request: { invariants: value.list() } },
  },
  temporal: {
    synonym: "property",
    value: "EXPR,...",
    text: "temporal properties; overrides PROPERTIES",
    repeatable: true,
    commands: ["check", "mutate", "prove", "explore", "compare", "simulate", "replay", "explain", "split", "translate"],
    read: (value) => ({ request: { properties: value.list() } }),
  },
  constraint: {
    value: "EXPR,...",
    text: 'state constraints, as names or expressions such as "Len(queue) <= 3"; adds to CONSTRAINTS',
    repeatable: true,
    commands: behaviourCommands.filter((command) => command !== "trace"),
    read: (value) => ({ request: { constraints: value.list() } }),
  },
  safety: {
    value: "EXPR,...",
    text: "properties that the inductive invariant must imply (default: the configured invariants and safety properties)",
    repeatable: true,
    commands: ["induct", "split"],
    read: (value) => ({ options: { safety: value.list() } }),
  },
  cinit: {
    value: "EXPR",
    text: "predicate that initializes the CONSTANTS not assigned in the configuration",
    commands: [...behaviourCommands, "eval"],
    read: (value) => ({ request: { constantInit: value.text } }),
  },
  "no-deadlock": {
    value: null,
    text: "do not check for deadlock",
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
    read: () => ({ request: { deadlock: false } }),
  },
  "check-deadlock": {
    value: null,
    text: "check for deadlock, also in a Quint spec or after CHECK_DEADLOCK FALSE",
    commands: ["check", "mutate", "prove", "explore", "compare", "explain", "simulate", "dfs", "split"],
    read: () => ({ request: { deadlock: true } }),
  },
  mutant: {
    value: "N",
    text: "check only this mutant, and show its trace",
    commands: ["mutate"],
    read: (value) => ({ options: { mutant: value.count(1) } }),
  },
  threshold: {
    value: "PERCENT",
    text: "fail with exit code 21 if the mutation score is lower",
    commands: ["mutate"],
    read: (value) => ({ options: { threshold: value.percentage() } }),
  },
  induct: {
    value: "EXPR,...",
    text: "split `talus induct` with this inductive invariant",
    repeatable: true,
    commands: ["split"],
    read: (value) => ({ options: { candidate: value.list() } }),
  },
} as const satisfies OptionTable;
