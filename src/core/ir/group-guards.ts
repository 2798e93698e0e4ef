import type { Expr } from "./ir.ts";

/** Returns the conjuncts of an action, with each run of consecutive guards as one conjunction. */
export function groupGuards(items: readonly Expr[], isGuard: (item: Expr) => boolean): readonly Expr[] {
  const runs: Expr[][] = [];
  let isInRun = false;
  for (const item of items) {
    const guards = isGuard(item);
    if (guards && isInRun) runs[runs.length - 1].push(item);
    else runs.push([item]);
    isInRun = guards;
  }
  return runs.map((run) => (run.length === 1 ? run[0] : { kind: "and", items: run, span: run[0].span }));
}
