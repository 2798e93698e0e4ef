import { evaluationDiagnostic } from "../../semantics/evaluator/catalogue.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Check, Problem } from "../../core/ir/ir.ts";
import { type Machine, type StateSym, type Target, failing, predicate } from "../../../encodings/tla/index.ts";
import { FALSE, type Term, not } from "../../solver/term/term-table.ts";
import { type Verdict, unknownVerdict } from "../../semantics/verdict/verdict.ts";

/** What would show that a predicate of _POSSIBLE can be true: the counterexample to its negation. */
export interface Witness {
  readonly property: Check;
  readonly target: Target;
}

/** What _POSSIBLE names: looks for a behaviour that makes it true, and for those in which it has no value. */
export class PossibleSearch {
  readonly #machine: Machine;
  readonly #all: readonly Check[];
  readonly #open: Set<Check>;

  constructor(problem: Problem, machine: Machine) {
    this.#machine = machine;
    this.#all = checksOf(problem, "possible");
    this.#open = new Set(this.#all);
  }

  get isEmpty(): boolean {
    return this.#all.length === 0;
  }

  /** What to ask about the last state and the step to it, where the constraints hold (`allowed`). A predicate without a
   *  value is an error, and goes to `targets`. */
  wanted(states: readonly StateSym[], allowed: Term, targets: Target[]): readonly Witness[] {
    const { terms } = this.#machine.m;
    const last = states.length - 1;
    return this.#all.flatMap((property): Witness[] => {
      const isStep = property.about === "step";
      if (isStep && last === 0) return [];
      const { holds, ...failure } = predicate(
        this.#machine,
        property.expr,
        states[isStep ? last - 1 : last],
        isStep ? states[last] : null,
      );
      const wrong = terms.and(allowed, failure.fails);
      if (wrong !== FALSE) targets.push(failing(property, { ...failure, fails: wrong }));
      const negation: Check = {
        ...property,
        role: "required",
        expr: { kind: "builtin", operator: "~", arguments: [property.expr], span: property.span },
      };
      const term = terms.all([allowed, holds, not(wrong)]);
      return term === FALSE || !this.#open.has(property)
        ? []
        : [
            {
              property,
              target: { claim: { kind: "violated", check: negation }, term },
            },
          ];
    });
  }

  /** A behaviour was found that makes it true. */
  found(property: Check): void {
    this.#open.delete(property);
  }

  /** What is said of those that nothing has made true in `depth` steps; `complete`: there are no longer behaviours. */
  verdicts(depth: number, complete: boolean): readonly Verdict[] {
    return [...this.#open].map((property): Verdict => {
      const { name, span, about: what } = property;
      if (complete)
        return {
          kind: "assumption",
          of: "possible",
          name,
          diagnostic: evaluationDiagnostic("E538", { name, what }, span),
        };
      const detail = `no ${what} within ${depth} ${depth === 1 ? "step" : "steps"} makes ${name} true, as _POSSIBLE requires`;
      return { ...unknownVerdict(detail, depth), cause: "bound", span };
    });
  }
}
