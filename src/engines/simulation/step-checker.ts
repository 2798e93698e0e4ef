import { checksOf } from "../../core/ir/checks-of.ts";
import type { Check } from "../../core/ir/ir.ts";
import { mentionedVariables } from "../../core/ir/mentioned-variables.ts";
import type { Wrong } from "../../core/ir/wrong.ts";
import { type Evaluator, truthOf } from "../../semantics/evaluator/index.ts";
import { spend, ticks } from "../../runtime/index.ts";
import type { SearchTools } from "../shared/states/search-tools.ts";
import { readsLevel } from "./is-resumable.ts";
import { mix } from "./mix.ts";
import type { Path } from "./path.ts";

/** Selects the properties that are evaluated. With `onFailure`, one that is false or undefined does not end the walk. */
export interface Watch {
  readonly isOpen: (check: Check) => boolean;
  readonly onFailure?: (check: Check, path: Path, isFalse: boolean) => void;
}

/** Evaluates the constraints and properties on the last step of a path, in the order of `Expander`. Precondition: the
 *  prefix has passed, so a state predicate is skipped if none of its variables has changed. */
export class StepChecker {
  /** The signature of each property that the last `check` evaluated. A signature is a hash of how often each test in
   *  the property was true and false, rounded to powers of two like AFL's hit counts. A new signature often means that
   *  one more premise of the property holds. */
  signatures: (readonly [property: number, hash: number])[] = [];
  watch: Watch | undefined;
  readonly #tools: SearchTools;
  readonly #evaluator: Evaluator;
  /** The constraints, then the properties. `reads` lists a check's variables, or is null if it can never be skipped. */
  readonly #checks: readonly { readonly check: Check; readonly reads: readonly number[] | null }[];
  /** The hit counts of the current check: at `2 * test` for false, and at `2 * test + 1` for true. */
  readonly #hits: number[] = [];
  /** The indices of the hit counts that are not zero. */
  readonly #touched: number[] = [];

  constructor(tools: SearchTools) {
    const { problem } = tools;
    this.#tools = tools;
    this.#evaluator = tools.evaluatorFor(problem.program, { onTest: this.#countHit });
    this.#checks = (["restriction", "required"] as const)
      .flatMap((role) =>
        (["state", "initial state", "step"] as const).flatMap((about) => checksOf(problem, role, about)),
      )
      .map((check) => {
        const dependsOnlyOnState = check.about === "state" && !readsLevel(problem.program, check.expr);
        return { check, reads: dependsOnlyOnState ? [...mentionedVariables(problem.program, check.expr)] : null };
      });
  }

  /** Returns the first error, or else whether the step is within the constraints. */
  check(path: Path): Wrong | boolean {
    const { state, prefix, depth } = path;
    let isWithin = true;
    this.signatures = [];
    for (let i = 0; i < this.#checks.length; i++) {
      const { check, reads } = this.#checks[i];
      if (check.about === (prefix === null ? "step" : "initial state")) continue;
      if (check.role === "restriction" ? !isWithin : this.watch?.isOpen(check) === false) continue;
      if (prefix !== null && reads?.every((v) => state[v] === prefix.state[v])) continue;
      spend(ticks.state + state.length);
      const isStep = prefix !== null && check.about === "step";
      this.#tools.facts.level = isStep ? depth : depth + 1;
      const truth = truthOf(this.#evaluator, check, isStep ? prefix.state : state, isStep ? state : null);
      const signature = this.#takeSignature();
      if (truth !== true && check.role === "required" && this.watch?.onFailure !== undefined)
        this.watch.onFailure(check, path, truth === false);
      else if (typeof truth !== "boolean") return { kind: "evaluation-error", check };
      else if (check.role === "restriction") isWithin = truth;
      else if (truth) this.signatures.push([i, signature]);
      else return { kind: "violated", check };
    }
    return isWithin;
  }

  readonly #countHit = (test: number, truth: boolean): boolean => {
    const outcome = 2 * test + (truth ? 1 : 0);
    while (this.#hits.length <= outcome) this.#hits.push(0);
    if (this.#hits[outcome]++ === 0) this.#touched.push(outcome);
    return truth;
  };

  /** Returns the signature of the hit counts, and resets them. `clz32` rounds a count to a power of two. */
  #takeSignature(): number {
    let signature = 0;
    for (let outcome = this.#touched.pop(); outcome !== undefined; outcome = this.#touched.pop()) {
      signature ^= mix(outcome, Math.clz32(this.#hits[outcome]));
      this.#hits[outcome] = 0;
    }
    return signature;
  }
}
