import type { CommandName } from "../../commands/answer/index.ts";
import { type OptionEntry, options } from "../cli/options.ts";

/** A tool that an agent can call: a command, with some of its options. */
export interface Tool {
  readonly command: CommandName;
  readonly about: string;
  /** The arguments other than options, each with its description. `needs` lists the required ones. */
  readonly operands: Readonly<Partial<Record<Operand, string>>>;
  readonly needs: readonly (Operand | ToolOption)[];
  readonly options: readonly ToolOption[];
  /** Descriptions that replace the default ones, for options that mean something else in this tool. */
  readonly texts?: Readonly<Partial<Record<ToolOption, string>>>;
}

export type Operand = "spec" | "trace" | "expression" | (typeof listOperands)[number];

/** The operands that are arrays of strings. */
const listOperands = ["steps", "logs", "paths"] as const;

/** The options of the tools. An agent reads all descriptions before it starts, so they are few and short. */
const optionTexts = {
  config: "configuration file; default: Spec.cfg beside the spec",
  const: 'overrides for CONSTANTS, such as "N = 3"',
  inv: "replaces the configured invariants: names, or expressions such as x <= 10",
  pluscal: "check only this PlusCal text",
  temporal: "temporal properties to check instead of the configured ones",
  "no-deadlock": "do not check for deadlock",
  length: "check behaviours of up to this many steps; an error beyond that bound is only a warning",
  "beyond-length": "report an error beyond length as the verdict",
  safety: "safety properties that the candidate must imply; default: as configured",
  full: "list every obligation with the lemmas that it needs, and all variables of each state",
  focus: "the broken lemma to advise on",
  "focus-action": "the action that breaks it",
  advice: "none (fastest), basic (default) or full (long searches)",
  lemma: "state predicates to try first as lemmas: names or expressions",
  witness: "state predicates or actions to reach; returns their traces",
  "keep-going": "answer every check, also after an error",
  constraint: "state constraints to add",
  "trust-view": "do not complete the VIEW",
  fit: "find a smaller instance that finishes",
  coverage: "list the premises and actions reached",
  hints: "retry old traces; list changes",
  mutant: "check only the mutant with this number, and show its trace",
  state: "number of a state of the trace, from 1",
  walks: "number of random walks",
  seed: "random seed",
  unlogged: "number of steps that the log may leave out before each line",
  field: 'roles of log fields, such as "event=action"',
  timeout: "time limit in seconds",
} as const;

type ToolOption = keyof typeof optionTexts;

const spec = "path of the module, Spec.tla";
const savedTrace = "path of a saved trace, Spec_Trace1.itf.json";
/** The options that select the model, which most tools share. */
const model = ["config", "const", "inv", "pluscal"] as const;

