import { type OptionTable, ofBehaviours, ofModels } from "./option-entry.ts";

/** Options that select the model and its properties. */
export const modelOptions = {
  config: {
    value: "FILE",
    text: "a .cfg or Toolbox .launch file (default: SPEC.cfg, MCSPEC.cfg or a CONFIG section of the spec)",
    default: null,
    commands: ofModels,
  },
  library: {
    value: "DIR,...",
    text: "add directories to the module search path",
    default: null,
    repeatable: true,
  },
  const: {
    value: "NAME=VALUE,...",
    text: "override CONSTANTS; each value is an expression or uses config syntax",
    default: null,
    repeatable: true,
    commands: ofModels,
  },
  sweep: {
    value: "NAME=VALUE,...",
    text: "check every combination of these constant values; give a range (N=2..5) or repeat a name",
    default: null,
    repeatable: true,
    commands: ["check", "induct", "split"],
  },
  init: {
    value: "EXPR",
    text: "initial predicate; overrides INIT",
    default: null,
    commands: ofBehaviours,
  },
  next: {
    value: "EXPR",
    text: "next-state relation; overrides NEXT",
    default: null,
    commands: ofBehaviours,
  },
  inv: {
    value: "EXPR,...",
    text: 'invariants, as names or expressions such as "x <= 10"; overrides INVARIANTS',
    default: null,
    repeatable: true,
    commands: ofBehaviours.filter((command) => command !== "tests"),
    byCommand: {
      check: {
        text: 'invariants, as names or expressions such as "x <= 10"; overrides INVARIANTS. A unary operator is a trace invariant',
      },
      induct: { text: "the candidate inductive invariant, as names or expressions" },
    },
  },
  temporal: {
    value: "EXPR,...",
    text: "temporal properties; overrides PROPERTIES",
    default: null,
    repeatable: true,
    commands: ["check", "mutate", "prove", "explore", "compare", "simulate", "replay", "explain", "split"],
  },
  safety: {
    value: "EXPR,...",
    text: "properties that the inductive invariant must imply (default: the invariants of the config)",
    default: null,
    repeatable: true,
    commands: ["induct", "split"],
  },
  cinit: {
    value: "EXPR",
    text: "predicate that initializes the CONSTANTS not assigned in the config",
    default: null,
    commands: ofBehaviours,
  },
  "no-deadlock": {
    value: null,
    text: "do not check for deadlock",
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
  mutant: {
    value: "N",
    text: "check only this mutant, and show its trace",
    default: null,
    commands: ["mutate"],
  },
  threshold: {
    value: "PERCENT",
    text: "fail with exit code 21 if the mutation score is lower",
    default: null,
    commands: ["mutate"],
  },
  induct: {
    value: "EXPR,...",
    text: "split `talus induct` with this inductive invariant",
    default: null,
    repeatable: true,
    commands: ["split"],
  },
} as const satisfies OptionTable;
