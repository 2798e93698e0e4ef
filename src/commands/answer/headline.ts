import { absurd } from "../../base/invariant.ts";
import { restrictionText } from "../../semantics/verdict/restriction.ts";
import type { Restriction, Unknown, Verdict } from "../../semantics/verdict/verdict.ts";
import { asOperand } from "../../semantics/problem/as-operand.ts";
import type { Hypothesis, Trace } from "../../core/trace/trace.ts";

/** Selects the wording of a headline. */
export interface Wording {
  /** The diagnostic stands below, so its message is left out. */
  readonly brief?: boolean | undefined;
  /** A title above says that it is a counterexample to induction. */
  readonly isTitled?: boolean | undefined;
  /** The run was to stop at a depth, and not at a limit. Default: true. */
  readonly hasBound?: boolean | undefined;
  /** Each check has a row with its result, so the sentence does not repeat those. */
  readonly isListed?: boolean | undefined;
  /** The size of a complete search, such as `9,177 states`. */
  readonly extent?: string | undefined;
  /** Gives a step the number of the state that it leads to, as the output of the drop-in commands does. */
  readonly numbersSteps?: boolean | undefined;
}

/** The sentence that says what was found, and how far it reaches. */
export function headline(verdict: Verdict, wording: Wording = {}): string {
  const hypothesis = "trace" in verdict && wording.isTitled !== true ? verdict.trace.hypothesis : undefined;
  const sentence = finding(verdict, wording);
  if (hypothesis === undefined) return sentence;
  return `Counterexample to induction: ${sentence.replace(/\.?$/, ".")} ${assumedSentence(hypothesis)}`;
}

/** Returns the sentence that states the induction hypothesis of a counterexample to induction. */
export function assumedSentence({ candidate }: Hypothesis): string {
  return `The first state satisfies ${candidate.map(asOperand).join(" /\\ ")}; it need not be reachable.`;
}

function finding(verdict: Verdict, wording: Wording): string {
  const { brief = false, isListed = false } = wording;
  switch (verdict.kind) {
    case "holds":
      if (verdict.isProved === true) return proof(verdict, isListed);
      if (verdict.isExit === true)
        return `The postcondition holds; the spec ended ${verdict.isDepthFirst === true ? "a depth-first" : "the"} search with TLCSet("exit", TRUE).`;
      if (verdict.sampled !== undefined)
        return `No error in the visited states${within(verdict)}.${exception(verdict)}`;
      if (verdict.depth < 0) return "Nothing was checked: no state satisfies the initial predicate.";
      return `${searchedSentence(verdict, wording)}${isListed ? "" : temporal(verdict)}${exception(verdict)}`;
    case "proved":
      return proof(verdict, isListed);
    case "violated":
      return violation(verdict, wording);
    case "deadlock":
      return `Deadlock ${reached(verdict.trace)}: the last state has no successor.`;
    case "assumption":
      return assumption(verdict, brief);
    case "assert":
      return `An Assert failed ${reached(verdict.trace)}${brief ? "." : `: ${verdict.diagnostic.message.replace(/^Assert failed: /, "")}`}`;
    case "evaluation-error":
      return `${evaluationError(verdict)}${brief ? "." : `: ${verdict.diagnostic.message}.`}`;
    case "unknown":
      return unknown(verdict);
    case "error": {
      const first = verdict.diagnostics.find((d) => d.severity === "error");
      if (!brief) return first?.message ?? "The input is invalid.";
      // an evaluation may fail after the search, as in a POSTCONDITION
      return first?.code.startsWith("E5")
        ? "An expression cannot be evaluated."
        : "The input is invalid; nothing was checked.";
    }
    default:
      return absurd(verdict);
  }
}

/** Says how far a search without an error went: through all states, or up to a depth. */
function searchedSentence(verdict: Extract<Verdict, { kind: "holds" }>, { hasBound, extent }: Wording): string {
  const states = verdict.within?.some(({ kind }) => kind === "VIEW") ? "the visited states" : "any reachable state";
  if (verdict.complete) return `No error in ${states}${within(verdict)}${extent === undefined ? "" : ` (${extent})`}.`;
  const cause = hasBound === false ? "the run ended there" : "bound reached";
  return `No error up to ${steps(verdict.depth)}${within(verdict)} (${cause}: longer behaviours were not checked).`;
}

/** ` within CONSTRAINT Bound`, where constraints kept the run from some states. */
export function within({ within: restrictions = [] }: { readonly within?: readonly Restriction[] }): string {
  const constraints = restrictions.filter((r) => r.kind !== "VIEW");
  return constraints.length === 0 ? "" : ` within ${restrictionText(constraints)}`;
}

/** What is said of properties about whole behaviours. */
function temporal(verdict: Extract<Verdict, { kind: "holds" }>): string {
  const { temporal: names = [], complete, depth } = verdict;
  if (names.length === 0) return "";
  return complete
    ? holdsOnGraph(names, verdict)
    : ` No lasso of up to ${steps(depth)}${within(verdict)} violates ${names.join(" or ")}.`;
}

function holdsOnGraph(names: readonly string[], verdict: Extract<Verdict, { kind: "proved" | "holds" }>): string {
  return holdsFairly(names, verdict, ", checked on the complete state graph");
}

function proof(verdict: Extract<Verdict, { kind: "proved" | "holds" }>, isListed: boolean): string {
  const onGraph = verdict.kind === "proved" ? holdsOnGraph(verdict.byStateGraph ?? [], verdict) : "";
  const proved = holdsFairly(verdict.temporal ?? [], verdict, "");
  return `No error in any reachable state${within(verdict)} (proved without a bound).${isListed ? "" : proved + onGraph}`;
}

