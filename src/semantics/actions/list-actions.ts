import { remember } from "../../base/remember.ts";
import { noSpan, type Span } from "../../base/span.ts";
import type { Definition, Expr, Problem, Program } from "../../core/ir/ir.ts";
import { ActionNode, stepParts } from "./action-node.ts";
import { type ActionTree, actionTree, type Call, definitionKey, isCall, keyOf, nodesBelow } from "./action-tree.ts";
import { namedCalls } from "./name-calls.ts";
import { isBareNext } from "./step-paths.ts";

/** An action as a trace names it. */
export interface Action {
  readonly name: string;
  readonly span: Span; // of the body of its definition, as in a label
  /** The `definitionKey` of its definition, whose name may be longer. */
  readonly key: string;
  /** The keys of the labels under which Next may take it. Null if a recursive operator or a function applies it. */
  readonly labels: readonly string[] | null;
  /** The keys of the `labelActions` that take it on each of their steps. */
  readonly impliedBy: readonly string[];
  /** It has other actions inside, and names only the steps that take none of them. */
  readonly isChooser: boolean;
  /** Some call of it does not name its steps. */
  readonly isAlsoHelper: boolean;
}

/** An action that the engines count, since it labels steps. */
export interface LabelAction {
  readonly name: string;
  readonly span: Span; // of the body of its definition, as in a label
  readonly defined: Span; // of its definition
  /** A step with another label may take it too, as in `guard /\ Action`. Only `takenAction` sees such steps. */
  readonly isPartial: boolean;
}

/** Returns the actions of Next in source order: the definitions that are the innermost name of some step. */
export function listActions({ program, next }: Pick<Problem, "program" | "next">): readonly Action[] {
  return next === null ? [] : actionsOf(actionTree(program, next));
}

/**
 * Returns the labels of a relation that are actions, in source order. The relation is split into disjuncts through \/,
 * \E, LET and applications, and each disjunct belongs to the innermost definition around it. A definition counts if all
 * its disjuncts belong to it, whatever their form. One that chooses among other actions, as Next usually does, does not.
 */
export function labelActions(program: Program, next: Expr): readonly LabelAction[] {
  return labelsOf(actionTree(program, next));
}

/** Returns the labels that only wrap inner actions, except a bare Next. Programs know steps by these names, so reports
 *  list them beside the actions. */
export function wrapperLabels(problem: Pick<Problem, "program" | "next">): readonly LabelAction[] {
  const keys = new Set(listActions(problem).map(({ key }) => key));
  const labels = problem.next === null ? [] : labelActions(problem.program, problem.next);
  return labels.filter((label) => !keys.has(keyOf(label)) && !isBareNext(problem, label));
}

const labelsOf = remember(({ root }: ActionTree): readonly LabelAction[] => {
  const { program } = root;
  const owners = new Map<string, Definition>();
  const choosers = new Set<Definition | null>();
  const partial = new Set<string>();
  const disjuncts: Expr[] = [];
  const split = (node: ActionNode, outer: Definition | null): void => {
    const { expr, definition } = node;
    if (definition !== null || (expr.kind === "if" && expr.span === noSpan)) choosers.add(outer);
    const owner = definition ?? outer;
    // the evaluators may label the steps of `[A]_v` differently
    const splits = expr.kind !== "if" && expr.kind !== "box-action" && node.children.at(0)?.isOpen === true;
    if (splits || expr.kind === "or") return node.children.forEach((child) => split(child, owner));
    disjuncts.push(node.close());
    if (owner === null) return;
    const isNew = !owners.has(definitionKey(owner));
    owners.set(definitionKey(owner), owner);
    // inside a recursive operator or a function, the symbolic evaluator may find another label
    if (definition !== null && isNew) split(new ActionNode(program, { expr: owner.body, frames: [] }, null), null);
    if (expr.kind === "apply-local" || expr.kind === "select") partial.add(definitionKey(owner));
  };
  split(root, null);
  for (const e of stepParts(program, { kind: "or", items: disjuncts, span: root.expr.span }))
    if (e.kind === "apply") partial.add(definitionKey(program.definitions[e.definition]));
  return [...owners]
    .filter(([, owner]) => !choosers.has(owner))
    .map(([key, { name, body, span }]) => ({ name, span: body.span, defined: span, isPartial: partial.has(key) }));
}, new WeakMap<ActionTree, readonly LabelAction[]>());

const keyOfCall = ({ definition }: Call): string => definitionKey(definition);

const actionsOf = remember((tree: ActionTree): readonly Action[] => {
  const named = [...namedCalls(tree).values()];
  const callsByKey = Map.groupBy(tree.calls, keyOfCall);
  const hidden = new Set(tree.hidden.map(definitionKey));
  const choosers = new Set(named.flatMap(({ call }) => call.parent?.path.filter(isCall).map(keyOfCall) ?? []));
  const labels = labelsOf(tree);
  const certain = labels.flatMap((label) =>
    label.isPartial ? [] : { label: keyOf(label), taken: (callsByKey.get(keyOf(label)) ?? []).map(alwaysTakenWith) },
  );
  const actionOf = (name: string, span: Span, key: string): Action => ({
    name,
    span,
    key,
    labels: hidden.has(key) ? null : [...new Set(callsByKey.get(key)?.flatMap(labelsThrough))],
    impliedBy: certain.filter(({ taken }) => taken.every((keys) => keys.has(key))).map(({ label }) => label),
    isChooser: choosers.has(key),
    isAlsoHelper:
      hidden.has(key) || (callsByKey.get(key) ?? []).some((call) => namedCalls(tree).get(call)?.isInnermost !== true),
  });
  const innermost = Map.groupBy(
    named.filter(({ isInnermost }) => isInnermost),
    ({ call }) => keyOfCall(call),
  );
  const inRecursion = labels.filter((label) => !callsByKey.get(keyOf(label))?.some(({ isOpen }) => isOpen));
  return [
    ...[...innermost].map(([key, [{ name, call }]]) => actionOf(name, call.definition.body.span, key)),
    ...inRecursion.map((label) => actionOf(label.name, label.span, keyOf(label))),
  ];
}, new WeakMap<ActionTree, readonly Action[]>());

/** Returns the keys of the labels of the steps through a call. "" stands for the label of a Next without a name. */
function labelsThrough(call: Call): readonly string[] {
  const isLabel = (node: ActionNode): node is Call => node.isOpen && isCall(node);
  if (call.isOpen) return nodesBelow(call).filter(isLabel).map(keyOfCall);
  const label = call.path.findLast(isLabel);
  return [label === undefined ? "" : keyOfCall(label)];
}

/** Returns the keys of the definitions that every step through a call takes. */
function alwaysTakenWith(call: Call): ReadonlySet<string> {
  const below = (node: ActionNode): readonly ActionNode[] =>
    unconditional.has(node.expr.kind) && node.isAction() ? [node, ...node.children.flatMap(below)] : [];
  return new Set([...call.path, ...below(call)].filter(isCall).map(keyOfCall));
}

/** The formulas that hold only through all their children. */
const unconditional: ReadonlySet<Expr["kind"]> = new Set([
  "and",
  "exists",
  "let",
  "apply",
  "local",
  "apply-local",
  "angle-action",
]);
