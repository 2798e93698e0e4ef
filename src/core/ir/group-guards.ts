import type { Expr } from "./ir.ts";

/**
 * Merges each run of consecutive guards among the conjuncts of an action into one conjunction. For example, `g1, g2, x'
 * = 1, g3` becomes `g1 /\ g2, x' = 1, g3`.
 */
export function groupGuards(items: readonly Expr[], isGuard: (item: Expr) => boolean): readonly Expr[] {
  const runs: Expr[][] = [];
  let previousIsGuard = false;
  for (const item of items) {
    const itemIsGuard = isGuard(item);
    if (itemIsGuard && previousIsGuard) runs[runs.length - 1].push(item);
    else runs.push([item]);
    previousIsGuard = itemIsGuard;
  }
  return runs.map((run) => (run.length === 1 ? run[0] : { kind: "and", items: run, span: run[0].span }));
}
