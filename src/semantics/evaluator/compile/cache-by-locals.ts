// Part of the compiler from TLA+ to JavaScript. A `Piece` is a generated expression, and `keep` stores one in a
// constant. The operation cache is a global table from an operator and two operands to a result.
import { freeLocals } from "../../../core/ir/free-locals.ts";
import type { Expr } from "../../../core/ir/ir.ts";
import { newOperator } from "../runtime/operation-cache.ts";
import { type CompileContext, keep, type Piece } from "./context.ts";

/**
 * Generates a set that depends only on one or two locals, such as the neighbours of a node, through the operation
 * cache. A cached set has its hash, so the operations on it are cached too. Any other set is just generated.
 */
export function cacheByLocals(e: Expr, context: CompileContext, generate: (inner: CompileContext) => Piece): Piece {
  const keys = keysOf(e, context);
  if (keys === null || keys.length < 1 || keys.length > 2) return generate(context);
  const { unit, block } = context;
  // the expression acts as an operator of its own, whose operands are the locals
  const { tag, seed } = newOperator();
  const locals = `${keys[0]}, ${keys.at(1) ?? 0}`;
  const operands = `${tag}, ${locals}`;
  // a replay with witnesses skips elements, so it bypasses the cache; the slot -1 stands for that
  const isUsable = [unit.cacheCondition(e) ?? [], "R.pins === null", "R.witnesses === null"].flat().join(" && ");
  const slot = keep(context, `${isUsable} ? slotOf(${seed}, ${locals}) : -1`, "int").code;
  const result = unit.base.fresh("m");
  block.line(`let ${result} = recalled(${slot}, ${operands});`);
  const onMiss = { ...context, block: block.braced(`if (${result} === undefined)`) };
  // a result with a deferred error is not stored; see NOTE(demand)
  const unmade = keep(onMiss, "demand.unmade", "int").code;
  const { code, type } = generate(onMiss);
  onMiss.block.line(`${result} = keepListed(demand.unmade === ${unmade} ? ${slot} : -1, ${operands}, ${code});`);
  return { code: result, type };
}

/** Returns the code of the locals that determine the value; null if anything else may, or if the evaluation is observed. */
function keysOf(e: Expr, context: CompileContext): readonly string[] | null {
  const { unit } = context;
  const { analysis, base } = unit;
  if (unit.traced || base.profiled !== null || base.testObserver !== null || base.probes !== null) return null;
  if (analysis.mentionsVariable(e) || analysis.mentionsPrime(e) || analysis.isImpure(e)) return null;
  return localKeys(e, context);
}

/** Returns the code of the free locals that are not constant, each a value or a thunk; null if one has no such code. */
export function localKeys(e: Expr, { unit, environment, mode }: CompileContext): readonly string[] | null {
  const { analysis } = unit;
  const isConstant = (body: Expr | undefined): boolean =>
    body !== undefined && analysis.isConstant(body) && !analysis.isImpure(body) && unit.cacheCondition(body) === null;
  const keys: string[] = [];
  for (const [id, reference] of freeLocals(e)) {
    const entry = environment.get(id);
    if (entry === undefined || reference.kind !== "local" || entry.kind === "inlined") return null;
    if (entry.kind === "value") {
      if (!isConstant(entry.body)) keys.push(entry.piece.code);
    } else if (entry.kind === "let") {
      if (entry.definition.parameters.length > 0 || !isConstant(entry.definition.body)) return null;
    } else {
      const access = entry.mode === mode ? entry.current : entry.next;
      // a thunk, like a lazy value, has no hash, and so bypasses the cache
      if (access?.form !== "value" && access?.form !== "value-or-thunk") return null;
      keys.push(access.name);
    }
  }
  return keys;
}
