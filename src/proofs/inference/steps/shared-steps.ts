import { expressionKey } from "../../../core/ir/expression-key.ts";
import type { Expr, NamedExpr } from "../../../core/ir/ir.ts";
import type { EncodingName } from "../../../../encodings/index.ts";
import { Unsupported } from "../../../../encodings/tla/index.ts";
import { createMachine } from "../../../../encodings/unrolling/create-machine.ts";
import { invariant } from "../../../base/invariant.ts";
import { abandonAfter, type Budget, checkpoint, tuning, workwatch } from "../../../runtime/index.ts";
import type { EncodedStep } from "../../induction/encoded-step.ts";
import { StepStore } from "../../induction/step-store.ts";
import { assumedFor, type Subject, systemOver, type TypedSystem } from "./typed-system.ts";

/** The settings of a step: its integer encoding, the `size` of `typedSystem`, and the most work for one attempt. */
export interface StepSettings {
  readonly encoding: EncodingName;
  readonly size: number;
  readonly maxWork: number;
}

/** The encoded steps of the provers in one thread; see NOTE(shared step). No validation has access to them. */
export class SharedSteps {
  readonly #store = new StepStore();
  /** The store recognizes a type invariant by identity, so equal ones are replaced by the first. */
  readonly #assumed = new Map<string, NamedExpr>();
  /** The work that each step has taken, and the limits that steps have exceeded. */
  readonly #work = new WeakMap<EncodedStep, number>();
  readonly #exceeded = new Map<string, number>();

  /**
   * Returns the system for these types; null if the budget ends. Throws `Unsupported`, also if the step takes more than
   * `maxWork`.
   *
   * An encoding cannot be suspended. So one that outlasts its turn is abandoned, and starts again with a longer turn
   * once the other provers have had theirs.
   */
  async systemFor(
    subject: Subject,
    types: readonly Expr[],
    settings: StepSettings,
    budget: Budget,
  ): Promise<TypedSystem | null> {
    const { program, next } = subject.problem;
    const { encoding, size, maxWork } = settings;
    invariant(next !== null, "there is a next-state relation");
    const own = assumedFor(subject, types);
    const key = `${encoding} ${expressionKey(own.expr)}`;
    const candidate = this.#assumed.get(key) ?? own;
    this.#assumed.set(key, candidate);
    const { first, growth } = tuning.prove.encodingTurn;
    while (budget.spent() === null) {
      const exceeded = this.#exceeded.get(key) ?? 0;
      if (exceeded >= maxWork) throw new Unsupported("one step is too costly to encode", next.span);
      const turn = Math.min(maxWork, Math.max(first, growth * exceeded));
      const request = { machine: createMachine(program, encoding), encoding, candidate, next, size };
      const worked = workwatch();
      const step = abandonAfter(turn, () => this.#store.borrow(request));
      if (step === undefined) this.#exceeded.set(key, turn);
      else if (!this.#work.has(step)) this.#work.set(step, worked());
      if (step !== undefined) this.#exceeded.delete(key);
      await checkpoint(budget.signal);
      if (step === undefined || budget.spent() !== null) continue;
      const states = step.states();
      return systemOver(subject, types, step.machine, states, {
        step: step.next(),
        workSeconds: this.#work.get(step) ?? 0,
      });
    }
    return null;
  }
}
