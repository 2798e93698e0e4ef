import type { ModelRequest } from "./model.ts";

/** Returns the request with one more state constraint. That of a Quint spec is `written` in Quint for command lines,
 *  and read as `tla`. */
export function withConstraint(request: ModelRequest, written: string, tla = written): ModelRequest {
  const { constraints = [], translatedOptions: options } = request;
  const constrained = { ...request, constraints: [...constraints, tla] };
  if (options === undefined) return constrained;
  const given = options.find((option) => option.startsWith("constraint="));
  const extended = given === undefined ? `constraint=${written}` : `${given},${written}`;
  return { ...constrained, translatedOptions: [...options.filter((option) => option !== given), extended] };
}
