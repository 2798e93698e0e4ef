import { mayDraw } from "../../../core/ir/effects.ts";
import type { Problem } from "../../../core/ir/ir.ts";
import { type ChoiceRules, type Hoisted, hoistChoices } from "../index.ts";
import { choiceOf, isDraw, unionOfDraws } from "./draws.ts";

/**
 * NOTE(random choices): `x' = RandomElement(S) + 1` becomes `\E r \in S : x' = r + 1`, so the behaviours are those of
 * all seeds together. That preserves invariants and action properties, but not deadlock, ENABLED and fairness.
 *
 * Checks and ENABLED still see the original draws. `name` is that of the new variables. Returns null if no draw was rewritten.
 */
export function withRandomChoices(problem: Problem, sharing: "once" | "each use", name = "random"): Hoisted | null {
  const { program, init, next } = problem;
  if (init === null || next === null || ![init, next].some((e) => mayDraw(program, e))) return null;
  const replace: ChoiceRules["replace"] = (e, chosen, fresh) =>
    e.kind === "builtin" ? choiceOf(program, e, chosen, fresh()) : null;
  const rules = { name, sharing, isChoice: isDraw, mayChoose: mayDraw, replace, unionOf: unionOfDraws };
  const hoisted = hoistChoices(problem, rules);
  return hoisted.chosen.size === 0 ? null : hoisted;
}
