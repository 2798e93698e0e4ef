// A temporal property can hold although a few steps violate it whatever follows, if a constraint cuts off all their fair
// continuations. Only the bounded search looks for such prefixes (W617), so it runs after an answer of another engine.
import type { Checked } from "../answer/index.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { NamedExpr } from "../../core/ir/ir.ts";
import { placeOf } from "../../frontend/value-flow/index.ts";
import { tuning } from "../../runtime/index.ts";
import { advisory } from "../runner/advisory.ts";
import type { Work } from "../runner/stage.ts";
import { defaultLength } from "../task/options.ts";
import { premiseDiagnostic } from "./goals/catalogue.ts";
import { workFor } from "./goals/decide-goals.ts";
import { sideQuery } from "./side-query.ts";

export const badPrefixes = advisory("bad prefixes", ({ model: { request }, options }) => {
  if (options.besideOthers === true || request.mutation !== undefined) return null;
  let warnings: readonly Diagnostic[] = [];
  const after = (answer: Checked): Work | null => {
    const { problem, model } = answer;
    const unsearched = problem?.liveness.filter((property) => lacksPrefixSearch(property, answer)) ?? [];
    if (problem === null || unsearched.length === 0 || options.signal?.aborted === true) return null;
    return async ({ budget, ask }) => {
      const { mayHideBadPrefix } = await import("../../semantics/temporal/may-hide-bad-prefix.ts");
      const { needsLasso = false, stutters, seed, length = answer.bound ?? defaultLength } = options;
      const liveness = mayHideBadPrefix({ ...problem, liveness: unsearched }, needsLasso);
      if (liveness.length === 0) return;
      const { bounded } = await import("../portfolio/strategies/bounded.ts");
      const checks = checksOf(problem, "restriction");
      const temporal = { ...problem, checks, liveness, checkDeadlock: false, postcondition: null };
      const share = budget.child({ workSeconds: Math.max(tuning.stages.sideQuery, workFor(answer, false).engine) });
      const own = { length, needsLasso, stutters, seed, crossCheck: false };
      const found = await ask(sideQuery({ ...model, problem: temporal }, options, bounded, share, own));
      const open = liveness.filter((property) => lacksPrefixSearch(property, found, true)).map(({ name }) => name);
      warnings = [
        ...found.warnings.filter(({ code }) => code === "W617"),
        ...(open.length === 0 ? [] : [premiseDiagnostic("N619", { names: open, length }, liveness[0].span)]),
      ];
    };
  };
  return { after, advise: () => ({ warnings }) };
});

/** Whether the answer has neither a bad prefix of the property, nor a finished bounded search for one. Unless `isAsked`,
 *  only a property that the answer says holds needs that. */
function lacksPrefixSearch({ name, span }: NamedExpr, answer: Checked, isAsked = false): boolean {
  const isOwn = (id: { readonly kind: string; readonly name: string }): boolean =>
    id.kind === "temporal" && id.name === name;
  const holds = answer.obligations?.some((one) => isOwn(one) && "within" in one.result) === true;
  const isShown = answer.warnings.some((one) => one.code === "W617" && placeOf(one.span) === placeOf(span));
  return !isShown && (holds ? answer.engine !== "bmc" : isAsked);
}
