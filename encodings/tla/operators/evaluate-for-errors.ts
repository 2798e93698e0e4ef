// The message of Assert and the value of TLCSet do not influence a step, but TLC evaluates them, and that may fail.
// They often have no encoding. In `TLCSet(1, TLCGet(1) + f[x])`, the register has no symbolic value. If it is known to
// hold an integer, the sum fails only where `f[x]` fails or is not an integer, so encoding `f[x]` is enough.
import type { BuiltinName } from "../../../src/core/ir/builtins.ts";
import type { Argument, Expr } from "../../../src/core/ir/ir.ts";
import { throughNames } from "../../../src/core/ir/through-names.ts";
import { isInteger } from "../../../src/core/value/compare.ts";
import type { Value } from "../../../src/core/value/value.ts";
import { type Context, derive, isUnsupported, mayFail } from "../context.ts";
import { evaluate } from "../evaluate.ts";
import { hasLazySet } from "../values/mixed.ts";
import type { Sym } from "../values/sym.ts";
import { type BuiltinExpr, valueOf } from "./operands.ts";
import { listedInside } from "./pointwise.ts";

/** Records the failures of an operand whose value is not needed. Returns that value, or null if it has no encoding.
 *  Throws `Unsupported` if it cannot encode all failures. */
export function evaluateForErrors(cx: Context, e: Expr): Sym | null {
  try {
    return evaluate(cx, e);
  } catch (error) {
    if (!isUnsupported(error) || kindOf(cx, e) === null) throw error;
    cx.machine.hasSkippedOperand = true;
    return null;
  }
}

type Kind = "integer" | "boolean" | "string" | "other";

const arithmetic = { takes: "integer", gives: "integer" } as const;
const comparison = { takes: "integer", gives: "boolean" } as const;

/** The operators that are defined for all operands of one kind. */
const totalOperators: Readonly<Partial<Record<BuiltinName, { readonly takes: Kind; readonly gives: Kind }>>> = {
  "+": arithmetic,
  "-": arithmetic,
  "*": arithmetic,
  "=": comparison,
  "#": comparison,
  "<": comparison,
  ">": comparison,
  "\\leq": comparison,
  "\\geq": comparison,
  "\\o": { takes: "string", gives: "string" },
};

/** Returns the kind of the value, and records the failures of the parts that have an encoding; null if there may be
 *  further failures. */
function kindOf(cx: Context, argument: Argument): Kind | null {
  if (argument.kind === "lambda") return null;
  const e = throughNames(cx.machine.program, argument);
  try {
    switch (e.kind) {
      case "builtin":
        return kindOfBuiltin(cx, e);
      case "tuple":
        return e.elements.every((element) => kindOf(cx, element) !== null) ? "other" : null;
      case "and":
      case "or": {
        // an item may not be evaluated, so its failures need not be real
        const isolated = derive(cx, { failures: [] });
        const areBooleans = e.items.every((item) => kindOf(isolated, item) === "boolean");
        return areBooleans && !mayFail(cx, isolated.failures) ? "boolean" : null;
      }
      default:
        return kindByEncoding(cx, e);
    }
  } catch (error) {
    if (!isUnsupported(error)) throw error;
    return null;
  }
}

function kindOfBuiltin(cx: Context, e: BuiltinExpr): Kind | null {
  const total = totalOperators[e.operator];
  if (total !== undefined) return e.arguments.every((x) => kindOf(cx, x) === total.takes) ? total.gives : null;
  if (e.operator === "ToString") return kindOf(cx, e.arguments[0]) === null ? null : "string";
  if (e.operator !== "TLCGet") return kindByEncoding(cx, e);
  const keys = groundValues(valueOf(cx, e, 0));
  return keys?.every(cx.machine.holdsInteger) === true ? "integer" : null;
}

function kindByEncoding(cx: Context, e: Expr): Kind | null {
  const s = listedInside(cx, evaluate(cx, e), e.span);
  if (s.kind === "pointwise" || hasLazySet(s)) return null; // printing or storing it may evaluate more
  if (s.kind === "integer") return "integer";
  if (s.kind === "bool") return "boolean";
  const values = groundValues(s);
  if (values === null) return "other";
  if (values.every(isInteger)) return "integer";
  if (values.every((value) => typeof value === "boolean")) return "boolean";
  return values.every((value) => typeof value === "string") ? "string" : "other";
}

/** The possible values, if they are enumerated. */
function groundValues(s: Sym): readonly Value[] | null {
  if (s.kind === "ground") return [s.value];
  return s.kind === "choice" ? s.alternatives.map(({ value }) => value.value) : null;
}
