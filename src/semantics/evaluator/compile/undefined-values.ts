// Generates the JavaScript for skipping undefined values; see NOTE(undefined values). Evaluation errors are exceptions.
// So each operand of a connective, and each branch of an action, gets a `try` block, and the error is rethrown only if
// it matters. runtime/branches.ts has the functions that this code calls.
import { freeLocals } from "../../../core/ir/free-locals.ts";
import { groupGuards } from "../../../core/ir/group-guards.ts";
import type { Argument, Expr } from "../../../core/ir/ir.ts";
import { mentionedVariables } from "../../../core/ir/mentioned-variables.ts";
import { mentionsPrime } from "../../../core/ir/mentions-prime.ts";
import { type ActionContext, closeLabel, type Continuation, isAssigned } from "./action-context.ts";
import { guard } from "./action.ts";
import type { Block } from "./block.ts";
import { type CompileContext, type Entry, type Environment, keep } from "./context.ts";
import { joined } from "./join-paths.ts";

/** Whether to generate code for NOTE(undefined values). */
export const skipsUndefined = ({ unit }: CompileContext): boolean => unit.analysis.program.skipsUndefined === true;

/** The operands of a connective or a quantifier, of which one may decide the result although others are undefined. */
export interface Operands {
  /** Returns the context in which to generate one operand. If the operand decides the result, its code must jump past
   *  `undecided`. */
  readonly open: (context: CompileContext) => CompileContext;
  /** Generates the code for the case that no operand has decided the result: it throws the first undefined value. */
  readonly undecided: (block: Block) => void;
}

/** TLC's semantics, in which the first error ends the evaluation. */
const strict: Operands = { open: (context) => context, undecided: () => {} };

/** Starts the code of a connective or quantifier. */
export function operandsIn(context: CompileContext): Operands {
  if (!skipsUndefined(context)) return strict;
  const firstUndefined = context.unit.base.fresh("u");
  context.block.line(`let ${firstUndefined} = null;`);
  const applied = keep(context, "demand.applied", "bool").code;
  const end = `} catch (thrown) { ${firstUndefined} = excused(thrown, ${firstUndefined}, ${applied}); }`;
  return {
    open: (inner) => ({ ...inner, block: inner.block.braced("try", end) }),
    undecided: (block) => block.line(`if (${firstUndefined} !== null) throw ${firstUndefined};`),
  };
}

/** Returns the block for a whole search, which rethrows the failure of a branch once all branches are tried. */
export function searchBlock(context: CompileContext): Block {
  return skipsUndefined(context) ? context.block.braced("R.branches.search(() =>", "});") : context.block;
}

type Generate = (e: Expr, context: ActionContext, next: Continuation) => void;

/** Generates an action whose failures end only their own branch. A formula with nothing left to assign is compiled as a
 *  test, in which an operand may be undefined; `asAction` compiles any other formula. */
export function skippingAction(e: Expr, around: ActionContext, after: Continuation, asAction: Generate): void {
  const context = ownBranch(around);
  const next: Continuation = { tail: after.tail, generate: (at) => after.generate(ownBranch(at)) };
  const unassigned = assignable(e, context).filter((slot) => isAssigned(context, slot) !== true);
  if (unassigned.length === 0) return guard(e, closeLabel(context), next);
  const grouped: Expr =
    e.kind === "and" ? { ...e, items: groupGuards(e.items, (item) => assignable(item, context).length === 0) } : e;
  if (!unassigned.every((slot) => isAssigned(context, slot) === "maybe")) return asAction(grouped, context, next);
  // only the run can tell whether all variables are assigned, so both forms are generated
  joined(context, next, (each) => {
    const areAssigned = unassigned.map((slot) => `N[${slot}] !== undefined`).join(" && ");
    guard(e, { ...closeLabel(context), block: context.block.braced(`if (${areAssigned})`, "} else {") }, each);
    asAction(grouped, { ...context, block: context.block.child() }, each);
    context.block.line("}");
  });
}

/** Opens a `try` block in which a failure undoes the assignments, and ends only this branch. */
function ownBranch(context: ActionContext): ActionContext {
  const start = keep(context, "R.branches.open()", "any").code;
  return { ...context, block: context.block.braced("try", `} catch (thrown) { R.branches.end(thrown, ${start}); }`) };
}

/** Returns the slots of the next state that `e` is assumed to assign. In Init these are the variables that it mentions;
 *  elsewhere they are all variables, if it contains a prime. */
function assignable(e: Expr, { environment, target, unit }: ActionContext): readonly number[] {
  const { program } = unit.analysis;
  const expansions = [...expansionsOf(e, environment, new Set())];
  const isUnknown = expansions.includes(null);
  if (target === "init" && !isUnknown)
    return [
      ...new Set(
        expansions.flatMap((expansion) => (expansion === null ? [] : [...mentionedVariables(program, expansion)])),
      ),
    ];
  if (!expansions.some((expansion) => expansion === null || mentionsPrime(program, expansion))) return [];
  return [...[...program.variables, ...(target === "enabled" ? program.unknowns : [])].keys()];
}

/**
 * Yields `e` and the expressions that its locals stand for, with null for a local that depends on the state under
 * construction in an unknown way.
 */
function* expansionsOf(e: Argument, environment: Environment, seen: Set<Entry>): Iterable<Argument | null> {
  yield e;
  for (const id of freeLocals(e).keys()) {
    const entry = environment.get(id);
    if (entry === undefined || seen.has(entry)) continue;
    seen.add(entry);
    if (entry.kind === "inlined") yield* expansionsOf(entry.argument, entry.environment, seen);
    else if (entry.kind === "let") yield* expansionsOf(entry.definition.body, entry.context().environment, seen);
    else if (entry.kind === "parameter" && entry.current?.form === "call") yield null;
  }
}
