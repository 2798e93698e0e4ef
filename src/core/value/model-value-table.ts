import { asyncVariable } from "../../runtime/async-variable.node.ts";
import { asCall, resetBetweenCalls } from "../../runtime/index.ts";
import { Hashed, ModelNode } from "./nodes.ts";

/**
 * The model values that this thread has created for each name, in ascending order. A name has several only if two
 * models order it differently.
 */
const allNodes = new Map<string, ModelNode[]>();
resetBetweenCalls(() => {
  for (const nodes of allNodes.values()) nodes.forEach(Hashed.forget);
});

/**
 * Interns the model values of one model. As in TLC, they are ordered by when they are first named.
 *
 * The order of two nodes never changes, so sorted sets stay sorted whatever model is read later. A table therefore
 * reuses another table's node for a name only if that node is greater than all the nodes that it already has.
 */
export class ModelValueTable {
  readonly #nodes = new Map<string, ModelNode>();
  #last: ModelNode | null = null; // the greatest value so far
  /** Functions that set the module state on which the model's values depend, by topic. They run again whenever the
   *  table is entered, since those values may outlive a call; see NOTE(call state). */
  readonly restorers = new Map<string, () => void>();

  /** The names, in the ascending order of their values. */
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

/** Returns `serve` with a new table and new module state for each call, so that a reused thread keeps nothing of an
 *  earlier task. Precondition: the thread serves one task at a time. */
export function withNewTables<Args extends readonly unknown[], T>(serve: (...args: Args) => T): (...args: Args) => T {
  return (...args) => {
    lastEntered = new ModelValueTable();
    return asCall(() => serve(...args));
  };
}

/** Runs `work`, and all asynchronous work that it starts, with this table. */
export function withTable<T>(table: ModelValueTable, work: () => T): T {
  lastEntered = table;
  for (const restore of table.restorers.values()) restore();
  return tableOfRun.run(table, work);
}

/** Calls `set` now, and at the start of each later call on the current model. */
export function setForModel(topic: string, set: () => void): void {
  currentTable().restorers.set(topic, set);
  set();
}
