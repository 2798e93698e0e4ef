import { remember } from "../../base/remember.ts";
import type { Argument, LocalId, Program } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";

/** Returns the expressions that ENABLED or a fairness condition in these formulas may evaluate. It does not
 *  follow the arguments of LET definitions. */
export function partsUnderEnabled(program: Program, formulas: readonly Argument[]): ReadonlySet<Argument> {
  const all = formulas.flatMap((e) => [...reachable(e, (part) => evaluatedParts(part, program))]);
  const bindings = bindingsOfLocals(program, all);
  const parts = new Set(
    all.filter((e) => e.kind === "enabled" || (e.kind === "temporal" && e.operator.endsWith("fairness"))),
  );
  for (const e of parts) {
    const bound = e.kind === "local" || e.kind === "apply-local" ? (bindings.get(e.id) ?? []) : [];
    for (const part of [...evaluatedParts(e, program), ...bound]) parts.add(part);
  }
  return parts;
}

/** Maps each LET definition to its body, and each operator parameter to all the arguments passed for it. */
function bindingsOfLocals(program: Program, all: Iterable<Argument>): ReadonlyMap<LocalId, readonly Argument[]> {
  const bindings = new Map<LocalId, Argument[]>();
  const listOf = remember((_: LocalId): Argument[] => [], bindings);
  for (const e of all) {
    if (e.kind === "let") for (const { id, body } of e.definitions) listOf(id).push(body);
    if (e.kind === "apply")
      for (const [i, { id }] of program.definitions[e.definition].parameters.entries()) listOf(id).push(e.arguments[i]);
  }
  return bindings;
}
