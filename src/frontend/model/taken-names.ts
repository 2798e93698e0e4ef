import type { Model } from "./model.ts";

/** The names that a module which extends the spec must not define: those of the spec, and those that only its
 *  configuration has. An entry for an undeclared name has no effect on the spec, but would override a new definition. */
export function takenNames({ lowered, config }: Model): readonly string[] {
  if (lowered === null) return [];
  // a certificate declares the model value of an entry `v = v` under that name
  const assigned = (config?.constants ?? []).filter(
    ({ name, value }) => typeof value !== "object" || value.kind !== "model" || value.name !== name.text,
  );
  const configured = [...assigned, ...(config?.replacements ?? [])]
    .filter(({ name, module }) => module === null && !lowered.local.names.has(name.text)) // see `withLocalNames`
    .map(({ name }) => name.text);
  return [...lowered.names, ...lowered.program.variables.map((v) => v.name), ...configured];
}
