import type { Obstacle } from "../../shared/states/counters.ts";
import { CannotResume } from "../checkpoint/checkpoint.ts";

/** The compiled search cannot go on, and the interpreter answers. The message says why. */
export class NoCircuit extends Error {
  readonly obstacle: Obstacle;

  constructor(reason: string, more: Omit<Obstacle, "reason"> = {}) {
    super(reason);
    this.obstacle = { reason, ...more };
  }
}

/** Compiling has used up its share of the time limit or of the memory, so another attempt is futile. */
export class Exhausted extends NoCircuit {
  constructor(resource: "time" | "memory") {
    const need = resource === "time" ? "more than a fifth of the time limit" : "too much memory";
    super(`compiling needs ${need}`, { remedy: `raise the ${resource} limit` });
  }
}

/** The compiled search has spent its budget, or is slower than the interpreter. A later attempt may succeed. */
export class OverBudget extends NoCircuit {
  constructor() {
    super("compiling has not finished within its share of the work");
  }
}

/** The values of a variable do not fit the features. */
export class Outgrown extends NoCircuit {}

/** The platform cannot run the kernel, perhaps only for now. */
export class Unavailable extends NoCircuit {}

/** Whether the same search may succeed in another run. */
export const isLackOfResources = (failure: NoCircuit): boolean =>
  failure instanceof Exhausted || failure instanceof OverBudget || failure instanceof Unavailable;

/** The cause is a bug in Talus, such as a circuit that disagrees with the explicit evaluator. */
export class Disagreement extends NoCircuit {}

/** The symbolic evaluator has crashed. */
export class CompilerBug extends Disagreement {}

/** Returns the refusal to resume the checkpoint of a compiled search. Without an obstacle, the options forbid compiling. */
export const needsCircuit = (obstacle?: Obstacle): CannotResume =>
  new CannotResume(`the checkpoint is from a compiled search, but ${obstacle?.reason ?? "compiling is turned off"}`);

/** The compiled search does not help with a wide Init, and may start again with the explicit evaluator for that. */
export class Postponed extends NoCircuit {
  constructor({ reason, ...more }: Obstacle) {
    super(`the initial states are interpreted: ${reason}`, more);
  }
}
