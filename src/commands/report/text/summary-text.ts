import { paintFor } from "../../../core/diagnostic/index.ts";
import type { Parsed } from "../../answer/answer.ts";
import type { Style } from "./style.ts";

const levelNames = ["constant", "state", "action", "temporal"] as const;

/** Returns the output of `parse`: the spec's variables, and its definitions by level. With `brief`, only the counts. */
export function summaryText({ model: { name }, summary }: Parsed, style: Style, brief: boolean): string {
  const paint = paintFor(style.color);
  const { modules, variables, definitions } = summary;
  const counts = [
    count(modules.length, "module"),
    count(variables.length, "variable"),
    count(definitions.length, "definition"),
  ].join(", ");
  const head = `${paint.good(`${name} is well-formed`)}: ${counts}.\n`;
  if (brief) return head;
  const declared = variables.length === 0 ? "" : `\n${paint.strong("Variables")}  ${variables.join(", ")}\n`;
  const levels = levelNames.map((level) => {
    const atLevel = definitions.filter((definition) => definition.level === level);
    const lines = atLevel.map((definition) => {
      const parameters = definition.parameters.length === 0 ? "" : `(${definition.parameters.join(", ")})`;
      return `  ${definition.name}${parameters}  ${paint.faint(`${definition.file}:${definition.line}`)}\n`;
    });
    return lines.length === 0 ? "" : `\n${paint.strong(`Definitions at ${level} level`)}\n${lines.join("")}`;
  });
  return `${head}${declared}${levels.join("")}`;
}

function count(n: number, noun: string): string {
  return `${n} ${noun}${n === 1 ? "" : "s"}`;
}
