// Builds behaviours from scripts of action labels, and explains them.
import { readdirSync, readFileSync } from "node:fs";
import type { Checked } from "../../../src/commands/answer/index.ts";
import { explainCounterexample, type Explained, verdictOfTrace } from "../../../src/analysis/explain/index.ts";
import { layoutOf } from "../../../src/commands/report/text/explain-layout.ts";
import { sections } from "../../../src/commands/report/text/explain-text.ts";
import { whatIf } from "../../../src/commands/api/what-if.ts";
import { actionText, type Trace, type TraceState } from "../../../src/core/trace/index.ts";
import type { Problem } from "../../../src/core/ir/ir.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";

type Files = Readonly<Record<string, string>>;

const folder = new URL("specs/", import.meta.url);

/** The models in `specs`, by file name. */
export const specs: Files = Object.fromEntries(
  readdirSync(folder).map((name) => [name, readFileSync(new URL(name, folder), "utf8")]),
);

/** A behaviour, with the model that it belongs to. */
export interface Scripted {
  readonly model: Checked["model"];
  readonly problem: Problem;
  readonly trace: Trace;
}

/** Builds a behaviour from the first initial state. For each word of `script`, it takes the first step whose label,
 *  without spaces, starts with that word. `loop` makes it a lasso that returns to the state with that index. */
export function scripted(files: Files, spec: string, script: string, loop?: number): Scripted {
  const model = readModel({ spec }, memoryHost(files));
  const stepper = whatIf(model);
  if (stepper === null) throw new Error(model.diagnostics.map(({ message }) => message).join("\n"));
  const states: TraceState[] = stepper.next(null).slice(0, 1);
  for (const word of script.match(/\S+/g) ?? []) {
    const step = stepper
      .next(states[states.length - 1])
      .find(({ action }) => action !== null && actionText(action).replaceAll(" ", "").startsWith(word));
    if (step === undefined) throw new Error(`${word} is not enabled in state ${states.length}`);
    states.push(step);
  }
  const variables = stepper.problem.program.variables.map(({ name }) => name);
  return { model, problem: stepper.problem, trace: { variables, states, ...(loop === undefined ? {} : { loop }) } };
}

/** Explains a scripted behaviour. Throws unless it shows an error. */
export function explained({ model, problem, trace }: Scripted): Explained {
  const evaluated = verdictOfTrace(problem, trace);
  if (evaluated.kind !== "error") throw new Error(`the trace is ${evaluated.kind}`);
  return explainCounterexample(problem, evaluated.verdict, model.sources);
}

/** Explains a behaviour as text, and returns the lines of the section whose title starts with `title`, with their
 *  spacing normalized. The list is empty if there is no such section. */
export function section(behaviour: Scripted, title: string): readonly string[] {
  const layout = layoutOf(false, 120, behaviour.model.sources);
  const all = sections(explained(behaviour), { kind: "unknown", reason: "" }, layout);
  const lines = all.find((candidate) => candidate.title.startsWith(title))?.lines ?? [];
  return lines.map((line) => line.trim().replaceAll(/ +/g, " "));
}
