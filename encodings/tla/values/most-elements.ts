import { cellsOfSet } from "./cells.ts";
import { isInteger, isSet, partsOf } from "./parts.ts";
import type { Sym } from "./sym.ts";
import type { SymTable } from "./sym-table.ts";
import { intervalSize } from "../../../src/core/value/sizes.ts";

/** Estimates the maximum size of a symbolic set without enumerating it; Infinity for an infinite set. If the value has
 *  several alternatives, the largest counts. An interval with symbolic bounds counts as empty. */
export function mostElements(m: SymTable, sym: Sym): number {
  return Math.max(
    0,
    ...partsOf(sym).map(({ value }) => {
      if (!isSet(value)) return 0;
      if (value.kind !== "lazy") return cellsOfSet(m, value).length;
      // a lazy set is described by its constructor, so its size follows from those of the operands
      const size = (operand: Sym): number => mostElements(m, operand);
      const product = (factors: readonly Sym[]): number =>
        factors.map(size).reduce((n, m) => (n === 0 || m === 0 ? 0 : n * m), 1);
      const { set } = value;
      switch (set.kind) {
        case "powerset":
          return 2 ** size(set.base);
        case "functions":
          return size(set.range) ** size(set.domain);
        case "records":
          return product(set.fields.map((field) => field.set));
        case "product":
          return product(set.factors);
        case "union":
          return size(set.left) + size(set.right);
        case "difference":
          return size(set.left);
        case "intersection":
          return Math.min(size(set.left), size(set.right));
        case "filter":
          return size(set.base);
        case "interval":
          return set.low.kind === "ground" &&
            set.high.kind === "ground" &&
            isInteger(set.low.value) &&
            isInteger(set.high.value)
            ? intervalSize(set.low.value, set.high.value)
            : 0;
        default:
          return Infinity;
      }
    }),
  );
}
