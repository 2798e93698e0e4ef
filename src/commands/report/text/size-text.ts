import type { ValueCounts } from "../../../analysis/growth/index.ts";
import { diagnosisLines } from "../../answer/diagnosis.ts";
import type { Checked } from "../../answer/index.ts";
import { formatCount } from "../../../base/format-count.ts";
import { type FitInstance, largestComplete } from "../../answer/fit.ts";
import { instanceCommand } from "../command-line.ts";
import { fitTable } from "./fit-table.ts";
import type { Style } from "./style.ts";
import { essential, plain, type Section } from "./section.ts";

/** Returns the sections about the size of the model. */
export function sizeSections(
  { details: { values, diagnosis, fit }, model, verdict }: Checked,
  style: Style,
): readonly Section[] {
  return [
    ...(values ? [plain(paragraph(valueLines(values)))] : []),
    ...(diagnosis ? [essential(paragraph(diagnosisLines(diagnosis, model.sources)))] : []),
    ...(fit && verdict.kind === "unknown" ? fitSections(fit, style) : []),
  ];
}

const paragraph = (lines: readonly string[]): string => `\n${lines.join("\n")}\n`;

function fitSections(instances: readonly FitInstance[], style: Style): readonly Section[] {
  if (instances.length === 0)
    return [
      essential(
        paragraph(["No smaller instance was checked: Talus found no constant to lower and no constraint to add."]),
      ),
    ];
  const best = largestComplete(instances);
  const failed = instances.findLast(({ status }) => status === "error");
  const summary = [
    ...(best ? [] : ["No valid instance finished without an error."]),
    ...(best && style.hasNextCommand !== true ? [`Largest complete instance: ${instanceCommand(best)}`] : []),
    ...(best?.lost.length
      ? [`Reached in the configured model, but not in this instance: ${best.lost.join(", ")}.`]
      : []),
    ...(best?.vacuous
      ? [`No behaviour of this instance is fair, so it does not check ${best.vacuous.join(", ")}.`]
      : []),
    ...(failed ? [`Largest instance with an error: ${instanceCommand(failed)}`] : []),
  ];
  return [
    plain(
      paragraph(["Smaller instances, which do not count for the configured model:", ...fitTable(instances, style)]),
    ),
    essential(summary.length === 0 ? "" : paragraph(summary)),
  ];
}

function valueLines({ states, complete, variables }: ValueCounts): readonly string[] {
  const width = Math.max(...variables.map(({ name }) => name.length));
  return [
    `Distinct values${complete ? "" : ` in the first ${formatCount(states)} states`}:`,
    ...variables.map(({ name, values }) => `  ${name.padEnd(width)}  ${formatCount(values)}`),
  ];
}
