import { ownValue } from "../../base/own-value.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Definition, Expr, Program } from "../../core/ir/ir.ts";
import { addCopy } from "../../core/ir/split-actions.ts";
import { actionsOf, isList, isObject, type Json, type LogLine } from "../../core/log/index.ts";
import type { ActionLabel } from "../../core/trace/index.ts";
import {
  type ActionNode,
  actionTree,
  type Call,
  definitionKey,
  keyOf,
  nodesTo,
  restrict,
  type Step,
  type StepPaths,
} from "../../semantics/actions/index.ts";
import { argumentsOf } from "../../semantics/actions/routes.ts";
import type { Pins } from "../../semantics/evaluator/runtime/pins.ts";
import { argumentPins } from "./bind-arguments.ts";
import { isNamed } from "./fits.ts";

/** The steps that a log line may name. */
export interface LineSteps {
  /** Next, restricted to the line's actions; null if it cannot be restricted. */
  readonly restricted: { readonly program: Program; readonly next: Expr } | null;
  /** Yields each call of the line's actions that one of those steps takes, with its arguments. It may omit calls
   *  that contradict the `logged` arguments. Without `logged`, it only samples large sets. */
  readonly callsOf: (step: Step, logged?: Json) => Iterable<ActionLabel>;
  /** `callsOf` cannot know the arguments of some calls: those of a recursive action, or within `\cdot`. */
  readonly lacksArguments: boolean;
  /** One of the actions, if a recursive operator or a function applies it. Those steps are missing. */
  readonly hidden: Definition | undefined;
  /** Returns pins that spare the enumeration of the `logged` arguments, and keep all steps with them. */
  readonly pinsFor: (logged: Json) => Pins | null;
}

/** Returns the steps that take one of the line's actions, at any depth. */
export function lineSteps(program: Program, next: Expr, paths: StepPaths, line: LogLine): LineSteps {
  const tree = actionTree(program, next);
  const calls = actionsOf(line).flatMap((name) => callsNamed(tree.calls, name));
  const hidden = line.action === null ? undefined : tree.hidden.find((definition) => isNamed(line, definition));
  // the steps of a relation without a name have the label Next too
  const isWhole = calls.length === 0 || (isNamed(line, { name: "Next" }) && tree.root.definition === null);
  const inner = paths.labelsAmong(calls);
  const arities = new Map(calls.map(({ definition }) => [definitionKey(definition), definition.parameters.length]));
  const wanted = new Set<ActionNode>(calls);
  const areNested = calls.some(({ parent }) => parent?.path.some((node) => wanted.has(node)));
  const parameters = new Map(calls.map((call) => [definitionKey(call.definition), argumentsOf(call)]));
  const maxArguments = Math.max(0, ...[...parameters.values()].map(({ length }) => length));
  /** Whether an omitted argument has moved another one into a logged position. */
  const isShifted = (label: ActionLabel, logged: Json = null): boolean => {
    if (label.arguments.length >= maxArguments || logged === null || isObject(logged)) return false;
    const all = parameters.get(keyOf(label)) ?? [];
    if (label.arguments.length >= all.length) return false;
    return label.arguments.slice(0, isList(logged) ? logged.length : 1).some(({ name }, i) => name !== all[i].name);
  };
  function* callsOf(step: Step, logged?: Json): Generator<ActionLabel> {
    const { label } = step;
    let isFound = isNamed(line, label) && !isShifted(label, logged);
    if (isFound) yield label;
    // a label omits the arguments that the evaluator has not computed
    if (isFound && !areNested && label.arguments.length >= (arities.get(keyOf(label)) ?? 0)) return;
    const expected = logged === undefined ? undefined : (name: string, i: number) => integerIn(logged, name, i);
    for (const call of inner(step, expected)) {
      isFound = true;
      yield call;
    }
    // the step does take an action, but its arguments are unknown, as within `\cdot`
    if (!isFound && !isWhole)
      yield { name: calls[0].definition.name, span: calls[0].definition.body.span, arguments: [] };
  }
  const lacksArguments = calls.some(hidesArguments);
  const restricted = isWhole ? null : restrictedTo(tree.root, calls);
  // an outer call may fit the line whatever the arguments of an inner one are
  const pins =
    isWhole || lacksArguments || areNested ? null : argumentPins(tree, calls, restricted ?? { program, next });
  const pinsFor = (logged: Json): Pins | null =>
    pins === null || logged === null ? null : pins((name, i) => integerIn(logged, name, i));
  return { restricted, callsOf, lacksArguments, hidden, pinsFor };
}

/** Whether the arguments of a call cannot be read from its step. */
export const hidesArguments = ({ definition, path }: Call): boolean =>
  definition.recursive || path.some(({ expr }) => expr.kind === "builtin" && expr.operator === "\\cdot");

/** Returns a logged argument, if it is an integer. */
function integerIn(logged: Json, name: string, position: number): number | undefined {
  const isRecord = typeof logged === "object" && logged !== null && !isList(logged);
  const item = isRecord ? ownValue(logged, name) : (isList(logged) ? logged : [logged]).at(position);
  return typeof item === "number" && Number.isSafeInteger(item) ? item : undefined;
}

/** `Send` also stands for `M!Send`. If Next has a `Send` too, that holds only for the labels among them. */
export function callsNamed(calls: readonly Call[], name: string): readonly Call[] {
  const named = calls.filter((call) => isNamed({ action: name }, call.definition));
  const hasExact = named.some(({ definition }) => definition.name === name);
  return named.filter(({ definition, isOpen }) => !hasExact || isOpen || definition.name === name);
}

/** Restricted definitions are appended to the program as copies, so that steps keep their labels. */
function restrictedTo(root: ActionNode, calls: readonly Call[]): LineSteps["restricted"] {
  const definitions = [...root.program.definitions];
  const [wanted, onPath] = [new Set<ActionNode>(calls), nodesTo(calls)];
  const asCopy = ({ expr, definition }: ActionNode, body: Expr): Expr | null => {
    // an action that was passed as an argument has been inlined, and may mention the locals of the caller
    const isClosed = [...freeLocals(body).keys()].every((id) => definition?.parameters.some((one) => one.id === id));
    if (expr.kind !== "apply" || definition === null || !isClosed) return null;
    return { ...expr, definition: addCopy(definitions, definition, body) };
  };
  const next = restrict(
    root,
    (node, throughChildren) => (wanted.has(node) ? node.expr : onPath.has(node) ? throughChildren() : null),
    asCopy,
  );
  return next === null || next === root.expr ? null : { program: { ...root.program, definitions }, next };
}
