// A static analysis for the compiler from TLA+ to JavaScript. TLC keeps a function lazy if it is first evaluated in
// order to be applied, which changes the errors that it reports. The compiler needs to know which names may be
// affected.
import { children } from "../../../core/ir/children.ts";
import type { Argument, DefId, LocalId } from "../../../core/ir/ir.ts";
import { perProgram } from "../../../core/ir/per-program.ts";
import { boundExpressions } from "./bound-expressions.ts";

export interface HeldFunctions {
  /** The parameters and LET definitions that may hold a function. */
  readonly locals: ReadonlySet<LocalId>;
  readonly mayHoldFunction: (e: Argument) => boolean;
}

/**
 * Finds the names and expressions whose value may be, or contain, a function written `[x \in S |-> e]`. Such
 * a value depends on the context that first evaluates it: see NOTE(demand). This is a least fixed point, because
 * definitions pass their parameters on to each other.
 */
export const heldFunctions = perProgram((program): HeldFunctions => {
  const locals = new Set<LocalId>();
  const definitions = new Set<DefId>();
  const mayHoldFunction = (e: Argument): boolean => {
    switch (e.kind) {
      case "function":
        return e.self === null;
      case "local":
      case "apply-local":
        return locals.has(e.id);
      case "apply":
        return definitions.has(e.definition);
      default:
        return valueParts(e).some(mayHoldFunction);
    }
  };
  const bindings = boundExpressions(program);
  for (let changed = true; changed;) {
    changed = false;
    for (const [id, e] of bindings) {
      if (locals.has(id) || !mayHoldFunction(e)) continue;
      locals.add(id);
      changed = true;
    }
    for (const { id, body } of program.definitions) {
      if (definitions.has(id) || !mayHoldFunction(body)) continue;
      definitions.add(id);
      changed = true;
    }
  }
  return { locals, mayHoldFunction };
});

/** Returns the subexpressions whose values may be, or be part of, the value of `e`. */
function valueParts(e: Exclude<Argument, { kind: "function" }>): readonly Argument[] {
  switch (e.kind) {
    case "if":
      return [e.then, e.else];
    case "case":
      return [...e.arms.map((arm) => arm.value), ...(e.other === null ? [] : [e.other])];
    case "let":
    case "map":
      return [e.body];
    case "select":
      return [e.function];
    case "filter":
      return [e.binding.set];
    case "choose":
      return e.set === null ? [] : [e.set];
    case "set":
    case "tuple":
    case "record":
    case "except":
    case "builtin":
    case "lambda":
    case "prime":
    case "replaced":
      return children(e);
    default:
      return [];
  }
}