/** `basis` ends the sentence of the properties that were not checked on a decision diagram. */
function holdsFairly(
  names: readonly string[],
  verdict: Extract<Verdict, { kind: "proved" | "holds" }>,
  basis: string,
): string {
  const sentence = (some: readonly string[], ending: string): string =>
    some.length === 0
      ? ""
      : ` ${some.join(", ")} ${some.length === 1 ? "holds" : "hold"} for every fair behaviour${within(verdict)}${ending}.`;
  const onDiagram = names.filter((name) => verdict.byDiagram?.includes(name));
  const others = names.filter((name) => !onDiagram.includes(name));
  return `${sentence(others, basis)}${sentence(onDiagram, ", checked on a decision diagram")}`;
}

/** What a search that found nothing has left out. */
export function exception({
  sampled,
  within: restrictions = [],
}: {
  readonly sampled?: string;
  readonly within?: readonly Restriction[];
}): string {
  const view = restrictions.find((r) => r.kind === "VIEW");
  const sample = sampled === undefined ? "" : ` The search is not exhaustive: the spec depends on ${sampled}.`;
  return `${sample}${view === undefined ? "" : ` States were deduplicated by VIEW ${view.name}.`}`;
}

/** `7 steps`, `1 step`. */
export function steps(count: number): string {
  return `${count} ${count === 1 ? "step" : "steps"}`;
}

/** How a trace is left behind: `after 7 steps`, `in the initial state`. */
function reached(trace: Trace): string {
  const first = trace.hypothesis === undefined ? "in the initial state" : "in the first state";
  return trace.states.length <= 1 ? first : `after ${steps(trace.states.length - 1)}`;
}

function assumption(verdict: Extract<Verdict, { kind: "assumption" }>, brief: boolean): string {
  const name = /^assumption \d+$/.test(verdict.name)
    ? verdict.name.replace("a", "A")
    : `The assumption ${verdict.name}`; // without a name: by its number
  const reason = brief ? "." : `: ${verdict.diagnostic.message}.`;
  if (verdict.of === "postcondition") return `The postcondition ${verdict.name} is false.`;
  if (verdict.of === "possible") return `${verdict.name} is not possible${reason}`;
  return verdict.diagnostic.code === "E534" ? `${name} is false.` : `${name} cannot be evaluated${reason}`;
}

function violation(verdict: Extract<Verdict, { kind: "violated" }>, wording: Wording): string {
  switch (verdict.of) {
    case "invariant":
      if (verdict.trace.hypothesis !== undefined) return `${verdict.property} is false ${reached(verdict.trace)}.`;
      return `Invariant ${verdict.property} is violated ${reached(verdict.trace)}.`;
    case "action-property":
      return `Property ${verdict.property} is violated by ${lastStep(verdict.trace, wording)}.`;
    case "initial-property":
      return `Property ${verdict.property} is violated in the initial state.`;
    case "liveness":
      return livenessViolation(verdict);
  }
}

function lastStep({ states: { length } }: Trace, { numbersSteps }: Wording): string {
  if (length < 2) return "a stuttering step";
  const states = `from state ${length - 1} to state ${length}`;
  return numbersSteps === true ? `step ${length} (${states})` : `the step ${states}`;
}

function livenessViolation({ property, trace, queue }: Extract<Verdict, { kind: "violated" }>): string {
  if (queue !== undefined)
    return `Property ${property} is violated ${reached(trace)}: ${queue === 0 ? "the search ends there" : `${queue} ${queue === 1 ? "state is" : "states are"} still queued`}.`;
  if (trace.loop === undefined) return `Property ${property} is violated ${reached(trace)}, whatever follows.`;
  const last = trace.states.length;
  const loop = trace.loop + 1;
  return `Property ${property} is violated by a behaviour that ${loop === last ? `stutters forever in state ${last}` : `loops from state ${last} back to state ${loop}`}.`;
}

function evaluationError(verdict: Extract<Verdict, { kind: "evaluation-error" }>): string {
  const what = {
    next: verdict.trace.states.length === 0 ? "Init" : "Next",
    invariant: `Invariant ${verdict.property ?? ""}`,
    property: `Property ${verdict.property ?? ""}`,
  }[verdict.in];
  const where = verdict.trace.states.length === 0 ? "" : ` ${reached(verdict.trace)}`;
  return `${verdict.isWitness === true ? `Witness ${verdict.property}` : what.trim()} cannot be evaluated${where}`;
}

function unknown(verdict: Unknown): string {
  const { otherwise, depth } = verdict;
  const why = `Unknown: ${whyUnknown(verdict)}`;
  if (otherwise === undefined && depth < 0) return `${why}. No depth was fully checked.`;
  if (otherwise === undefined)
    return `${why}. There is no error up to ${steps(depth)}${within(verdict)}; longer behaviours were not checked.${exception(verdict)}`;
  const reach = otherwise === "no error" ? "" : ` up to ${steps(Math.max(0, depth))}`;
  return `${why}; the rest of the search found no error${reach}${within(verdict)}.${exception(verdict)}`;
}

export const limitTexts = {
  timeout: "the time limit was reached",
  memory: "memory ran out",
  interrupted: "interrupted",
};

/** Returns the reason of an `unknown` as a clause. */
export function whyUnknown(verdict: Pick<Unknown, "reason" | "detail" | "otherwise" | "cause">): string {
  const { reason, detail, otherwise, cause } = verdict;
  if (reason === "incomplete") return detail.replace(/\.+$/, "");
  // where all else is known, it matters which part is not
  return otherwise === "no error" || cause === "unconfirmed" ? `${limitTexts[reason]}; ${detail}` : limitTexts[reason];
}
