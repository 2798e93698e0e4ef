import type { Checked, Witness } from "../../answer/index.ts";
import { steps } from "../../answer/headline.ts";
import { witnessSentence } from "../../answer/witness.ts";
import { paintFor } from "../../core/diagnostic/index.ts";
import { lastStateSections } from "./last-state-text.ts";
import { essential, plain, type Section, traceSections } from "./section.ts";
import type { Style } from "./style.ts";
import { displayedTrace, traceText } from "./trace-text.ts";

/** Returns the trace of each witness that was reached, and how far each undecided one was searched. */
export function witnessSections(answer: Checked, style: Style): readonly Section[] {
  const paint = paintFor(style.color);
  return (answer.details.witnesses ?? []).flatMap((witness): readonly Section[] => {
    if (witness.status !== "reached") return witness.status === "unreachable" ? [] : openSections(witness);
    const trace = displayedTrace(answer, witness.trace, style);
    return [
      essential(`\n${paint.good(witnessSentence(witness))}\n\n`),
      ...traceSections(traceText(trace, style, answer.model), false),
      ...lastStateSections(answer, trace, null, style),
      plain("\n"),
    ];
  });
}

function openSections({ name, depth, within }: Extract<Witness, { status: "not reached" }>): readonly Section[] {
  const scope = within.length === 0 ? "" : ` within ${within.join(" and ")}`;
  return depth < 0 ? [] : [essential(`Witness ${name} is not reached in up to ${steps(depth)}${scope}.\n`)];
}
