import { because } from "../../../analysis/explain/because.ts";
import { behindName, disabledAction, type Label } from "../../../analysis/explain/disabled.ts";
import type { Reason } from "../../../analysis/explain/reason.ts";
import { type BoundValue, evaluate, instancesOf, type Scene } from "../../../analysis/explain/scene.ts";
import { speaksOfNext } from "../../../analysis/explain/speaks-of-next.ts";
import type { Expr } from "../../../core/ir/ir.ts";
import { equalValues } from "../../../core/value/compare.ts";
import type { Value } from "../../../core/value/value.ts";
import type { Part } from "../../../frontend/config/part.ts";

const maxInstances = 2000;
const unlabelled: Label = { name: "", arguments: [], sets: [] };

/**
 * Explains the first false guard of an action under recorded choices, although other choices may enable it. Returns
 * "gone" if a chosen element has left its set, and null if it finds no obstacle.
 *
 * An `\E` without primes is a guard, so any element may satisfy it, and not only the recorded one.
 */
export function falseGuard(scene: Scene, action: Expr, choices: readonly Value[]): Reason | "gone" | null {
  let unused = choices;
  const whyDisabled = (part: Part): Reason | null => disabledAction(scene, part, unlabelled)?.reason ?? null;

  const inChoice = (
    { bindings, body }: Extract<Expr, { kind: "exists" | "forall" }>,
    part: Part,
  ): Reason | "gone" | null => {
    const instances = instancesOf(scene, bindings, part.frames, maxInstances) ?? [];
    for (let skipped = 0; skipped < unused.length; skipped++) {
      const chosen = instances.find(({ bound }) => startsWith(unused.slice(skipped), bound));
      if (chosen === undefined) continue;
      unused = unused.slice(skipped + chosen.bound.length);
      return visit({ expr: body, frames: chosen.frames });
    }
    return whyDisabled(part) ?? "gone";
  };

  const visit = (part: Part): Reason | "gone" | null => {
    const { expr, frames } = part;
    if (!speaksOfNext(scene.program, part)) return evaluate(scene, part) === false ? because(scene, part, false) : null;
    if (expr.kind === "exists") return inChoice(expr, part);
    if (expr.kind === "and") {
      for (const item of expr.items) {
        const obstacle = visit({ expr: item, frames });
        if (obstacle !== null) return obstacle;
      }
      return null;
    }
    if (expr.kind === "if") {
      const condition = { expr: expr.condition, frames };
      const truth = evaluate(scene, condition);
      if (typeof truth !== "boolean") return null;
      const branch = truth ? expr.then : expr.else;
      // a split action has FALSE in place of its other branches
      const isOtherBranch = branch.kind === "literal" && branch.value === false;
      return isOtherBranch ? because(scene, condition, truth) : visit({ expr: branch, frames });
    }
    if (expr.kind === "or" && expr.items.length === 1) return visit({ expr: expr.items[0], frames });
    const named = behindName(scene, part, unlabelled);
    return named && visit(named.part);
  };
  return visit({ expr: action, frames: [] });
}

/** The evaluator chooses the last variable of a quantifier first. */
const startsWith = (choices: readonly Value[], bound: readonly BoundValue[]): boolean =>
  bound.length <= choices.length && bound.toReversed().every(({ value }, i) => equalValues(value, choices[i]));
