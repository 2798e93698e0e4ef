import type { Expr } from "../../core/ir/ir.ts";
import { takenAction } from "../../semantics/actions/index.ts";
import { type DisabledAction, disabledActions } from "./disabled.ts";
import type { Scene } from "./scene.ts";

/** Returns why Next cannot take the action `name`, which may lie under guards, for the choices that come nearest. Returns
 *  nothing if Next has no such action. Precondition: it has no step from the state of the scene. */
export function disabledInner(scene: Scene, next: Expr, name: string): readonly DisabledAction[] {
  const taken = takenAction({ program: scene.program, next }, name);
  const found = taken === null ? [] : disabledActions(scene, { expr: taken.expr, frames: [] });
  return found.map((disabled) => ({ ...disabled, name, action: name }));
}
