// The mutation operators of `talus mutate`, which makes small changes to a spec to see whether its properties notice.
import { fileName } from "../../base/path.ts";
import type { Span } from "../../base/span.ts";
import type { BuiltinName } from "../../core/ir/builtins.ts";
import type { Argument, Expr, Program } from "../../core/ir/ir.ts";
import { evaluatedParts } from "../../core/ir/reachable.ts";

export type MutationOperator =
  | "drop-guard" // a conjunct becomes TRUE
  | "shift-comparison" // < becomes <=, and the reverse; likewise > and >=
  | "weaken-quantifier" // \A becomes \E
  | "skip-update" // x' = e or x' \in S becomes UNCHANGED x
  | "drop-fairness" // WF or SF becomes TRUE
  | "condition-true" // the condition of an IF becomes TRUE
  | "condition-false";

/** Whether a mutation counts towards the mutation score and its threshold: all do but those of an IF's condition. */
export const isScored = ({ operator }: Mutation): boolean => !operator.startsWith("condition-");

/** One change to the behaviour of a spec. It applies to every use of its place in the source, in all instances. */
export interface Mutation {
  readonly operator: MutationOperator;
  readonly span: Span;
}

/** Names a mutation in any model that reads the same module, such as a certificate that extends the spec. */
export function keyOf({ operator, span }: Mutation): string {
  return `${operator}:${span.start}:${span.end}:${fileName(span.file)}`;
}

const shifted: Readonly<Partial<Record<BuiltinName, BuiltinName>>> = {
  "<": "\\leq",
  "\\leq": "<",
  ">": "\\geq",
  "\\geq": ">",
};

/** Returns the mutations of an expression within `parent`, each with its result. Any conjunct can be dropped here;
 *  `listMutations` keeps only the guards. */
export function replacementsOf(e: Expr, parent: Argument | null): readonly (Mutation & { readonly result: Expr })[] {
  const { span } = e;
  const dropped: Expr = { kind: "literal", value: true, span };
  if (e.kind === "temporal")
    return e.operator.endsWith("-fairness") ? [{ operator: "drop-fairness", span, result: dropped }] : [];
  const results: (readonly [operator: MutationOperator, result: Expr])[] =
    parent?.kind === "and" ? [["drop-guard", dropped]] : [];
  if (parent?.kind === "if" && parent.condition === e && e.kind !== "literal")
    results.push(["condition-true", dropped], ["condition-false", { kind: "literal", value: false, span }]);
  if (e.kind === "forall") results.push(["weaken-quantifier", { ...e, kind: "exists" }]);
  if (e.kind === "builtin") {
    const [left] = e.arguments;
    const operator = shifted[e.operator];
    if (operator !== undefined) results.push(["shift-comparison", { ...e, operator }]);
    if ((e.operator === "=" || e.operator === "\\in") && left.kind === "prime")
      results.push(["skip-update", { kind: "unchanged", body: left.body, span }]);
  }
  return results.map(([operator, result]) => ({ operator, span, result }));
}

/** An assertion is a property although it occurs in an action, so nothing in it is mutated. */
export const isAssertion = (e: Argument): boolean => e.kind === "builtin" && e.operator === "Assert";

/** Returns the subexpressions that may be mutated. */
export const mutableParts = (e: Argument, program: Program): readonly Argument[] =>
  isAssertion(e) ? [] : evaluatedParts(e, program);
