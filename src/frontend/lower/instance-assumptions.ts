import type { Span } from "../../base/span.ts";
import type { DefId } from "../../core/ir/ir.ts";
import type { InstanceContext } from "./context.ts";
import { lowerExpr } from "./lower-expr.ts";
import type { InstanceAssumption } from "./lowered.ts";
import type { Lowering } from "./lowering.ts";
import type { Formula } from "./module-scope.ts";
import { childContext } from "./resolve.ts";
import type { InstanceSite } from "./symbol.ts";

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
  return plainSites(lowering, outer).flatMap((site) => {
    const context = childContext(lowering, outer, site);
    const through = [...path, site.node.span];
    const own = site.target.assumptions
      .filter(({ home, isAxiom }) => !home.library && !isAxiom)
      .map((formula) => ({ module: formula.home.name, definition: define(lowering, formula, context), through }));
    return [...own, ...instanceAssumptions(lowering, context, through)];
  });
}

/**
 * Lowers the assumptions that `Program.assumptions` lacks: every AXIOM, and the ASSUMEs of each instance that is
 * used so far. Those of an instance with parameters, or inside a LET, take its captured parameters.
 */
export function uncheckedAssumptions(lowering: Lowering): readonly DefId[] {
  const checked = new Set(lowering.root.scope.assumptions.filter(({ isAxiom }) => !isAxiom));
  const contexts = new Set([lowering.root, ...lowering.entries.map(({ context }) => context.search?.plain ?? context)]);
  for (const context of contexts) {
    // an instance around or within a used one need not have a definition of its own
    if (context.instance !== null) contexts.add(context.instance.frame.context);
    for (const site of plainSites(lowering, context)) contexts.add(childContext(lowering, context, site));
  }
  return [...contexts].flatMap((context) =>
    context.scope.assumptions
      .filter((formula) => !formula.home.library && !(context.instance === null && checked.has(formula)))
      .map((formula) => define(lowering, formula, context)),
  );
}

/** Returns the INSTANCE statements without parameters for the user's modules, here or in an extended module. */
function plainSites({ scopes }: Lowering, { scope }: InstanceContext): readonly InstanceSite[] {
  const inherited = [...scope.extended].flatMap((name) => scopes.scopeOf(name)?.sites ?? []);
  return [...inherited, ...scope.sites].filter((site) => !site.target.library && site.parameters.length === 0);
}

function define(lowering: Lowering, formula: Formula, context: InstanceContext): DefId {
  const { body, home, position } = formula;
  return lowering.define(formula, context, {
    name: "ASSUME",
    span: body.span,
    parameters: [],
    lower: (renaming) => lowerExpr(lowering, { context, scope: home, position, environment: null, renaming }, body),
  }).id;
}
