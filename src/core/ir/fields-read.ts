import { children } from "./children.ts";
import { freeLocals } from "./free-locals.ts";
import type { Argument, LocalId, Program } from "./ir.ts";
import { perProgram } from "./per-program.ts";

/** Field names in ascending order; null for the whole value. */
export type Fields = readonly string[] | null;

const known = perProgram(() => new WeakMap<Argument, Map<LocalId, Fields>>());

/** Returns the fields that `e` reads of a free local, also in the definitions to which it passes the local. Returns null
 *  if it uses the local in any other way. */
export function fieldsRead(program: Program, e: Argument, id: LocalId): Fields {
  if (!freeLocals(e).has(id)) return [];
  const byLocal = known(program).get(e) ?? new Map<LocalId, Fields>();
  known(program).set(e, byLocal);
  if (!byLocal.has(id)) byLocal.set(id, fieldsOfParts(program, e, id));
  return byLocal.get(id) ?? null;
}

function fieldsOfParts(program: Program, e: Argument, id: LocalId): Fields {
  const isLocal = (part: Argument): boolean => part.kind === "local" && part.id === id;
  if (isLocal(e)) return null;
  if (
    e.kind === "select" &&
    isLocal(e.function) &&
    e.argument.kind === "literal" &&
    typeof e.argument.value === "string"
  )
    return [e.argument.value];
  const called = e.kind === "apply" ? program.definitions[e.definition] : null;
  const parts = (e.kind === "apply" ? e.arguments : children(e)).map((part, i) =>
    called?.recursive === false && isLocal(part)
      ? fieldsRead(program, called.body, called.parameters[i].id)
      : fieldsRead(program, part, id),
  );
  return parts.includes(null) ? null : [...new Set(parts.flatMap((fields) => fields ?? []))].sort();
}
