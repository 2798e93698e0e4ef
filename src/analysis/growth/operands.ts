import type { BuiltinName } from "../../core/ir/builtins.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Argument, LocalId, Problem } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";

/** The operators by which a number can limit another one, apart from equality. */
export const limitingOperators: readonly BuiltinName[] = ["<", "\\leq", ">", "\\geq", "..", "%"];

/** Returns, for each use of these operators in Init, Next or a constraint, all expressions that may flow into its
 *  operands. A parameter stands for the arguments of all calls. Assignments are left out. */
export function operandsOf(problem: Problem, operators: readonly BuiltinName[]): readonly (readonly Argument[])[] {
  const { program, init, next } = problem;
  const roots = [init, next, ...checksOf(problem, "restriction").map(({ expr }) => expr)].filter((e) => e !== null);
  const all = [...new Set(roots.flatMap((root) => [...reachable(root, (e) => evaluatedParts(e, program))]))];
  const lets = new Map(all.flatMap((e) => (e.kind === "let" ? e.definitions : [])).map((one) => [one.id, one]));
  const meanings = new Map<LocalId, readonly Argument[]>();
  const bind = (id: LocalId, e: Argument): void => void meanings.set(id, [...(meanings.get(id) ?? []), e]);
  for (const { id, body } of lets.values()) bind(id, body);
  for (const e of all) {
    if ("bindings" in e) for (const { variable, set } of e.bindings) bind(variable.id, set);
    if (e.kind === "filter") bind(e.binding.variable.id, e.binding.set);
    if (e.kind === "except") for (const { at } of e.updates) bind(at, e.base);
    if (e.kind !== "apply" && e.kind !== "apply-local") continue;
    const callee = e.kind === "apply" ? program.definitions[e.definition] : lets.get(e.id);
    for (const [i, { id }] of (callee?.parameters ?? []).entries()) bind(id, e.arguments[i]);
  }
  const sourcesOf = (e: Argument): readonly Argument[] => [
    ...evaluatedParts(e, program),
    ...(("id" in e && meanings.get(e.id)) || []),
  ];
  const isUse = (e: Argument): boolean =>
    e.kind === "builtin" && operators.includes(e.operator) && !(e.operator === "=" && e.arguments[0].kind === "prime");
  return all.filter(isUse).map((use) => [...reachable(use, sourcesOf)]);
}
