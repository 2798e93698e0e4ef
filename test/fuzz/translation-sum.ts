import { checksumOf } from "../../src/frontend/pluscal/index.ts";
import { parseUnits } from "../../src/frontend/syntax/index.ts";

/**
 * Returns a checksum of a PlusCal translation, by which ours is compared with that of the standard translator. It
 * ignores layout, parentheses and whether conjunctions are bulleted. Text that does not parse gives "wrong".
 */
export function translationSum(text: string): string {
  const { units, diagnostics } = parseUnits(text, "");
  if (diagnostics.length > 0) return "wrong";
  return checksumOf(JSON.stringify(units.map(normalize)));
}

/** Strips the spans from a syntax tree, and flattens nested junctions. */
function normalize(node: unknown): unknown {
  if (Array.isArray(node)) return node.map(normalize);
  if (typeof node !== "object" || node === null) return node;
  const entries = Object.entries(node).filter(([key]) => key !== "span" && key !== "bulleted");
  const result = Object.fromEntries(entries.map(([key, value]) => [key, normalize(value)]));
  if (result.kind !== "junction" || !Array.isArray(result.items)) return result;
  const items = result.items.flatMap((item) =>
    item.kind === "junction" && item.operator === result.operator ? item.items : [item],
  );
  return items.length === 1 ? items[0] : { ...result, items };
}
