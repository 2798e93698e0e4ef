import { absurd } from "../../base/invariant.ts";
import { equalValues } from "../value/compare.ts";
import { boundLocals } from "./bound-locals.ts";
import { children } from "./children.ts";
import type { Argument, BoundVariable, LocalId } from "./ir.ts";

/**
 * Compares one level of two expressions: they must be the same operation, and `samePart` must accept each pair of
 * children. References to variables and definitions are not compared; that is the caller's job.
 *
 * `locals` maps the locals of `a` to those of `b`. This function adds the locals that the two nodes bind.
 */
export function sameNode(
  a: Argument,
  b: Argument,
  locals: Map<LocalId, LocalId>,
  samePart: (a: Argument, b: Argument) => boolean,
): boolean {
  if (a.kind !== b.kind || labelOf(a) !== labelOf(b)) return false;
  if (a.kind === "literal" && b.kind === "literal") return equalValues(a.value, b.value);
  if ("id" in a && "id" in b && locals.get(a.id) !== b.id) return false;
  const bound = boundLocals(b);
  for (const [i, id] of boundLocals(a).entries()) locals.set(id, bound[i]);
  const left = partsOf(a);
  const right = partsOf(b);
  return left.length === right.length && left.every((part, i) => samePart(part, right[i]));
}

/** Returns the children, with nested conjunctions or disjunctions flattened. */
function partsOf(e: Argument): readonly Argument[] {
  if (e.kind !== "and" && e.kind !== "or") return children(e);
  return e.items.flatMap((item) => (item.kind === e.kind ? partsOf(item) : [item]));
}

/**
 * Everything that distinguishes nodes of one kind, except their references, values and children. Equal labels mean that
 * the bound locals and the children correspond by position.
 */
export function labelOf(e: Argument): string {
  switch (e.kind) {
    case "builtin":
    case "temporal":
      return e.operator;
    case "forall":
    case "exists":
    case "map":
      return patternsOf(e.bindings.map(({ variable }) => variable));
    case "function":
      return `${e.self === null} ${patternsOf(e.bindings.map(({ variable }) => variable))}`;
    case "filter":
      return patternsOf([e.binding.variable]);
    case "choose":
      return `${e.set === null} ${patternsOf([e.variable])}`;
    case "unbounded":
      return `${e.quantifier} ${patternsOf(e.variables)}`;
    case "record":
    case "record-set":
      return JSON.stringify(e.fields.map(({ name }) => name));
    case "except":
      return e.updates.map(({ path }) => path.length).join();
    case "case":
      return `${e.other === null}`;
    case "lambda":
      return e.parameters.map(({ arity }) => arity).join();
    case "let":
      return JSON.stringify(e.definitions.map(({ parameters }) => parameters.map(({ arity }) => arity)));
    case "literal":
    case "variable":
    case "replaced":
    case "local":
    case "apply":
    case "apply-local":
    case "and":
    case "or":
    case "set":
    case "tuple":
    case "product":
    case "select":
    case "if":
    case "prime":
    case "unchanged":
    case "enabled":
    case "box-action":
    case "angle-action":
      return "";
    default:
      return absurd(e);
  }
}

/** Describes each bound variable by the length of its tuple pattern, or as "plain" if it has none. */
const patternsOf = (variables: readonly BoundVariable[]): string =>
  variables.map(({ tuple }) => tuple?.length ?? "plain").join();
