// Each command on the inputs that it reads, in the terms of each interface that offers it.
import type { inputs } from "./inputs.ts";

/** A call of a function of the library: its name, the configuration of the model, and its further arguments. */
export interface LibraryCall {
  readonly name: string;
  readonly config?: string;
  readonly args?: readonly unknown[];
}

export interface Case {
  readonly input: keyof typeof inputs;
  /** The command lines; only the last one is timed. `SIZE` stands for the size of the input, here and in the options. */
  readonly lines: readonly string[];
  readonly library?: LibraryCall;
  readonly mcp?: { readonly name: string; readonly arguments?: Readonly<Record<string, unknown>> };
  /** The language server does the same when the module is opened. */
  readonly isInEditor?: true;
}

type Command = Omit<Case, "input">;

/** A command that has the same name and options in the library, and in MCP if it is a tool. */
function command(line: string, isTool: boolean, options: Readonly<Record<string, unknown>> = {}): Command {
  const [name] = line.split(" ");
  return { lines: [line], library: { name, args: [options] }, ...(isTool && { mcp: { name, arguments: options } }) };
}

const trace = "run.itf.json";
const parse: Command = { ...command("parse Spec.tla", true), isInEditor: true };
const check = command("check Spec.tla", true);
const explore = command("explore Spec.tla", false);
const compare = command("compare Spec.tla", false);
const mutate = command("mutate Spec.tla", true);
const prove = command("prove Spec.tla", true);
const explain = command(`explain Spec.tla ${trace}`, true, { trace });
const replay = command(`replay ${trace} Spec.tla`, true, { trace });
const step = command(`step Spec.tla ${trace}`, true, { trace });
const tlc: Command = { lines: ["tlc Spec.tla"] };
const apalache: Command = { lines: ["apalache check --config=Spec.cfg --length=4 Spec.tla"] };
const exported: Command = { lines: ["export Spec.tla --out model"], library: { name: "exportModel" } };

const evaluate = (expression: string): Command => ({
  lines: [`eval ${expression} Spec.tla ${trace}`],
  library: { name: "evaluate", args: [expression, { trace }] },
  mcp: { name: "evaluate", arguments: { expression, trace } },
});
const validate: Command = {
  lines: ["trace Spec.tla run.ndjson --config Free.cfg"],
  library: { name: "trace", config: "Free.cfg", args: [{ logs: ["run.ndjson"] }] },
  mcp: { name: "trace", arguments: { logs: ["run.ndjson"], config: "Free.cfg" } },
};
const generateTests = (config: string): Command => ({
  lines: [`gen-tests Spec.tla --config ${config} --out tests`],
  library: { name: "tests", config },
});
const simulate = command("simulate Spec.tla --walks 1 --length SIZE", true, { walks: 1, length: "SIZE" });
const split = "split Spec.tla jobs --sweep Top=1..SIZE";

const commands: Readonly<Record<Case["input"], readonly Command[]>> = {
  "long trace": [
    ...[check, explore, command("dfs Spec.tla --length SIZE", false, { length: "SIZE" }), simulate, explain, replay],
    ...[evaluate("belt.slot"), step, validate, generateTests("Free.cfg"), tlc],
  ],
  "many lemmas": [
    ...[parse, check, explore, prove, compare, mutate, exported, apalache],
    {
      lines: ["induct Spec.tla --inv Inductive"],
      library: { name: "induct", args: [{ candidate: ["Inductive"] }] },
      mcp: { name: "induct", arguments: { inv: ["Inductive"] } },
    },
  ],
  "many modules": [
    ...[parse, check, prove, generateTests("Spec.cfg"), exported, tlc],
    { lines: ["init Spec.tla --force"], library: { name: "configure", args: [{ force: true }] } },
  ],
  "many labels": [parse, command("translate Spec.tla", false), check],
  "many models": [
    { lines: ["test"], library: { name: "testModels" }, mcp: { name: "test" } },
    { lines: [split] },
    { lines: [split, "merge jobs"] },
  ],
  "large values": [
    ...[check, explore, prove, compare, simulate, explain, replay, evaluate("stock"), step, validate],
    ...[generateTests("Free.cfg"), tlc, apalache],
  ],
};

export const cases: readonly Case[] = Object.entries(commands).flatMap(([input, own]) =>
  // the keys of a literal table
  own.map((one) => ({ ...one, input: input as Case["input"] })),
);
