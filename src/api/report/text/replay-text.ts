import { paintFor, renderDiagnostic, renderPlace, type Sources } from "../../../core/diagnostic/index.ts";
import type { Explanation, FailingConjunct, Violation } from "../../../eval/replay/index.ts";
import { unrolled } from "../../../core/trace/index.ts";
import type { Replayed } from "../../../answer/answer.ts";
import { assumedSentence, steps } from "../../../answer/headline.ts";
import type { Style } from "./style.ts";
import { traceText } from "./trace-text.ts";

type SourcedStyle = Style & { readonly sources: Sources };

/** Whether the trace is a behaviour of the spec, why not, and which properties it violates. */
export function replayText({ replay, trace, model }: Replayed, style: Style): string {
  const { name: spec, sources } = model;
  const context = { ...style, sources };
  const paint = paintFor(context.color);
  const violations = violationLines(replay.violations, context, trace.hypothesis !== undefined);
  const loopNote =
    trace.loop === undefined
      ? ""
      : trace.loop === trace.states.length - 1
        ? ", then stuttering"
        : `, then looping back to state ${trace.loop + 1}`;
  const count = `${trace.states.length} ${trace.states.length === 1 ? "state" : "states"}, ${steps(trace.states.length - 1)}${loopNote}`;
  switch (replay.kind) {
    case "accepted":
      if (trace.hypothesis !== undefined) {
        const head =
          replay.violations.length === 0
            ? `${spec} allows this trace, and it violates no conjunct of the candidate: ${count}.`
            : `${spec} allows this counterexample to induction: ${count}.`;
        return [paint.good(head), assumedSentence(trace.hypothesis), ...violations].join("\n");
      }
      return [paint.good(`${spec} allows this trace: ${count}.`), ...violations].join("\n");
    case "undecided":
      return [
        paint.warning(`Unknown: could not decide whether ${spec} allows this trace: ${replay.reason}.`),
        ...violations,
      ].join("\n");
    case "rejected": {
      const shown = unrolled(trace).states.slice(Math.max(0, replay.state - 1), replay.state + 1);
      const hypothesis = replay.state <= 1 ? trace.hypothesis : undefined;
      const reason =
        hypothesis !== undefined && replay.state === 0 ? "its first state violates the candidate" : replay.reason;
      const subject = trace.hypothesis === undefined ? "trace" : "counterexample to induction";
      const states =
        shown.length === 0
          ? []
          : [
              "",
              traceText({ variables: trace.variables, states: shown, hypothesis }, context, model).trimEnd(),
              ...(replay.state > 1 ? [paint.faint(`State 1 here is state ${replay.state} of the trace.`)] : []),
            ];
      return [
        paint.error(`${spec} does not allow this ${subject}: ${reason}.`),
        ...explanationLines(replay.explanation, context),
        ...states,
        ...violations,
      ].join("\n");
    }
  }
}

/** Shows the location of each failing conjunct, and its values in these states. */
function explanationLines(explanation: Explanation | null, context: SourcedStyle): readonly string[] {
  if (explanation === null || explanation.failing.length === 0) return [];
  const { failing, passed, cut } = explanation;
  const [first, ...rest] = failing;
  const within = first.within.length === 0 ? "" : ` in ${first.within.join(", ")}`;
  const nearest = `Nearest${within}: ${passed} ${passed === 1 ? "conjunct holds" : "conjuncts hold"}, then ${rest.length === 0 ? "this one fails" : `this one fails, and ${rest.length} more`}${cut ? " (the search was truncated)" : ""}:`;
  return [
    nearest,
    ...conjunctLines(first, context),
    ...rest.slice(0, 4).flatMap((f) => ["  Also:", ...conjunctLines(f, context)]),
  ];
}

function conjunctLines(failing: FailingConjunct, context: SourcedStyle): readonly string[] {
  const place =
    failing.diagnostic === null
      ? renderPlace(failing.span, context.sources, context)
      : renderDiagnostic(failing.diagnostic, context.sources, context);
  return [place, ...(failing.detail === "" ? [] : [`  ${failing.detail}`])];
}

/** One paragraph for each property: in which states it is violated, and what fails in the first of them. */
function violationLines(
  violations: readonly Violation[],
  context: SourcedStyle,
  isAssumed: boolean,
): readonly string[] {
  const paint = paintFor(context.color);
  return [...new Set(violations.map((v) => v.property))].flatMap((property) => {
    const ofProperty = violations.filter((v) => v.property === property);
    const [first] = ofProperty;
    const subject = isAssumed ? "Conjunct" : first.of === "invariant" ? "Invariant" : "Property";
    const where =
      first.of === "liveness"
        ? "by the behaviour as a whole"
        : first.of === "action-property"
          ? `by step ${ofProperty.map((v) => v.state).join(", ")}`
          : `in state ${ofProperty.map((v) => v.state + 1).join(", ")}`;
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
