import type { Parsed, Summary } from "../answer/index.ts";
import { assemble } from "../../frontend/config/assemble.ts";
import { positionOf, hasErrors } from "../../core/diagnostic/index.ts";
import type { Definition } from "../../core/ir/ir.ts";
import { type Model, overridesOf } from "../../frontend/model/index.ts";
import { valueWarningsOfSpec } from "../../frontend/model/value-warnings.ts";
import { begin } from "../task/run.ts";
import type { RunOptions } from "./options.ts";

/** Lists the declarations and definitions of a spec; its errors are the `warnings` of the answer. Nothing is evaluated,
 *  and constants need no values. */
export async function parse(model: Model, options: RunOptions = {}): Promise<Parsed> {
  const run = begin(options);
  const { lowered, config, request } = model;
  // Keep the assembled model's diagnostics that need only the text of the next-state relation.
  const assembled = lowered === null ? [] : assemble(lowered, config, overridesOf(request)).diagnostics;
  const nextWarnings = assembled.filter(({ code }) => code === "W308" || code === "W309");
  const valueWarnings =
    lowered === null || hasErrors(model.diagnostics)
      ? []
      : valueWarningsOfSpec(lowered, model.sources, config, overridesOf(request));
  return {
    kind: "parsed",
    command: "parse",
    model,
    summary: hasErrors(model.diagnostics) ? emptySummary : summarize(model),
    warnings: [...model.diagnostics, ...nextWarnings, ...valueWarnings],
    stats: run.measured({}),
  };
}

const emptySummary: Summary = { modules: [], variables: [], definitions: [], assumptions: [] };

const levelNames = ["constant", "state", "action", "temporal"] as const;

function summarize({ lowered, modules, sources }: Model): Summary {
  if (lowered === null) return { ...emptySummary, modules };
  const { program } = lowered;
  const isStandard = ({ span }: Definition): boolean => span.file.startsWith("<");
  const ownDefinitions = lowered.names
    .map((name) => lowered.find(name))
    .filter((definition): definition is Definition => definition !== null && !isStandard(definition));
  const lineOf = ({ span }: Definition): number => {
    const text = sources.get(span.file);
    return text === undefined ? 0 : positionOf(text, span.start).line;
  };
  return {
    modules,
    variables: program.variables.map(({ name }) => name),
    definitions: ownDefinitions.map((definition) => ({
      name: definition.name,
      parameters: definition.parameters.map(({ name }) => name),
      level: levelNames[definition.level],
      file: definition.span.file,
      line: lineOf(definition),
    })),
    assumptions: program.assumptions.map(({ name }) => name),
  };
}
