// Splits Init, Next and the invariants into the numbered parts that the clients of Apalache's explorer select.
import { call, junction, literal } from "../../../core/ir/build.ts";
import type { Expr, Program, VariableId } from "../../../core/ir/ir.ts";
import { unfoldFully } from "../../../frontend/config/part.ts";
import { ActionNode } from "../../../semantics/actions/action-node.ts";
import { assignedVariables } from "../../../semantics/actions/assigned-variables.ts";
import { under } from "../../../semantics/actions/restrict.ts";

/** One alternative of a formula, in its scope. `isWhole`: it is a disjunct as written, and not a slice of one. */
interface Alternative {
  readonly expr: Expr;
  readonly isWhole: boolean;
}

interface Split {
  readonly alternatives: readonly Alternative[];
  /** The variables that have a value after the formula. */
  readonly assigned: ReadonlySet<VariableId>;
}

const never = literal(false);

/**
 * Returns closed actions whose disjunction is `action`, with the arms of a CASE as alternatives. A disjunction, IF or CASE
 * is split only if it holds the first assignment of a variable. The whole disjuncts come first, and both groups are in
 * source order. The number of results can be exponential: a conjunction multiplies the alternatives of its parts.
 */
export function splitTransitions(program: Program, action: Expr, isInit: boolean): readonly Expr[] {
  const split = (node: ActionNode, before: ReadonlySet<VariableId>): Split => {
    const { expr, children } = node;
    const whole = (assigned: ReadonlySet<VariableId>): Split => ({ alternatives: [{ expr, isWhole: true }], assigned });
    if (!isInit && !node.isAction()) return whole(before);
    if (children.length === 0 || ["forall", "builtin", "box-action", "angle-action"].includes(expr.kind))
      return whole(new Set([...before, ...(isInit ? initialized(node) : assignedVariables(program, node).keys())]));
    let assigned = before;
    const parts = children.map((child) => {
      const own = split(child, expr.kind === "and" ? assigned : before);
      assigned = new Set([...assigned, ...own.assigned]);
      return own.alternatives;
    });
    const branches = ["or", "if", "case"].includes(expr.kind) || parts.some((part) => part.length > 1);
    return assigned.size > before.size && branches ? { alternatives: joined(node, parts), assigned } : whole(assigned);
  };
  const { alternatives } = split(new ActionNode(program, { expr: action, frames: [] }, null), new Set());
  return alternatives.toSorted((a, b) => Number(b.isWhole) - Number(a.isWhole)).map(({ expr }) => expr);
}

/** Returns the variable that `x = e`, `x \in S` or `x \subseteq S` assigns in Init. */
function initialized({ program, expr, frames }: ActionNode): readonly VariableId[] {
  if (expr.kind !== "builtin" || !["=", "\\in", "\\subseteq"].includes(expr.operator)) return [];
  const [left] = expr.arguments;
  const target = left.kind === "lambda" ? null : unfoldFully(program, { expr: left, frames }).expr;
  return target?.kind === "variable" ? [target.variable] : [];
}

/** Returns the alternatives of a node from those of its children. */
function joined(node: ActionNode, parts: readonly (readonly Alternative[])[]): readonly Alternative[] {
  const { expr: e } = node;
  const sliced = (rebuild: (part: Expr, child: number) => Expr): readonly Alternative[] =>
    parts.flatMap((list, child) => list.map(({ expr }) => ({ expr: rebuild(expr, child), isWhole: false })));
  switch (e.kind) {
    case "or":
      return parts.flat();
    case "and": {
      const rows = parts.reduce<readonly (readonly Expr[])[]>(
        (prefixes, list) => prefixes.flatMap((prefix) => list.map(({ expr }) => [...prefix, expr])),
        [[]],
      );
      return rows.map((items) => ({ expr: { ...e, items }, isWhole: false }));
    }
    case "exists":
    case "let":
      return sliced((body) => ({ ...e, body }));
    case "if":
      return sliced((part, child) => ({ ...e, then: child === 0 ? part : never, else: child === 0 ? never : part }));
    case "case": {
      const guards = e.arms.map(({ guard }) => guard);
      const guardOf = (arm: number): Expr => guards.at(arm) ?? call("~", junction("or", guards));
      return parts.flatMap((list, arm) =>
        list.map(({ expr }) => ({ expr: junction("and", [guardOf(arm), expr]), isWhole: list.length === 1 })),
      );
    }
    default:
      return parts[0].map(({ expr, isWhole }) => ({ expr: under(node.parameters, expr) ?? never, isWhole }));
  }
}

/** Splits invariants at their conjunctions, also below `\A`, LET and calls. The first parts of all invariants come first,
 *  then the second parts, and so on. */
export function splitInvariants(program: Program, invariants: readonly Expr[]): readonly Expr[] {
  const split = (node: ActionNode): readonly Expr[] => {
    const { expr, children } = node;
    if (expr.kind === "and") return children.flatMap(split);
    if (expr.kind === "forall" || expr.kind === "let") return split(children[0]).map((body) => ({ ...expr, body }));
    const isCall = ["apply", "apply-local", "local"].includes(expr.kind) && children.length > 0;
    const parts = isCall ? split(children[0]) : [];
    return parts.length < 2 ? [expr] : parts.map((body) => under(node.parameters, body) ?? never);
  };
  return invariants
    .flatMap((expr) => [...split(new ActionNode(program, { expr, frames: [] }, null)).entries()])
    .sort(([a], [b]) => a - b)
    .map(([, part]) => part);
}
