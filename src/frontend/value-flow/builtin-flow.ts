// The transfer functions of the value-flow analysis for built-in operators. A `Flow` over-approximates the values of an
// expression. Most operators need no rule of their own: their signature, such as `Head : Seq(a) -> a`, is matched
// against the flows of the arguments, and the result is read off. A "letter" is a type variable of a signature.
import { type BuiltinName, builtin } from "../../core/ir/builtins.ts";
import type { Sort } from "../../core/ir/sort.ts";
import {
  anyValue,
  booleans,
  elementsOf,
  type Flow,
  functionOf,
  integers,
  join,
  keysOf,
  mayBeString,
  noValue,
  setOf,
  valuesOf,
} from "./flow.ts";

/** The flows of the type variables in an operator's signature. */
export type Letters = { a?: Flow; b?: Flow };

/** Operators whose result their signature does not determine. A constant without a value is an `Assert`. */
const unknowable: ReadonlySet<BuiltinName> = new Set(["Assert", "TLCGetOrDefault"]);

/** The flow of a built-in operator other than a fold, derived from its signature. `argument` is called on demand. */
export function builtinFlow(operator: BuiltinName, argument: (i: number) => Flow): Flow {
  const { takes, gives } = builtin(operator);
  if (unknowable.has(operator)) return anyValue;
  if (gives.kind === "boolean" || gives.kind === "integer") return flowOfSort(gives, {});
  if (operator === "EmptyBag") return functionOf(noValue, integers);
  if (operator === "\\" || operator === "\\intersect") return argument(0);
  const flows = takes.map(({ kind }, i) => (kind === "integer" ? integers : argument(i)));
  // a string is a sequence too, but the flows cannot describe its characters
  if (takes.some(({ kind }, i) => kind === "sequence" && mayBeString(flows[i]))) return anyValue;
  const letters = lettersOf(operator, (i) => flows[i]);
  return flowOfSort(gives, letters);
}

/**
 * Binds each type variable to the join of the flows at its positions in the arguments. Operator arguments are skipped.
 */
export function lettersOf(operator: BuiltinName, argument: (i: number) => Flow): Letters {
  const letters: Letters = {};
  const match = (sort: Sort, flow: Flow): void => {
    if (sort.kind === "letter") letters[sort.letter] = join(letters[sort.letter] ?? noValue, flow);
    else if (sort.kind === "set") match(sort.element, elementsOf(flow));
    else if (sort.kind === "sequence") match(sort.element, valuesOf(flow));
    else if (sort.kind === "function") {
      match(sort.key, keysOf(flow));
      match(sort.value, valuesOf(flow));
    }
  };
  builtin(operator).takes.forEach((sort, i) => {
    if (sort.kind !== "operator" && sort.kind !== "integer") match(sort, argument(i));
  });
  return letters;
}

/** Returns the flow of a sort of the signature, with its type variables replaced. */
export function flowOfSort(sort: Sort, letters: Letters): Flow {
  switch (sort.kind) {
    case "boolean":
      return booleans;
    case "integer":
      return integers;
    case "letter":
      return letters[sort.letter] ?? anyValue;
    case "set":
      return setOf(flowOfSort(sort.element, letters));
    case "sequence":
      return functionOf(integers, flowOfSort(sort.element, letters));
    case "function":
      return functionOf(flowOfSort(sort.key, letters), flowOfSort(sort.value, letters));
    default:
      return anyValue;
  }
}
