import type { Expr, Problem } from "../../core/ir/ir.ts";
import { Analysis } from "./compile/analysis.ts";
import { actionSource, expressionSource } from "./compile/root.ts";
import { CodeBase } from "./compile/unit.ts";

type Evaluated = Pick<Problem, "program" | "next"> & { readonly checks: readonly { readonly expr: Expr }[] };

/** Returns a construct of Next or a check at which the explicit evaluator may give up, although the symbolic
 *  one may evaluate it; null if there is none. Cost: it generates their code. */
export function unsupportedConstruct({ program, next, checks }: Evaluated): string | null {
  const base = new CodeBase(new Analysis(program), false, false, false);
  if (next !== null) actionSource(next, "next", base, { traced: false, labelled: false });
  for (const { expr } of checks) expressionSource(expr, 0, base, false);
  return base.unsupported;
}
