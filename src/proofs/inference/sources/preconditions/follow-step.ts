import type { VariableId } from "../../../../core/ir/ir.ts";
import { holds } from "../../logic/evaluate.ts";
import { boundBy, constant, type Node, node } from "../../logic/node.ts";
import { unprimed } from "../../logic/primed.ts";
import { substitute } from "../../logic/rewrite.ts";
import type { Cube } from "./cube.ts";

/** One way through Next, over the variables of a cube. */
export interface Transition {
  readonly guards: readonly Node[];
  /** The new values of the variables that it may change, and a bit for each of these variables. */
  readonly updates: ReadonlyMap<VariableId, Node>;
  readonly changed: bigint;
  /** Replaces the primed variables of a formula by their new values. */
  readonly inOldState: (n: Node) => Node;
}

/** Follows Next along the step of the cube's frame, and declares a variable for each choice that it makes. A variable
 *  whose assignment is not understood gets the value that it has in the step. */
export function followStep(cube: Cube, next: Node): Transition {
  const { at } = cube;
  const guards: Node[] = [];
  const assigned = new Map<VariableId, Node>();
  const inOldState = (n: Node): Node => unprimed(n, (v) => assigned.get(v) ?? constant(at.next?.[v] ?? false));
  const follow = (f: Node): void => {
    const [left, right] = f.parts;
    const x = boundBy(f);
    const target = left?.head.op === "next" && !assigned.has(left.head.index) ? left.head.index : null;
    if (!f.isPrimed) guards.push(f);
    else if (f.op === "and") f.parts.forEach(follow);
    else if (f.op === "or") follow(f.parts.find((part) => holds(part, at)) ?? constant(true));
    else if (f.op === "some" && x !== undefined && holds(f, at) && x.witness !== undefined) {
      const { witness } = x;
      follow(substitute(right, x, cube.element(x.name, cube.resolved(inOldState(left)), witness)));
    } else if (target !== null && f.op === "=") assigned.set(target, inOldState(right));
    else if (target !== null && f.op === "in")
      assigned.set(target, cube.element("v", cube.resolved(inOldState(right)), at.next?.[target] ?? false));
    else guards.push(inOldState(f));
  };
  follow(next);
  const updates = new Map<VariableId, Node>();
  let changed = 0n;
  for (const i of at.values.keys()) {
    const index = i as VariableId; // the brand's constructor
    const value = inOldState(node({ op: "next", index }));
    if (value.head.op === "state" && value.head.index === index) continue;
    updates.set(index, value);
    changed |= 1n << BigInt(index);
  }
  return { guards, updates, changed, inOldState };
}
