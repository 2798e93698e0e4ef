// Decides which calls of the tree name a step. Every call that may label a step does. Below a label, TLA+ does not
// distinguish an action, such as `RequestVote`, from a helper, such as `Send`, so a heuristic does.
import { remember } from "../../base/remember.ts";
import { children } from "../../core/ir/children.ts";
import type { DefId, Definition, LocalId, Program } from "../../core/ir/ir.ts";
import { reachable } from "../../core/ir/reachable.ts";
import type { ActionNode } from "./action-node.ts";
import { type ActionTree, type Call, definitionKey, isCall } from "./action-tree.ts";
import { assignedVariables, mayChange } from "./assigned-variables.ts";

/** A call that is on the path of names of its steps. */
export interface NamedCall {
  readonly call: Call;
  /** The same for all calls of one definition. */
  readonly name: string;
  /** It is the innermost name of some steps: it has no named call inside, or also changes variables without one. */
  readonly isInnermost: boolean;
}

/** Returns the named calls of a tree, in source order. */
export const namedCalls = remember(
  (tree: ActionTree): ReadonlyMap<ActionNode, NamedCall> =>
    new Map(new CallNamer(tree).calls.map((named) => [named.call, named])),
  new WeakMap<ActionTree, ReadonlyMap<ActionNode, NamedCall>>(),
);

/** The context of a node, relative to the innermost named call around it. */
interface Position {
  /** The node is one of several alternatives of that action, so the action's name does not identify the step. */
  readonly isAlternative: boolean;
  /** No other conjunct changes a variable. */
  readonly isOnlyChange: boolean;
  /** The node is in the body of a helper, where no call names a step. */
  readonly isInHelper: boolean;
  /** The parameters whose arguments were written outside any helper. */
  readonly outerParameters: ReadonlySet<LocalId>;
}

/** The named calls at and below a node. */
interface Names {
  readonly calls: readonly NamedCall[];
  /** Some step through the node may change a variable and pass none of them. */
  readonly hasUnnamedSteps: boolean;
}

const noNames: Names = { calls: [], hasUnnamedSteps: true };

class CallNamer {
  readonly calls: readonly NamedCall[];
  readonly #program: Program;
  /** For each definition that Next can reach, the number of definitions that apply it. */
  readonly #callers = new Map<DefId, number>();
  /** Those definitions, by their name without instances. */
  readonly #namesakes: ReadonlyMap<string, readonly DefId[]>;
  readonly #labels: ReadonlySet<string>;

  constructor({ root, calls }: ActionTree) {
    const { program } = root;
    this.#program = program;
    const bodies = [root.expr]; // a worklist: it grows during the loop
    for (const body of bodies) {
      const parts = reachable(body, (e) => (e.kind === "enabled" ? [] : children(e)));
      const callees = new Set([...parts].flatMap((e) => (e.kind === "apply" ? [e.definition] : [])));
      for (const id of callees) {
        if (!this.#callers.has(id)) bodies.push(program.definitions[id].body);
        this.#callers.set(id, (this.#callers.get(id) ?? 0) + 1);
      }
    }
    this.#namesakes = Map.groupBy([...this.#callers.keys()], (id) => unqualified(program.definitions[id].name));
    this.#labels = new Set(calls.filter(({ isOpen }) => isOpen).map(({ definition }) => definitionKey(definition)));
    const position = {
      isAlternative: true,
      isOnlyChange: true,
      isInHelper: false,
      outerParameters: new Set<LocalId>(),
    };
    this.calls = this.#names(root, position).calls;
  }

  #names(node: ActionNode, position: Position): Names {
    const { expr } = node;
    if (isCall(node)) return this.#call(node, position);
    if (!node.isOpen && !node.isAction()) return this.#leaf(node, position);
    switch (expr.kind) {
      case "and":
        return this.#conjunction(node, position);
      case "or":
      case "if":
      case "case":
        return this.#alternatives(node, { ...position, isAlternative: true });
      case "local":
      case "apply-local": {
        // the name of a wrapper such as `Logged(A)` does not say which action it was given
        const isPassed = position.outerParameters.has(expr.id);
        return this.#alternatives(node, isPassed ? { ...position, isAlternative: true, isInHelper: false } : position);
      }
      case "exists":
      case "let":
      case "box-action":
      case "angle-action":
        return this.#alternatives(node, position);
      default:
        return this.#leaf(node, position);
    }
  }

