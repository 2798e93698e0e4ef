import type { BoundVariable, Expr } from "../../../core/ir/ir.ts";
import { isHarmless } from "./arguments.ts";
import { bind, type CompileContext, type Piece, valueEntry } from "./context.ts";
import { closureOver } from "./logic.ts";
import { type Origin, wholeOrigin, withdraw } from "./track-reads.ts";

// Generates narrower read reports for a variable that holds a set, so that a learned step depends only on the elements
// that matter; see NOTE(reads) and track-reads.ts. The `Origin` of a generated expression says which variable it reads.
// Each report must be emitted before its operation, which may fail.

/** Whether an origin is a variable itself, in either state. */
const isVariable = (origin: Origin | undefined): origin is Origin =>
  origin !== undefined && !origin.isUpdated && origin.path.length === 0;

/** The first two arguments of a report: the variable, and whether it is primed. */
const variableArguments = ({ variable, mode }: Origin): string => `${variable}, ${mode === 1}`;

/** Narrows the read of a set to one element, for a test of membership. */
export function readMember(element: Piece, { origin }: Piece, { block }: CompileContext): void {
  if (!isVariable(origin)) return;
  withdraw(origin);
  block.line(`R.reads.readMember(${variableArguments(origin)}, ${element.code});`);
}

/** Narrows the read of a set to its elements outside T, for `set \subseteq T` or `set \in SUBSET T`. `test` returns the
 *  code of that formula for another set. */
export function readExcess({ origin }: Piece, test: (set: string) => string, { block, unit }: CompileContext): void {
  if (!isVariable(origin)) return;
  withdraw(origin);
  const element = unit.base.fresh("x");
  block.line(`R.reads.readWhere(${variableArguments(origin)}, (${element}) => !${test(`sorted([${element}])`)});`);
}

/** Reports the elements that a union adds to `set`, or a difference removes, and returns the origin of the result. */
export function readChanged(set: Piece, change: Piece, { block }: CompileContext): Origin | undefined {
  const origin = wholeOrigin(set);
  if (origin === undefined) return undefined;
  block.line(`R.reads.readChanged(${origin.variable}, ${change.code});`);
  return { ...origin, isUpdated: true };
}

/** Narrows the read of a set that a bound variable ranges over. An element for which `test` is FALSE has no effect, so
 *  only the elements that pass its leading comparisons are read. */
export function readSelected(
  { variable, origin }: { readonly variable: BoundVariable; readonly origin?: Origin | undefined },
  test: Expr,
  context: CompileContext,
): void {
  if (!isVariable(origin) || variable.tuple !== null) return;
  const environment = bind(context.environment, [[variable.id, valueEntry("undefined", "value")]]);
  const body = guardOf(test, { ...context, environment });
  if (body === null) return;
  withdraw(origin);
  const [block] = origin.reports; // before the test that it is a set, whose failure may be caught
  const guard = closureOver({ variable, body }, { ...context, block }, (piece) => `${piece.code} !== false`);
  block.line(`R.reads.readWhere(${variableArguments(origin)}, ${guard.code});`);
}

/** Returns the first conjuncts of a formula, as long as they may be evaluated for elements that are not in the set. */
function guardOf(e: Expr, context: CompileContext): Expr | null {
  if (e.kind !== "and") return isSimple(e, context) ? e : null;
  const end = e.items.findIndex((item) => !isSimple(item, context));
  return end === 0 ? null : end < 0 ? e : { ...e, items: e.items.slice(0, end) };
}

const comparisons: ReadonlySet<string> = new Set(["=", "#", "~", "<", ">", "\\leq", "\\geq", "\\in", "\\notin"]);

/** Whether an expression only compares values that are known already, and their fields. */
function isSimple(e: Expr, context: CompileContext): boolean {
  switch (e.kind) {
    case "literal":
      return true;
    case "local": {
      const entry = context.environment.get(e.id);
      if (entry?.kind !== "inlined") return isHarmless(e, context);
      const { argument, environment } = entry;
      return argument.kind !== "lambda" && isSimple(argument, { ...context, environment });
    }
    case "apply":
      return (
        e.arguments.length === 0 && context.unit.analysis.program.definitions[e.definition].body.kind === "literal"
      );
    case "select":
      return e.argument.kind === "literal" && isSimple(e.function, context);
    case "set":
      return e.elements.every((element) => isSimple(element, context));
    case "and":
    case "or":
      return e.items.every((item) => isSimple(item, context));
    case "builtin":
      return comparisons.has(e.operator) && e.arguments.every((a) => a.kind !== "lambda" && isSimple(a, context));
    default:
      return false;
  }
}
