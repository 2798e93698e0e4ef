import { abbreviate } from "../../base/abbreviate.ts";
import type { Refusal } from "../../analysis/trace-validation/index.ts";
import { actionText, placeText, shorten } from "../../core/trace/index.ts";
import { actionsOf, isList, isObject, type Json, type LogLine, textOf } from "../../core/log/index.ts";

/** The maximum width of a value in a sentence, in columns. */
const width = 60;

/** The maximum number of enabled steps that a sentence lists. */
const maxEnabled = 3;

/** Explains why the spec rejects a line of a log, in one sentence that follows "line 23 cannot happen: ". */
export function refusalSentence(refusal: Refusal): string {
  return reasonText(refusal) + quotedNumberHint(refusal);
}

/** Points out a common cause of rejected arguments: the log has `"1"` where the spec has `1`. There is no hint if the
 *  spec's own arguments include quoted numbers. */
function quotedNumberHint({ line, reason }: Refusal): string {
  const enabled = reason.kind === "arguments" ? reason.possible.join(" ") : "";
  if (enabled === "" || /"-?\d+"/.test(enabled)) return "";
  const logged = isObject(line.arguments) ? Object.values(line.arguments) : [line.arguments].flat();
  const quotedNumber = logged.find(isQuotedNumber);
  return quotedNumber === undefined ? "" : `; the log has the string ${argumentText(quotedNumber)}, not a number`;
}

const isQuotedNumber = (json: Json): boolean => typeof json === "string" && /^-?\d+$/.test(json);

const argumentText = (json: Json): string => abbreviate(isQuotedNumber(json) ? JSON.stringify(json) : textOf(json));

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
      const place = abbreviate(placeText(first.name, first.path));
      const actual =
        first.value === null ? `there is no ${place}` : `${place} is ${abbreviate(shorten(first.value, width))}`;
      const others = reason.misfits.length === 1 ? "" : `, and ${reason.misfits.length - 1} more differ`;
      const when = reason.action === null ? "in the initial state" : `after ${abbreviate(actionText(reason.action))}`;
      return `${when} ${actual}; the log says ${abbreviate(first.said)}${others}`;
    }
    case "arguments": {
      const { possible } = reason;
      const more = possible.length > maxEnabled ? ` and ${possible.length - maxEnabled} more` : "";
      return `${step} is not enabled; enabled actions: ${possible.slice(0, maxEnabled).join(", ")}${more}`;
    }
    case "invariant":
      return `every behaviour that matches the log up to ${step} violates the invariant ${reason.names.join(" or ")}`;
    case "disabled":
      return `${step} is not enabled`;
    case "no match":
      return line.action === null ? "no step produces these values" : `no step of the spec matches ${step}`;
    case "no step":
      return line.action === null ? "no step produces these values" : `${step} is not enabled`;
  }
}

/** Returns the step as the line names it: `Send(n1, n2)`, or `Send of n1` if it gives only the process. */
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
