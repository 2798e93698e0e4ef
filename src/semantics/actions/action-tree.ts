import { remember } from "../../base/remember.ts";
import type { Span } from "../../base/span.ts";
import type { Definition, Expr, Program } from "../../core/ir/ir.ts";
import { perProgram } from "../../core/ir/per-program.ts";
import { ActionNode, reachesPrime, stepParts } from "./action-node.ts";

/** A node that applies a definition of a module. */
export type Call = ActionNode & { readonly definition: Definition };

export const isCall = (node: ActionNode): node is Call => node.definition !== null;

/** The tree of a next-state relation. */
export class ActionTree {
  readonly root: ActionNode;
  #nodes: readonly ActionNode[] | undefined;
  #hidden: readonly Definition[] | undefined;

  constructor(program: Program, next: Expr) {
    this.root = new ActionNode(program, { expr: next, frames: [] }, null);
  }

  /** All nodes in source order, except the guards below a label. */
  get nodes(): readonly ActionNode[] {
    this.#nodes ??= nodesBelow(this.root);
    return this.#nodes;
  }

  /** The calls of actions and helpers, in source order. */
  get calls(): readonly Call[] {
    return this.nodes.filter(isCall);
  }

  /** The actions that a recursive operator or a function applies. The tree has no nodes for those calls.
   *  A definition within its own call is left out, since its steps take that call. */
  get hidden(): readonly Definition[] {
    const { program } = this.root;
    this.#hidden ??= this.nodes
      .filter(({ expr, children }) => children.length === 0 && expr.kind !== "builtin")
      .flatMap((node) =>
        node
          .withLocals()
          .flatMap((e) => stepParts(program, e))
          .flatMap((e) => (e.kind === "apply" && reachesPrime(program, e) ? program.definitions[e.definition] : []))
          .filter((definition) => !node.path.some((outer) => outer.definition === definition)),
      );
    return this.#hidden;
  }
}

const treesOf = perProgram((program) =>
  remember((next: Expr) => new ActionTree(program, next), new WeakMap<Expr, ActionTree>()),
);

/** Returns the tree of `next`, which is built once. */
export const actionTree = (program: Program, next: Expr): ActionTree => treesOf(program)(next);

/** Returns the node and those below it, in source order, except the guards below a label. */
export function nodesBelow(node: ActionNode): readonly ActionNode[] {
  return node.isOpen || node.isAction() ? [node, ...node.children.flatMap(nodesBelow)] : [];
}

/** Returns the `keyOf` the labels that name a definition. */
export function definitionKey({ name, body }: Definition): string {
  return keyOf({ name, span: body.span });
}

/** Equal for labels of the same action. */
export function keyOf(action: { readonly name: string; readonly span: Span }): string {
  return `${action.span.file}:${action.span.start}:${action.span.end}:${action.name}`;
}
