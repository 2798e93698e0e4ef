import { type Paint, paintFor, type Sources } from "../../../core/diagnostic/index.ts";
import {
  describe,
  firstOpen,
  type Obligation,
  statusOf,
  unfinished,
} from "../../../certificate/induction/obligation.ts";
import type { NamedExpr } from "../../../core/ir/ir.ts";
import type { Trace } from "../../../core/trace/index.ts";
import type { Checked, Induction } from "../../../answer/answer.ts";
import { headline, within } from "../../../answer/headline.ts";
import { traceOf } from "../to-json.ts";
import { trustedProgram, trustLines } from "../trusted-program.ts";
import { sizesLines } from "./sizes-lines.ts";
import type { Style } from "./style.ts";
import { suggestionLines } from "./suggestion-lines.ts";
import { displayedTrace, traceText } from "./trace-text.ts";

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
    ...failed.flatMap((o) => counterexampleLines(o, candidate.name, answer, style)),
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

function counterexampleLines(o: Obligation, name: string, answer: Checked, style: Style): readonly string[] {
  const paint = paintFor(style.color);
  return o.counterexamples.flatMap((verdict, i) => {
    const trace = traceOf(verdict);
    const title = `${o.kind === "consecution" ? "Counterexample to induction" : "Counterexample"}${o.counterexamples.length > 1 ? ` ${i + 1}` : ""} for ${describe(o, name)}`;
    const why =
      verdict.kind === "violated"
        ? `  In the last state ${o.conjunct.name} is false${textOf(o.conjunct, answer.model.sources)}`
        : `  ${o.kind === "initiation" ? headline(verdict) : headline(verdict).replace("the initial state", "the first state")}`;
    const start = o.kind === "initiation" ? "" : `\n  The first state satisfies ${name}; it need not be reachable.`;
    return [
      "",
      paint.strong(title),
      `${why}${start}`,
      ...(trace === null ? [] : ["", stateText(o, trace, name, answer, style)]),
    ];
  });
}

/** The states as TLC prints them; the first one of a counterexample to induction need not be an initial state. */
function stateText(o: Obligation, trace: Trace, name: string, answer: Checked, style: Style): string {
  const text = traceText(displayedTrace(answer, trace, style), style, answer.model).trimEnd();
  return o.kind === "initiation" ? text : text.replace("<Initial predicate>", `<${name}>`);
}

/** The text of a conjunct, on one line. */
function textOf(conjunct: NamedExpr, sources: Sources): string {
  const { file, start, end } = conjunct.expr.span;
  const text = sources.get(file)?.slice(start, end).replaceAll(/\s+/g, " ") ?? "";
  return text === "" || text.length > 300 ? "." : `: ${text}`;
}
