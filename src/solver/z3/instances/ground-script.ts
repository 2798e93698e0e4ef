import type { FunctionSymbol, Node } from "./kernel/formula-table.ts";
import type { Grounding } from "./kernel/grounding.ts";

const numeral = (n: number): string => (n < 0 ? `(- ${-n})` : `${n}`);

/** Returns the quantifier-free formulas of a refutation as lines of SMT-LIB, for another solver to confirm. */
export function groundScript({ query, asserted, core }: Grounding): readonly string[] {
  const { enumerations, assumptions } = query;
  const lines = [...enumerations].map(
    ([sort, constants]) => `(declare-datatype ${sort} (${constants.map(({ id }) => `(f${id})`).join(" ")}))`,
  );
  const sorts = new Set(["Bool", "Int", ...enumerations.keys()]);
  const symbols = new Set([...enumerations.values()].flat());
  const defined = new Set<Node>();
  const declare = (symbol: FunctionSymbol): string => {
    for (const sort of new Set([symbol.range, ...symbol.domain]).difference(sorts)) {
      lines.push(`(declare-sort ${sort} 0)`);
      sorts.add(sort);
    }
    if (!symbols.has(symbol)) lines.push(`(declare-fun f${symbol.id} (${symbol.domain.join(" ")}) ${symbol.range})`);
    symbols.add(symbol);
    return `f${symbol.id}`;
  };
  const textOf = ({ operator, operands, symbol, number, coefficients }: Node): string => {
    const items = operands.map(define);
    if (operator === "and" && items.length === 0) return "true";
    if (operator === "sum")
      return `(+ 0 ${[numeral(number), ...items.map((x, i) => `(* ${numeral(coefficients[i])} ${x})`)].join(" ")})`;
    const head = symbol === null ? operator : declare(symbol);
    return items.length === 0 ? head : `(${head} ${items.join(" ")})`;
  };
  const define = (node: Node): string => {
    if (!defined.has(node)) lines.push(`(define-fun t${node.id} () ${node.sort} ${textOf(node)})`);
    defined.add(node);
    return `t${node.id}`;
  };
  for (const formula of [...asserted, ...(core ?? []).flatMap((name) => assumptions.get(name) ?? [])])
    lines.push(`(assert ${define(formula)})`);
  return lines;
}
