import { type Paint, paintFor, renderDiagnostic, renderPlace, type Sources } from "../../../core/diagnostic/index.ts";
import type { Explanation, FailingConjunct, Violation } from "../../../semantics/replay/index.ts";
import { type Trace, type TraceState, unrolled } from "../../../core/trace/index.ts";
import type { Replayed } from "../../answer/answer.ts";
import { assumedSentence, steps } from "../../answer/headline.ts";
import type { Style } from "./style.ts";
import { traceText } from "./trace-text.ts";
import { noSpan } from "../../../base/span.ts";

type SourcedStyle = Style & { readonly sources: Sources };

/** The maximum number of failing conjuncts that are shown after the first. */
const maxFurtherConjuncts = 4;

/** Returns the output of `replay`: whether the trace is a behaviour of the spec, why not, and which properties it
 *  violates. A trace with a `hypothesis` is a counterexample to induction, which starts in a state of the candidate. */
export function replayText(answer: Replayed, style: Style): string {
  const { replay, trace, model } = answer;
  const context = { ...style, sources: model.sources };
  const isInduction = trace.hypothesis !== undefined;
  // only the states before the rejected one are part of a behaviour
  const isReached = ({ of, state }: Violation): boolean =>
    replay.kind !== "rejected" || (of !== "liveness" && state < replay.state);
  const violations = violationLines(replay.violations.filter(isReached), context, isInduction);
  const closing =
    replay.kind === "rejected" && replay.violations.length > 0
      ? [
          "",
          paintFor(style.color).error(`The trace is not a behaviour of ${model.name}, so it is not a counterexample.`),
        ]
      : [];
  return [...resultLines(answer, context), ...violations, ...closing].join("\n");
}

function resultLines(answer: Replayed, context: SourcedStyle): readonly string[] {
  const { replay, model } = answer;
  const paint = paintFor(context.color);
  switch (replay.kind) {
    case "accepted":
      return acceptedLines(answer, paint);
    case "undecided":
      return [paint.warning(`Unknown: could not decide whether ${model.name} allows this trace: ${replay.reason}.`)];
    case "rejected":
      return rejectedLines(answer, replay, context);
  }
}

function acceptedLines({ replay, trace, model: { name: spec } }: Replayed, paint: Paint): readonly string[] {
  const size = sizeText(trace);
  if (trace.hypothesis === undefined) return [paint.good(`${spec} allows this trace: ${size}.`)];
  const head =
    replay.violations.length === 0
      ? `${spec} allows this trace, and it violates no conjunct of the candidate: ${size}.`
      : `${spec} allows this counterexample to induction: ${size}.`;
  return [paint.good(head), assumedSentence(trace.hypothesis)];
}

/** Returns a text such as `4 states, 3 steps, then looping back to state 2`. */
function sizeText({ states: { length }, loop }: Trace): string {
  const size = `${length} ${length === 1 ? "state" : "states"}, ${steps(length - 1)}`;
  if (loop === undefined) return size;
  return loop === length - 1 ? `${size}, then stuttering` : `${size}, then looping back to state ${loop + 1}`;
}

/** Gives the reason of a rejection, and shows the rejected state with its predecessor. */
function rejectedLines(
  { trace, model }: Replayed,
  rejection: Extract<Replayed["replay"], { kind: "rejected" }>,
  context: SourcedStyle,
): readonly string[] {
  const { state } = rejection;
  const paint = paintFor(context.color);
  const shown = unrolled(trace)
    .states.slice(Math.max(0, state - 1), state + 1)
    .map(withRecordedLabel);
  const hypothesis = state <= 1 ? trace.hypothesis : undefined; // it describes the first state only
  const reason = hypothesis !== undefined && state === 0 ? "its first state violates the candidate" : rejection.reason;
  const subject = trace.hypothesis === undefined ? "trace" : "counterexample to induction";
  const lines = [
    paint.error(`${model.name} does not allow this ${subject}: ${reason}.`),
    ...explanationLines(rejection.explanation, context),
  ];
  if (shown.length === 0) return lines;
  const excerpt: Trace = { variables: trace.variables, states: shown, hypothesis };
  return [...lines, "", traceText(excerpt, context, model, Math.max(0, state - 1)).trimEnd()];
}

function withRecordedLabel(state: TraceState): TraceState {
  const { recorded } = state;
  return recorded === undefined ? state : { ...state, action: { name: recorded, arguments: [], span: noSpan } };
}

/** Shows the location of each failing conjunct, and its values in these states. */
function explanationLines(explanation: Explanation | null, context: SourcedStyle): readonly string[] {
  if (explanation === null || explanation.failing.length === 0) return [];
  const { failing, passed, cut, matches } = explanation;
  const [first, ...rest] = failing;
  const within = first.within.length === 0 ? "" : ` in ${first.within.join(", ")}`;
  const holding = `${passed} ${passed === 1 ? "conjunct holds" : "conjuncts hold"}`;
  const more = rest.length === 0 ? "" : `, and ${rest.length} more`;
  const truncated = cut ? " (the search was truncated)" : "";
  return [
    `${matches === "arguments" ? "The recorded action fails" : "Nearest"}${within}: ${holding}, then this one fails${more}${truncated}:`,
    ...conjunctLines(first, context),
    ...rest.slice(0, maxFurtherConjuncts).flatMap((conjunct) => ["  Also:", ...conjunctLines(conjunct, context)]),
  ];
}

function conjunctLines(failing: FailingConjunct, context: SourcedStyle): readonly string[] {
  const place =
    failing.diagnostic === null
      ? renderPlace(failing.span, context.sources, context)
      : renderDiagnostic(failing.diagnostic, context.sources, context);
  return [place, ...(failing.detail === "" ? [] : [`  ${failing.detail}`])];
}

/** Returns a paragraph for each property: in which states it is violated, and what fails in the first of them. */
export function violationLines(
  violations: readonly Violation[],
  context: SourcedStyle,
  isInduction: boolean,
): readonly string[] {
  const paint = paintFor(context.color);
  return [...Map.groupBy(violations, (v) => v.property)].flatMap(([property, ofProperty]) => {
    const [first] = ofProperty;
    const kind = first.of === "invariant" ? "Invariant" : "Property";
    const subject = isInduction ? "Conjunct" : kind;
    const where = whereText(ofProperty);
    if (first.diagnostic?.limit === true)
      return [
        "",
        paint.warning(`Unknown: ${subject} ${property} was not evaluated ${where}: ${first.diagnostic.message}.`),
      ];
    const head =
      first.diagnostic === null
        ? `${subject} ${property} is violated ${where}.`
        : `${subject} ${property} cannot be evaluated ${where}.`;
    return ["", paint.error(head), ...first.explanation.failing.slice(0, 1).flatMap((f) => conjunctLines(f, context))];
  });
}

/** Says where the violations of one property occur. */
function whereText(violations: readonly Violation[]): string {
  const [{ of: kind }] = violations;
  if (kind === "liveness") return "by the behaviour as a whole";
  if (kind === "action-property") return `by the step to state ${violations.map(({ state }) => state + 1).join(", ")}`;
  return `in state ${violations.map(({ state }) => state + 1).join(", ")}`;
}
