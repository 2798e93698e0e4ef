import type { Refusal } from "../../analysis/trace-validation/index.ts";
import { actionText, placeText, shorten } from "../../core/trace/index.ts";
import { actionsOf, isList, isObject, type Json, type LogLine, textOf } from "../../core/log/index.ts";

/** The maximum width of a value in a sentence, in columns. */
const width = 60;

/** Explains why the spec rejects a line of a log, in one sentence that follows "line 23 cannot happen: ". */
export function refusalSentence(refusal: Refusal): string {
  const { line, reason } = refusal;
  const given = isObject(line.arguments) ? Object.values(line.arguments) : [line.arguments].flat();
  const possible = reason.kind === "arguments" ? reason.possible.join(" ") : "";
  // no hint if the spec's own arguments include quoted numbers
  const quotedNumber = possible === "" || /"-?\d+"/.test(possible) ? undefined : given.find(isQuotedNumber);
  const cause =
    quotedNumber === undefined ? "" : `; the log has the string ${argumentText(quotedNumber)}, not a number`;
  return reasonText(refusal) + cause;
}

const isQuotedNumber = (json: Json): boolean => typeof json === "string" && /^-?\d+$/.test(json);

const argumentText = (json: Json): string => (isQuotedNumber(json) ? JSON.stringify(json) : textOf(json));

function reasonText({ line, reason }: Refusal): string {
  const step = stepText(line);
  switch (reason.kind) {
    case "unknown action": {
      const suggestion = reason.near.length === 0 ? "" : ` (did you mean ${reason.near.join(" or ")}?)`;
      return `the spec has no action '${reason.name}'${suggestion}`;
    }
    case "values": {
      const [first] = reason.misfits;
      if (first === undefined) return `${step} produces different values`;
      const place = placeText(first.name, first.path);
      const actual = first.value === null ? `there is no ${place}` : `${place} is ${shorten(first.value, width)}`;
      const others = reason.misfits.length === 1 ? "" : `, and ${reason.misfits.length - 1} more differ`;
      const when = reason.action === null ? "in the initial state" : `after ${actionText(reason.action)}`;
      return `${when} ${actual}; the log says ${first.said}${others}`;
    }
    case "arguments":
      return `${step} is not enabled; enabled actions: ${reason.possible.slice(0, 3).join(", ")}${reason.possible.length > 3 ? ` and ${reason.possible.length - 3} more` : ""}`;
    case "invariant":
      return `every behaviour that matches the log up to ${step} violates the invariant ${reason.names.join(" or ")}`;
    case "disabled":
      return `${step} is not enabled`;
    case "no step":
      return line.action === null ? "no step produces these values" : `${step} is not enabled`;
  }
}

/** The step as the line names it: `Send(n1, n2)`, `Send of n1`. */
function stepText(line: LogLine): string {
  const name = actionsOf(line).join(" or ");
  if (name === "") return "this step";
  if (isList(line.arguments)) return `${name}(${line.arguments.map(argumentText).join(", ")})`;
  if (isObject(line.arguments)) {
    const given = Object.entries(line.arguments).map(([parameter, value]) => `${parameter} = ${argumentText(value)}`);
    return `${name}(${given.join(", ")})`;
  }
  return line.process === null ? name : `${name} of ${textOf(line.process)}`;
}
