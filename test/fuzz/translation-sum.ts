import { checksumOf } from "../../src/frontend/pluscal/index.ts";
import { parseUnits } from "../../src/frontend/syntax/index.ts";

/** A short text that two translations share when they define the same, whatever their layout and parentheses are, and
 *  whether conjunctions are written as lists. */
export function translationSum(text: string): string {
  const { units, diagnostics } = parseUnits(text, "");
  if (diagnostics.length > 0) return "wrong";
  return checksumOf(JSON.stringify(units.map(plain)));
}

/** A tree without spans, in which a conjunction of conjunctions is one. */
function plain(node: unknown): unknown {
  if (Array.isArray(node)) return node.map(plain);
  if (typeof node !== "object" || node === null) return node;
  const entries = Object.entries(node).filter(([key]) => key !== "span" && key !== "bulleted");
  const result = Object.fromEntries(entries.map(([key, value]) => [key, plain(value)]));
  if (result.kind !== "junction" || !Array.isArray(result.items)) return result;
  const items = result.items.flatMap((item) =>
    item.kind === "junction" && item.operator === result.operator ? item.items : [item],
  );
  return items.length === 1 ? items[0] : { ...result, items };
}