/** The tools, in the order in which an agent needs them. */
export const tools: Readonly<Record<string, Tool>> = {
  parse: {
    command: "parse",
    about: "Check syntax, names and levels of a TLA+ module, PlusCal included, and list its definitions.",
    operands: { spec },
    needs: ["spec"],
    options: [],
  },
  init: {
    command: "init",
    about: "Generate a configuration, Spec.cfg, for a module that has none.",
    operands: { spec },
    needs: ["spec"],
    options: [],
  },
  check: {
    command: "check",
    about:
      "Model-check a spec for invariant and temporal property violations, deadlocks and evaluation errors. " +
      "Returns a counterexample, a proof, or the depth up to which there is no error.",
    operands: { spec },
    needs: ["spec"],
    options: [
      ...model,
      "temporal",
      "no-deadlock",
      "length",
      "beyond-length",
      "witness",
      "keep-going",
      "coverage",
      "constraint",
      "trust-view",
      "fit",
      "hints",
      "timeout",
    ],
  },
  prove: {
    command: "prove",
    about: "Prove the properties of a model by inferring an inductive invariant, or find a counterexample.",
    operands: { spec },
    needs: ["spec"],
    options: [...model, "lemma", "no-deadlock", "witness", "keep-going", "advice", "timeout"],
  },
  induct: {
    command: "induct",
    about:
      "Check that a candidate invariant is inductive. Returns the open obligations with counterexamples to induction. " +
      "Add lemmas and call it again: proved obligations are cached.",
    operands: { spec },
    needs: ["spec", "inv"],
    options: [...model, "safety", "focus", "focus-action", "advice", "full", "timeout"],
    texts: { inv: "the conjuncts of the candidate, types included: names or expressions" },
  },
  explain: {
    command: "explain",
    about: "Explain a counterexample: the failing subformula, its values, and the steps that caused them.",
    operands: { spec, trace: "explain this trace, Spec_Trace1.itf.json, instead of searching for one" },
    needs: ["spec"],
    options: [...model, "temporal", "no-deadlock", "length", "timeout"],
  },
  mutate: {
    command: "mutate",
    about: "Mutation testing: list the small bugs in the actions that no property would notice.",
    operands: { spec },
    needs: ["spec"],
    options: [...model, "no-deadlock", "mutant", "timeout"],
  },
  replay: {
    command: "replay",
    about: "Check a trace against a spec, and explain the first rejected step.",
    operands: { spec, trace: "path of the trace, in the Informal Trace Format" },
    needs: ["spec", "trace"],
    options: [...model, "timeout"],
  },
  evaluate: {
    command: "eval",
    about: "Evaluate a constant TLA+ expression, or a state or action expression along a saved trace.",
    operands: { expression: "the expression", spec: `${spec}, whose definitions it uses`, trace: savedTrace },
    needs: ["expression"],
    options: ["config", "const", "state", "timeout"],
  },
  step: {
    command: "step",
    about:
      "Take steps from an initial state, or from a state of a saved trace. " +
      "Returns the state, the enabled steps, and the failing guard of each disabled action.",
    operands: {
      spec,
      steps: 'all steps from the start, such as "Send(a, b)": actions, numbers of enabled steps, or action formulas',
      trace: savedTrace,
    },
    needs: ["spec"],
    options: [...model, "state", "full", "timeout"],
    texts: { full: "show every state and every enabled step" },
  },
  simulate: {
    command: "simulate",
    about: "Look for deep errors with guided search. Finding none is the verdict unknown.",
    operands: { spec },
    needs: ["spec"],
    options: [...model, "no-deadlock", "walks", "length", "seed", "hints", "timeout"],
    texts: { length: "maximum number of steps of a walk" },
  },
  trace: {
    command: "trace",
    about: "Validate logs of an implementation against the spec, and explain the first rejected line.",
    operands: { spec, logs: "paths of the logs, as JSON lines" },
    needs: ["spec", "logs"],
    options: [...model, "unlogged", "field", "timeout"],
  },
  test: {
    command: "test",
    about: "Check all models of a project against the results recorded in talus.json.",
    operands: { paths: "folders, configurations or modules; default: the project" },
    needs: [],
    options: ["timeout"],
    texts: { timeout: "time limit in seconds for each model" },
  },
};

/** Returns MCP's hints about the effects of a tool. None is read-only, since each writes a long answer to `.talus`. Only
 *  `init` writes elsewhere, and never over a file. */
export function annotationsOf({ command }: Tool): Readonly<Record<string, boolean>> {
  const hints = { readOnlyHint: false, destructiveHint: false, openWorldHint: false };
  return command === "init" ? { ...hints, idempotentHint: true } : hints;
}

/** The JSON schema of one argument. */
interface ArgumentSchema {
  readonly type: "string" | "number" | "boolean" | "array";
  readonly items?: { readonly type: "string" };
  readonly description: string;
}

const strings = { type: "array", items: { type: "string" } } as const;

/** Returns the schemas of a tool's arguments, by name. */
export function argumentSchemas(tool: Tool): ReadonlyMap<string, ArgumentSchema> {
  const operandSchemas = Object.entries(tool.operands).map(([name, description]): [string, ArgumentSchema] => [
    name,
    listOperands.some((list) => list === name) ? { ...strings, description } : { type: "string", description },
  ]);
  const optionSchemas = tool.options.map((name) => [name, optionSchema(name, tool.texts?.[name])] as const);
  return new Map([...operandSchemas, ...optionSchemas]);
}

/** The arguments of a tool, as a JSON schema. */
export function inputSchema(tool: Tool): Readonly<Record<string, unknown>> {
  return {
    type: "object",
    properties: Object.fromEntries(argumentSchemas(tool)),
    required: tool.needs,
    additionalProperties: false,
  };
}

function optionSchema(name: ToolOption, description: string = optionTexts[name]): ArgumentSchema {
  const { value, repeatable }: OptionEntry = options[name];
  if (repeatable === true) return { ...strings, description };
  if (value === null || name === "hints") return { type: "boolean", description };
  const isNumeric = value === "K" || value === "N" || value === "SECONDS"; // the placeholders of the help
  return { type: isNumeric ? "number" : "string", description };
}
