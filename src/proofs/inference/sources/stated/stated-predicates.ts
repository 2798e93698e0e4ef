import { reference } from "../../../../core/ir/build.ts";
import type { NamedExpr, Problem } from "../../../../core/ir/ir.ts";
import { nonBooleanKind } from "../../../../frontend/config/non-boolean.ts";
import { type Lowered, reachableDefinitions } from "../../../../frontend/lower/index.ts";
import { isPrintable } from "../../../../frontend/print/index.ts";

/**
 * Returns the printable state predicates that are defined without parameters, in the root module or in an instance that
 * Next uses. Other instances, such as the target of a refinement, describe another system. A theorem claims to
 * hold in every state, so it strengthens nothing.
 */
export function statedPredicates({ program, theoremNames }: Lowered, problem: Problem): readonly NamedExpr[] {
  const { definitions } = problem.program;
  // "I!J!" for `I!J!Op`, "" for a name of the root module, and null for a name that is not an identifier
  const instanceOf = (name: string): string | null => /^((?:\w+!)*)\w+$/.exec(name)?.[1] ?? null;
  const used = [...reachableDefinitions(definitions, problem.next === null ? [] : [problem.next])];
  const instances = new Set(["", ...used.flatMap((id) => instanceOf(definitions[id].name) ?? [])]);
  return program.definitions.flatMap((definition): readonly NamedExpr[] => {
    const { name, level, parameters, recursive, instance, body, span } = definition;
    const path = instanceOf(name);
    if (level !== 1 || parameters.length > 0 || recursive || instance?.isVariable === true) return [];
    const isBuiltIn = span.file.startsWith("<");
    if (path === null || !instances.has(path) || isBuiltIn || theoremNames.has(name.slice(path.length))) return [];
    const expr = reference(definition);
    return nonBooleanKind(program, body) === null && isPrintable(program, expr) ? [{ name, expr, span }] : [];
  });
}
