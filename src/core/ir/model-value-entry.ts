import type { Definition } from "./ir.ts";

/** For a definition such as `None == CHOOSE v : v \notin S`, the two sides of the configuration entry that makes it a
 *  model value; null for any other definition. */
export function modelValueEntry(definition: Definition): { readonly name: string; readonly value: string } | null {
  const { name, parameters, captured, body, instance } = definition;
  if (parameters.length > captured || body.kind !== "choose" || body.set !== null) return null;
  const own = name.replace(/^.*!/, "");
  return instance === undefined ? { name, value: own } : { name: own, value: `[${instance.module}] ${own}` };
}
