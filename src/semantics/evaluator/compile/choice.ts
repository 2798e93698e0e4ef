// Generates the JavaScript for CHOOSE under symmetry reduction (`base.watched`). CHOOSE takes the least witness, which
// a permutation may change. So the generated code passes all candidates to runtime/interchange.ts, which tests whether
// the result depends on that order.
import { freeLocals } from "../../../core/ir/free-locals.ts";
import type { Expr, LocalId, Program } from "../../../core/ir/ir.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import { type Access, bind, call, type CompileContext, type Entry, keep, type Piece, within } from "./context.ts";
import { asBoolean, compile } from "./expr.ts";
import { closureOver } from "./logic.ts";

type Choose = Extract<Expr, { kind: "choose" }>;
type Let = Extract<Expr, { kind: "let" }>;
type Select = Extract<Expr, { kind: "select" }>;

/** Compiles CHOOSE under symmetry reduction, where all candidates must be examined. See `runtime/interchange.ts`. */
export function compileWatchedChoose(e: Choose & { readonly set: Expr }, context: CompileContext): Piece {
  const from = compile(e.set, context);
  return call(context, "chosen", ["R", from.code, testOf(e, context)], e.span, "value");
}

/**
 * Compiles `LET x == CHOOSE y \in S : p IN e` under symmetry reduction. The value of `e` may be the same for every
 * choice, as in a sum that takes one element at a time. Returns null for any other LET.
 */
export function compileLetOfChoice(e: Let, context: CompileContext): Piece | null {
  const { analysis, base } = context.unit;
  const index = base.watched
    ? e.definitions.findIndex(
        (definition) => definition.parameters.length === 0 && !definition.recursive && isChoice(definition.body),
      )
    : -1;
  if (index < 0) return null;
  const { id, body: choice } = e.definitions[index];
  const later = e.definitions.slice(index + 1);
  const rest: Expr = later.length === 0 ? e.body : { ...e, definitions: later };
  const mayChangeStates = analysis.usedUnderPrime(rest).has(id) || mayEnterEnabled(analysis.program, rest);
  if (!isChoice(choice) || (mayChangeStates && !isRigid(choice, context))) return null;
  // the earlier definitions become an outer LET
  if (index > 0)
    return compile(
      { ...e, definitions: e.definitions.slice(0, index), body: { ...e, definitions: e.definitions.slice(index) } },
      context,
    );
  return withChoice(id, choice, rest, context);
}

/** Compiles `(CHOOSE x \in S : p).field` under symmetry reduction: the field may be the same for all candidates. */
export function compileSelectOfChoice(e: Select, context: CompileContext): Piece | null {
  const { function: choice } = e;
  if (!context.unit.base.watched || !isChoice(choice)) return null;
  const { id, name } = choice.variable; // the id can be reused once the choice is made
  return withChoice(id, choice, { ...e, function: { kind: "local", id, name, span: choice.span } }, context);
}

function isChoice(e: Expr): e is Choose & { readonly set: Expr } {
  return e.kind === "choose" && e.set !== null;
}

const hasEnabled = reaches((e) => e.kind === "enabled");
const appliesLocal = reaches((e) => e.kind === "apply-local");

/** Whether a part of `e` may be evaluated under ENABLED, which has its own next state. A local operator may be defined
 *  outside `e`. */
const mayEnterEnabled = (program: Program, e: Expr): boolean =>
  hasEnabled(program, e) ||
  (appliesLocal(program, e) && program.definitions.some(({ body }) => hasEnabled(program, body)));

/** Whether the choice has the same value under a prime. */
function isRigid(choice: Choose, { unit: { analysis }, environment }: CompileContext): boolean {
  return (
    !analysis.mentionsVariable(choice) &&
    [...freeLocals(choice).keys()].every((id) => environment.get(id)?.kind === "value")
  );
}

/** Compiles `body` as a function of the chosen value, bound to `id`, so that the runtime can apply it to each
 *  candidate. */
function withChoice(id: LocalId, choice: Choose & { readonly set: Expr }, body: Expr, context: CompileContext): Piece {
  const { base } = context.unit;
  const parameter = base.fresh("p");
  const current: Access = { name: parameter, form: "value-or-thunk", type: "any" };
  const entry: Entry = {
    kind: "parameter",
    mode: context.mode,
    current,
    next: isRigid(choice, context) ? current : null,
  };
  const from = closure("", choice.set, context);
  const value = closure(parameter, body, { ...context, environment: bind(context.environment, [[id, entry]]) });
  return call(context, "withChosen", ["R", from, testOf(choice, context), value], choice.span, "any");
}

/** Generates `(parameter) => e`, and returns its name. */
function closure(parameter: string, e: Expr, context: CompileContext): string {
  const name = context.unit.base.fresh("f");
  const block = context.block.braced(`const ${name} = (${parameter}) =>`, "};");
  block.line(`return ${compile(e, within(context, block)).code};`);
  return name;
}

/** Generates the predicate of the CHOOSE as a function, and returns its name. */
function testOf(e: Choose, context: CompileContext): string {
  return keep(context, closureOver(e, context, (piece, inner) => asBoolean(piece, inner, "CHOOSE", e.body)).code, "any")
    .code;
}
