import type { Span } from "../../base/span.ts";
import type { InstanceContext } from "./context.ts";
import { lowerExpr } from "./lower-expr.ts";
import type { InstanceAssumption } from "./lowered.ts";
import type { Lowering } from "./lowering.ts";
import { childContext } from "./resolve.ts";

/**
 * Lowers the ASSUMEs of the user's modules that `outer` instantiates, at any depth. Each becomes a definition, with the
 * substitutions of its INSTANCE applied. `path` has the INSTANCE statements that lead to `outer`.
 *
 * Instances with parameters and those inside a LET are left out, because their constants have no single value.
 */
export function instanceAssumptions(
  lowering: Lowering,
  outer: InstanceContext = lowering.root,
  path: readonly Span[] = [],
): readonly InstanceAssumption[] {
  const { scope } = outer;
  // a site is an INSTANCE statement, here or in a module that this one extends
  const inherited = [...scope.extended].flatMap((name) => lowering.scopes.scopeOf(name)?.sites ?? []);
  const sites = [...inherited, ...scope.sites];
  return sites.flatMap((site) => {
    if (site.target.library || site.parameters.length > 0) return [];
    const context = childContext(lowering, outer, site);
    const through = [...path, site.node.span];
    const own = site.target.assumptions
      .filter(({ home, isAxiom }) => !home.library && !isAxiom)
      .map((formula): InstanceAssumption => {
        const { body, home, position } = formula;
        const { id } = lowering.define(formula, context, {
          name: "ASSUME",
          span: body.span,
          parameters: [],
          lower: (renaming) =>
            lowerExpr(lowering, { context, scope: home, position, environment: null, renaming }, body),
        });
        return { module: home.name, definition: id, through };
      });
    return [...own, ...instanceAssumptions(lowering, context, through)];
  });
}
