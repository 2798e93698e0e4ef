import type { Expr, LocalId, Program } from "../../core/ir/ir.ts";
import { positiveBinders } from "../../core/ir/positive-binders.ts";
import { throughNames } from "../../core/ir/through-names.ts";
import { tuning } from "../../runtime/index.ts";
import type { ActionTree, Call } from "../../semantics/actions/action-tree.ts";
import type { ActionNode } from "../../semantics/actions/index.ts";
import { type Expected, expectedValues, routeToCalls } from "../../semantics/actions/routes.ts";
import { Pins } from "../../semantics/evaluator/runtime/pins.ts";

/** The name and the position of an argument. */
type Argument = Parameters<Expected>;

/** Whether a set is plainly too small to be pinned. Most are, and their lines then need no pins. */
function isSmall(program: Program, written: Expr): boolean {
  const set = throughNames(program, written);
  const { maxUnbound } = tuning.logs;
  if (set.kind === "set") return set.elements.length <= maxUnbound;
  if (set.kind === "literal")
    return typeof set.value === "object" && set.value.kind === "set" && set.value.elements.length <= maxUnbound;
  if (set.kind !== "builtin" || set.operator !== "..") return false;
  const [low, high] = set.arguments.map((bound) => (bound.kind === "lambda" ? bound : throughNames(program, bound)));
  return low.kind === "literal" && high.kind === "literal" && Number(high.value) - Number(low.value) < maxUnbound;
}

/**
 * Returns a function that pins the choices of `relation` to the integer arguments of a line, so that their sets are not
 * enumerated; null if no choice is an argument. Precondition: `relation` is Next, or its restriction to the `calls`,
 * and none of the calls is inside another.
 *
 * No step with those arguments is lost. A variable is pinned only if each of its quantifiers passes it to all the calls
 * below, and no step takes that quantifier together with another call, or twice.
 */
export function argumentPins(
  tree: ActionTree,
  calls: readonly Call[],
  relation: { readonly program: Program; readonly next: Expr },
): ((expected: Expected) => Pins) | null {
  if (calls.length === 0 || tree.hidden.length > 0) return null;
  const route = routeToCalls(tree, calls);
  const isAlone = (node: ActionNode): boolean =>
    node.path.every(({ expr, children }) => {
      if (expr.kind === "and") return children.filter((child) => route.nodes.has(child)).length === 1;
      return expr.kind !== "forall" && expr.kind !== "builtin";
    });
  const passed = new Map<LocalId, readonly Argument[] | null>();
  for (const node of tree.nodes)
    for (const [index, { variable, set }] of node.bindings.entries()) {
      const uses: Argument[] = [];
      const record: Expected = (...argument) => uses.push(argument);
      const isPassed =
        !isSmall(relation.program, set) &&
        route.nodes.has(node) &&
        isAlone(node) &&
        expectedValues(route, node, index, record) !== null;
      const known = passed.get(variable.id);
      passed.set(variable.id, isPassed && known !== null && uses.length > 0 ? [...(known ?? []), ...uses] : null);
    }
  if ([...passed.values()].every((uses) => uses === null)) return null;
  const binders = positiveBinders(relation.program, relation.next);
  return (expected) =>
    new Pins(
      binders,
      (binder) => {
        const values = (typeof binder === "string" ? null : passed.get(binder))?.map((use) => expected(...use));
        return values?.every((value) => value !== undefined) ? [...new Set(values)] : undefined;
      },
      tuning.logs.maxUnbound,
    );
}
