import type { DefId, Definition, Expr, Program } from "./ir.ts";
import { mentionsPrime } from "./mentions-prime.ts";

/**
 * Next is split below at most `maxNesting` conjunctions, into at most `maxActions`: each action repeats the guards
 * above it.
 */
const maxNesting = 3;
const maxActions = 512;

/**
 * Splits `next` into actions whose disjunction it is, for guided search, which gives each action its own weight. Unlike
 * `splitNext`, it also splits below a conjunction, IF and CASE: `g /\ (A \/ B)` becomes `g /\ A` and `g /\ B`.
 *
 * Splitting the body of a definition creates one copy of the definition for each part, so the result includes the
 * extended program. An action may fail where `next` short-circuits, so errors must be confirmed on `next`.
 */
export function splitActions(
  program: Program,
  next: Expr,
): { readonly program: Program; readonly actions: readonly Expr[] } {
  const definitions = [...program.definitions];
  const disabled: Expr = { kind: "literal", value: false, span: next.span };

  /** Returns the parts of `e`, or `e` alone. `nesting` counts the conjunctions and conditionals around it. */
  const split = (e: Expr, nesting: number): readonly Expr[] => {
    const parts = nesting <= maxNesting && mentionsPrime(program, e) ? partsOf(e, nesting) : [];
    return parts.length < 2 || parts.length > maxActions ? [e] : parts;
  };

  /**
   * Splits a conditional, provided that one of its branches splits. For each part of each branch, `rebuild` makes the
   * conditional in which that branch is the part and all other branches are FALSE.
   */
  const splitBranches = (branches: readonly Expr[], nesting: number, rebuild: (branches: Expr[]) => Expr): Expr[] => {
    const parts = branches.flatMap((branch, i) =>
      split(branch, nesting).map((part) => rebuild(branches.map((_, j) => (j === i ? part : disabled)))),
    );
    return parts.length > branches.length ? parts : [];
  };

  /** Splits by the outermost operator. A result with fewer than two parts means that `e` does not split. */
  const partsOf = (e: Expr, nesting: number): readonly Expr[] => {
    switch (e.kind) {
      case "or":
        return e.items.flatMap((item) => split(item, nesting));
      case "if":
        return splitBranches([e.then, e.else], nesting + 1, ([yes, no]) => ({ ...e, then: yes, else: no }));
      case "case": {
        const branches = [...e.arms.map((arm) => arm.value), ...(e.other ? [e.other] : [])];
        return splitBranches(branches, nesting + 1, (values) => ({
          ...e,
          arms: e.arms.map((arm, i) => ({ ...arm, value: values[i] })),
          other: values.at(e.arms.length) ?? null,
        }));
      }
      case "builtin": {
        const [first, second] = e.arguments;
        if (e.operator !== "\\cdot" || first.kind === "lambda") return [];
        return split(first, nesting).map((part) => ({ ...e, arguments: [part, second] }));
      }
      default: {
        const isGuarded = e.kind === "and" && e.items.length > 1;
        return distribute(e, definitions, (inner) => split(inner, isGuarded ? nesting + 1 : nesting));
      }
    }
  };
  return { actions: split(next, 0), program: { ...program, definitions } };
}

/**
 * Distributes an \E, a LET, a conjunction or a call over the disjuncts that `split` finds inside it. A conjunction
 * splits by the first conjunct that does, and a call by copies of its definition, which are added to `definitions`.
 * Returns `e` alone if nothing splits.
 */
export function distribute(
  e: Expr,
  definitions: Definition[],
  split: (inner: Expr) => readonly Expr[],
): readonly Expr[] {
  switch (e.kind) {
    case "exists":
    case "let":
      return split(e.body).map((body) => ({ ...e, body }));
    case "and":
      for (const [i, item] of e.items.entries()) {
        const parts = split(item);
        if (parts.length > 1) return parts.map((part) => ({ ...e, items: e.items.with(i, part) }));
      }
      return [e];
    case "apply": {
      const definition = definitions[e.definition];
      const bodies = definition.recursive ? [] : split(definition.body);
      if (bodies.length < 2) return [e];
      return bodies.map((body) => ({ ...e, definition: addCopy(definitions, definition, body) }));
    }
    default:
      return [e];
  }
}

/** Adds a copy of the definition with another body, and returns its id. Steps keep their labels. */
export function addCopy(definitions: Definition[], definition: Definition, body: Expr): DefId {
  const id = definitions.length as DefId; // ids are indices
  definitions.push({ ...definition, id, body });
  return id;
}
