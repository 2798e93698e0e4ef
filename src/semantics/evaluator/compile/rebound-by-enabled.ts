import { freeLocals } from "../../../core/ir/free-locals.ts";
import type { Argument, LocalId } from "../../../core/ir/ir.ts";
import { isPrimed } from "../../../core/ir/mentions-prime.ts";
import { perProgram } from "../../../core/ir/per-program.ts";
import { evaluatedParts, reachable } from "../../../core/ir/reachable.ts";
import { boundExpressions } from "./bound-expressions.ts";

export interface Rebound {
  readonly locals: ReadonlySet<LocalId>;
  /** The expressions that these locals are bound to. */
  readonly expressions: ReadonlySet<Argument>;
}

/** Finds the parameters and LET definitions that may read the next state, and may be used under an ENABLED within their
 *  scope. That ENABLED has its own next state, so their values must not be cached across it. */
export const reboundByEnabled = perProgram((program): Rebound => {
  const used = new Set<LocalId>();
  const use = (e: Argument): void => {
    for (const id of freeLocals(e).keys()) used.add(id);
  };
  for (const { body } of program.definitions) for (const e of reachable(body)) if (e.kind === "enabled") use(e);
  const locals = new Set<LocalId>();
  const expressions = new Set<Argument>();
  const partsOutsideEnabled = (e: Argument): readonly Argument[] =>
    e.kind === "enabled" ? [] : evaluatedParts(e, program);
  const readsNext = (e: Argument): boolean =>
    e.kind === "local" || e.kind === "apply-local" ? locals.has(e.id) : e.kind !== "enabled" && isPrimed(e);
  for (let size = 0; size < used.size + locals.size;) {
    size = used.size + locals.size;
    for (const [id, e] of boundExpressions(program)) {
      if (!used.has(id)) continue;
      use(e);
      if (![...reachable(e, partsOutsideEnabled)].some(readsNext)) continue;
      locals.add(id);
      expressions.add(e);
    }
  }
  return { locals, expressions };
});