  #alternatives(node: ActionNode, position: Position): Names {
    if (node.children.length === 0) return this.#leaf(node, position);
    const parts = node.children.map((child) => this.#names(child, position));
    return { calls: parts.flatMap(({ calls }) => calls), hasUnnamedSteps: parts.some((part) => part.hasUnnamedSteps) };
  }

  #leaf(node: ActionNode, { isOnlyChange }: Position): Names {
    if (node.expr.kind === "literal" && node.expr.value === false) return { calls: [], hasUnnamedSteps: false };
    const assigned = assignedVariables(this.#program, node);
    const isUnknown = assigned.size === 0 && node.isAction();
    return { calls: [], hasUnnamedSteps: !isOnlyChange || mayChange(assigned) || isUnknown };
  }

  /** A conjunction of several named actions, as in a synchronous composition, keeps its own name. */
  #conjunction(node: ActionNode, position: Position): Names {
    const changing = node.children.filter((child) => mayChange(assignedVariables(this.#program, child)));
    if (changing.length === 0) return this.#leaf(node, position);
    const inside = { ...position, isOnlyChange: position.isOnlyChange && changing.length === 1 };
    const named = changing.map((child) => this.#names(child, inside)).filter(({ calls }) => calls.length > 0);
    return named.length === 1 ? named[0] : noNames;
  }

  #call(call: Call, position: Position): Names {
    const passed = position.isInHelper ? [] : call.parameters.map(({ id }) => id);
    const outerParameters = new Set([...position.outerParameters, ...passed]);
    if (!call.isOpen && (position.isInHelper || !this.#isAction(call, position))) {
      const takesAction = call.parameters.some(({ body }) => call.isAction(body));
      if (!takesAction) return this.#leaf(call, position);
      return this.#alternatives(call, { ...position, isInHelper: true, outerParameters });
    }
    const isAlternative = call.parent === null; // Next does not identify a step
    const inner = this.#alternatives(call, { isAlternative, isOnlyChange: true, isInHelper: false, outerParameters });
    const isInnermost = inner.calls.length === 0 || inner.hasUnnamedSteps;
    const named = { call, name: this.#nameOf(call.definition), isInnermost };
    return { calls: [named, ...inner.calls], hasUnnamedSteps: false };
  }

  /** Distinguishes an action from a helper; see docs/internals/analyses.md. */
  #isAction(call: Call, { isAlternative, isOnlyChange }: Position): boolean {
    const assigned = assignedVariables(this.#program, call);
    if (!mayChange(assigned)) return false;
    const { id, body } = call.definition;
    const isShared = this.#callers.get(id) !== 1;
    const assignsMostVariables = assigned.size > Math.max(1, this.#program.variables.length / 2);
    if (assignsMostVariables) return isAlternative || !isShared;
    return isAlternative && !isShared && (isOnlyChange || body.kind === "or" || body.kind === "exists");
  }

  /** Returns `RequestVote` for `etcd!RequestVote`, unless it is a label, or another definition has that name. */
  #nameOf(definition: Definition): string {
    const { name, captured } = definition;
    const isAmbiguous = (this.#namesakes.get(unqualified(name))?.length ?? 0) > 1;
    return isAmbiguous || captured > 0 || this.#labels.has(definitionKey(definition)) ? name : unqualified(name);
  }
}

/** Returns `Send` for `M!Send`. */
export const unqualified = (name: string): string => name.slice(name.lastIndexOf("!") + 1);
