// Generates the JavaScript for the nondeterministic choices of an action: its disjuncts, `\E`, and `x' \in S`. Normally
// they become loops over all alternatives. For random walks they ask a sampler instead (`R.sampler`, where `R` is the
// runtime machine of the generated code).
import type { Span } from "../../../base/span.ts";
import type { Expr, VariableId } from "../../../core/ir/ir.ts";
import type { ActionContext } from "./action-context.ts";
import type { Block } from "./block.ts";
import { within } from "./context.ts";
import { bindVariable, compileBounds, loopOver, openLoop } from "./loops.ts";
import { narrowBounds } from "./narrow-bounds.ts";
import { assignmentTo } from "../../../core/ir/positive-binders.ts";

type Quantifier = Extract<Expr, { kind: "forall" | "exists" }>;

/** Whether choices are sampled. ENABLED must see every choice, or its FALSE would be wrong. */
const isSampled = ({ unit, target }: ActionContext): boolean => unit.base.sampled && target !== "enabled";

/** Returns a block for each disjunct of an action. They run in source order, or in the order that the sampler draws. */
export function disjunctBlocks(count: number, context: ActionContext): readonly Block[] {
  const indices = Array.from({ length: count }, (_, i) => i);
  if (!isSampled(context)) return indices.map(() => context.block.braced(""));
  const name = context.unit.base.fresh("i");
  const loop = context.block.braced(`for (const ${name} of R.sampler.branches([${indices.join(", ")}]))`);
  return indices.map((i) => loop.braced(`if (${name} === ${i})`));
}

/** Opens the loop over a set that an action chooses from. `set` is its name in the generated code, and the returned
 *  `name` is that of the element. `assigned` is the variable of `x' \in S`, if that is the choice. */
export function openChoice(
  set: string,
  span: Span,
  context: ActionContext,
  assigned?: VariableId,
): ReturnType<typeof openLoop> {
  const chooser = assigned === undefined || context.target === "enabled" ? undefined : assignmentTo(assigned);
  if (!isSampled(context)) return openLoop(set, { span, listed: false, chooser }, context, false);
  const { base } = context.unit;
  const name = base.fresh("x");
  return { name, block: context.block.braced(`for (const ${name} of R.sampler.choices(${set}, ${base.site(span)}))`) };
}

/** Opens the loops of an action's \E, and returns the context of their body. */
export function openChoices({ bindings, body }: Quantifier, context: ActionContext): ActionContext {
  const bounds = narrowBounds(compileBounds(bindings, context, "\\E", !isSampled(context)), body, context);
  // TLC's order: the first variable changes fastest
  return bounds.reduceRight<ActionContext>(
    (outer, bound) => {
      const isEnabled = context.target === "enabled"; // one element is enough
      // an infinite set is an error, unless a replay supplies witnesses (`R.pins`) in its place
      if (!isSampled(context) && !isEnabled && !bound.listed)
        outer.block.line(
          `if (R.pins === null) requireEnumerableSet(${bound.set}, ${outer.unit.base.site(bound.span)});`,
        );
      if (!isSampled(context)) return { ...outer, ...loopOver(bound, outer, isEnabled && bound.interval !== null) };
      const { block, name } = openChoice(bound.set, bound.span, outer);
      return { ...outer, ...bindVariable(bound.variable, name, within(outer, block), "value") };
    },
    { ...context, block: context.block.braced("") },
  );
}
