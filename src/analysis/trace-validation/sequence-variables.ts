import type { BuiltinName } from "../../core/ir/builtins.ts";
import type { Argument, LocalId, Problem, Program, VariableId } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";

const sequenceOperators: readonly BuiltinName[] = ["Append", "Head", "Len", "SelectSeq", "SubSeq", "Tail"];

const cache = new WeakMap<Problem, ReadonlySet<VariableId>>();

/** Returns the variables that the spec uses as sequences or tuples: those passed to an operator of Sequences, or
 *  assigned `<<...>>` in a step. Values alone cannot show this, since a function of the processes 1..n is a tuple
 *  too. */
export function sequenceVariables(problem: Problem): ReadonlySet<VariableId> {
  const found = cache.get(problem) ?? findSequences(problem);
  cache.set(problem, found);
  return found;
}

function findSequences({ program, init, next, checks }: Problem): ReadonlySet<VariableId> {
  const roots = [init, next, ...checks.map(({ expr }) => expr)].filter((root) => root !== null);
  const parts = roots.flatMap((root) => [...reachable(root, (e) => evaluatedParts(e, program))]);
  const boundTo = bindingsIn(program, parts);
  // The expressions that `e` directly stands for.
  const aliases = (e: Argument): readonly Argument[] => {
    if (e.kind === "prime") return [e.body];
    if (e.kind === "local") return boundTo.get(e.id) ?? [];
    return e.kind === "apply" && e.arguments.length === 0 ? [program.definitions[e.definition].body] : [];
  };
  const used = parts.flatMap(usedAsSequences).flatMap((e) => [...reachable(e, aliases)]);
  return new Set(used.flatMap((e) => (e.kind === "variable" ? [e.variable] : [])));
}

/** Maps each LET definition among `parts` to its body, and each parameter to all the arguments that are passed to
 *  it. */
function bindingsIn(program: Program, parts: readonly Argument[]): ReadonlyMap<LocalId, readonly Argument[]> {
  const boundTo = new Map<LocalId, Argument[]>();
  const locals = new Map(parts.flatMap((e) => (e.kind === "let" ? e.definitions : [])).map((d) => [d.id, d]));
  for (const { id, body } of locals.values()) boundTo.getOrInsert(id, []).push(body);
  for (const e of parts) {
    if (e.kind !== "apply" && e.kind !== "apply-local") continue;
    const definition = e.kind === "apply" ? program.definitions[e.definition] : locals.get(e.id);
    definition?.parameters.forEach(({ id }, i) => boundTo.getOrInsert(id, []).push(e.arguments[i]));
  }
  return boundTo;
}

/** Returns the operands that `e` treats as sequences: `s` in `s \o t`, `s \in Seq(S)`, `Len(s)` or `s' = Tail(t)`. */
function usedAsSequences(e: Argument): readonly Argument[] {
  if (e.kind !== "builtin") return [];
  const [first, second] = e.arguments;
  if (e.operator === "\\o") return e.arguments;
  if (e.operator === "\\in") return second.kind === "builtin" && second.operator === "Seq" ? [first] : [];
  if (e.operator !== "=") return sequenceOperators.includes(e.operator) ? [first] : [];
  if (first.kind !== "prime") return [];
  if (second.kind === "builtin") return ["Append", "SubSeq", "Tail", "\\o"].includes(second.operator) ? [first] : [];
  return second.kind === "tuple" && second.elements.length > 0 ? [first] : [];
}
