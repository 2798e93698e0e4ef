import type { ValueCounts } from "../../../analysis/growth/index.ts";
import { diagnosisLines } from "../../answer/diagnosis.ts";
import type { Checked } from "../../answer/index.ts";
import { formatCount } from "../../../base/format-count.ts";
import { type FitInstance, instanceText, largestComplete } from "../../answer/fit.ts";
import { instanceCommand } from "../command-line.ts";
import { essential, plain, type Section } from "./section.ts";

/** Returns the sections about the size of the model. */
export function sizeSections({ details: { values, diagnosis, fit }, model, verdict }: Checked): readonly Section[] {
  return [
    ...(values ? [plain(paragraph(valueLines(values)))] : []),
    ...(diagnosis ? [essential(paragraph(diagnosisLines(diagnosis, model.sources)))] : []),
    ...(fit && verdict.kind === "unknown" ? fitSections(fit) : []),
  ];
}

const paragraph = (lines: readonly string[]): string => `\n${lines.join("\n")}\n`;

function fitSections(instances: readonly FitInstance[]): readonly Section[] {
  if (instances.length === 0)
    return [
      essential(
        paragraph(["No smaller instance was checked: Talus found no constant to lower and no constraint to add."]),
      ),
    ];
  const width = Math.max(...instances.map(({ result }) => result.length));
  const rows = instances.map((one) => `  ${one.result.padEnd(width)}  ${instanceText(one)}`);
  const best = largestComplete(instances);
  const failed = instances.findLast(({ status }) => status === "error");
  const summary = [
    best ? `Largest complete instance: ${instanceCommand(best)}` : "No valid instance finished without an error.",
    ...(best?.lost.length
      ? [`Reached in the configured model, but not in this instance: ${best.lost.join(", ")}.`]
      : []),
    ...(best?.vacuous
      ? [`No behaviour of this instance is fair, so it does not check ${best.vacuous.join(", ")}.`]
      : []),
    ...(failed ? [`Largest instance with an error: ${instanceCommand(failed)}`] : []),
  ];
  return [
    plain(paragraph(["Smaller instances, which do not count for the configured model:", ...rows])),
    essential(paragraph(summary)),
  ];
}

function valueLines({ states, complete, variables }: ValueCounts): readonly string[] {
  const width = Math.max(...variables.map(({ name }) => name.length));
  return [
    `Distinct values${complete ? "" : ` in the first ${formatCount(states)} states`}:`,
    ...variables.map(({ name, values }) => `  ${name.padEnd(width)}  ${formatCount(values)}`),
  ];
}
