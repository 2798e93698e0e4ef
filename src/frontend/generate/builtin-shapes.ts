import { type BuiltinName, builtin } from "../../core/ir/builtins.ts";
import type { Argument, Lambda } from "../../core/ir/ir.ts";
import type { Sort } from "../../core/ir/sort.ts";
import { atom, elementOf, functionOf, integer, itemsOf, setOf, truth, Unknown } from "./shape.ts";

/** The shape of the value of a built-in operator, by the shapes of its arguments, which become known better. `infer`
 *  looks at an argument, `call` applies an operator. */
export function shapeOfBuiltin(
  operator: BuiltinName,
  given: readonly Argument[],
  infer: (a: Argument) => Unknown,
  call: (operator: Lambda, given: readonly Unknown[]) => Unknown,
): Unknown {
  const { takes, gives } = builtin(operator);
  const letters = { a: new Unknown(), b: new Unknown() };
  const known = given.map((a) => (a.kind === "lambda" ? new Unknown() : infer(a)));
  takes.forEach((taken, i) => taken.kind !== "operator" && match(known[i], taken, letters));
  takes.forEach((taken, i) => {
    const a = given[i];
    if (taken.kind !== "operator" || a.kind !== "lambda") return;
    const result = call(
      a,
      taken.takes.map((sort) => shapeOf(sort, letters)),
    );
    match(result, taken.gives, letters);
  });
  return operator === ".." ? setOf(interval(given, infer)) : shapeOf(gives, letters);
}

type Letters = Readonly<Record<"a" | "b", Unknown>>;

/** Records that `x` is of this sort. */
function match(x: Unknown, sort: Sort, letters: Letters): void {
  switch (sort.kind) {
    case "set":
      return match(elementOf(x), sort.element, letters);
    case "function":
      return matchFunction(x, sort, letters);
    case "anything":
    case "string":
      return;
    default:
      return Unknown.unify(x, shapeOf(sort, letters));
  }
}

/** Of a record or a tuple only the keys are of one sort. */
function matchFunction(x: Unknown, { key, value }: Extract<Sort, { kind: "function" }>, letters: Letters): void {
  if (itemsOf(x.shape) !== null) return match(integer(), key, letters);
  if (x.shape?.kind === "record") return match(atom(), key, letters);
  Unknown.unify(x, shapeOf({ kind: "function", key, value }, letters));
}

function shapeOf(sort: Sort, letters: Letters): Unknown {
  switch (sort.kind) {
    case "anything":
      return new Unknown();
    case "boolean":
      return truth();
    case "integer":
      return integer();
    case "string":
      return atom();
    case "letter":
      return letters[sort.letter];
    case "set":
      return setOf(shapeOf(sort.element, letters));
    case "sequence":
      return new Unknown({ kind: "sequence", element: shapeOf(sort.element, letters) });
    case "function":
      return functionOf(shapeOf(sort.key, letters), shapeOf(sort.value, letters));
  }
}

/** The integers of a short interval between constants. */
function interval(ends: readonly Argument[], infer: (a: Argument) => Unknown): Unknown {
  const [low, high] = ends.map((e) => constant(e, infer));
  const seen =
    low === null || high === null || high - low > 32
      ? []
      : Array.from({ length: Math.max(0, high - low + 1) }, (_, i) => low + i);
  return integer(...seen);
}

/** The number that is written in the spec as a literal, by a name or as a sum of such; null for everything else. */
function constant(e: Argument, infer: (a: Argument) => Unknown): number | null {
  if (e.kind === "literal" || e.kind === "apply") {
    const { shape } = infer(e);
    return shape?.kind === "integers" && shape.seen?.size === 1 ? [...shape.seen][0] : null;
  }
  if (e.kind !== "builtin") return null;
  const [a = null, b = null] = e.arguments.map((x) => constant(x, infer));
  if (a !== null && e.operator === "-.") return -a;
  if (a === null || b === null) return null;
  return e.operator === "+" ? a + b : e.operator === "-" ? a - b : null;
}
