import type { Trace } from "./trace.ts";

/**
 * Returns a function that names the definitions of a module generated from a trace. It appends underscores to the usual
 * name until that clashes with no variable of the trace and no name in `declared`. A declared name `I!Op` reserves `I`.
 */
export function freshNames(trace: Trace, declared: Iterable<string>): (usual: string) => string {
  const taken = new Set([...trace.variables, ...[...declared].map((name) => name.split("!")[0])]);
  const fresh = (name: string): string => (taken.has(name) ? fresh(`${name}_`) : name);
  return fresh;
}
