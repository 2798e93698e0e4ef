import type { Part } from "../../frontend/config/part.ts";
import { isOfLibrary } from "./because.ts";
import { type Label, visitActions } from "./disabled.ts";
import { evaluate, type Scene } from "./scene.ts";
import { speaksOfNext } from "./speaks-of-next.ts";

/**
 * Like `visitActions`, but also splits disjunctions under a shared guard: `P /\ (A \/ B)` has the actions `P /\ A` and
 * `P /\ B`, unless `P` is false.
 */
export function visitChoices(scene: Scene, part: Part, label: Label, visit: (part: Part, label: Label) => void): void {
  visitActions(scene, part, label, (action, named) => {
    const { expr, frames } = action;
    const items = expr.kind === "and" ? expr.items : [];
    const at = items.findIndex((item) => isChoice(scene, { expr: item, frames }));
    const guardsMayHold = items.slice(0, at).every((e) => isPossible(scene, { expr: e, frames }));
    if (at < 0 || !guardsMayHold) return visit(action, named);
    visitChoices(scene, { expr: items[at], frames }, named, ({ expr: chosen, frames: scope }, inner) => {
      const conjuncts = items.toSpliced(at, 1, ...(chosen.kind === "and" ? chosen.items : [chosen]));
      const combined: Part = {
        expr: { kind: "and", items: conjuncts, span: expr.span },
        frames: [...new Set([...frames, ...scope])],
      };
      visit(combined, inner);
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
