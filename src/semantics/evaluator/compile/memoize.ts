// Generates the JavaScript that memoizes a costly expression by the values of its variables; runtime/memo.ts has the
// cache. In generated code, `S` is the current state, `N` the next one, and `R` the runtime machine. Mode 1 means that
// the expression is under a prime.
import { freeLocals } from "../../../core/ir/free-locals.ts";
import type { Expr } from "../../../core/ir/ir.ts";
import { mentionedVariables } from "../../../core/ir/mentioned-variables.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import { uses } from "../../../runtime/index.ts";
import { createMemoTable, Memo } from "../runtime/memo.ts";
import { localKeys } from "./cache-by-locals.ts";
import { type CompileContext, keep, type Piece } from "./context.ts";

/** The kinds of expression worth memoizing. Conjunctions and applications are left out, so that each conjunct of an
 *  invariant is keyed by its own variables. */
const costly: ReadonlySet<Expr["kind"]> = new Set(["forall", "exists", "choose", "filter", "map", "let", "box-action"]);

/** Whether evaluating the expression may evaluate one of those kinds. */
export const reachesCostly = reaches((e) => e.kind !== "lambda" && costly.has(e.kind));

/** Under NOTE(hidden-errors), quantifiers do not stop early. There a call such as `Serializable(Range(log))` gets a memo
 *  too, whose key includes the free locals of its arguments. */
function isCandidate(e: Expr, context: CompileContext): boolean {
  const { analysis, base } = context.unit;
  const isClosed = (): boolean => freeLocals(e).size === 0;
  if (e.kind !== "apply") return costly.has(e.kind) && isClosed();
  if (!base.findsHiddenErrors || e.arguments.length === 0 || !reachesCostly(analysis.program, e)) return false;
  return isClosed() || (!analysis.mentionsPrime(e) && localKeys(e, context) !== null);
}

/** Whether the expression gets a memo. Its value must depend only on its keys, and no tracer,
 *  profiler or observer may need to see the evaluation. */
export function isMemoizable(e: Expr, context: CompileContext): boolean {
  const { unit, frame } = context;
  const { analysis, base } = unit;
  if (
    !uses("memos") ||
    !isCandidate(e, context) ||
    unit.traced ||
    frame.open ||
    base.profiled !== null ||
    base.testObserver !== null ||
    base.probes !== null
  )
    return false;
  return !analysis.isImpure(e) && !analysis.mentionsSearch(e) && !analysis.mentionsUnknown(e);
}

/** Generates a memo lookup, with the code of `generate` for a miss. A replay that follows witnesses bypasses the memo,
 *  because it skips elements. */
export function compileMemoized(e: Expr, context: CompileContext, generate: (inner: CompileContext) => Piece): Piece {
  const { unit, block, frame, mode } = context;
  const { analysis, base } = unit;
  const states = mode === 1 ? ["N"] : analysis.mentionsPrime(e) ? ["S", "N"] : ["S"];
  const variables = [...mentionedVariables(analysis.program, e)];
  const keys = [
    ...variables.flatMap((id) => states.map((state) => `${state}[${id}]`)),
    ...(localKeys(e, context) ?? []).map((local) => `asKey(${local})`),
  ];
  base.memoTable ??= createMemoTable();
  const memo = unit.constantName(base.object(new Memo(base.memoTable, base.constants.length)));
  // a closure keeps the variables of its frame, while \cdot or a primed ENABLED may call it in another state
  const inOwnState = mode === 1 ? [] : variables.map((id) => `${frame.stateVariable(id)} === S[${id}]`);
  const isUsable = [unit.cacheCondition(e) ?? [], "R.pins === null", "R.witnesses === null"].flat();
  const isActive = [...isUsable, `--${memo}.pause < 0`, ...inOwnState].join(" && ");
  const entry = keep(context, `${isActive} ? ${memo}.lookUp([${keys.join(", ")}]) : null`, "any").code;
  const result = base.fresh("m");
  block.line(`let ${result} = ${entry}?.result;`);
  const miss = block.braced(`if (${result} === undefined)`);
  const { code, type } = generate({ ...context, block: miss });
  miss.line(`${result} = ${code};`);
  miss.line(`if (${entry} !== null) ${memo}.store(${entry}, ${result});`);
  return { code: result, type };
}
