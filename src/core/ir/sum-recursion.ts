// Recognizes the usual recursion for a sum over a set, under any names:
//
//   Sum(f, S) == IF S = {} THEN 0 ELSE LET x == CHOOSE y \in S : TRUE IN f[x] + Sum(f, S \ {x})
import { freeLocals } from "./free-locals.ts";
import type { Argument, Definition, Expr, LocalId } from "./ir.ts";

/** A definition whose value is `base` plus `term` for each `element` of `set`. */
export interface SumRecursion {
  /** A parameter. The recursion passes the others on unchanged. */
  readonly set: Expr;
  /** A literal. */
  readonly base: Expr;
  readonly element: LocalId;
  /** It does not read `set`. */
  readonly term: Expr;
  /** The application of the definition within its own body. */
  readonly call: Expr;
}

const known = new WeakMap<Definition, SumRecursion | null>();

/** Returns the sum that a definition spells out; null if there is none. */
export function sumRecursionOf(definition: Definition): SumRecursion | null {
  if (!definition.recursive) return null;
  if (!known.has(definition)) known.set(definition, recognize(definition));
  return known.get(definition) ?? null;
}

const operandsOf = (e: Argument, operator: string): readonly Argument[] =>
  e.kind === "builtin" && e.operator === operator && e.arguments.length === 2 ? e.arguments : [];

const isLocal = (e: Argument | null | undefined, id: LocalId): boolean => e?.kind === "local" && e.id === id;

/** Whether `e` is `CHOOSE y \in set : TRUE`. */
const isAnyOf = (e: Expr, set: LocalId): boolean =>
  e.kind === "choose" &&
  e.variable.tuple === null &&
  isLocal(e.set, set) &&
  e.body.kind === "literal" &&
  e.body.value === true;

/** Whether `e` is `set \ {element}`. */
function isRest(e: Argument, set: LocalId, element: LocalId): boolean {
  const [whole, taken] = operandsOf(e, "\\");
  return (
    isLocal(whole, set) && taken.kind === "set" && taken.elements.length === 1 && isLocal(taken.elements[0], element)
  );
}

function recognize({ id, parameters, body }: Definition): SumRecursion | null {
  if (body.kind !== "if" || body.then.kind !== "literal" || body.else.kind !== "let") return null;
  const [set, empty] = operandsOf(body.condition, "=");
  if (set?.kind !== "local" || empty.kind !== "set" || empty.elements.length > 0) return null;
  const [element, ...others] = body.else.definitions;
  if (others.length > 0 || element.parameters.length > 0 || !isAnyOf(element.body, set.id)) return null;
  const isCall = (e: Argument): boolean =>
    e.kind === "apply" &&
    e.definition === id &&
    parameters.every((own, i) =>
      own.id === set.id ? isRest(e.arguments[i], set.id, element.id) : isLocal(e.arguments[i], own.id),
    );
  const summands = operandsOf(body.else.body, "+");
  const [call, term] = [summands.find(isCall), summands.find((e) => !isCall(e))];
  if (call?.kind !== "apply" || term === undefined || term.kind === "lambda" || freeLocals(term).has(set.id))
    return null;
  return { set, base: body.then, element: element.id, term, call };
}
