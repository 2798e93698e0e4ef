// A symbolic path has states, but a log also speaks of actions and their arguments. So two ghost variables record the
// call that each step takes, and the explicit evaluator replays them like any other.
import type { Context } from "../../../encodings/tla/context.ts";
import { noSpan } from "../../base/span.ts";
import { call, junction, literal, local, prime, variable } from "../../core/ir/build.ts";
import type { Definition, Expr, Program, Variable, VariableId } from "../../core/ir/ir.ts";
import { actionsOf, isList, isObject, type Json, type LogLine } from "../../core/log/index.ts";
import type { ActionLabel } from "../../core/trace/index.ts";
import { makeTuple } from "../../core/value/index.ts";
import { assignedVariables } from "../../semantics/actions/assigned-variables.ts";
import { isCall } from "../../semantics/actions/action-tree.ts";
import { type ActionNode, actionTree, anyOf, type Call, nodesTo, restrict } from "../../semantics/actions/index.ts";
import { under } from "../../semantics/actions/restrict.ts";
import type { Term } from "../../solver/term/term-table.ts";
import { type Condition, fitsJson, type State } from "../symbolic-path/index.ts";
import { drawName } from "./draws.ts";
import { fitsLabel, isNamed } from "./fits.ts";
import { callsNamed, hidesArguments } from "./line-steps.ts";

/** One form of the labels of an action. */
export interface Signature {
  /** The value of the ghost variable on its steps. */
  readonly tag: number;
  readonly definition: Definition;
  readonly names: readonly string[];
}

/** The steps of the actions that a line names. */
export interface NamedSteps {
  /** Implies Next, and records the call. */
  readonly action: Expr;
  readonly signatures: readonly Signature[];
  /** Why some of the steps, or of their labels, may be missing; null if none is. */
  readonly doubt: string | null;
}

/** The values of the ghost variable for a step without a recorded call. Those of signatures are greater. */
export const tags = { stuttering: 0, anyStep: 1 } as const;

/** A spec with ghost variables for the last call. */
export class RecordedCalls {
  /** The spec's variables are followed by the tag, the arguments and the `further` ghosts. */
  readonly program: Program;
  /** Init, Next, and `[Next]_vars`, which leave the `further` ghosts unassigned. */
  readonly init: Expr;
  readonly next: Expr;
  readonly optionalNext: Expr;
  readonly #original: { readonly program: Program; readonly next: Expr };
  readonly #tag: Variable;
  readonly #arguments: Variable;
  readonly #signatures: Signature[] = [];
  readonly #named = new Map<string, NamedSteps>();

