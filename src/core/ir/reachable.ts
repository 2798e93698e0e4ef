import { children } from "./children.ts";
import type { Argument, Program } from "./ir.ts";

/** Yields `e` and every expression reachable from it through `next`, each once, in source order. */
export function* reachable(
  e: Argument,
  next: (e: Argument) => readonly Argument[] = children,
): Generator<Argument, void, void> {
  const seen = new Set<Argument>();
  const open = [e];
  for (let part = open.pop(); part !== undefined; part = open.pop()) {
    if (seen.has(part)) continue;
    seen.add(part);
    yield part;
    for (const inner of next(part).toReversed()) open.push(inner);
  }
}

/**
 * Returns the expressions that evaluating `e` may evaluate directly: its children, and the body of a called definition.
 */
export function evaluatedParts(e: Argument, program: Program): readonly Argument[] {
  return e.kind === "apply" ? [program.definitions[e.definition].body, ...e.arguments] : children(e);
}
