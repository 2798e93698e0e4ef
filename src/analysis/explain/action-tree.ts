// The static half of step naming (name-steps.ts). A step's label is the first definition below Next, which is often
// only a wrapper. For each label, this file builds a decision tree that finds the innermost named action of a step.
// A `Part` is a subexpression together with its scope (`frames`); `close` turns it into a self-contained expression.
import { close, type Frame, type Part, unfold } from "../../frontend/config/part.ts";
import { children } from "../../core/ir/children.ts";
import type { Binding, Definition, DefId, Expr, LocalDefinition, Program, VariableId } from "../../core/ir/ir.ts";
import { reachable } from "../../core/ir/reachable.ts";
import type { ActionLabel } from "../../core/trace/index.ts";
import { assignedVariables, mayChange, subactions } from "./assigned-variables.ts";

/** A decision tree that leads from an action to the named actions inside it. Its expressions are closed: they read
 *  bound variables from slots, which are extra state variables, so each is compiled once for all steps. */
export type ActionTree =
  /** The first branch whose test holds over the step. */
  | { readonly kind: "branches"; readonly branches: readonly { readonly test: Expr; readonly tree: ActionTree }[] }
  /** The first element of `set` for which `test` holds; `member` tests the slot for membership. */
  | {
      readonly kind: "choice";
      readonly slot: VariableId;
      /** The slot of the label's argument that records this choice, if there is one. */
      readonly given: VariableId | null;
      readonly set: Expr;
      readonly member: Expr;
      readonly test: Expr;
      readonly tree: ActionTree;
    }
  /** A named action. `tree` leads to the actions inside it, if there are any. */
  | {
      readonly kind: "action";
      readonly name: string;
      readonly span: ActionLabel["span"];
      readonly arguments: readonly { readonly name: string; readonly expr: Expr }[];
      readonly tree: ActionTree | null;
    };

/** The number of slots; variables that are bound deeper than this end the tree. */
export const slotCount = 24;

/** Returns the variable id of a slot. The slots follow the program's own variables. */
export function slotOf({ variables }: Program, index: number): VariableId {
  return (variables.length + index) as VariableId; // ids are branded numbers
}

/** The context of a subexpression, relative to the innermost named action around it. */
interface Position {
  /**
   * No conjunction lies between Next and the subexpression, so every definition names an action, as in a step's label.
   */
  readonly isTopLevel: boolean;
  /** The subexpression is one of several alternatives of that action, so the action's name does not identify the
   *  step. */
  readonly isAlternative: boolean;
  /** No other conjunct changes a variable. */
  readonly isOnlyChange: boolean;
  /** The number of slots that the enclosing bound variables and the label's arguments occupy. */
  readonly usedSlots: number;
  /**
   * The step's label, as long as only disjunctions and \E lie between its definition and the subexpression. An action
   * there would itself have been the label.
   */
  readonly label: ActionLabel | null;
}

/** Builds the action trees of one next-state relation. */
export class ActionTrees {
  readonly #program: Program;
  readonly #next: Expr;
  /** For each action that Next can reach, the number of definitions that apply it. */
  readonly #callers = new Map<DefId, number>();

