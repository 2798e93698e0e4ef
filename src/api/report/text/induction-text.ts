import { type Paint, paintFor } from "../../../core/diagnostic/index.ts";
import {
  describe,
  firstOpen,
  type Obligation,
  statusOf,
  unfinished,
} from "../../../certificate/induction/obligation.ts";
import type { Checked, Induction } from "../../../answer/answer.ts";
import { within } from "../../../answer/headline.ts";
import { trustedProgram, trustLines } from "../trusted-program.ts";
import { counterexamplesLines } from "./counterexamples-text.ts";
import { sizesLines } from "./sizes-lines.ts";
import type { Style } from "./style.ts";
import { suggestionLines } from "./suggestion-lines.ts";

/** Of more obligations, only those are listed that do not hold, if there are any. */
const mostShown = 20;

/** Whether the candidate is inductive, a line for each obligation, and a counterexample for each that fails. */
export function inductionText(answer: Checked, induction: Induction, style: Style): string {
  const { candidate } = induction;
  const obligations = induction.obligations.filter((o) => o.reason !== unfinished);
  const paint = paintFor(style.color);
  const failed = obligations.filter((o) => o.answer === "fails");
  const open = obligations.filter((o) => o.answer !== "holds");
  const shown = open.length > 0 && obligations.length > mostShown ? open : obligations;
  const stated = failed.length > 0 ? null : firstOpen(induction.obligations)?.reason;
  const others = obligations.length - shown.length;
  return [
    sentence(answer, induction, paint),
    ...(answer.verdict.kind === "proved" ? sizesLines(answer.verdict) : []),
    ...trustLines(trustedProgram(answer.verdict, answer.solver)),
    "",
    ...shown.map((o) => obligationLine(o, candidate.name, stated, paint)),
    ...(others === 0 ? [] : [`  The other ${others} hold.`]),
    ...missingLines(induction),
    ...counterexamplesLines(answer, induction, style),
    ...suggestionLines(induction.suggestions),
    "",
  ].join("\n");
}

/** A definition of the missing types, ready to paste. */
function missingLines({ missing }: Induction): readonly string[] {
  if (missing.length === 0) return [];
  return [
    "",
    "This definition gives the missing types. Add it to the spec, and its name to --inv:",
    "",
    "Types ==",
    ...missing.map((conjunct) => `  /\\ ${conjunct}`),
  ];
}

function sentence({ verdict }: Checked, induction: Induction, paint: Paint): string {
  const {
    candidate: { name },
    safety,
    length,
    obligations,
  } = induction;
  const kind = length === 1 ? "an inductive invariant" : `an invariant by induction over ${length} states`;
  const failed = obligations.filter((o) => o.answer === "fails").length;
  if (failed > 0)
    return paint.error(
      `${name} is not ${kind}: ${failed} of ${obligations.filter((o) => o.reason !== unfinished).length} obligations fail.`,
    );
  const open = firstOpen(obligations);
  if (open !== undefined) return paint.warning(`Unknown: ${open.reason ?? "an obligation was not decided"}.`);
  const implied = safety.length === 0 ? "" : ` and implies ${safety.map((s) => s.name).join(", ")}`;
  const limits = verdict.kind === "proved" ? within(verdict) : "";
  return paint.good(`${name} is ${kind}${limits}${implied}: it holds in every reachable state${limits}.`);
}

/** `stated`: the reason in the headline, which a line does not repeat. */
function obligationLine(o: Obligation, name: string, stated: string | null | undefined, paint: Paint): string {
  const status = statusOf(o);
  const mark = {
    proved: paint.good("holds  "),
    bounded: paint.warning("bounded"),
    failed: paint.error("FAILS  "),
    undecided: paint.warning("unknown"),
  }[status];
  const reason = status === "undecided" && o.reason !== stated ? o.reason : null;
  const note = o.size === undefined ? reason : `up to size ${o.size}`;
  return `  ${mark} ${o.seconds.toFixed(2).padStart(7)} s  ${describe(o, name)}${note === null ? "" : `  (${note})`}`;
}
