// Says why a lemma of `induct` fails, for both the text and the JSON report.
import { headline, steps, within } from "../answer/headline.ts";
import type { LemmaTest, UnrefutedLemma } from "../answer/lemma-test.ts";
import { plural } from "../../base/format-count.ts";
import { explainBriefly } from "../../analysis/explain/index.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/index.ts";
import type { Counterexample } from "../../semantics/verdict/verdict.ts";
import { problemOfObligation } from "../induct/problem-of-obligation.ts";
import { isProperty } from "../../proofs/induction/is-property.ts";

/** For a lemma that `induct` could not prove, says whether it is false or only too weak, and how much was searched to
 *  find out. `names` may add further lemmas with the same result, unless it is false. */
export function lemmaSentence(test: LemmaTest, names: readonly string[] = [test.lemma.name]): string {
  const name = names.join(", ");
  const isPlural = names.length > 1;
  switch (test.status) {
    case "false": {
      const { kind, trace } = test.counterexample;
      const reached = isProperty(test.lemma) ? "a behaviour of" : "a state reached after";
      const where = trace.states.length > 1 ? `${reached} ${steps(trace.states.length - 1)}` : "an initial state";
      const fault = kind === "violated" ? "is false" : "cannot be evaluated";
      return `${name} ${fault} in ${where}: correct it or the spec.`;
    }
    case "true": {
      const where = isProperty(test.lemma) ? "behaviour" : "reachable state";
      return `${name} ${isPlural ? "hold" : "holds"} in every ${where}${within(test)}: strengthen the candidate.`;
    }
    case "untested":
      return `${name} ${isPlural ? "were" : "was"} not tested, because the spec has a reachable error. ${headline(test.error)}`;
    case "unrefuted":
      return unrefutedSentence(test, name, isPlural);
  }
}

function unrefutedSentence(test: UnrefutedLemma, name: string, isPlural: boolean): string {
  const { depth, states, walks } = test;
  const covered: string[] = [];
  if (depth >= 0) covered.push(depth === 0 ? "in the initial states" : `up to ${steps(depth)}`);
  if (states > 1) covered.push(`in ${plural(states, "reachable state")}`);
  if (walks !== 0) covered.push(`on ${plural(walks, "random walk")}`);
  if (covered.length === 0) return `${name} may be false or weak: a short search covered no reachable state.`;
  return `${name} may only be weak: ${isPlural ? "they hold" : "it holds"} ${new Intl.ListFormat("en-GB").format(covered)}${within(test)}.`;
}

type Explanation = ReturnType<typeof explainBriefly>;

/** The cache is keyed by a trace's states, because each partial result of a run has its own verdict objects but shares
 *  the states. */
const explanations = new WeakMap<Trace["states"], Explanation>();

/** Explains a counterexample to induction for one conjunct. The result is cached, since every output format and every
 *  partial result needs it. */
export function explainObligation(
  problem: Problem,
  conjunct: NamedExpr,
  verdict: Counterexample,
  sources: Sources,
): Explanation {
  const { states } = verdict.trace;
  const found =
    explanations.get(states) ?? explainBriefly(problemOfObligation(problem, { conjunct }, verdict), verdict, sources);
  explanations.set(states, found);
  return found;
}
