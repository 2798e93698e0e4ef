import type { Part } from "../../frontend/config/part.ts";
import type { Expr } from "../../core/ir/ir.ts";
import { type ActionLabel, readableValue } from "../../core/trace/index.ts";
import type { Value } from "../../core/value/index.ts";
import { behindName, type Label } from "./disabled.ts";
import { evaluate, instancesOf, type Scene } from "./scene.ts";

/** The part of a next-state relation that a step with this label takes: the action with its arguments bound. A step may
 *  be one of several actions; it is the labelled one that is told of. The relation as a whole where none is found. */
export function takenPart(scene: Scene, next: Expr, action: ActionLabel | null): Part {
  return takenAction(scene, next, action).part;
}

/** An action with its arguments bound, and the sets that they were chosen from. */
interface Taken {
  readonly part: Part;
  readonly sets: readonly Part[];
  /** For each of these sets, the formula that the chosen value is its member. */
  readonly memberships: readonly Part[];
  /** The chosen values, in the same order. */
  readonly chosen: readonly Value[];
}

type Path = Label & Pick<Taken, "memberships" | "chosen">;

/** `takenPart`, with the sets of the quantifiers around it. */
export function takenAction(scene: Scene, next: Expr, action: ActionLabel | null): Taken {
  const whole: Taken = { part: { expr: next, frames: [] }, sets: [], memberships: [], chosen: [] };
  if (action === null) return whole;
  const wanted = action.arguments.map((a) => readableValue(a.value)).join(", ");
  let named: Taken | null = null;
  let exact: Taken | null = null;
  visit(scene, whole.part, { name: "Next", arguments: [], sets: [], memberships: [], chosen: [] }, (part, label) => {
    if (label.name !== action.name) return false;
    const { sets, memberships, chosen } = label;
    const taken = { part, sets, memberships, chosen };
    named ??= taken;
    if (label.arguments.join(", ") === wanted) exact = taken;
    return exact !== null;
  });
  return exact ?? named ?? whole;
}

function membership(value: Value, set: Expr): Expr {
  const { span } = set;
  return { kind: "builtin", operator: "\\in", arguments: [{ kind: "literal", value, span }, set], span };
}

/** Visits the alternatives that hold over the step, until `found` says so. */
function visit(scene: Scene, part: Part, label: Path, found: (part: Part, label: Path) => boolean): boolean {
  const { expr, frames } = part;
  const holds = (p: Part): boolean => evaluate(scene, p) === true;
  switch (expr.kind) {
    case "or":
      return expr.items.some((e) => holds({ expr: e, frames }) && visit(scene, { expr: e, frames }, label, found));
    case "and":
      return expr.items.length === 1 ? visit(scene, { expr: expr.items[0], frames }, label, found) : found(part, label);
    case "exists":
      return (instancesOf(scene, expr.bindings, frames, 2000) ?? []).some((i) => {
        const inside: Part = { expr: expr.body, frames: i.frames };
        return (
          holds(inside) &&
          visit(
            scene,
            inside,
            {
              ...label,
              sets: [...label.sets, ...expr.bindings.map(({ set }) => ({ expr: set, frames }))],
              memberships: [
                ...label.memberships,
                ...expr.bindings.map(({ set }, j) => ({ expr: membership(i.bound[j].value, set), frames })),
              ],
              chosen: [...label.chosen, ...i.bound.map(({ value }) => value)],
              arguments: [...label.arguments, ...i.bound.map((b) => readableValue(b.value))],
            },
            found,
          )
        );
      });
    case "box-action":
      return visit(scene, { expr: expr.action, frames }, label, found);
    default: {
      const named = behindName(scene, part, label);
      return named === null ? found(part, label) : visit(scene, named.part, named.label, found);
    }
  }
}
