import type { Sources } from "../../../core/diagnostic/index.ts";
import type { SearchEnd } from "../../../analysis/explain/index.ts";
import { shorten } from "../../../core/trace/index.ts";
import { disabledLines, layoutOf } from "./explain-text.ts";
import type { Style } from "./style.ts";

/** Shows the log entry that the spec cannot match, and why the closest actions are disabled. If several states match
 *  the log, it says instead how to check whether any behaviour matches all of it. */
export function searchEndLines({ queue, next, actions }: SearchEnd, style: Style, sources: Sources): readonly string[] {
  const layout = layoutOf(style.color, style.width, sources);
  const nextEntry = next === null ? [] : [`  ${next.text} = ${shorten(next.value, 3 * style.width)}`];
  if (queue > 0)
    return [
      ...nextEntry,
      `  More than one state matches the log. To check whether any behaviour matches the whole log, write TLCGet("queue") # 0.`,
    ];
  const explained = new Set<string>();
  return [
    ...(next === null ? [] : [`  No step matches ${next.text}:`, `    ${shorten(next.value, 3 * style.width)}`]),
    ...(actions.length === 0 ? [] : ["", ...actions.flatMap((a) => disabledLines(a, layout, explained))]),
  ];
}
