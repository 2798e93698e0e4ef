import { absurd } from "../../base/invariant.ts";
import type { Scopes } from "../../frontend/lower/build-scope.ts";
import type { LoadedModules } from "../../frontend/module/loaded.ts";
import type { ModuleNode, Unit } from "../../frontend/syntax/tree.ts";
import { Names } from "./names.ts";
import { namesOfBounds, namesOfExpression, namesOfInstance } from "./names-of-expression.ts";
import { namesOfFacts, namesOfProof, namesOfStatement } from "./names-of-proof.ts";
import type { Occurrence } from "./occurrence.ts";

/** Returns all names in a module and its nested modules, with their meanings. Unresolved names are left out. Cost:
 *  linear in the text. */
export function namesOfModule(scopes: Scopes, { modules }: LoadedModules, module: ModuleNode): readonly Occurrence[] {
  const scope = scopes.scopeOf(module.name.text);
  if (scope === null) return [];
  const names = new Names(scopes, modules, scope);
  namesOfUnits(names, module);
  return names.found;
}

function namesOfUnits(names: Names, module: ModuleNode): void {
  names.add(module.name, { kind: "module", name: module.name.text, node: module });
  for (const name of module.extends) names.module(name);
  for (const unit of module.units) namesOfUnit(names, unit);
}

/** Records the names of a top-level unit. No locals are in scope yet, so `null` is passed for them. */
function namesOfUnit(names: Names, unit: Unit): void {
  switch (unit.kind) {
    case "constants":
    case "recursive":
      return unit.declarations.forEach(({ name }) => names.declared(name));
    case "variables":
      return unit.names.forEach((name) => names.declared(name));
    case "operator":
      names.declared(unit.name);
      return namesOfExpression(names, unit.body, names.parameters(unit.parameters, null));
    case "function":
      names.declared(unit.name);
      return namesOfExpression(names, unit.body, namesOfBounds(names, unit.bounds, null));
    case "instance-definition":
      names.declared(unit.name);
      return void namesOfInstance(names, unit.instance, names.parameters(unit.parameters, null));
    case "instance":
      return void namesOfInstance(names, unit.instance, null);
    case "assume":
      if (unit.name !== null) names.declared(unit.name);
      return namesOfExpression(names, unit.body, null);
    case "theorem":
      if (unit.name !== null) names.declared(unit.name);
      return namesOfProof(names, unit.proof, namesOfStatement(names, unit.statement, null));
    case "facts":
      return namesOfFacts(names, unit.facts, null);
    case "module": {
      const nested = names.scope.modules.get(unit.name.text);
      return nested === undefined ? undefined : namesOfUnits(names.nested(nested.scope), unit);
    }
    default:
      return absurd(unit);
  }
}
