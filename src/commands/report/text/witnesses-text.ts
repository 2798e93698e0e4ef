import type { Checked, Witness } from "../../answer/index.ts";
import { steps } from "../../answer/headline.ts";
import { witnessSentence, witnessSubject } from "../../answer/witness.ts";
import { paintFor } from "../../../core/diagnostic/index.ts";
import { lastStateSections } from "./last-state-text.ts";
import { essential, plain, type Section, traceSections } from "./section.ts";
import type { Style } from "./style.ts";
import { displayedTrace, traceText } from "./trace-text.ts";
import { readableAction } from "../../../core/trace/readable.ts";
import type { Trace } from "../../../core/trace/trace.ts";

/** Returns the trace of each witness that was reached, and how far each undecided one was searched. */
export function witnessSections(answer: Checked, style: Style): readonly Section[] {
  const paint = paintFor(style.color);
  return (answer.details.witnesses ?? []).flatMap((witness): readonly Section[] => {
    if (witness.status !== "reached")
      return witness.status === "unreachable" ? unreachableSections(witness) : openSections(witness);
    const trace = displayedTrace(answer, witness.trace, style);
    return [
      essential(`\n${paint.good(witnessSentence(witness))}\n\n`),
      ...traceSections(traceText(trace, style, answer.model), false),
      ...lastStateSections(answer, trace, null, style),
      ...lastStepNote(witness, trace),
      plain("\n"),
    ];
  });
}

/** A step has one label, but may be a step of several actions. */
function lastStepNote({ name, about }: Witness, { states }: Trace): readonly Section[] {
  const label = states.at(-1)?.action;
  if (about !== "step" || label == null) return [];
  const isLabelled = [label.name, readableAction(label)].some((text) => `!${text}`.endsWith(`!${name}`));
  return isLabelled ? [] : [plain(`\nThe last step is also a step of ${name}.\n`)];
}

/** The verdict already says that a witness is unreachable. */
function unreachableSections(witness: Witness): readonly Section[] {
  return witness.readAsFormula === true ? [essential(`${witnessSubject(witness)} is unreachable.\n`)] : [];
}

function openSections(witness: Extract<Witness, { status: "not reached" }>): readonly Section[] {
  const { depth, within } = witness;
  const scope = within.length === 0 ? "" : ` within ${within.join(" and ")}`;
  return depth < 0 ? [] : [essential(`${witnessSubject(witness)} is not reached in up to ${steps(depth)}${scope}.\n`)];
}
