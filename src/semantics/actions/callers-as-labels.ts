import { literal } from "../../core/ir/build.ts";
import type { Expr, Program } from "../../core/ir/ir.ts";
import type { ActionNode } from "./action-node.ts";
import { actionTree, type Call, isCall } from "./action-tree.ts";

/**
 * Returns an equivalent program in which an action that only calls a shared helper labels its own steps. With
 * `Put(n) == Add(n)` and `Take(n) == Add(-n)`, all steps would otherwise have the label `Add`.
 */
export function withCallersAsLabels(program: Program, next: Expr): Program {
  const isDirect = ({ path }: Call): boolean => path.every((node) => isCall(node) || splits(node));
  const labels = actionTree(program, next).calls.filter(isDirect);
  const uses = Map.groupBy(labels, ({ definition }) => definition);
  const isShared = ({ definition }: Call): boolean => new Set(uses.get(definition)?.map(({ expr }) => expr)).size > 1;
  const callers = new Set(
    labels
      .filter((call) => disjunctsOf(call).filter(isCall).some(isShared) && isChain(call))
      .map(({ definition }) => definition),
  );
  if (callers.size === 0) return program;
  const definitions = program.definitions.map((one) =>
    callers.has(one) ? { ...one, body: withClosedLabel(one.body) } : one,
  );
  return { ...program, definitions };
}

/** Whether a call leads by single calls to one helper, and not to a choice among actions. */
function isChain(call: Call): boolean {
  const disjuncts = disjunctsOf(call);
  const callees = disjuncts.filter(isCall);
  return callees.length === 0 || (disjuncts.length === 1 && isChain(callees[0]));
}

const splits = ({ expr }: ActionNode): boolean => ["or", "exists", "let"].includes(expr.kind);

function disjunctsOf(node: ActionNode): readonly ActionNode[] {
  return node.children.flatMap((child) => (splits(child) ? disjunctsOf(child) : [child]));
}

/** A definition inside a conjunction does not label the step. The \E variables stay outside, as arguments of the label. */
function withClosedLabel(e: Expr): Expr {
  if (e.kind === "exists" || e.kind === "let") return { ...e, body: withClosedLabel(e.body) };
  return { kind: "and", items: [literal(true), e], span: e.span };
}
