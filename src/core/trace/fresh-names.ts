import type { Trace } from "./trace.ts";

/** Returns the name that a trace module gives to one of its own definitions: the usual one, with underscores appended
 *  while the spec uses it. `declared`: the spec's names, with `I!Op` for an instance. */
export function freshNames(trace: Trace, declared: Iterable<string>): (usual: string) => string {
  const taken = new Set([...trace.variables, ...[...declared].map((name) => name.split("!")[0])]);
  const fresh = (name: string): string => (taken.has(name) ? fresh(`${name}_`) : name);
  return fresh;
}
