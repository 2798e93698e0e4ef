// An expression of a request may name the model values of the configuration, as traces do. Each one that it names
// becomes a LOCAL definition, which the configuration overrides. So reductions see a named element, and generated
// modules do not expect the spec to declare it.
import { noSpan as span } from "../../base/span.ts";
import { modelValue } from "../../core/value/construct.ts";
import type { Config } from "../config/config.ts";
import { modelValuesOf } from "../lower/config-overrides.ts";
import { lower } from "../lower/lower.ts";
import type { OperatorDefinition } from "../syntax/tree.ts";
import { type Given, sourceOf, type WithExpressions } from "./given-expressions.ts";

/** Lowers a spec with the `given` expressions, in which an unknown name may be a model value. Also returns the
 *  configuration that it has used. */
export function lowerWithModelValues(
  { loaded, expressions }: WithExpressions,
  config: Config | null,
  given: readonly Given[],
): ReturnType<typeof lower> & { readonly config: Config | null } {
  const plain = { ...lower(loaded, config), config };
  if (plain.lowered !== null || config === null) return plain;
  const sources = new Map(given.map((option) => [option.file, sourceOf(option)]));
  const unknownNames = plain.diagnostics
    .filter(({ code }) => code === "E220")
    .map(({ span: { file, start, end } }) => sources.get(file)?.slice(start, end));
  const names = [...new Set(modelValuesOf(config))].filter((name) => unknownNames.includes(name));
  if (names.length === 0) return plain;

  const definitions = names.map((text): OperatorDefinition => {
    const body = { kind: "boolean", value: true, span } as const;
    return { kind: "operator", local: true, name: { text, span }, parameters: [], body, span };
  });
  const root = { ...loaded.root, units: loaded.root.units.toSpliced(-expressions.length, 0, ...definitions) };
  const modules = new Map(loaded.modules).set(root.name.text, root);
  const overrides = definitions.map(({ name }) => ({
    name,
    module: null,
    arguments: null,
    value: modelValue(name.text),
    span,
  }));
  // an entry for an undeclared name has no effect on the spec, and must not override a new definition
  const constants = config.constants.filter(({ name, module }) => module !== null || !names.includes(name.text));
  const extended = { ...config, constants: [...constants, ...overrides] };
  return { ...lower({ ...loaded, root, modules }, extended), config: extended };
}
