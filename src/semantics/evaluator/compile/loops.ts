import type { Span } from "../../../base/span.ts";
import type { Binding, BoundVariable, Expr } from "../../../core/ir/ir.ts";
import type { Block } from "./block.ts";
import { bind, call, type CompileContext, type Entry, keep, type PieceType, valueEntry, within } from "./context.ts";
import { compile } from "./expr.ts";
import type { LocalId } from "../../../core/ir/ir.ts";
import type { Chooser } from "../../../core/ir/positive-binders.ts";

/** The set of a binding, evaluated: the name of a set (a value or lazy), or of the two ends of an interval that is not
 *  made into a set. */
export interface Bound {
  readonly variable: BoundVariable;
  readonly set: string;
  readonly interval: { readonly low: string; readonly high: string } | null;
  /** The set is a value, never lazy. */
  readonly listed: boolean;
  readonly span: Span;
  /** The binding is one of `{e : x \in S}`. */
  readonly isImage?: true;
}

/** Evaluates the sets of `bindings`, in order. With `asIntervals`, an interval is not made into a set. */
export function compileBounds(
  bindings: readonly Binding[],
  context: CompileContext,
  operator: string,
  asIntervals = true,
): readonly Bound[] {
  return bindings.map((binding) => compileBound(binding.variable, binding.set, context, operator, asIntervals));
}

function compileBound(
  variable: BoundVariable,
  e: Expr,
  context: CompileContext,
  operator: string,
  asInterval: boolean,
): Bound {
  if (
    asInterval &&
    e.kind === "builtin" &&
    e.operator === ".." &&
    variable.tuple === null &&
    !context.unit.analysis.isConstant(e)
  ) {
    const [a, b] = e.arguments;
    if (a.kind !== "lambda" && b.kind !== "lambda") {
      const left = compile(a, context);
      const right = compile(b, context);
      const low = call(context, "intervalEnd", [left.code], e.span, "int").code;
      const high = call(context, "intervalEnd", [right.code], e.span, "int").code;
      return { variable, set: "emptySet", interval: { low, high }, listed: true, span: e.span };
    }
  }
  const piece = compile(e, context);
  if (piece.type === "set") return { variable, set: piece.code, interval: null, listed: true, span: e.span };
  const set = call(context, "set", [piece.code, JSON.stringify(operator)], e.span, "any");
  return { variable, set: set.code, interval: null, listed: false, span: e.span };
}

type Searching = boolean | "infinite";

/** Opens a loop over the elements of the bound, in ascending order, and returns the context of its body. `searching`:
 *  candidates may stand for an infinite set, and go before the elements of a long interval, since one element is
 *  enough; "infinite" asks only for the former. */
export function loopOver(bound: Bound, context: CompileContext, searching: Searching): CompileContext {
  const { base } = context.unit;
  if (bound.interval !== null) {
    const name = base.fresh("x");
    const { low, high } = bound.interval;
    const [pinned, tried, i, n] = ["p", "w", "i", "n"].map((prefix) => base.fresh(prefix));
    const [site, witnesses] = [base.site(bound.span), searching === true ? "R.witnesses" : "null"];
    const operands = [bound.variable.id, low, high, site, bound.isImage === true].join(", ");
    context.block.line(`const ${pinned} = R.pins?.inInterval(${operands}) ?? null;`);
    call(context, "requireEnumerable", [`${pinned} ?? ${witnesses}`, low, high], bound.span, "value");
    context.block.line(`const ${tried} = ${pinned} ?? candidates(${witnesses}, ${low}, ${high});`);
    const isCandidate = `${i} < ${tried}.length`;
    const hasMore = `${pinned} === null ? ${n} <= ${high} : ${isCandidate}`;
    const advance = `${isCandidate} ? ${i}++ : (${n} = nextInteger(${n}))`;
    const body = context.block.braced(`for (let ${i} = 0, ${n} = ${low}; ${hasMore}; ${advance})`);
    body.line(`const ${name} = ${isCandidate} ? ${tried}[${i}] : ${n};`);
    return bindVariable(bound.variable, name, within(context, body), "int");
  }
  const { block, name } = openLoop(bound.set, { ...bound, chooser: bound.variable.id }, context, searching);
  return bindVariable(bound.variable, name, within(context, block), "value");
}

/** A loop over the elements of the set called `set`; in its body, `name` is the element. */
export function openLoop(
  set: string,
  {
    span,
    listed,
    isImage,
    chooser,
  }: Pick<Bound, "span" | "listed" | "isImage"> & { readonly chooser?: Chooser | undefined },
  context: CompileContext,
  searching: Searching,
): { readonly block: Block; readonly name: string } {
  const { base } = context.unit;
  const [name, list, rest, i] = ["x", "a", "g", "i"].map((prefix) => base.fresh(prefix));
  if (listed) {
    context.block.line(`const ${list} = ${set}.elements;`);
    const body = context.block.braced(`for (let ${i} = 0; ${i} < ${list}.length; ${i}++)`);
    body.line(`const ${name} = ${list}[${i}];`);
    return { block: body, name };
  }
  const site = base.site(span);
  const pinned =
    chooser === undefined ? "" : `R.pins?.inSet(${JSON.stringify(chooser)}, ${set}, ${site}, ${isImage === true}) ?? `;
  const witnesses =
    searching === "infinite" ? `${set}.finite ? null : R.witnesses` : searching ? "R.witnesses" : "null";
  context.block.line(`let ${rest} = null;`);
  context.block.line(
    `let ${list} = ${set}.kind === "set" ? ${set}.elements : (${rest} = ${pinned}cursor(${set}, ${witnesses}, ${site})).next();`,
  );
  const outer = context.block.braced(`while (${list} !== null)`);
  const block = outer.braced(`for (let ${i} = 0; ${i} < ${list}.length; ${i}++)`);
  outer.line(`${list} = ${rest} === null ? null : ${rest}.next();`);
  countIteration({ ...context, block });
  block.line(`const ${name} = ${list}[${i}];`);
  return { block, name };
}

/** An evaluation that no longer stops at a witness may never end, so it gives up the symmetry after so many iterations. */
const maxIterations = 2 ** 20;

/** Counts an iteration, in code for NOTE(hidden-errors). */
export function countIteration({ unit: { base }, block }: CompileContext): void {
  if (base.findsHiddenErrors) block.line(`if (++R.iterations > ${maxIterations}) rejectInEveryOrder("a long loop");`);
}

/** The context in which the JavaScript variable `name` is the bound variable; a tuple pattern also binds its parts. */
export function bindVariable(
  variable: BoundVariable,
  name: string,
  context: CompileContext,
  type: PieceType,
): CompileContext {
  countIteration(context);
  const entries: [LocalId, Entry][] = [[variable.id, valueEntry(name, type)]];
  if (variable.tuple !== null) {
    const span = variable.tuple[0]?.span;
    const parts =
      span === undefined
        ? name
        : call(
            context,
            "matchTuple",
            [name, String(variable.tuple.length), JSON.stringify(variable.name)],
            span,
            "value",
          ).code;
    variable.tuple.forEach((part, i) => {
      entries.push([part.id, valueEntry(keep(context, `${parts}[${i}]`, "value").code, "value")]);
    });
  }
  return { ...context, environment: bind(context.environment, entries) };
}
