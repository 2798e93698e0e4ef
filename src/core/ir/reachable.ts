import { children } from "./children.ts";
import type { Argument, Program } from "./ir.ts";

/** `e` and all that it leads to by `next`, each once and in the order of the text; by its parts, if not told
 *  otherwise. */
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

/** What evaluating `e` may evaluate next: the body of the definition that it names, and its parts. */
export function evaluatedParts(e: Argument, program: Program): readonly Argument[] {
  return e.kind === "apply" ? [program.definitions[e.definition].body, ...e.arguments] : children(e);
}
