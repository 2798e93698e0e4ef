// The cause of an error, which follows its trace. It shows only what the explicit evaluator finds at once.
import { leavesOf, type Why, whyDeadlocked, whyViolated } from "../../../analysis/explain/index.ts";
import { remember } from "../../../base/remember.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import type { Counterexample } from "../../../semantics/verdict/verdict.ts";
import type { Checked } from "../../answer/answer.ts";
import { fairnessSentences, starvationSentences } from "../fairness.ts";
import { type Layout, layoutOf, placeNote } from "./explain-layout.ts";
import { badPrefixTitle, nearestActionLines, whereOf, whyLines } from "./explain-text.ts";
import { essential, plain, type Section } from "./section.ts";
import type { Style } from "./style.ts";

export interface Cause {
  readonly sections: readonly Section[];
  /** Whether it singles out a part of the property, whose values make the last state redundant. */
  readonly replacesLastState: boolean;
}

/** A longer cause is cut, so that it fits on a small screen together with the verdict. */
const maxLines = 12;

/** The diagnostic of an evaluation error precedes the trace, and is still in sight after so many states. */
const maxStatesInSight = 2;

/** A counterexample is printed early, and again with the final answer. */
const causesIn = remember(
  (_: Problem) => new WeakMap<Counterexample, Why | null>(),
  new WeakMap<Problem, WeakMap<Counterexample, Why | null>>(),
);

/** Returns the false subformulas of a property, the failed guards of a deadlock, or the goal that a lasso misses. */
export function causeOf(verdict: Counterexample, answer: Checked, style: Style): Cause {
  const { problem, model } = answer;
  const { sources } = model;
  const layout = layoutOf(style.color, style.width, sources);
  const why =
    problem &&
    causesIn(problem).getOrInsertComputed(
      verdict,
      () => whyViolated(problem, verdict, sources) ?? whyDeadlocked(problem, verdict, sources),
    );
  const [title, lines] = titledLines(verdict, why, answer, layout);
  const isCut = lines.length > maxLines && style.verbose !== true && why !== null;
  const shown = isCut ? firstLines(lines, layout) : lines;
  return {
    sections:
      lines.length === 0 ? [] : [plain("\n"), essential(`${[layout.paint.strong(title), ...shown].join("\n")}\n`)],
    replacesLastState: !isCut && singlesOutPart(verdict, why),
  };
}

/** Returns the lines that fit, and a count of the others. The cut does not part a line from the details below it. */
function firstLines(lines: readonly string[], { paint }: Layout): readonly string[] {
  const indentOf = (index: number): number => lines[index].search(/\S/);
  const last = lines.slice(0, maxLines - 1).findLastIndex((_, i) => indentOf(i + 1) <= indentOf(i));
  const count = last < 0 ? maxLines - 1 : last + 1;
  return [...lines.slice(0, count), paint.faint(`  (${lines.length - count} more lines; --explain shows them)`)];
}

function titledLines(
  verdict: Counterexample,
  why: Why | null,
  answer: Checked,
  layout: Layout,
): readonly [title: string, lines: readonly string[]] {
  const failure = `Failure ${whereOf({ verdict })}`;
  if (why?.kind === "deadlock") return [`No action is enabled ${whereOf({ verdict })}`, whyLines(why, layout)];
  if (why?.kind === "fair") return [badPrefixTitle, whyLines(why, layout)];
  if (why?.kind === "property")
    return [failure, why.refinement === undefined ? whyLines(why, layout) : nearestActionLines(why.refinement, layout)];
  if ("diagnostic" in verdict && verdict.trace.states.length > maxStatesInSight) {
    const { message, span } = verdict.diagnostic;
    return [failure, [`  ${message.split("\n")[0]}${placeNote(span, layout)}`]];
  }
  // the details of an answer are about its first verdict
  const { starvation, fair } = verdict === answer.verdict ? answer.details : {};
  const sentences = [...(starvation ? starvationSentences(starvation) : []), ...(fair ? fairnessSentences(fair) : [])];
  return ["Failure in the loop", sentences.map((sentence) => `  ${sentence}`)];
}

/** Whether the property has several conjuncts, or tests membership in a set. */
function singlesOutPart(verdict: Counterexample, why: Why | null): boolean {
  if (verdict.kind !== "violated" || why?.kind !== "property" || why.refinement !== undefined) return false;
  const failing = leavesOf(why.reason).filter(({ truth }) => truth === false);
  return failing.some(({ mismatch }) => verdict.conjunct !== null || mismatch !== undefined);
}
