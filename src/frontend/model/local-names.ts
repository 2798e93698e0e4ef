// Certificates and trace modules are generated modules that extend the spec. They cannot see its LOCAL definitions,
// although a configuration can name these. The functions here find such names.
import { noSpan } from "../../base/span.ts";
import type { Config, ConstantAssignment, ConstantReplacement } from "../config/config.ts";
import { canonicalName } from "../lower/operator-names.ts";
import type { Model } from "./model.ts";

/** Whether a name, or the first step of a path, is LOCAL in the root module. A module that extends it cannot use it. */
export const isLocalName = ({ lowered }: Model, path: string): boolean =>
  lowered?.localNames.has(canonicalName(path.replace(/^(\w+)!.*/, "$1"))) === true;

/**
 * Returns the configuration in which each override of a LOCAL name has the form `C = [Root] v`, so that it still
 * applies in a module that extends the root module.
 */
export function withLocalOverrides(model: Model, config: Config): Config {
  const qualified = <T extends ConstantAssignment | ConstantReplacement>(entry: T): T =>
    entry.module === null && isLocalName(model, entry.name.text)
      ? { ...entry, module: { text: model.name, span: noSpan } }
      : entry;
  return { ...config, constants: config.constants.map(qualified), replacements: config.replacements.map(qualified) };
}

/** Returns the LOCAL names that the configuration and the request may look up, except the overridden ones. */
export function usedLocalNames(model: Model): readonly string[] {
  const { config, request, expressions } = model;
  const behaviour = [config?.specification, config?.init, config?.next].flatMap((name) => name?.text ?? []);
  const configured = [
    config?.invariants,
    config?.properties,
    config?.constraints,
    config?.actionConstraints,
    config?.view,
    config?.symmetry,
    config?.replacements.map(({ target }) => target),
  ].flatMap((names) => names ?? []);
  const requested = [request.init, request.next, request.constantInit, request.invariants, request.properties];
  return [
    ...(behaviour.length === 0 ? ["Init", "Next", "Spec"] : behaviour),
    ...configured.map(({ text }) => text),
    ...requested.flatMap((names) => names ?? []),
  ].filter((name) => isLocalName(model, name) && !expressions.includes(name));
}
