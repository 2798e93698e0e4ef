import type { DefId, Expr, Program } from "./ir.ts";
import { mentionsPrime } from "./mentions-prime.ts";
import { tuning } from "../../runtime/index.ts";

/** Returns actions whose disjunction is `next`, and the program with the definitions that they need. Unlike `splitNext`
 *  it also splits below a conjunction, IF and CASE, so that each message handler gets a weight of its own. An action
 *  may fail where `next` short-circuits, so errors must be confirmed on `next`. */
export function splitActions(
  program: Program,
  next: Expr,
): { readonly program: Program; readonly actions: readonly Expr[] } {
  const definitions = [...program.definitions];
  const never: Expr = { kind: "literal", value: false, span: next.span };
  const split = (e: Expr, nesting: number): readonly Expr[] => {
    const parts = nesting <= tuning.guided.maxNesting && mentionsPrime(program, e) ? partsOf(e, nesting) : [];
    return parts.length < 2 || parts.length > tuning.guided.maxActions ? [e] : parts;
  };
  /** `rebuild` gets all branches, of which all but one are FALSE. */
  const splitBranches = (branches: readonly Expr[], nesting: number, rebuild: (all: Expr[]) => Expr): Expr[] => {
    const parts = branches.flatMap((branch, i) =>
      split(branch, nesting).map((part) => rebuild(branches.map((_, j) => (j === i ? part : never)))),
    );
    return parts.length > branches.length ? parts : [];
  };
  const partsOf = (e: Expr, nesting: number): readonly Expr[] => {
    switch (e.kind) {
      case "or":
        return e.items.flatMap((item) => split(item, nesting));
      case "exists":
      case "let":
        return split(e.body, nesting).map((body) => ({ ...e, body }));
      case "and":
        for (const [i, item] of e.items.entries()) {
          const parts = split(item, nesting + Number(e.items.length > 1));
          if (parts.length > 1) return parts.map((part) => ({ ...e, items: e.items.with(i, part) }));
        }
        return [];
      case "if":
        return splitBranches([e.then, e.else], nesting + 1, ([yes, no]) => ({ ...e, then: yes, else: no }));
      case "case":
        return splitBranches(
          [...e.arms.map((arm) => arm.value), ...(e.other ? [e.other] : [])],
          nesting + 1,
          (all) => ({
            ...e,
            arms: e.arms.map((arm, i) => ({ ...arm, value: all[i] })),
            other: all.at(e.arms.length) ?? null,
          }),
        );
      case "builtin": {
        const [first, second] = e.arguments;
        if (e.operator !== "\\cdot" || first.kind === "lambda") return [];
        return split(first, nesting).map((part) => ({ ...e, arguments: [part, second] }));
      }
      case "apply": {
        const definition = program.definitions[e.definition];
        const bodies = definition.recursive ? [] : split(definition.body, nesting);
        return (bodies.length < 2 ? [] : bodies).map((body) => {
          const id = definitions.length as DefId; // ids are branded numbers
          definitions.push({ ...definition, id, body });
          return { ...e, definition: id };
        });
      }
      default:
        return [];
    }
  };
  return { actions: split(next, 0), program: { ...program, definitions } };
}
