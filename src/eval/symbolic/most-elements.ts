import { cellsOfSet } from "./cells.ts";
import { isInteger, isSet, partsOf } from "./parts.ts";
import type { Sym } from "./sym.ts";
import type { SymTable } from "./sym-table.ts";
import { intervalSize } from "../../core/value/sizes.ts";

/** Estimates the maximum size of a set without enumerating it; Infinity for an infinite set. An interval with symbolic
 *  bounds counts as empty. */
export function mostElements(m: SymTable, s: Sym): number {
  return Math.max(
    0,
    ...partsOf(s).map(({ value }) => {
      if (!isSet(value)) return 0;
      if (value.kind !== "lazy") return cellsOfSet(m, value).length;
      const size = (of: Sym): number => mostElements(m, of);
      const product = (factors: readonly Sym[]): number => factors.reduce((n, of) => n * size(of), 1);
      const { set } = value;
      switch (set.kind) {
        case "powerset":
          return 2 ** size(set.base);
        case "functions":
          return size(set.range) ** size(set.domain);
        case "records":
          return product(set.fields.map((f) => f.set));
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
