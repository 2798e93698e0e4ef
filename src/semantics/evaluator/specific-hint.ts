// Improves the hints of three evaluation errors: an unbounded CHOOSE or quantifier (E522), a variable that is read
// before it is assigned (E519), and an element in place of a set (E511).
import type { Span } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { children } from "../../core/ir/children.ts";
import type { Argument, Program } from "../../core/ir/ir.ts";
import { modelValueHint } from "../../core/ir/model-value-entry.ts";
import { reachable } from "../../core/ir/reachable.ts";
import { printValue } from "../../core/value/print.ts";
import type { OperatorCall } from "./evaluation-error.ts";

/** Replaces the general hint of an evaluation error if its location and call stack show the cause. */
export function withSpecificHint(diagnostic: Diagnostic, calls: readonly OperatorCall[], program: Program): Diagnostic {
  const hint = specificHint(diagnostic, calls, program);
  return hint === null ? diagnostic : { ...diagnostic, hint };
}

function specificHint(
  { code, span, message }: Diagnostic,
  calls: readonly OperatorCall[],
  program: Program,
): string | null {
  switch (code) {
    case "E511": {
      const [operator] = message.split(" ");
      return takesTwoSets.has(operator) ? setOperandHint(operator, span, program) : null;
    }
    case "E519":
      return (
        elementAssignmentHint(span, program) ??
        parameterHint(span, program) ??
        unassignedHint([span, ...calls.map((call) => call.span)], program)
      );
    case "E522":
      return modelValueHint(span, program);
    default:
      return null;
  }
}

const takesTwoSets: ReadonlySet<string> = new Set(["\\cup", "\\union", "\\cap", "\\intersect", "\\"]);

/** In `S \cup {e}` the braces are there, so S is at fault. */
function setOperandHint(operator: string, span: Span, { definitions }: Program): string {
  const hasBraces = partsAround(span, definitions).some(
    (e) => e.kind === "builtin" && contains(e.span, span) && contains(span, e.span) && e.arguments[1]?.kind === "set",
  );
  return hasBraces
    ? "the left operand must be a set too: the empty set is {}, and a sequence grows by Append(s, e)"
    : `put a single element in braces: S ${operator} {e}`;
}

/** Recognizes `f[n]' = e` and `f'[n] = e` at `span`, on a branch that does not assign `f'` itself. */
function elementAssignmentHint(span: Span, { definitions, variables }: Program): string | null {
  for (const { body } of definitions.filter((definition) => contains(definition.body.span, span))) {
    const onBranch = (e: Argument): readonly Argument[] =>
      ["or", "if", "case"].includes(e.kind) && contains(e.span, span)
        ? children(e).filter((part) => contains(part.span, span))
        : children(e);
    const targets = [...reachable(body, onBranch)].flatMap(leftSide);
    const target = targets.find((e) => contains(e.span, span));
    const { base, keys, isPrimed } = selection(target ?? body);
    if (target === undefined || !isPrimed || keys.length === 0 || base.kind !== "variable") continue;
    const isWhole = (e: Argument): boolean =>
      e.kind === "prime" && e.body.kind === "variable" && e.body.variable === base.variable;
    if (targets.some(isWhole)) return null;
    return exceptHint(variables[base.variable].name, keys);
  }
  return null;
}

/** Recognizes `v[n]' = e` in an operator whose argument for `v` is at `span`, and which never assigns `v'` itself. */
function parameterHint(span: Span, { definitions }: Program): string | null {
  for (const e of partsAround(span, definitions)) {
    if (e.kind !== "apply") continue;
    const { body, parameters } = definitions[e.definition];
    const parameter = parameters.find(
      (_, i) => e.arguments[i].kind === "variable" && contains(e.arguments[i].span, span),
    );
    if (parameter === undefined) continue;
    const sides = [...reachable(body)].flatMap(leftSide).map(selection);
    const targets = sides.filter(({ base, isPrimed }) => isPrimed && base.kind === "local" && base.id === parameter.id);
    if (targets.length > 0 && targets.every(({ keys }) => keys.length > 0))
      return exceptHint(parameter.name, targets[0].keys);
  }
  return null;
}

/** Returns all parts of the definitions that contain `span`. */
const partsAround = (span: Span, definitions: Program["definitions"]): readonly Argument[] =>
  definitions.flatMap(({ body }) => (contains(body.span, span) ? [...reachable(body)] : []));

const leftSide = (e: Argument): readonly Argument[] =>
  e.kind === "builtin" && (e.operator === "=" || e.operator === "\\in") ? [e.arguments[0]] : [];

const exceptHint = (name: string, keys: readonly string[]): string =>
  `an element cannot be assigned by itself: write ${name}' = [${name} EXCEPT !${keys.join("")} = ...]`;

/** Takes `f[a].b'` apart into `f` and the text of its selectors. */
function selection(e: Argument): {
  readonly base: Argument;
  readonly keys: readonly string[];
  readonly isPrimed: boolean;
} {
  if (e.kind === "prime") return { ...selection(e.body), isPrimed: true };
  if (e.kind !== "select") return { base: e, keys: [], isPrimed: false };
  const { argument, isField } = e;
  const inner = selection(e.function);
  const text =
    argument.kind === "literal" ? printValue(argument.value) : argument.kind === "local" ? argument.name : "...";
  return { ...inner, keys: [...inner.keys, isField === true ? `.${text.slice(1, -1)}` : `[${text}]`] };
}

const contains = (outer: Span, inner: Span): boolean =>
  outer.file === inner.file && outer.start <= inner.start && inner.end <= outer.end;

/** Recognizes two causes of a read before the assignment: an INSTANCE that substitutes an expression for a variable,
 *  and an action that is used as a condition. `stack` has the location of the error, then those of the calls. */
function unassignedHint(stack: readonly Span[], { definitions }: Program): string | null {
  const isOnStack = (e: Argument): boolean => stack.some((span) => contains(e.span, span));
  const active = definitions.filter(({ body }) => isOnStack(body));
  const substituted = active.find(({ instance, body }) => instance?.isVariable === true && body.kind !== "variable");
  if (substituted !== undefined)
    return `the INSTANCE substitutes an expression for the variable '${substituted.name}', and an expression cannot be assigned: substitute a variable, or check the instance's specification as a PROPERTY`;
  const parts = active.flatMap(({ body }) => [...reachable(body)]).filter(isOnStack);
  const isAssignment = parts.some((e) => {
    const target = assignedBy(e);
    return target !== null && isOnStack(target);
  });
  // a condition that calls no action, such as IF x' = 1, more likely just precedes the assignment
  return isAssignment && parts.flatMap(testsOf).some((test) => stack.slice(1).some((call) => contains(test.span, call)))
    ? "an action that is the test of an IF, CASE, ~ or => assigns nothing: test ENABLED A and take A in the branch, or write A \\/ B"
    : null;
}

/** Returns the expression that `e` would assign as a conjunct of an action. */
function assignedBy(e: Argument): Argument | null {
  if (e.kind === "unchanged") return e;
  const isRelation = e.kind === "builtin" && (e.operator === "=" || e.operator === "\\in");
  return isRelation && e.arguments[0].kind === "prime" ? e.arguments[0] : null;
}

/** Returns the operands that are only evaluated for their truth value. */
function testsOf(e: Argument): readonly Argument[] {
  if (e.kind === "if") return [e.condition];
  if (e.kind === "case") return e.arms.map(({ guard }) => guard);
  return e.kind === "builtin" && (e.operator === "~" || e.operator === "=>") ? [e.arguments[0]] : [];
}
