import { asyncVariable } from "../../runtime/async-variable.node.ts";
import { ModelNode } from "./nodes.ts";

/** The nodes of each name in this thread, in ascending order. A name has several only if models order it
 *  differently. */
const allNodes = new Map<string, ModelNode[]>();

/** The model values of one model, in ascending order: as in TLC, the order in which they are first named. A node never
 *  changes its place, so sorted sets stay sorted whatever is read later. Tables share nodes where their orders
 *  allow. */
export class ModelValueTable {
  readonly #nodes = new Map<string, ModelNode>();
  #last: ModelNode | null = null;

  /** In ascending order. */
  get names(): readonly string[] {
    return [...this.#nodes.keys()];
  }

  /** Returns the value of that name; a new one is greater than all others. */
  get(name: string): ModelNode {
    return this.#nodes.get(name) ?? this.#add(name);
  }

  #add(name: string): ModelNode {
    const last = this.#last;
    const candidates = allNodes.get(name) ?? [];
    const node =
      candidates.find((candidate) => last === null || ModelNode.compare(last, candidate) < 0) ?? new ModelNode(name);
    if (!candidates.includes(node)) allNodes.set(name, [...candidates, node]);
    this.#nodes.set(name, node);
    this.#last = node;
    return node;
  }
}

const tableOfRun = asyncVariable<ModelValueTable>();
let lastEntered = new ModelValueTable();

/** Returns the table of the enclosing `withTable`, or else the one that was entered last. */
export function currentTable(): ModelValueTable {
  return tableOfRun.getStore() ?? lastEntered;
}

/** Runs `work`, and all asynchronous work that it starts, with this table. */
export function withTable<T>(table: ModelValueTable, work: () => T): T {
  lastEntered = table;
  return tableOfRun.run(table, work);
}
