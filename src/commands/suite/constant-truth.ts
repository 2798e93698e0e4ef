import { remember } from "../../base/remember.ts";
import { constantValues } from "../../semantics/problem/constant-values.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Expr, LocalId, Program } from "../../core/ir/ir.ts";
import { sameExpression } from "../../core/ir/same-expression.ts";

/** Null means that the value may depend on the behaviour. */
type Truth = boolean | null;

// The connectives of Kleene's three-valued logic.
const not = (truth: Truth): Truth => (truth === null ? null : !truth);
const and = (truths: readonly Truth[]): Truth => not(or(truths.map(not)));
function or(truths: readonly Truth[]): Truth {
  if (truths.includes(true)) return true;
  return truths.includes(null) ? null : false;
}

/** Whether two expressions are syntactically equal, with the same free variables. */
const same = (a: Argument, b: Argument): boolean =>
  sameExpression(a, b, new Map([...freeLocals(a).keys()].map((id) => [id, id])));

/** Whether `a` is `~b`. */
const negates = (a: Expr, b: Expr): boolean => a.kind === "builtin" && a.operator === "~" && same(a.arguments[0], b);

/** Returns a function that gives the truth value of a formula in every behaviour, as far as three-valued constant
 *  folding shows it: `TRUE \/ P`, `[]<>TRUE`, `[][TRUE]_x`, `FALSE ~> P`, `P => P`, `\A x \in {} : P`. Any other form
 *  gives null. `talus test` uses it to notice a property that has been made trivially true. */
export function constantTruth(program: Program): (e: Argument) => Truth {
  const valueOf = constantValues(program);
  const locals = new Map<LocalId, Expr>();
  const truth: (e: Argument) => Truth = remember((e: Argument): Truth => {
    const value = e.kind === "lambda" ? null : valueOf(e);
    return typeof value === "boolean" ? value : fold(e);
  }, new WeakMap());
  const implies = ([a, b]: readonly Argument[]): Truth => same(a, b) || or([not(truth(a)), truth(b)]);
  const fold = (e: Argument): Truth => {
    switch (e.kind) {
      case "or":
        return e.items.some((a) => e.items.some((b) => negates(a, b))) || or(e.items.map(truth));
      case "and":
        return and(e.items.map(truth));
      case "if": {
        const condition = truth(e.condition);
        if (condition !== null) return truth(condition ? e.then : e.else);
        return truth(e.then) === truth(e.else) ? truth(e.then) : null;
      }
      case "forall":
      case "exists": {
        const ifEmpty = e.kind === "forall";
        if (truth(e.body) === ifEmpty) return ifEmpty;
        // With this constant body, the quantifier has the value `ifEmpty` exactly if one of its sets is empty.
        const bySets = valueOf({ ...e, body: { kind: "literal", value: !ifEmpty, span: e.span } });
        if (bySets === ifEmpty) return ifEmpty;
        return bySets === null ? null : truth(e.body);
      }
      case "apply": {
        const { recursive, body } = program.definitions[e.definition];
        return recursive ? null : truth(body);
      }
      case "let":
        for (const { id, body, recursive } of e.definitions) if (!recursive) locals.set(id, body);
        return truth(e.body);
      case "local":
      case "apply-local": {
        const body = locals.get(e.id);
        return body === undefined ? null : truth(body);
      }
      case "prime":
        return truth(e.body);
      case "box-action":
        // With a constant subscript, every step is a stuttering step.
        return truth(e.action) === true || valueOf(e.subscript) !== null ? true : null;
      case "builtin":
        if (e.operator === "~") return not(truth(e.arguments[0]));
        if (e.operator === "=>") return implies(e.arguments);
        return (e.operator === "=" || e.operator === "<=>") && same(e.arguments[0], e.arguments[1]) ? true : null;
      case "temporal":
        if (e.operator === "leads-to") return implies(e.arguments);
        return e.operator === "always" || e.operator === "eventually" ? truth(e.arguments[0]) : null;
      default:
        return null;
    }
  };
  return truth;
}
