// Lowering flattens all modules and instances into one list of definitions. This file computes the way back: the name,
// such as `I(a)!Op`, by which a module that extends the spec can refer to each definition. The printer from IR to TLA+
// needs it for certificates and other generated modules.
import { type BuiltinName, builtins, builtinsOf, isBuiltin } from "../../core/ir/builtins.ts";
import type { DefId, LibraryOperator, Namespace, Path } from "../../core/ir/ir.ts";
import { isIdentifier } from "../../core/trace/identifier.ts";
import type { Config } from "../config/config.ts";
import { standardModules } from "../module/standard-modules.ts";
import { infixOperators, postfixOperators } from "../syntax/operators.ts";
import type { Captured, InstanceContext } from "./context.ts";
import type { Entry, Lowering } from "./lowering.ts";
import { isClosed } from "./module-scope.ts";
import { languageConstants } from "./operator-names.ts";
import { resolveSymbol } from "./resolve.ts";
import { innermost } from "./symbol.ts";

/** Returns the names of the first `count` definitions. Each path is found by resolving it, so it accounts for LOCAL,
 *  substitutions and overrides. This adds entries without bodies: call it when the lowering is complete. */
export function namespaceOf(
  lowering: Lowering,
  count: number,
  config: Pick<Config, "constants" | "replacements"> | null,
): Namespace {
  const paths = pathsOf(lowering, count);
  const library = new Map<DefId | BuiltinName, LibraryOperator>(standardOperators(lowering, config));
  // a library definition without a path can still be reached through a new INSTANCE of its module
  for (const { id, name, context, local } of lowering.entries.slice(0, count)) {
    const { scope } = context;
    if (scope.library && isClosed(scope) && !local && !paths.definitions.has(id) && scope.entries.has(name))
      library.set(id, { module: scope.name, name, access: "instance" });
  }
  const replacements = (config?.replacements ?? []).map(({ target }) => target.text);
  const shared = new Set(replacements.filter((name, i) => replacements.indexOf(name) < i));
  const substituted = new Set([...lowering.substituted].filter((id) => id < count));
  return { taken: new Set(lowering.root.scope.entries.keys()), ...paths, shared, substituted, library };
}

/**
 * Resolves every name of the root module and of its named instances, and records the definition that each one means.
 */
function pathsOf(lowering: Lowering, count: number): Pick<Namespace, "definitions" | "constants" | "overridden"> {
  const definitions = new Map<DefId, Path>();
  const constants = new Map<DefId, Path>();
  const overridden = new Map<DefId, Path>();
  const instances: Instance[] = [{ context: lowering.root, path: [], parameters: [] }];
  // breadth-first, so that the shortest path wins
  for (const { context, path, parameters } of instances) {
    for (const [name, { symbol, local, passedOn }] of context.scope.entries) {
      const isDeclared = symbol.kind === "constant" || symbol.kind === "variable";
      const inner = innermost(symbol);
      const isStatement = inner.kind === "definition" && inner.node.kind === "statement";
      // other versions of a library module do not re-export the modules that it extends
      if (local || passedOn || isStatement || !isWritable(name) || (isDeclared && path.length > 0)) continue;
      const target = resolveSymbol(lowering, symbol, context, path.length > 0);
      if (target?.kind === "instance") {
        const steps = [...path, { name, arity: target.parameters.length }];
        instances.push({ context: target.context, path: steps, parameters: [...parameters, ...target.parameters] });
      }
      if (target?.kind !== "definition" || target.entry.id >= count || !takesParameters(target.entry, parameters))
        continue;
      const { id, name: own } = target.entry;
      const steps = [...path, { name, arity: target.signature.length }];
      const isRedirected = lowering.overrides.get(symbol, context, path.length > 0)?.kind === "redirect";
      const isReplacedConstant = target.anew === true;
      const pathsOfOperators = isRedirected ? overridden : definitions;
      const paths = isReplacedConstant ? constants : pathsOfOperators;
      const isOwnName = path.length === 0 && name === own;
      if (!paths.has(id) || isOwnName) paths.set(id, steps);
    }
  }
  return { definitions, constants, overridden };
}

/** An instance with the path to it, and the parameters along that path. */
interface Instance {
  readonly context: InstanceContext;
  readonly path: Path;
  readonly parameters: readonly Captured[];
}

/** Whether the leading parameters of the definition are exactly those of the instances. */
function takesParameters({ context: { captured } }: Entry, parameters: readonly Captured[]): boolean {
  return captured.length === parameters.length && captured.every(({ id }, i) => id === parameters[i].id);
}

/** Whether a module can use the name. False for a command-line expression, whose definition is named by its text. */
const isWritable = (name: string): boolean =>
  isIdentifier(name)
    ? !languageConstants.has(name)
    : name === "-." || infixOperators.has(name) || postfixOperators.has(name);

/** Lists the built-in operators of the standard modules that are not overridden, and how a module can access each. */
function standardOperators(
  { scopes, overrides, root }: Lowering,
  config: Pick<Config, "constants"> | null,
): readonly (readonly [BuiltinName, LibraryOperator])[] {
  const { entries } = root.scope;
  const assigned = new Set(config?.constants.flatMap(({ name, module }) => (module === null ? [name.text] : [])));
  /** Whether extending the module would redefine a name of the spec, or one that only its configuration has. */
  const clashes = (module: string): boolean =>
    builtinsOf(module).some((name) =>
      entries.has(name) ? entries.get(name)?.symbol.kind !== "builtin" : assigned.has(name),
    ) ||
    (standardModules.get(module)?.some(clashes) ?? true);
  const modules = new Set(Object.values(builtins).flatMap(({ module }) => module ?? []));
  modules.delete("TalusFolds"); // no other tool has it
  return [...modules].flatMap((module) => {
    const ifNotVisible = clashes(module) ? "instance" : "extends";
    return scopes.builtinEntries(module).flatMap(([name, { symbol }]) => {
      if (!isBuiltin(name) || overrides.get(symbol, root) !== null) return [];
      const inRoot = entries.get(name);
      const isVisible = inRoot?.symbol === symbol && !inRoot.local && !inRoot.passedOn;
      const operator: LibraryOperator = { module, name, access: isVisible ? "visible" : ifNotVisible };
      return [[name, operator] as const];
    });
  });
}
