import { remember } from "../../base/remember.ts";
import { constantValues } from "../../eval/problem/constant-values.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Expr, LocalId, Program } from "../../core/ir/ir.ts";
import { sameExpression } from "../../core/ir/same-expression.ts";

/** Null means that the value may depend on the behaviour. */
type Truth = boolean | null;

const not = (truth: Truth): Truth => (truth === null ? null : !truth);
const or = (truths: readonly Truth[]): Truth => (truths.includes(true) ? true : truths.includes(null) ? null : false);
const same = (a: Argument, b: Argument): boolean =>
  sameExpression(a, b, new Map([...freeLocals(a).keys()].map((id) => [id, id])));
const negates = (a: Expr, b: Expr): boolean => a.kind === "builtin" && a.operator === "~" && same(a.arguments[0], b);

/** Returns the truth value that a formula has in every behaviour, as far as three-valued constant folding shows it:
 *  `TRUE \/ P`, `[]<>TRUE`, `[][TRUE]_x`, `FALSE ~> P`, `P => P`, `\A x \in {} : P`. Any other form is null. */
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
        return not(or(e.items.map(truth).map(not)));
      case "if": {
        const condition = truth(e.condition);
        if (condition !== null) return truth(condition ? e.then : e.else);
        return truth(e.then) === truth(e.else) ? truth(e.then) : null;
      }
      case "forall":
      case "exists": {
        const ifEmpty = e.kind === "forall";
        if (truth(e.body) === ifEmpty) return ifEmpty;
        const bySets = valueOf({ ...e, body: { kind: "literal", value: !ifEmpty, span: e.span } });
        return bySets === ifEmpty ? ifEmpty : bySets === null ? null : truth(e.body);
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
