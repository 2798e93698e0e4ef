import type { Parsed, Summary } from "../answer/index.ts";
import { assemble } from "../frontend/config/assemble.ts";
import { positionOf, hasErrors } from "../core/diagnostic/index.ts";
import type { Definition } from "../core/ir/ir.ts";
import { type Model, overridesOf } from "../frontend/model/index.ts";
import { valueWarningsOfSpec } from "../frontend/model/value-warnings.ts";
import { begin } from "../portfolio/run/options.ts";
import type { RunOptions } from "./options.ts";

/** Lists the declarations and definitions of a spec; its errors are the `warnings` of the answer. Nothing is evaluated,
 *  and constants need no values. */
export async function parse(model: Model, options: RunOptions = {}): Promise<Parsed> {
  const run = begin(options);
  const { lowered, config, request } = model;
  // the warnings that need only the text of the next-state relation
  const nextWarnings =
    lowered === null
      ? []
      : assemble(lowered, config, overridesOf(request)).diagnostics.filter(
          (d) => d.code === "W308" || d.code === "W309",
        );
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
  const shown = lowered.names
    .map((name) => lowered.find(name))
    .filter((d): d is Definition => d !== null && !d.span.file.startsWith("<"));
  const lineOf = ({ span }: Definition): number => {
    const text = sources.get(span.file);
    return text === undefined ? 0 : positionOf(text, span.start).line;
  };
  return {
    modules,
    variables: program.variables.map((v) => v.name),
    definitions: shown.map((d) => ({
      name: d.name,
      parameters: d.parameters.map((p) => p.name),
      level: levelNames[d.level],
      file: d.span.file,
      line: lineOf(d),
    })),
    assumptions: program.assumptions.map((a) => a.name),
  };
}
