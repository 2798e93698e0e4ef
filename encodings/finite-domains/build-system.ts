import { UnboundedInteger } from "../../src/solver/unsupported.ts";
import { invariant } from "../../src/base/invariant.ts";
import type { Problem } from "../../src/core/ir/ir.ts";
import { type Machine, type Step, initialStep, isUnsupported } from "../tla/index.ts";
import { tuning } from "../../src/runtime/index.ts";
import { FALSE } from "../../src/solver/term/term-table.ts";
import { assemble } from "./assemble.ts";
import { genericStep, growAll, withListedSets } from "./generic-step.ts";
import { type GrowthHistory, grownVariables, steadiestVariable } from "./growth-history.ts";
import { type Shape, emptyShape, totalBits } from "./shape.ts";
import type { TransitionSystem } from "./transition-system.ts";

export interface SystemLimits {
  /** Rounds of widening before a shape counts as growing without bound. */
  readonly rounds: number;
  readonly bits: number;
  /** No round begins that is expected to exceed so many new terms in all; absent: no limit. */
  readonly terms?: number;
  /** A lower limit on the terms, for domains that have more than so many bits. */
  readonly large?: { readonly bits: number; readonly terms: number };
  /** A step that takes more work seconds to encode throws `StepAbandoned`; absent: no limit. */
  readonly stepWork?: number;
}

export const defaultSystemLimits: SystemLimits = tuning.domains.limits;

/** Shapes that have grown for some rounds. */
export interface Growth {
  /** Init evaluated, and its shapes. */
  readonly initial: Step;
  readonly start: readonly Shape[];
  readonly shapes: readonly Shape[];
  /** For each round so far, the variables that grew. */
  readonly history: GrowthHistory;
  /** The forecast for the next round. */
  readonly nextTerms: number;
}

export type BuildResult =
  | { readonly kind: "system"; readonly system: TransitionSystem }
  | { readonly kind: "stopped" }
  /** The shape of `variable` did not stop growing, or cannot be written down: `reason` says what would bound it.
   *  `growth`: how far it came, null where not even the initial states have shapes; `goesOn`: more rounds are
   *  possible. */
  | {
      readonly kind: "unbounded";
      readonly variable: string | null;
      readonly reason: string;
      readonly growth: Growth | null;
      readonly goesOn: boolean;
      /** The cause is unbounded values, not an unsupported expression. */
      readonly isUnbounded?: boolean;
    };

/** The finite transition system of a problem: shapes of the variables are iterated from Init through Next until they
 *  stop growing, then every guard becomes a state bit, and Init, Next and the properties are evaluated once more over
 *  these. Only what a step from a state of the shape can lead to makes it grow (CONSTRAINT included), so a guard such
 *  as `x < 5` bounds a shape. Cost: one evaluation of Next and some questions to the propositional core a round. `stop`
 *  is asked between rounds; `from`: goes on where another call ended. */
export async function buildSystem(
  machine: Machine,
  problem: Problem,
  stop: (round: number) => boolean | Promise<boolean>,
  most: SystemLimits = defaultSystemLimits,
  from: Growth | null = null,
): Promise<BuildResult> {
  let growth: Growth | null = from;
  const unbounded = (variable: string | null, reason: string, goesOn: boolean, isUnbounded = true): BuildResult => ({
    kind: "unbounded",
    variable,
    reason,
    growth,
    goesOn,
    isUnbounded,
  });
  try {
    growth ??= await initialShapes(machine, problem);
    if (growth.shapes.some((s) => countAlternatives(s) === 0))
      return { kind: "unbounded", variable: null, reason: "there is no initial state", growth: null, goesOn: false };
    const { terms } = machine.m;
    const { terms: maxTerms = Infinity, large } = most;
    const growing = ({ history, shapes }: Growth, goesOn: boolean): BuildResult => {
      const { name } = problem.program.variables[steadiestVariable(history, shapes)];
      return unbounded(name, growsWithoutEnd(name), goesOn);
    };
    for (const first = terms.size; ;) {
      const { initial, shapes, history, nextTerms }: Growth = growth;
      if (await stop(history.length)) return { kind: "stopped" };
      const before = terms.size;
      const bits: number = totalBits(shapes);
      const allowed = large !== undefined && bits > large.bits ? large.terms : maxTerms;
      if (before - first + nextTerms > allowed) return growing(growth, true);
      const generic = genericStep(machine, problem, shapes, most.stepWork);
      const grown: readonly Shape[] =
        generic.step.taken === FALSE
          ? shapes
          : await growAll(machine, problem, shapes, generic.step.state, generic.known);
      const variables = grownVariables(shapes, grown);
      if (variables.length === 0) return { kind: "system", system: assemble(machine, problem, initial, generic) };
      growth = {
        ...growth,
        shapes: grown,
        history: [...history, variables],
        nextTerms: forecastTerms(terms.size - before, bits, totalBits(grown)),
      };
      if (history.length >= most.rounds || totalBits(grown) > most.bits) return growing(growth, false);
    }
  } catch (error) {
    if (!isUnsupported(error)) throw error;
    return unbounded(null, error.message, false, error instanceof UnboundedInteger);
  }
}

/** The terms of a step grow about quadratically with its state bits. The offset stands for its constant part. */
const forecastTerms = (terms: number, bits: number, nextBits: number): number =>
  terms * ((nextBits + 32) / (bits + 32)) ** 2;

async function initialShapes(machine: Machine, problem: Problem): Promise<Growth> {
  invariant(problem.init !== null && problem.next !== null, "there is an initial predicate and a next-state relation");
  const initial = withListedSets(machine, initialStep(machine, problem.init));
  const shapes = await growAll(
    machine,
    problem,
    problem.program.variables.map(() => emptyShape),
    initial.state,
    [...initial.inputs, initial.taken],
  );
  return { initial, start: shapes, shapes, history: [], nextTerms: 0 };
}

/** What is wrong with a variable whose shape does not stop growing, and what would help. */
export const growsWithoutEnd = (variable: string): string =>
  `${variable} keeps growing; bound it with a guard in Next or a CONSTRAINT`;

const countAlternatives = (s: Shape): number =>
  s.scalars.length + (s.set === null ? 0 : 1) + (s.function === null ? 0 : 1);
