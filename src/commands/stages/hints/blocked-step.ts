import type { Reason } from "../../../analysis/explain/reason.ts";
import { makeScene } from "../../../analysis/explain/scene.ts";
import type { BlockedTrace } from "../../answer/changes.ts";
import type { Sources } from "../../../core/diagnostic/index.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import type { Problem, Program } from "../../../core/ir/ir.ts";
import { equalValues } from "../../../core/value/compare.ts";
import { ActionIndex } from "../../../engines/simulation/hints/action-index.ts";
import type { Path, Step, Violation } from "../../../engines/simulation/path.ts";
import type { Stepped, Stepper } from "../../../engines/simulation/stepper.ts";
import { truthOf } from "../../../semantics/evaluator/index.ts";
import { tuning } from "../../../runtime/index.ts";
import type { State } from "../../../engines/shared/states/expander.ts";
import type { HintTrace } from "../../task/hints.ts";
import { falseGuard } from "./false-guard.ts";
import { stateHash } from "./state-hash.ts";

/** Replays an earlier counterexample without skipping a step, and returns the first one that the problem rules out. Null
 *  if there is none, or if a step cannot be evaluated. `stepper` is the `plainStepper` of the problem. */
export function blockedStep(
  stepper: Stepper,
  problem: Problem,
  sources: Sources,
  hint: HintTrace,
): BlockedTrace | null {
  const index = new ActionIndex(stepper);
  const isOld = oldStateTest(stepper.program, hint);
  let path: Path | null = null;
  for (const [step, hinted] of hint.path.entries()) {
    const blocked = { check: hint.name, step, action: hint.labels[step] };
    const [name] = blocked.action.split("(");
    // a similar action would take the place of one that is gone
    const isGone = hinted.action.includes(name) && !index.mentions(name);
    const wanted = index.stepsFor(hinted);
    const isInOldState: boolean = isOld !== null && (path === null || isOld(step - 1, path.state));
    const stepped: Attempt =
      (isOld && isInOldState ? stepTo(stepper, path, (state) => isOld(step, state), wanted[0]) : null) ??
      (isGone ? disabled : bestOf(wanted.map((one) => attempt(stepper, sources, path, one, isInOldState))));
    if (stepped.kind === "violation") return null;
    if (stepped.kind === "disabled") {
      const { reason } = stepped;
      if (reason === null) return blocked;
      return { ...blocked, guard: { action: blocked.action, name, reason, choices: 1, passed: 0, reads: [] } };
    }
    // the last state of a finite counterexample may lie outside the constraints
    const isExempt = hint.kind !== "lasso" && hint.name !== "no deadlock" && step === hint.path.length - 1;
    const constraint = isExempt ? undefined : falseConstraint(stepper, problem, stepped);
    if (constraint !== undefined) return { ...blocked, constraint };
    path = stepped;
  }
  return null;
}

type Attempt = Path | Violation | { readonly kind: "disabled"; readonly reason: Reason | null };

const disabled: Attempt = { kind: "disabled", reason: null };

const bestOf = (attempts: readonly Attempt[]): Attempt => attempts.find(({ kind }) => kind === "path") ?? attempts[0];

/** Returns a test of whether the trace had a state after so many steps; null if one of its variables is gone. */
function oldStateTest(program: Program, { states }: HintTrace): ((steps: number, state: State) => boolean) | null {
  const isDeclared = (name: string): boolean => program.variables.some((variable) => variable.name === name);
  if (states === undefined || !states.variables.every(isDeclared)) return null;
  const hashOf = stateHash(program, states.variables);
  return (steps, state) => hashOf(state) === states.hashes[steps];
}

/** Looks for a step of any action to the old state. It survives renamed actions and reordered choices. */
function stepTo(stepper: Stepper, path: Path | null, isOld: (state: State) => boolean, { choices }: Step): Stepped {
  const { minChoices } = tuning.guided;
  return stepper.find(path, isOld, minChoices, choices.values) ?? stepper.find(path, isOld, minChoices);
}

/** Takes a step with its recorded choices. If no guard is false under them, the innermost ones were only witnesses of
 *  guards, and may change. Once the states differ from the old ones, as by a new field of a message, similar elements
 *  may stand in for the chosen ones. */
function attempt(
  stepper: Stepper,
  sources: Sources,
  path: Path | null,
  { action, choices }: Step,
  isInOldState: boolean,
): Attempt {
  const withFirst = (count: number): Stepped => {
    const { generated } = stepper;
    const stepped = stepper.imitate(path, { action, choices: { ...choices, values: choices.values.slice(0, count) } });
    const stutters = stepped === null && stepper.generated > generated;
    return stutters ? path : stepped;
  };
  let stepped = withFirst(choices.values.length);
  if (isInOldState && stepped?.kind === "path" && stepped !== path && hasSubstitute(stepped, choices)) return disabled;
  if (stepped !== null || path === null) return stepped ?? disabled;
  const scene = makeScene(stepper.program, sources, path.state, null, path.depth + 1);
  const obstacle = falseGuard(scene, stepper.actions[action], choices.values);
  if (obstacle !== null) return { kind: "disabled", reason: obstacle === "gone" ? null : obstacle };
  for (let count = choices.values.length - 1; count >= 0 && stepped === null; count--) stepped = withFirst(count);
  return stepped ?? disabled;
}

const hasSubstitute = ({ choices: { values } }: Step, recorded: Step["choices"]): boolean =>
  values.length === recorded.values.length && values.some((value, i) => !equalValues(value, recorded.values[i]));

/** Returns the name of a constraint that cuts off the last step of the path. */
function falseConstraint({ tools }: Stepper, problem: Problem, { state, prefix, depth }: Path): string | undefined {
  return checksOf(problem, "restriction").find((check) => {
    tools.facts.level = check.about === "step" ? depth : depth + 1;
    if (check.about === "state") return truthOf(tools.evaluator, check, state, null) === false;
    return check.about === "step" && prefix !== null && truthOf(tools.evaluator, check, prefix.state, state) === false;
  })?.name;
}
