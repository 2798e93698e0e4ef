// NOTE(level bounds): many models end their search with a constraint such as `TLCGet("level") < 20`. All states of a
// batch have one level, so such a conjunct is the same for all its steps. The circuit leaves it out. Where it is false,
// the kernel excludes every successor, and checks it like any other that a constraint excludes.
import { mayHave, mayHaveOther } from "../../../core/ir/effects.ts";
import type { Check, Problem } from "../../../core/ir/ir.ts";
import { mentionedVariables } from "../../../core/ir/mentioned-variables.ts";
import { createLevelled, type Levelled, truthOf } from "../../../semantics/evaluator/index.ts";
import { splitConjuncts } from "../../../semantics/problem/split-conjuncts.ts";
import type { State } from "../../shared/states/expander.ts";
import { NoCircuit } from "./failures.ts";
import { abandonAfter, type WorkLimit } from "../../../runtime/index.ts";

const readsLevel = mayHave(["level"]);
const hasOtherEffect = mayHaveOther(["level", "outside", "property"]);

/** Returns the conjuncts of the constraints that depend on the level alone, and the problem without them. */
export function splitLevelBounds(problem: Problem): { readonly problem: Problem; readonly bounds: readonly Check[] } {
  const { program } = problem;
  const isCandidate = ({ role, expr }: Check): boolean => role === "restriction" && readsLevel(program, expr);
  const isBound = (check: Check): boolean =>
    isCandidate(check) && !hasOtherEffect(program, check.expr) && mentionedVariables(program, check.expr).size === 0;
  const checks = problem.checks.flatMap((check) =>
    isCandidate(check) ? splitConjuncts(program, check).map(({ expr }) => ({ ...check, expr })) : check,
  );
  return { problem: { ...problem, checks: checks.filter((check) => !isBound(check)) }, bounds: checks.filter(isBound) };
}

/** Evaluates the bounds of a problem, level by level. */
export class LevelBounds {
  /** The problem for the circuit. */
  readonly rest: Problem;
  readonly #bounds: readonly Check[];
  readonly #levelled: Levelled;
  readonly #anyState: State;
  readonly #limit: WorkLimit;
  /** Whether a bound has warned on some level, which only the interpreter can report in its turn. */
  #hasWarned = false;

  constructor(whole: Problem, limit: WorkLimit) {
    const { problem, bounds } = splitLevelBounds(whole);
    this.rest = problem;
    this.#limit = limit;
    this.#bounds = bounds;
    this.#levelled = createLevelled(whole.program, {
      warn: () => {
        this.#hasWarned = true;
      },
    });
    this.#anyState = whole.program.variables.map(() => false);
  }

  /** Whether they exclude the successors of the states after so many steps. Throws `NoCircuit` if one has no value, warns,
   *  or is costly: behind a false conjunct, the interpreter would not evaluate it. */
  excludesAfter(steps: number): boolean {
    return this.#bounds.some((bound) => {
      const truth = abandonAfter(this.#limit, () => this.#truthAfter(bound, steps));
      if (typeof truth !== "boolean")
        throw new NoCircuit(`${bound.name} is costly or has no value`, { span: bound.expr.span });
      if (this.#hasWarned) throw new NoCircuit(`${bound.name} gives a warning`, { span: bound.expr.span });
      return !truth;
    });
  }

  /**
   * Returns the steps of the deepest successors, or `max` if that is less. The search has come as far as `from`, and
   * may never get further. So the levels after it share one limit, and one whose bound has no value counts as the last.
   */
  lastWithin(from: number, max: number): number {
    let steps = from;
    abandonAfter(this.#limit, () => {
      while (steps < max && this.#bounds.every((bound) => this.#truthAfter(bound, steps) === true)) steps++;
    });
    return Math.min(max, steps + 1);
  }

  #truthAfter(bound: Check, steps: number): ReturnType<typeof truthOf> {
    const [{ evaluator, atLevel }, state] = [this.#levelled, this.#anyState];
    // a state constraint sees the level of the successor
    atLevel(steps + (bound.about === "step" ? 1 : 2));
    return truthOf(evaluator, bound, state, bound.about === "step" ? state : null);
  }
}
