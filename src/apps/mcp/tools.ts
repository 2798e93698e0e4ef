import type { CommandName } from "../../answer/index.ts";
import type { Operands } from "../cli/operands.ts";
import { type OptionEntry, options } from "../cli/options.ts";

/** A tool that an agent can call: a command, with some of its options. */
export interface Tool {
  readonly command: CommandName;
  readonly about: string;
  /** Its arguments besides options, with a text for each; `needs` lists those that must be there. */
  readonly operands: Readonly<Partial<Record<Operand, string>>>;
  readonly needs: readonly Operand[];
  readonly options: readonly ToolOption[];
}

export type Operand = "spec" | keyof Pick<Operands, "trace" | "expression">;

/** Options that tools have. An agent reads all of this before it begins, so they are few, and their texts are short. */
const optionTexts = {
  config: "configuration, Spec.cfg; default: the one beside the module",
  const: 'values of CONSTANTS in place of those of the configuration, such as "N = 3"',
  inv: "invariants in place of those of the configuration: names, or expressions such as x <= 10",
  temporal: "temporal properties in place of those of the configuration",
  "no-deadlock": "accept states without a successor",
  length: "check behaviours of up to this many steps; a longer error is only a warning",
  "beyond-length": "make an error beyond length the verdict",
  mutant: "check only the mutant with this number, and show its trace",
  timeout: "seconds; undecided checks are then reported as unknown",
} as const;

type ToolOption = keyof typeof optionTexts;

const spec = "path of the module, Spec.tla";
const model = ["config", "const", "inv"] as const;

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
    about: "Write a first configuration, Spec.cfg, for a module that has none.",
    operands: { spec },
    needs: ["spec"],
    options: [],
  },
  check: {
    command: "check",
    about:
      "Look for an error in a model: a violated invariant or property, a deadlock, an expression that has no value. " +
      "Answers with a trace, or says up to how many steps there is no error.",
    operands: { spec },
    needs: ["spec"],
    options: [...model, "temporal", "no-deadlock", "length", "beyond-length", "timeout"],
  },
  prove: {
    command: "prove",
    about: "Prove the invariants of a model for any number of steps, or find a counterexample.",
    operands: { spec },
    needs: ["spec"],
    options: [...model, "no-deadlock", "timeout"],
  },
  explain: {
    command: "explain",
    about: "Say why a model fails: which part of the property, with which values, and what they follow from.",
    operands: { spec, trace: "explain this trace, Spec_Trace1.itf.json, and do not search for one" },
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
    about: "Say whether a spec allows a trace, and if not, which step is wrong and why.",
    operands: { spec, trace: "path of the trace, in the Informal Trace Format" },
    needs: ["spec", "trace"],
    options: [...model, "timeout"],
  },
  evaluate: {
    command: "eval",
    about: "Compute the value of a constant TLA+ expression.",
    operands: { expression: "the expression", spec: `${spec}, whose definitions it uses` },
    needs: ["expression"],
    options: ["config", "const", "timeout"],
  },
};

/** Returns MCP's hints about the effects of a tool. Only `init` writes outside `.talus`, and never over a file. */
export function annotationsOf({ command }: Tool): Readonly<Record<string, boolean>> {
  if (command !== "init") return { readOnlyHint: true, openWorldHint: false };
  return { readOnlyHint: false, destructiveHint: false, idempotentHint: true, openWorldHint: false };
}

/** The arguments of a tool, as a JSON schema. */
export function inputSchema({ operands, needs, options: names }: Tool): Readonly<Record<string, unknown>> {
  const texts = Object.entries(operands).map(([name, description]) => [name, { type: "string", description }] as const);
  return {
    type: "object",
    properties: Object.fromEntries([...texts, ...names.map((name) => [name, optionSchema(name)] as const)]),
    required: needs,
    additionalProperties: false,
  };
}

function optionSchema(name: ToolOption): Readonly<Record<string, unknown>> {
  const { value, repeatable }: OptionEntry = options[name];
  const description = optionTexts[name];
  if (repeatable === true) return { type: "array", items: { type: "string" }, description };
  if (value === null) return { type: "boolean", description };
  return { type: value === "K" || value === "N" || value === "SECONDS" ? "number" : "string", description };
}
