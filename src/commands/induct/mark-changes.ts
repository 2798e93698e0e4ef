import type { NamedExpr } from "../../core/ir/ir.ts";
import type { Obligation } from "../../proofs/induction/obligation.ts";
import type { ResultCache } from "../../proofs/induction/result-cache.ts";
import type { Budget } from "../../runtime/index.ts";
import type { LemmaRow } from "../answer/lemma-row.ts";

/** A row of an earlier run, with the digest of its formula. */
interface EarlierRow extends Pick<LemmaRow, "name" | "broken"> {
  readonly digest: string | null;
}

/** Marks the rows that the edits since the last run with this key have repaired or broken, and keeps the rows for the
 *  next run unless the budget is spent. A lemma is recognized by its formula, or else by its name. */
export function withChanges(
  rows: readonly LemmaRow[],
  obligations: readonly Obligation[],
  key: string,
  cache: ResultCache,
  budget: Budget,
): readonly LemmaRow[] {
  const conjuncts = new Map<string, NamedExpr>(obligations.map(({ conjunct }) => [conjunct.name, conjunct]));
  const current = rows.map(({ name, broken }): EarlierRow => {
    const conjunct = conjuncts.get(name);
    const isFormula = conjunct !== undefined && !name.endsWith(" can be evaluated");
    return { name, broken, digest: isFormula ? cache.digestOf(conjunct.expr) : null };
  });
  const entry = cache.lastingEntry<readonly EarlierRow[]>(["rows", key]);
  const earlier = entry.get();
  if (budget.spent() === null) entry.set(current);
  if (earlier === undefined) return rows;
  // the name of a numbered conjunct passes to another one when a conjunct is inserted
  const hasMoved = ({ digest }: EarlierRow): boolean => digest !== null && current.some((now) => now.digest === digest);
  return rows.map((row, i) => {
    const { digest } = current[i];
    const same = earlier.filter((old) => digest !== null && old.digest === digest);
    const named = (old: EarlierRow): boolean => old.name === row.name;
    const before = same.find(named) ?? same.at(0) ?? earlier.find((old) => named(old) && !hasMoved(old));
    const wasBroken = before?.broken ?? [];
    if (row.broken.some((place) => !wasBroken.includes(place))) return { ...row, change: "new failure" };
    const isRepaired = wasBroken.length > 0 && row.status !== "broken" && row.status !== "open";
    return isRepaired ? { ...row, change: "repaired" } : row;
  });
}
