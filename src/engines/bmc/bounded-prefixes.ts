import type { NamedExpr, Problem } from "../../core/ir/ir.ts";
import type { Trace } from "../../core/trace/trace.ts";
import { createEvaluator } from "../../semantics/evaluator/index.ts";
import { isMachineClosed } from "../../semantics/temporal/is-machine-closed.ts";
import { statesText } from "../../semantics/verdict/confirm.ts";
import type { Fact } from "../../semantics/verdict/fact.ts";

interface BadPrefix {
  readonly property: NamedExpr;
  readonly trace: Trace;
  /** The property is `Fairness => F`, and the trace is a bad prefix of F. Only its fair continuations violate the property. */
  readonly isOfConclusion: boolean;
}

/** The bad prefixes of one bounded search (see `bad-prefix.ts`): whether they are counterexamples, and the facts about
 *  those that are not. */
export class BoundedPrefixes {
  readonly #problem: Problem;
  readonly #isSought: boolean;
  /** The first bad prefix of each property that is no counterexample, by the property's name. */
  readonly #shown = new Map<string, BadPrefix>();

  constructor(problem: Problem, isSought: boolean) {
    this.#problem = problem;
    this.#isSought = isSought;
  }

  /** Whether the search should look for a bad prefix of the property. */
  isWanted({ name }: NamedExpr): boolean {
    return this.#isSought && !this.#shown.has(name);
  }

  /** Takes a replayed bad prefix. Returns whether it is a counterexample; otherwise it is kept for a warning. */
  accept(prefix: BadPrefix): boolean {
    if (isMachineClosed(this.#problem, createEvaluator(this.#problem.program), prefix.property.expr)) return true;
    this.#shown.set(prefix.property.name, prefix);
    return false;
  }

  /** Returns the kept prefixes, unless their property is among the `violated` ones. */
  facts(violated: readonly string[]): readonly Fact[] {
    return [...this.#shown.values()]
      .filter(({ property }) => !violated.includes(property.name))
      .map(({ property: { name, span }, trace, isOfConclusion }) => ({
        kind: "bad prefix",
        name: isOfConclusion ? `the conclusion of ${name}` : name,
        steps: trace.states.length - 1,
        states: statesText(trace),
        span,
      }));
  }
}