  constructor(program: Program, next: Expr) {
    this.#program = program;
    this.#next = next;
    const bodies = [next]; // a worklist: it grows during the loop
    for (const body of bodies) {
      const parts = reachable(body, (e) => (e.kind === "enabled" ? [] : children(e)));
      const callees = new Set([...parts].flatMap((e) => (e.kind === "apply" ? [e.definition] : [])));
      for (const id of callees) {
        if (!this.#callers.has(id)) bodies.push(program.definitions[id].body);
        this.#callers.set(id, (this.#callers.get(id) ?? 0) + 1);
      }
    }
  }

  /**
   * Returns the tree for steps with this label, whose arguments fill the first slots; null if it has no inner action.
   */
  of(label: ActionLabel): ActionTree | null {
    const { file, start } = label.span;
    const definition = this.#program.definitions.find(
      ({ name, body: { span } }) => name === label.name && span.file === file && span.start === start,
    );
    const usedSlots = label.arguments.length;
    if (usedSlots > slotCount) return null;
    const position = { isTopLevel: true, isAlternative: true, isOnlyChange: true, usedSlots, label: null };
    const fromNext = (): ActionTree | null => this.#tree({ expr: this.#next, frames: [] }, position);
    if (definition === undefined) return fromNext();
    const { parameters, body } = definition;
    const definitions = parameters.map(({ id, name }, i) =>
      slotDefinition({ id, name }, slotOf(this.#program, i), body),
    );
    const part: Part = { expr: body, frames: [{ kind: "definitions", definitions, isLet: false }] };
    const isRoot = this.#next.kind === "apply" && this.#next.definition === definition.id;
    const tree = this.#tree(part, { ...position, isAlternative: isRoot, label });
    // A label omits the arguments that have no value, such as actions; only the caller knows those.
    if (parameters.length <= usedSlots) return tree;
    const takesAction = (e: Expr): boolean =>
      e.kind === "local" || e.kind === "apply-local" || subactions(e).some(takesAction);
    return tree !== null || takesAction(body) ? fromNext() : null;
  }

  #tree(part: Part, position: Position): ActionTree | null {
    const { expr, frames } = part;
    switch (expr.kind) {
      case "and":
        return this.#conjunction(expr.items, frames, position);
      case "or": {
        const inside = { ...position, isAlternative: position.isAlternative || expr.items.length > 1 };
        const alternatives = expr.items.map((item) => ({ test: item, action: item }));
        return this.#branches(alternatives, frames, inside);
      }
      case "if":
      case "case": {
        const branches = subactions(expr).map((action) => ({ test: branchCondition(expr, action), action }));
        return this.#branches(branches, frames, { ...position, isTopLevel: false, label: null, isAlternative: true });
      }
      case "box-action":
      case "angle-action":
        return this.#branches([{ test: expr.action, action: expr.action }], frames, position);
      case "exists":
        return this.#choice(expr.bindings, expr.body, frames, position);
      case "apply":
        return this.#application(expr, frames, position);
      default: {
        const unfolded = unfold(this.#program, part);
        return unfolded && this.#tree(unfolded, position);
      }
    }
  }

  #branches(
    alternatives: readonly { readonly test: Expr; readonly action: Expr }[],
    frames: readonly Frame[],
    position: Position,
  ): ActionTree | null {
    const branches = alternatives.flatMap(({ test, action }) => {
      const tree = this.#tree({ expr: action, frames }, position);
      return tree === null ? [] : [{ test: close({ expr: test, frames }), tree }];
    });
    return branches.length === 0 ? null : { kind: "branches", branches };
  }

  /** A conjunction of several named actions, as in a synchronous composition, keeps its own name. */
  #conjunction(items: readonly Expr[], frames: readonly Frame[], position: Position): ActionTree | null {
    if (items.length === 1) return this.#tree({ expr: items[0], frames }, position);
    const changing = items.filter((expr) => mayChange(assignedVariables(this.#program, { expr, frames })));
    const inside = {
      ...position,
      isTopLevel: false,
      label: null,
      isOnlyChange: position.isOnlyChange && changing.length === 1,
    };
    const trees = changing.flatMap((expr) => this.#tree({ expr, frames }, inside) ?? []);
    return trees.length === 1 ? trees[0] : null;
  }

  /** Builds the tree of `\E bindings : body`, with one slot and one "choice" node for each bound variable. */
  #choice(bindings: readonly Binding[], body: Expr, frames: readonly Frame[], position: Position): ActionTree | null {
    if (bindings.length === 0) return this.#tree({ expr: body, frames }, position);
    if (position.usedSlots === slotCount) return null;
    const [{ variable, set }, ...rest] = bindings;
    const slot = slotOf(this.#program, position.usedSlots);
    const bound = slotDefinition(variable, slot, set);
    const inner: Frame[] = [...frames, { kind: "definitions", definitions: [bound], isLet: false }];
    if (variable.tuple !== null) inner.push({ kind: "definitions", definitions: variable.tuple, isLet: true });
    const tree = this.#choice(rest, body, inner, { ...position, usedSlots: position.usedSlots + 1 });
    if (tree === null) return null;
    const test: Expr = rest.length === 0 ? body : { kind: "exists", bindings: rest, body, span: body.span };
    const member: Expr = { kind: "builtin", operator: "\\in", arguments: [bound.body, set], span: set.span };
    const given = position.label?.arguments.findIndex(({ name }) => name === variable.name) ?? -1;
    return {
      kind: "choice",
      slot,
      given: given < 0 ? null : slotOf(this.#program, given),
      set: close({ expr: set, frames }),
      member: close({ expr: member, frames }),
      test: close({ expr: test, frames: inner }),
      tree,
    };
  }

  /** Builds an "action" node for an operator application. It omits the arguments that are operators or actions. */
  #application(
    expr: Extract<Expr, { kind: "apply" }>,
    frames: readonly Frame[],
    position: Position,
  ): ActionTree | null {
    if (position.label !== null) return null;
    const definition = this.#program.definitions[expr.definition];
    const body = unfold(this.#program, { expr, frames });
    if (body === null || !(position.isTopLevel || this.#isAction(definition, body, position))) return null;
    const values = definition.parameters.flatMap(({ name }, i) => {
      const argument = expr.arguments[i];
      if (argument.kind === "lambda" || assignedVariables(this.#program, { expr: argument, frames }).size > 0)
        return [];
      return [{ name, expr: close({ expr: argument, frames }) }];
    });
    return {
      kind: "action",
      name: position.isTopLevel ? definition.name : this.#shortName(definition),
      span: definition.body.span,
      arguments: values,
      tree: this.#tree(body, { ...position, isAlternative: false, isOnlyChange: true }),
    };
  }

  /** Distinguishes an action, such as `RequestVote`, from a helper, such as `Send`; see docs/internals/analyses.md. */
  #isAction({ id, body: { kind } }: Definition, body: Part, { isAlternative, isOnlyChange }: Position): boolean {
    const assigned = assignedVariables(this.#program, body);
    if (!mayChange(assigned)) return false;
    const isShared = this.#callers.get(id) !== 1;
    const assignsMostVariables = assigned.size > Math.max(1, this.#program.variables.length / 2);
    if (assignsMostVariables) return isAlternative || !isShared;
    return isAlternative && !isShared && (isOnlyChange || kind === "or" || kind === "exists");
  }

  /** Returns `RequestVote` for `etcd!RequestVote`, unless another action has that name. */
  #shortName({ id, name, captured }: Definition): string {
    const last = (path: string): string => path.slice(path.lastIndexOf("!") + 1);
    const isTaken = [...this.#callers.keys()].some(
      (other) => other !== id && last(this.#program.definitions[other].name) === last(name),
    );
    return isTaken || captured > 0 ? name : last(name);
  }
}

/** Returns a local definition that makes a parameter or a bound variable read its value from a slot. */
function slotDefinition(
  { id, name }: Pick<LocalDefinition, "id" | "name">,
  variable: VariableId,
  { span }: Expr,
): LocalDefinition {
  return { id, name, parameters: [], body: { kind: "variable", variable, span }, recursive: false, span };
}

/** Returns the condition under which an IF or a CASE takes `branch`. */
function branchCondition(expr: Extract<Expr, { kind: "if" | "case" }>, branch: Expr): Expr {
  const truth = (e: Expr): Expr => ({ kind: "literal", value: e === branch, span: e.span });
  if (expr.kind === "if") return { ...expr, then: truth(expr.then), else: truth(expr.else) };
  const arms = expr.arms.map((arm) => ({ ...arm, value: truth(arm.value) }));
  return { ...expr, arms, other: expr.other && truth(expr.other) };
}
