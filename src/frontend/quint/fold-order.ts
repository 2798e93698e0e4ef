// Quint leaves the order of a fold over a set open. Talus takes the elements in sorted order, and Quint's simulator in
// the order of its hash table. The results agree if the steps for any two elements commute.
import { childrenOf, type QuintExpr } from "./quint-ir.ts";
import { type Binder, definedAs, type Reached } from "./reach.ts";

/** Returns the reached folds over sets whose steps are not known to commute. */
export function orderedFolds({ uses, binders }: Reached): readonly QuintExpr[] {
  return [...uses.keys()].filter(
    (e) =>
      e.kind === "app" && e.opcode === "fold" && e.args.length === 3 && familyOfCall(e.args[2], 0, 1, binders) === null,
  );
}

/** Updates of one family commute with each other. "none" leaves the accumulator unchanged, and null is unknown. */
type Family = string | null;

/** The family of each built-in operator whose other operands do not depend on the accumulator. */
const symmetric = new Map(
  Object.entries({ iadd: "+", imul: "*", union: "∪", intersect: "∩", and: "false", or: "true" }),
);
/** The same, if the accumulator is the first operand. */
const onFirst = new Map(Object.entries({ isub: "+", exclude: "∩", filter: "∩" }));

/** The parameters of a step. */
interface Step {
  readonly accumulator: Binder;
  readonly element: Binder | undefined;
  readonly binders: Reached["binders"];
}

function join(families: readonly Family[]): Family {
  const distinct = [...new Set(families)].filter((family) => family !== "none");
  if (distinct.length === 0) return "none";
  return distinct.length === 1 ? distinct[0] : null;
}

/** Returns the family of an operator that gets the accumulator and the element at these positions. */
function familyOfCall(operator: QuintExpr, accumulator: number, element: number, binders: Step["binders"]): Family {
  if (operator.kind === "lambda") {
    const step = { accumulator: operator.params[accumulator], element: operator.params[element], binders };
    return familyOf(operator.expr, step);
  }
  if (operator.kind !== "name") return null;
  const body = definedAs(binders.get(operator));
  return body === null ? (symmetric.get(operator.name) ?? null) : familyOfCall(body, accumulator, element, binders);
}

function familyOf(e: QuintExpr, step: Step): Family {
  const { accumulator, element, binders } = step;
  const reads = (part: QuintExpr): boolean => binders.get(part) === accumulator || childrenOf(part).some(reads);
  const isElement = (part: QuintExpr): boolean => element !== undefined && binders.get(part) === element;
  if (e.kind === "name") return reads(e) ? "none" : null;
  if (e.kind === "bool") return `${e.value}`;
  if (e.kind === "let") return reads(e.opdef.expr) ? null : familyOf(e.expr, step);
  if (e.kind === "lambda") return familyOf(e.expr, step); // a case of a match
  if (e.kind !== "app") return null;
  if (e.opcode === "ite" || e.opcode === "matchVariant") {
    if (reads(e.args[0])) return extremum(e.args, step, reads);
    return join(e.args.slice(1).flatMap((part) => (part.kind === "str" ? [] : [familyOf(part, step)])));
  }
  const at = e.args.findIndex(reads);
  if (at < 0 || at !== e.args.findLastIndex(reads)) return null;
  const body = definedAs(binders.get(e));
  let own = symmetric.get(e.opcode) ?? (at === 0 ? onFirst.get(e.opcode) : null) ?? null;
  if (body !== null) own = familyOfCall(body, at, e.args.findIndex(isElement), binders);
  // each element changes only its own entry of a map
  else if (["put", "set", "setBy"].includes(e.opcode) && at === 0 && e.args.slice(1, 2).some(isElement)) own = "entry";
  return join([own, familyOf(e.args[at], step)]);
}

/** Returns "max" or "min" for the parts of `if (accumulator < x) x else accumulator` and its variants. */
function extremum(parts: readonly QuintExpr[], step: Step, reads: (e: QuintExpr) => boolean): Family {
  const [condition, ...branches] = parts;
  if (condition.kind !== "app" || !["ilt", "ilte", "igt", "igte"].includes(condition.opcode)) return null;
  const isAccumulator = (e: QuintExpr): boolean => step.binders.get(e) === step.accumulator;
  if (!condition.args.some(isAccumulator) || condition.args.every(reads)) return null;
  const textOf = (all: readonly QuintExpr[]): string =>
    JSON.stringify(all, (key, value) => (key === "id" ? undefined : typeof value === "bigint" ? `${value}` : value));
  const isStraight = textOf(branches) === textOf(condition.args);
  if (!isStraight && textOf(branches.toReversed()) !== textOf(condition.args)) return null;
  return isStraight === condition.opcode.startsWith("igt") ? "max" : "min";
}
