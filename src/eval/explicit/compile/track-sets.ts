import type { BoundVariable, Expr } from "../../../core/ir/ir.ts";
import { isHarmless } from "./arguments.ts";
import { bind, type CompileContext, type Piece, valueEntry } from "./context.ts";
import { closureOver } from "./logic.ts";
import { type Origin, wholeOrigin, withdraw } from "./track-reads.ts";

// Narrows the reads of a variable that holds a set to some of its elements; see NOTE(reads).

/** Whether an origin is a variable itself, in either state. */
const isVariable = (origin: Origin | undefined): origin is Origin =>
  origin !== undefined && !origin.isUpdated && origin.path.length === 0;

const subjectOf = ({ variable, mode }: Origin): string => `${variable}, ${mode === 1}`;

/** Narrows the read of `set` for a test of membership. Like the others, it must precede the operation. */
export function readMember(element: Piece, { origin }: Piece, { block }: CompileContext): void {
  if (!isVariable(origin)) return;
  withdraw(origin);
  block.line(`R.reads.readMember(${subjectOf(origin)}, ${element.code});`);
}

/** Narrows the read of `set` for `set \subseteq T` or `set \in SUBSET T`, which the elements of T cannot make FALSE.
 *  `test` returns the code of that formula for another set. */
export function readExcess({ origin }: Piece, test: (set: string) => string, { block, unit }: CompileContext): void {
  if (!isVariable(origin)) return;
  withdraw(origin);
  const element = unit.base.fresh("x");
  block.line(`R.reads.readWhere(${subjectOf(origin)}, (${element}) => !${test(`sorted([${element}])`)});`);
}

/** Reports the elements that a union adds to `set`, or a difference removes, and returns the origin of the result. */
export function readChanged(set: Piece, change: Piece, { block }: CompileContext): Origin | undefined {
  const origin = wholeOrigin(set);
  if (origin === undefined) return undefined;
  block.line(`R.reads.readChanged(${origin.variable}, ${change.code});`);
  return { ...origin, isUpdated: true };
}

/** Narrows the read of a set that `variable` ranges over, where an element has no effect if `test` is FALSE for it. */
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
  block.line(`R.reads.readWhere(${subjectOf(origin)}, ${guard.code});`);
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
      if (entry?.kind === "value") return entry.action === undefined;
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
