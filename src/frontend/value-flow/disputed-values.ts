// NOTE(disputed values): TLA+ leaves a division by a negative number undefined, and Apalache truncates negative
// constants. A spec without a dialect rounds down, and gets a warning. This file finds the divisions that may get such
// operands; the stage `disputedValues` then searches a problem in which they fail instead, and withdraws the warnings for
// those that never do.
import { noSpan, type Span } from "../../base/span.ts";
import { type Diagnostic, sortDiagnostics } from "../../core/diagnostic/index.ts";
import { call, conditional, junction, literal, local } from "../../core/ir/build.ts";
import type { Argument, Expr, LocalDefinition, LocalId, Problem, Program } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { localLimit } from "../../core/ir/shift-locals.ts";
import { formulasOf } from "../config/assemble.ts";
import { valueFlowDiagnostic } from "./catalogue.ts";
import { type Call, isDivision, mayRepeatKey, operandsOf } from "./disputed-expressions.ts";
import { definitionBodies } from "./ordered-strings.ts";
import { SignFlow } from "./sign-flow.ts";

/** A division that may have a disputed value. */
export interface Dispute {
  readonly expr: Call;
  /** The operands whose sign matters. */
  readonly signs: readonly ("dividend" | "divisor")[];
}

export const disputeCodes = ["W366"] as const;

export const isDisputeWarning = ({ code }: Diagnostic): boolean => disputeCodes.some((own) => own === code);

/** Returns the divisions of a problem that may have a disputed value. It ignores guards, so it errs towards too many. */
export function disputesIn(problem: Problem): readonly Dispute[] {
  const { program } = problem;
  if (program.dialect !== undefined) return [];
  const expressions = expressionsOf(program, formulasOf(problem));
  let flow: SignFlow | undefined;
  return expressions.filter(isDivision).flatMap((expr): readonly Dispute[] => {
    flow ??= new SignFlow(program, expressions);
    const [dividend, divisor] = expr.arguments;
    // TLA+ defines the result for a negative dividend, but Apalache truncates where it folds constants
    const isTruncated = flow.isFolded(dividend) && flow.isFolded(divisor);
    const signs = [
      ...(isTruncated && flow.isSigned(dividend) ? (["dividend"] as const) : []),
      // `%` fails for a negative divisor
      ...(expr.operator === "\\div" && flow.isSigned(divisor) ? (["divisor"] as const) : []),
    ];
    return signs.length === 0 ? [] : [{ expr, signs }];
  });
}

/** Returns W292 and W367 for the expressions of a translated Quint spec on which its simulator and Apalache may differ. */
export function quintDisputes(program: Program): readonly Diagnostic[] {
  const expressions = expressionsOf(program, definitionBodies(program));
  let flow: SignFlow | undefined;
  const warnings = expressions.flatMap((e) => {
    if (mayRepeatKey(program, e)) return [valueFlowDiagnostic("W367", undefined, e.span)];
    if (!isDivision(e)) return [];
    flow ??= new SignFlow(program, expressions);
    const symbol = e.operator === "%" ? "%" : "/";
    return flow.isSigned(e.arguments[0]) ? [valueFlowDiagnostic("W292", { symbol }, e.span)] : [];
  });
  return sortDiagnostics([...new Map(warnings.map((one) => [placeOf(one.span), one])).values()]);
}

function expressionsOf(program: Program, formulas: readonly Expr[]): readonly Argument[] {
  const all: Expr = { kind: "tuple", elements: formulas, span: noSpan };
  return [...reachable(all, (e) => (keepsVariables(e) ? [] : evaluatedParts(e, program)))];
}

/** `UNCHANGED <<x, y>>` makes no new value, and such tuples can be most of a large spec. */
const keepsVariables = (e: Argument): boolean =>
  e.kind === "unchanged" && e.body.kind === "tuple" && e.body.elements.every(({ kind }) => kind === "variable");

/** Identifies a place in the text. The instances of a module share it. */
export const placeOf = ({ file, start, end }: Span): string => `${start} ${end} ${file}`;

/** Returns one warning for each place. `confirmed` has the places where a search has met a disputed value. */
export function disputeWarnings(
  disputes: readonly Dispute[],
  confirmed: ReadonlySet<string> = new Set(),
): readonly Diagnostic[] {
  const byPlace = new Map(disputes.map((dispute) => [placeOf(dispute.expr.span), dispute]));
  const warnings = [...byPlace.values()].map(({ expr: { operator, span } }) =>
    valueFlowDiagnostic("W366", { symbol: operator, isCertain: confirmed.has(placeOf(span)) }, span),
  );
  return sortDiagnostics(warnings);
}

/** Returns the problem in which each of these expressions fails an assertion, at its own span, where its value is disputed. */
export function failingOnDisputes<P extends Problem>(problem: P, disputes: readonly Dispute[]): P {
  const { program, init, next, checks, liveness, fairness } = problem;
  const byExpr = new Map<Expr, Dispute>(disputes.map((dispute) => [dispute.expr, dispute]));
  let nextId = localLimit(program, formulasOf(problem));
  const define = (body: Expr): LocalDefinition => {
    const id = nextId++ as LocalId;
    return { id, name: `operand${id}`, parameters: [], body: rewrite(body), recursive: false, span: body.span };
  };
  const rewrite = (e: Expr): Expr => {
    const dispute = byExpr.get(e);
    if (dispute === undefined) return mapParts(e, rewrite);
    const definitions = operandsOf(dispute.expr).map(define);
    const operands = definitions.map(local);
    const [isDisputed, value] = ofDivision(dispute, operands);
    const assertion = { ...call("Assert", call("~", isDisputed), literal("a disputed value")), span: e.span };
    return { kind: "let", definitions, body: conditional(assertion, { ...value, span: e.span }, value), span: e.span };
  };
  const named = <T extends { readonly expr: Expr }>(one: T): T => ({ ...one, expr: rewrite(one.expr) });
  const definitions = program.definitions.map((one) => ({ ...one, body: rewrite(one.body) }));
  return {
    ...problem,
    program: { ...program, definitions, assumptions: program.assumptions.map(named) },
    init: init && rewrite(init),
    next: next && rewrite(next),
    checks: checks.map(named),
    liveness: liveness.map(named),
    fairness: fairness.map(rewrite),
  };
}

/** Returns the condition that a division is disputed, and its value. All tools agree if there is no remainder. */
function ofDivision({ expr, signs }: Dispute, [a, b]: readonly Expr[]): readonly [Expr, Expr] {
  const zero = literal(0);
  const leavesRest = (divisor: Expr): Expr => call("#", call("%", a, divisor), zero);
  const cases = signs.map((sign) =>
    sign === "divisor"
      ? junction("and", [call("<", b, zero), leavesRest(call("-", zero, b))])
      : junction("and", [call("<", a, zero), call(">", b, zero), leavesRest(b)]),
  );
  return [junction("or", cases), call(expr.operator, a, b)];
}
