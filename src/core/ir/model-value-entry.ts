import type { Span } from "../../base/span.ts";
import type { Definition, Program } from "./ir.ts";

/** For a definition such as `None == CHOOSE v : v \notin S`, the two sides of the configuration entry that makes it a
 *  model value; null for any other definition. */
export function modelValueEntry(definition: Definition): { readonly name: string; readonly value: string } | null {
  const { name, parameters, captured, body, instance } = definition;
  if (parameters.length > captured || body.kind !== "choose" || body.set !== null) return null;
  const own = name.replace(/^.*!/, "");
  return instance === undefined ? { name, value: own } : { name: own, value: `[${instance.module}] ${own}` };
}

/** Returns the advice for a CHOOSE without a set at `span`, if it is in such a definition. */
export function modelValueHint({ file, start, end }: Span, { definitions }: Program): string | null {
  const entry = definitions
    .filter(({ body: { span } }) => span.file === file && span.start <= start && end <= span.end)
    .flatMap((one) => modelValueEntry(one) ?? [])
    .at(-1);
  return entry === undefined
    ? null
    : `make it a model value in the configuration: CONSTANT ${entry.name} = ${entry.value}`;
}
