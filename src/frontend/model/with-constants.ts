import type { ModelRequest } from "./model.ts";

/** Returns the request with these values for the constants. */
export function withConstants(request: ModelRequest, constants: readonly string[]): ModelRequest {
  const nameOf = (text: string): string => /\w*/.exec(text.trim())?.[0] ?? "";
  const names = new Set(constants.map(nameOf));
  const kept = (request.constants ?? []).filter((text) => !names.has(nameOf(text)));
  const all = [...kept, ...constants];
  return all.length === 0 ? request : { ...request, constants: all };
}