  constructor(program: Program, init: Expr, next: Expr, further: readonly string[] = []) {
    const { variables } = program;
    const ghosts = ["the last action", "its arguments", ...further].map(
      (name, i): Variable => ({ id: (variables.length + i) as VariableId, name, span: noSpan }), // ids are indices
    );
    [this.#tag, this.#arguments] = ghosts;
    this.#original = { program, next };
    this.program = { ...program, variables: [...variables, ...ghosts] };
    const start = [
      call("=", variable(this.#tag), literal(tags.anyStep)),
      call("=", variable(this.#arguments), noValues),
    ];
    this.init = junction("and", [init, ...start]);
    this.next = this.#recording(next, tags.anyStep, []);
    const all: Expr = { kind: "tuple", elements: variables.map(variable), span: noSpan };
    const stuttering = this.#recording({ kind: "unchanged", body: all, span: noSpan }, tags.stuttering, []);
    this.optionalNext = junction("or", [stuttering, this.next]);
  }

  /** Returns the values of the spec's own variables. */
  visible(state: State): State {
    return state.slice(0, this.#tag.id);
  }

  tagIn(state: State): number {
    return Number(state[this.#tag.id]);
  }

  /** Returns the call that led to a state; null if none is recorded. */
  labelIn(state: State): ActionLabel | null {
    const signature = this.#signatures.find(({ tag }) => tag === this.tagIn(state));
    const recorded = state[this.#arguments.id];
    if (signature === undefined || typeof recorded !== "object" || recorded.kind !== "tuple") return null;
    const { definition, names } = signature;
    const values = names.map((name, i) => ({ name, value: recorded.elements[i] }));
    return { name: definition.name, span: definition.body.span, arguments: values };
  }

  /** Precondition: the line names an action. */
  stepsOf(line: Pick<LogLine, "action">): NamedSteps {
    const key = actionsOf(line).join();
    const steps = this.#named.get(key) ?? this.#restricted(line);
    this.#named.set(key, steps);
    return steps;
  }

  /** Returns the condition that the last step has the line's arguments. Precondition: it is one of its `stepsOf`. */
  hasArguments(line: LogLine): Condition {
    return {
      scope: "state",
      encode: (cx) => this.fitsOneOf(cx, line, ({ names }) => patternsOf(line.arguments, names)),
      holds: (_, state) => {
        const label = this.labelIn(state);
        return label !== null && fitsLabel(line, label);
      },
    };
  }

  /** Returns the condition that the tuple of the last arguments fits one of the patterns for its signature. */
  fitsOneOf(cx: Context, line: LogLine, patterns: (signature: Signature) => readonly Json[]): Term {
    const { terms, noValue } = cx.m;
    const fits = ({ id }: Variable, pattern: Json): Term => fitsJson(cx, cx.state?.[id] ?? noValue, pattern);
    return terms.any(
      this.stepsOf(line).signatures.flatMap((signature) =>
        patterns(signature).map((one) => terms.and(fits(this.#tag, signature.tag), fits(this.#arguments, one))),
      ),
    );
  }

  #recording(action: Expr, tag: number, elements: readonly Expr[]): Expr {
    const assign = (ghost: Variable, value: Expr): Expr => call("=", prime(variable(ghost)), value);
    const values = assign(this.#arguments, { kind: "tuple", elements, span: noSpan });
    return { kind: "and", items: [action, assign(this.#tag, literal(tag)), values], span: action.span };
  }

  #restricted(line: Pick<LogLine, "action">): NamedSteps {
    const tree = actionTree(this.#original.program, this.#original.next);
    const calls = actionsOf(line).flatMap((name) => callsNamed(tree.calls, name));
    const [wanted, onPath] = [new Set<ActionNode>(calls), nodesTo(calls)];
    const first = this.#signatures.length;
    const ends: ActionNode[] = [];
    const action = restrict(tree.root, (node, throughChildren) => {
      const own = isCall(node) && wanted.has(node) ? this.#recordedCall(node, ends) : null;
      return onPath.has(node) ? anyOf([own, throughChildren()]) : null;
    });
    // a label goes on through these nodes, and may gain arguments there
    const mayGainArguments = ends.some(({ expr }) => ["local", "apply-local", "box-action"].includes(expr.kind));
    const isHidden =
      tree.hidden.some((definition) => isNamed(line, definition)) ||
      (isNamed(line, { name: "Next" }) && tree.root.definition === null);
    const isPartial = mayGainArguments || isHidden || calls.some(hidesArguments);
    return {
      action: action ?? literal(false),
      signatures: this.#signatures.slice(first),
      doubt: isPartial ? `not all calls of ${actionsOf(line).join(" or ")} can be told apart` : null,
    };
  }

  /** The arguments are the parameters or, without any, the variables of the leading quantifiers, as in a label. `ends`
   *  receives the nodes below those quantifiers. */
  #recordedCall(node: Call, ends: ActionNode[]): Expr | null {
    type Given = readonly { readonly name: string; readonly body: Expr }[];
    const recorded = (action: Expr, all: Given): Expr => {
      const given = all.filter(({ name }) => name !== drawName);
      const tag = tags.anyStep + 1 + this.#signatures.length;
      this.#signatures.push({ tag, definition: node.definition, names: given.map(({ name }) => name) });
      return this.#recording(
        action,
        tag,
        given.map(({ body }) => body),
      );
    };
    const leading = (part: ActionNode, given: Given): Expr | null => {
      const { expr, children, bindings } = part;
      const chosen = [...given, ...bindings.map((one) => ({ name: one.variable.name, body: local(one.variable) }))];
      if (expr.kind === "or") return anyOf(children.map((child) => leading(child, given)));
      if (expr.kind === "let") return under(expr.definitions, leading(children[0], given));
      if (expr.kind === "exists") return { ...expr, body: leading(children[0], chosen) ?? literal(false) };
      ends.push(part);
      return recorded(expr, given);
    };
    if (node.parameters.length === 0 && node.children.length > 0) return leading(node.children[0], []);
    const isValue = ({ parameters, body }: Call["parameters"][number]): boolean =>
      parameters.length === 0 && assignedVariables(node.program, { ...node, expr: body }).size === 0;
    return recorded(node.expr, node.parameters.filter(isValue));
  }
}

const noValues = literal(makeTuple([]));

/** Returns the logged arguments as a pattern for the tuple of the arguments `names`; none if they cannot fit. */
function patternsOf(logged: Json, names: readonly string[]): readonly Json[] {
  if (logged === null) return [null];
  const entries = isObject(logged)
    ? Object.entries(logged).map(([name, item]) => [names.indexOf(name), item] as const)
    : [...(isList(logged) ? logged : [logged]).entries()];
  const areKnown = entries.every(([position]) => position >= 0 && position < names.length);
  return areKnown ? [Object.fromEntries(entries.map(([position, item]) => [position + 1, item]))] : [];
}
