import { children } from "./children.ts";
import type { Argument, Expr, LocalId, Program, VariableId } from "./ir.ts";
import { perProgram } from "./per-program.ts";

/** Identifies a choice of an action: the variable that an \E binds, or the one that `x' \in S` assigns. */
export type Chooser = LocalId | `${number}'`;

/** Identifies the choice that `x' \in S` makes for the variable x. */
export const assignmentTo = (variable: VariableId): Chooser => `${variable}'`;

const memos = perProgram(() => new WeakMap<Expr, ReadonlySet<LocalId>>());

/**
 * Returns the variables whose \E or `{e : x \in S}` occurs in `root` only positively. If `root` holds with their ranges
 * restricted, it also holds with the full ranges. A position of unknown polarity, such as an argument, counts as
 * negative.
 */
export function positiveBinders(program: Program, root: Expr): ReadonlySet<LocalId> {
  const known = memos(program).get(root);
  if (known !== undefined) return known;
  // Both sets are worklists, which grow while they are traversed. A shared expression can end up in both.
  const positive = new Set<Argument>([root]);
  const negative = new Set<Argument>();
  const letBodies = new Map<LocalId, Expr>();
  const calledBody = (e: Argument): readonly Argument[] => {
    if (e.kind === "apply") return [program.definitions[e.definition].body];
    const body = e.kind === "local" || e.kind === "apply-local" ? letBodies.get(e.id) : undefined;
    return body === undefined ? [] : [body];
  };
  for (const e of positive) {
    if (e.kind === "let") for (const { id, body } of e.definitions) letBodies.set(id, body);
    const [monotone, others] = partsByPolarity(e);
    for (const part of [...monotone, ...calledBody(e)]) positive.add(part);
    for (const part of others) negative.add(part);
  }
  for (const e of negative) for (const part of [...children(e), ...calledBody(e)]) negative.add(part);
  const excluded = new Set([...negative].flatMap(existentialVariables));
  const found = new Set([...positive].flatMap(existentialVariables).filter((id) => !excluded.has(id)));
  memos(program).set(root, found);
  return found;
}

const existentialVariables = (e: Argument): readonly LocalId[] =>
  e.kind === "exists" || e.kind === "map" ? e.bindings.map(({ variable }) => variable.id) : [];

/**
 * Splits the children of `e` into those in which it is monotone, by implication or inclusion, and the others. A LET
 * definition takes the polarity of its uses.
 */
export function partsByPolarity(e: Argument): readonly [monotone: readonly Argument[], others: readonly Argument[]] {
  switch (e.kind) {
    case "and":
    case "or":
      return [e.items, []];
    case "exists":
    case "record-set":
    case "product":
      return [children(e), []];
    case "map":
      return [e.bindings.map(({ set }) => set), [e.body]];
    case "filter":
      return [[e.binding.set], [e.body]];
    case "forall":
      return [[e.body], e.bindings.map(({ set }) => set)];
    case "let":
      return [[e.body], []];
    case "if":
      return [[e.then, e.else], [e.condition]];
    case "case":
      return [
        [...e.arms.map((arm) => arm.value), ...(e.other === null ? [] : [e.other])],
        e.arms.map((arm) => arm.guard),
      ];
    case "box-action":
    case "angle-action":
      return [[e.action], [e.subscript]];
    case "builtin": {
      const [left, right] = e.arguments;
      if (e.operator === "=>" || e.operator === "\\in" || e.operator === "->") return [[right], [left]];
      if (e.operator === "\\") return [[left], [right]];
      return e.operator === "\\union" || e.operator === "UNION" ? [e.arguments, []] : [[], e.arguments];
    }
    default:
      return [[], children(e)];
  }
}
