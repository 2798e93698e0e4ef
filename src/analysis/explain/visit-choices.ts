import type { Part } from "../../frontend/config/part.ts";
import { isOfLibrary } from "./because.ts";
import { type Label, visitActions } from "./disabled.ts";
import { evaluate, type Scene } from "./scene.ts";
import { speaksOfNext } from "./speaks-of-next.ts";

/**
 * Calls `visit` for each alternative of an action, in the state `scene`. It splits disjunctions and `\E` as
 * `visitActions` does, and also those under a shared guard: `P /\ (A \/ B)` has the alternatives `P /\ A` and `P /\ B`,
 * unless `P` is false.
 */
export function visitChoices(scene: Scene, part: Part, label: Label, visit: (part: Part, label: Label) => void): void {
  visitActions(scene, part, label, (action, actionLabel) => {
    const { expr, frames } = action;
    const conjuncts = expr.kind === "and" ? expr.items : [];
    const choiceIndex = conjuncts.findIndex((conjunct) => isChoice(scene, { expr: conjunct, frames }));
    const guards = conjuncts.slice(0, choiceIndex);
    const guardsMayHold = guards.every((guard) => isPossible(scene, { expr: guard, frames }));
    if (choiceIndex < 0 || !guardsMayHold) return visit(action, actionLabel);
    visitChoices(scene, { expr: conjuncts[choiceIndex], frames }, actionLabel, (chosen, chosenLabel) => {
      // Put the chosen alternative in the place of the choice, in a scope that covers both.
      const chosenConjuncts = chosen.expr.kind === "and" ? chosen.expr.items : [chosen.expr];
      const combined: Part = {
        expr: { kind: "and", items: conjuncts.toSpliced(choiceIndex, 1, ...chosenConjuncts), span: expr.span },
        frames: [...new Set([...frames, ...chosen.frames])],
      };
      visit(combined, chosenLabel);
    });
  });
}

/** Whether a conjunct may hold: it is true in the current state, or it depends on the next one. */
function isPossible(scene: Scene, part: Part): boolean {
  return speaksOfNext(scene.program, part) || evaluate(scene, part) === true;
}

/** Whether a conjunct is a choice between several actions. */
function isChoice(scene: Scene, part: Part): boolean {
  const { expr } = part;
  if (expr.kind === "or" || expr.kind === "exists") return speaksOfNext(scene.program, part);
  if (expr.kind !== "apply" || expr.arguments.length > 0 || isOfLibrary(scene, expr)) return false;
  return scene.program.definitions[expr.definition].body.kind === "or" && speaksOfNext(scene.program, part);
}
