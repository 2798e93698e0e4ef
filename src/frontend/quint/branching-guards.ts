// In Quint, a condition of an action is a Boolean value, and `or` stops at its first true operand. In a TLA+ action,
// `\/` and `\E` branch: every disjunct is evaluated, and each true one yields the same successors again. `e = TRUE`
// makes such a condition a value.
import { childrenOf, type QuintExpr, type QuintOutput } from "./quint-ir.ts";
import { typeOf } from "./quint-types.ts";
import { definedAs, type Reached } from "./reach.ts";

/** The built-in operators whose operands are never actions, although TLA+ searches them like actions. */
const connectives = ["and", "or", "implies", "exists", "forall"];

/** Returns the conditions of actions whose translation would branch. None of them can assign a variable. */
export function branchingGuards({ uses, binders, locals }: Reached, output: QuintOutput): ReadonlySet<QuintExpr> {
  const branching = new Set<QuintExpr>();
  /** The expressions that may stand for an action which is passed as an argument. */
  const open = new Set<QuintExpr>();
  const guards = new Set<QuintExpr>();
  for (const [e, { assignment }] of uses) {
    const binder = binders.get(e);
    const body = definedAs(binder);
    const opcode = binder === undefined && e.kind === "app" ? e.opcode : "";
    const parts = binder === undefined ? searchedParts(e) : childrenOf(e);
    const isParameter = binder !== undefined && !("kind" in binder);
    // a global definition can return an action of its caller only if it gets one
    const isLocal = binder !== undefined && locals.has(binder);
    const isOpenCall = body !== null && open.has(body) && (isLocal || parts.some((part) => open.has(part)));
    const hasOpenPart = binder === undefined && !connectives.includes(opcode) && parts.some((part) => open.has(part));
    if (isParameter || isOpenCall || hasOpenPart) open.add(e);
    if (["or", "exists", "actionAny"].includes(opcode) || [body ?? e, ...parts].some((part) => branching.has(part)))
      branching.add(e);
    if (!assignment && !open.has(e) && opcode !== "enabled") continue;
    for (const part of parts.map((item) => (item.kind === "lambda" ? item.expr : item))) {
      const type = typeOf(output, part.id);
      const isValue = uses.get(part)?.temporal === false && !open.has(part);
      if (isValue && branching.has(part) && type.kind === "name" && type.name === "Bool") guards.add(part);
    }
  }
  return guards;
}

/** Returns the parts that TLA+ searches as actions if `e` is one. */
function searchedParts(e: QuintExpr): readonly QuintExpr[] {
  if (e.kind === "lambda" || e.kind === "let") return [e.expr];
  if (e.kind !== "app") return [];
  if (["ite", "matchVariant", "implies", "exists", "forall", "q::debug"].includes(e.opcode)) return e.args.slice(1);
  if (["orKeep", "mustChange", "weakFair", "strongFair"].includes(e.opcode)) return e.args.slice(0, 1);
  return ["and", "or", "actionAll", "actionAny", "then", "enabled"].includes(e.opcode) ? e.args : [];
}
