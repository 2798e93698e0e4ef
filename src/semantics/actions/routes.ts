// The static half of `StepPaths`: the parts of the tree that the search for the path of a step has to visit.
import { variable } from "../../core/ir/build.ts";
import type { Expr, VariableId } from "../../core/ir/ir.ts";
import type { ActionLabel } from "../../core/trace/trace.ts";
import { unfoldFully } from "../../frontend/config/part.ts";
import { type ActionNode, nodesTo } from "./action-node.ts";
import { type ActionTree, type Call, definitionKey, isCall, keyOf, nodesBelow } from "./action-tree.ts";
import { assignedVariables } from "./assigned-variables.ts";
import { namedCalls } from "./name-calls.ts";

/** An argument of a label, as a closed expression over the slots. */
export interface SlottedArgument {
  readonly name: string;
  readonly expr: Expr;
}

/** The end of a path. */
export interface End {
  readonly call: Call;
  readonly name: string;
  /** The names of the calls from the root to this one. */
  readonly names: readonly string[];
  readonly arguments: readonly SlottedArgument[];
}

/** A subtree that contains the root. */
export interface Route {
  readonly nodes: ReadonlySet<ActionNode>;
  /** The nodes at which a path ends, unless it can go on to another one. */
  readonly ends: ReadonlyMap<ActionNode, End>;
  /** A path also ends at each of them on its way. */
  readonly hasAllEnds?: true;
  /** The call that has labelled the step, if the route is for one. */
  readonly labelled: Call | null;
  /** Returns the index of the label's argument that is the value of a quantified variable; -1 if there is none. */
  readonly givenFor: (quantifier: ActionNode, index: number) => number;
}

/** Returns a route for each call that may have given a step this label, to the named calls inside it. */
export function routesOfLabel(tree: ActionTree, label: ActionLabel): readonly Route[] {
  const named = namedCalls(tree);
  const calls = tree.calls.filter(({ definition }) => definitionKey(definition) === keyOf(label));
  const open = calls.filter(({ isOpen }) => isOpen);
  const indexOf = (name: string): number => label.arguments.findIndex((argument) => argument.name === name);
  const routeFrom = (labelled: Call | null): Route => {
    const below = nodesBelow(labelled ?? tree.root).filter(isCall);
    // an open call in between would itself have been the label
    const isInner = (call: Call): boolean =>
      labelled?.isOpen !== true || call.path.findLast((node) => node.isOpen && isCall(node)) === labelled;
    const inner = below.filter((call) => call === labelled || (named.has(call) && isInner(call)));
    const ends = new Map(inner.map((call) => [call, endAt(tree, call, argumentsOf(call))]));
    const passed = new Map(labelled?.parameters.map(({ name, body }) => [slotIn(labelled, body), indexOf(name)]));
    const above = new Set(labelled?.path);
    // the label of a definition without parameters has the variables of its leading \E
    const recordsChoices = labelled?.definition.parameters.length === 0 || label.name === "Next";
    const givenFor: Route["givenFor"] = (node, i) => {
      if (above.has(node)) return passed.get(node.slotOf(i)) ?? -1;
      return node.isOpen && recordsChoices ? indexOf(node.bindings[i].variable.name) : -1;
    };
    return { nodes: nodesTo(inner), ends, labelled, givenFor };
  };
  // in `Guarded(Guarded(A))`, the inner call labels the steps of A
  const nesting = (call: Call): number => call.path.filter((node) => node.definition === call.definition).length;
  const labelling = (open.length > 0 ? open : calls).toSorted((a, b) => nesting(b) - nesting(a));
  return calls.length === 0 ? [routeFrom(null)] : labelling.map(routeFrom);
}

/** Returns the route to these calls. Its ends have the arguments that the calls would have as labels. */
export function routeToCalls(tree: ActionTree, calls: readonly Call[]): Route {
  const ends = new Map<ActionNode, End>();
  const addEnds = (call: Call, node: ActionNode, args: readonly SlottedArgument[]): void => {
    const isLeading = node === call ? call.parameters.length === 0 : ["or", "exists", "let"].includes(node.expr.kind);
    const chosen = node.bindings.map((one, i) => ({ name: one.variable.name, expr: variable({ id: node.slotOf(i) }) }));
    if (isLeading && node.children.length > 0)
      for (const child of node.children) addEnds(call, child, [...args, ...chosen]);
    else ends.set(node, { ...endAt(tree, call, args), name: call.definition.name });
  };
  for (const call of calls) addEnds(call, call, argumentsOf(call));
  return { nodes: nodesTo(ends.keys()), ends, hasAllEnds: true, labelled: null, givenFor: () => -1 };
}

/** Returns the integer that the argument with this name and position must be, if that is known. */
export type Expected = (name: string, position: number) => number | undefined;

/** Returns the only values of a quantified variable with which the ends below it can have the expected arguments; null
 *  if some end leaves it free. */
export function expectedValues(
  { ends }: Route,
  quantifier: ActionNode,
  index: number,
  expected: Expected,
): ReadonlySet<number> | null {
  const scope = { program: quantifier.program, frames: [] };
  const values = new Set<number>();
  for (const [node, end] of ends) {
    if (!node.path.includes(quantifier)) continue;
    const position = end.arguments.findIndex(({ expr }) => slotIn(scope, expr) === quantifier.slotOf(index));
    const value = position < 0 ? undefined : expected(end.arguments[position].name, position);
    if (value === undefined) return null;
    values.add(value);
  }
  return values;
}

function endAt(tree: ActionTree, call: Call, args: readonly SlottedArgument[]): End {
  const nameOf = (node: Call): string => namedCalls(tree).get(node)?.name ?? node.definition.name;
  return { call, name: nameOf(call), names: call.path.filter(isCall).map(nameOf), arguments: args };
}

/** Omits the arguments that are operators or actions. */
export function argumentsOf(call: Call): readonly SlottedArgument[] {
  return call.parameters.flatMap(({ name, parameters, body }) => {
    const isValue = parameters.length === 0 && assignedVariables(call.program, { ...call, expr: body }).size === 0;
    return isValue ? [{ name, expr: call.close(body) }] : [];
  });
}

/** Returns the slot that an argument of a call stands for; null if it is no quantified variable. */
function slotIn({ program, frames }: Pick<ActionNode, "program" | "frames">, argument: Expr): VariableId | null {
  const { expr } = unfoldFully(program, { expr: argument, frames });
  return expr.kind === "variable" && expr.variable >= program.variables.length ? expr.variable : null;
}
