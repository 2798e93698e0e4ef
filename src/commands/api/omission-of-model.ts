import type { Model, Posed } from "../../frontend/model/index.ts";

/** Returns why the problem of a model may lack some of its behaviours, or have others; null if it is exact. */
export function omissionOfModel({ quint }: Model, { generated }: Pick<Posed, "generated">): string | null {
  if (generated) return "Gen makes only small values";
  const [assumption] = quint?.uncheckedAssumptions ?? [];
  if (assumption !== undefined) return `the assumption ${assumption} is not checked`;
  return quint?.omissions?.at(0)?.detail ?? null;
}
