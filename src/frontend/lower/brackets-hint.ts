import type { Target } from "./resolve.ts";

/**
 * Returns a hint for a name that is used with the wrong number of arguments, if the user has probably confused `Op(x)`
 * with `f[x]`; otherwise null. `target` is what the name resolves to, and `applied` is true if it is written
 * `name[...]`.
 */
export function bracketsHint(name: string, target: Target, applied: boolean): string | null {
  if (target.kind === "instance") return null;
  if (target.signature.length > 0)
    return applied ? `an operator takes its arguments in parentheses: ${name}(...)` : null;
  return mayBeFunction(target) ? `a function takes its arguments in square brackets: ${name}[...]` : null;
}

/** Variables, locals and constants can have any value. A definition counts only if it is written as a function. */
function mayBeFunction(target: Target): boolean {
  if (target.kind !== "definition") return target.kind === "variable" || target.kind === "local";
  const { symbol } = target;
  if (symbol?.kind !== "definition") return symbol?.kind === "constant";
  const { node } = symbol;
  return node.kind === "function" || (node.kind === "operator" && node.body.kind === "function");
}
