import type { Span } from "../../base/span.ts";
import type { Definition, Program } from "./ir.ts";

/**
 * TLC cannot evaluate a definition such as `None == CHOOSE v : v \notin S`, so users replace it with a model value.
 * Returns the two sides of the configuration entry that does so, `None = None`, or `None = [M] None` if the definition
 * comes from an instance of M. Returns null for any other definition.
 */
export function modelValueEntry(definition: Definition): { readonly name: string; readonly value: string } | null {
  const { name, parameters, captured, body, instance } = definition;
  const hasOwnParameters = parameters.length > captured; // the others belong to an INSTANCE around it
  if (hasOwnParameters || body.kind !== "choose" || body.set !== null) return null;
  const unqualified = name.replace(/^.*!/, "");
  if (instance === undefined) return { name, value: unqualified };
  return { name: unqualified, value: `[${instance.module}] ${unqualified}` };
}

/** Returns the hint for an unbounded CHOOSE at the given span; null unless a model value can replace its definition. */
export function modelValueHint({ file, start, end }: Span, { definitions }: Program): string | null {
  const entry = definitions
    .filter(({ body: { span } }) => span.file === file && span.start <= start && end <= span.end)
    .flatMap((definition) => modelValueEntry(definition) ?? [])
    .at(-1);
  return entry === undefined
    ? null
    : `make it a model value in the configuration: CONSTANT ${entry.name} = ${entry.value}`;
}
