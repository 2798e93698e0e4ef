import { implication } from "../../core/ir/build.ts";
import type { Expr, Program } from "../../core/ir/ir.ts";
import { reaches } from "../../core/ir/reaches.ts";

const isCompound = reaches(
  (e) => ["forall", "exists", "or"].includes(e.kind) || (e.kind === "builtin" && e.operator === "=>"),
);

/**
 * Splits a predicate at the conjunctions under its universal quantifiers, implications, LETs and definitions. The predicate
 * is TRUE exactly if all parts are, and a part is much easier to prove than the whole.
 *
 * `\A i \in S : A /\ B` gives `\A i \in S : A` and `\A i \in S : A => B`. A simple conjunct stays as a premise,
 * since it may guard the evaluation of a later one. Without the others, a part can only be harder to prove.
 */
export function splitClaim(program: Program, e: Expr): readonly Expr[] {
  const partsOf = (inner: Expr, around: (part: Expr) => Expr): readonly Expr[] => {
    const parts = splitClaim(program, inner);
    return parts.length < 2 ? [e] : parts.map(around);
  };
  switch (e.kind) {
    case "and":
      return e.items.flatMap((item, i) => {
        const guards = e.items.slice(0, i).filter((earlier) => !isCompound(program, earlier));
        return splitClaim(program, item).map((part) => implication(guards, part));
      });
    case "forall":
    case "let":
      return partsOf(e.body, (body) => ({ ...e, body }));
    case "builtin": {
      const [premise, conclusion] = e.arguments;
      if (e.operator !== "=>" || conclusion.kind === "lambda") return [e];
      return partsOf(conclusion, (part) => ({ ...e, arguments: [premise, part] }));
    }
    case "apply": {
      const { parameters, body, recursive } = program.definitions[e.definition];
      const values = e.arguments.filter((argument) => argument.kind !== "lambda");
      if (recursive || values.length < e.arguments.length) return [e];
      // the parts mention the parameters, so a LET binds these to the arguments
      const definitions = parameters.map(({ id, name }, i) => ({
        id,
        name,
        parameters: [],
        body: values[i],
        recursive,
        span: e.span,
      }));
      return partsOf(body, (part) =>
        values.length === 0 ? part : { kind: "let", definitions, body: part, span: e.span },
      );
    }
    default:
      return [e];
  }
}
