import { strongComponents } from "../../base/strong-components.ts";
import type { Argument, Expr } from "../../core/ir/ir.ts";
import { reachable } from "../../core/ir/reachable.ts";

/** The definitions that an expression refers to directly, ascending. */
export function referredDefinitions(e: Argument): readonly number[] {
  const found = new Set<number>();
  for (const part of reachable(e)) if (part.kind === "apply") found.add(part.definition);
  return [...found].sort((a, b) => a - b);
}

/** For each definition, given by its body, whether it reaches itself, and its place in an order in which definitions
 *  come after those they refer to (members of a cycle in any order). Cost: linear in the size of the bodies. */
export function dependencyOrder(bodies: readonly (Expr | null)[]): {
  readonly recursive: readonly boolean[];
  readonly components: readonly (readonly number[])[];
} {
  const uses = bodies.map((body) => (body === null ? [] : referredDefinitions(body)));
  const components = strongComponents(uses);
  const recursive = uses.map((used, definition) => used.includes(definition));
  for (const component of components) if (component.length > 1) for (const one of component) recursive[one] = true;
  return { recursive, components };
}
