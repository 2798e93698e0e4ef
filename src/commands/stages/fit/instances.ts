import { type Diagnosis, diagnoseSize, type Growth, lowerableConstants } from "../../../analysis/growth/index.ts";
import { constraintOn, mainGrowths, tlaConstraintOn } from "../../answer/diagnosis.ts";
import type { FitInstance } from "../../answer/fit.ts";
import type { Checked } from "../../answer/index.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import type { Lowered } from "../../../frontend/lower/lowered.ts";
import { type Model, pose } from "../../../frontend/model/index.ts";
import { readIndependentModel } from "../../../frontend/model/read-model.ts";
import { withValueOrderOf } from "../../../frontend/model/value-order.ts";
import { withConstants } from "../../../frontend/model/with-constants.ts";
import { withConstraint } from "../../../frontend/model/with-constraint.ts";
import { type Budget, tuning } from "../../../runtime/index.ts";
import { checkAbilities } from "../../runner/answer/merge-attempts.ts";
import type { SizeSpace, Sizes } from "./size-space.ts";

/** The most that a constraint lets a number or a length grow. */
const maxRoom = 1_000_000;

export type Instance = Pick<FitInstance, "constants" | "constraint" | "sizes" | "request">;

/** The instances of a model. The last dimension is the room that the constraint leaves to whatever grows. */
export interface Instances extends SizeSpace {
  readonly at: (sizes: Sizes) => Instance;
}

/** Finds the constants to lower, and the parts of the state to bound. Once the budget is spent, it allows no sizes. */
export function instancesOf(
  { model, details }: Checked,
  lowered: Lowered,
  problem: Problem,
  budget: Budget,
): Instances {
  const constants = lowerableConstants(problem, lowered);
  const bounded: Growth[] = [];
  const at = (sizes: Sizes, growths: readonly Growth[] = bounded): Instance => {
    const entries = constants.entriesFor(sizes);
    const room = sizes[sizes.length - 1];
    const resized = growths.map((one) => ({ ...one, bound: Math.max(0, one.start) + room }));
    const [constraint, tla] = [constraintOn(resized), tlaConstraintOn(resized)];
    const request = withConstants(model.request, entries);
    const constrained = constraint === null || tla === null ? request : withConstraint(request, constraint, tla);
    const labelled = [
      ...constants.names.map((label, i) => ({ label, size: sizes[i], isBound: false })),
      ...resized.map((one) => ({ label: labelOf(one), size: one.bound, isBound: true })),
    ];
    return { constants: entries, constraint, sizes: labelled, request: constrained };
  };
  const diagnosisUnder = (growths: readonly Growth[]): Diagnosis | null =>
    withProblemOf(model, at([...constants.sizes, 3], growths), (own) => diagnoseSize(own, budget, model));
  // one bound often stops the growth of other variables, but a fast growth may also hide a slow one
  for (let round = 0; round < tuning.fit.maxDiagnoses && budget.spent() === null; round++) {
    const known = round === 0 ? details.diagnosis : undefined;
    const found = known ?? diagnosisUnder(bounded);
    const growing = found?.growing.filter(({ boundPrefix }) => boundPrefix !== null) ?? [];
    if (growing.length === 0) break;
    const main = mainGrowths(growing);
    bounded.push(
      ...growing.filter((one) => main.some(({ variable, kind }) => variable === one.variable && kind === one.kind)),
    );
  }
  // a bound is left out if nothing grows under the others
  for (const one of bounded.toReversed().slice(0, tuning.fit.maxDiagnoses)) {
    if (bounded.length === 1 || budget.spent() !== null) break;
    const isImplied = diagnosisUnder(bounded.filter((other) => other !== one))?.growing.length === 0;
    if (isImplied && budget.spent() === null) bounded.splice(bounded.indexOf(one), 1);
  }
  return {
    largest: [...constants.sizes, bounded.length === 0 ? 1 : maxRoom],
    allows: (sizes) => budget.spent() === null && constants.allows(sizes),
    at: (sizes) => at(sizes),
  };
}

const labelOf = ({ expression, kind }: Growth): string => (kind === "negative" ? `-${expression}` : expression);

/** Reads an instance of the model, and calls `use` with its problem. Returns null if it has errors. */
export function withProblemOf<T>(
  { host }: Model,
  instance: Instance,
  use: (problem: Problem, model: Model) => T,
): T | null {
  // as its printed command would, so that CHOOSE agrees
  const model = readIndependentModel(instance.request, host);
  return withValueOrderOf(model, () => {
    const { problem } = pose(model, checkAbilities);
    return problem && use(problem, model);
  });
}
