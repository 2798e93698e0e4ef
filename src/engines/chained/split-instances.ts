// Gives each process its own turn in the chained search, so that one layer can contain a step of every process.
import type { Binding, Expr, Program } from "../../core/ir/ir.ts";
import { mentionsPrime } from "../../core/ir/mentions-prime.ts";
import { distribute } from "../../core/ir/split-actions.ts";
import { makeSet } from "../../core/value/construct.ts";
import type { Value } from "../../core/value/value.ts";
import { constantValues } from "../../semantics/problem/constant-values.ts";
import { createMachine, rootContext } from "../../../encodings/tla/index.ts";
import { isOnlyData } from "../../../encodings/tla/actions/is-only-data.ts";
import { tuning } from "../../runtime/index.ts";

/** Actions, and the program with the definitions that they need. */
export interface Actions {
  readonly program: Program;
  readonly actions: readonly Expr[];
}

/** Splits each action `\E p \in S : A(p)` into one instance for each process p, if S is a small constant set. The
 *  instances keep the quantifier, over a singleton, so labels and witnesses are those of Next. Their disjunction is
 *  equivalent to the action. Data stay symbolic: an instance for each amount would only repeat the formula. */
export function splitInstances({ program, actions }: Actions): Actions {
  const definitions = [...program.definitions];
  const valueOf = constantValues(program, tuning.chained.domainSeconds);
  // Returns the elements to split the binding over, or none if it stays whole. `room` is the number of instances that
  // are still allowed, and `isFirst` says that no enclosing quantifier has been split.
  const processesOf = ({ variable, set }: Binding, body: Expr, room: number, isFirst: boolean): readonly Value[] => {
    const value = valueOf(set);
    if (typeof value !== "object" || value?.kind !== "set" || value.elements.length > room) return [];
    // the first set of non-numbers is taken to be the processes
    if (isFirst && value.elements.every((element) => typeof element !== "number")) return value.elements;
    // `isOnlyData` caches by program and variable, but the actions under one quantifier share its variable
    const machine = createMachine({ ...program }, "bits");
    return isOnlyData(rootContext(machine, null, null), machine.m.ground(value), variable.id, body)
      ? []
      : value.elements;
  };
  const split = (e: Expr, room: number, isFirst: boolean): readonly Expr[] => {
    // a guard, or the counter of a wrapper, may surround the quantifier
    if (e.kind !== "exists")
      return distribute(e, definitions, (inner) =>
        e.kind === "and" && !mentionsPrime(program, inner) ? [inner] : split(inner, room, isFirst),
      );
    let instances: readonly (readonly Binding[])[] = [e.bindings];
    for (const [i, binding] of e.bindings.entries()) {
      const processes = processesOf(binding, e.body, room / instances.length, isFirst && instances.length === 1);
      if (processes.length > 1)
        instances = instances.flatMap((bindings) =>
          processes.map((element) => bindings.with(i, restrictedTo(binding, element))),
        );
    }
    const bodies = split(e.body, room / instances.length, isFirst && instances.length === 1);
    return instances.flatMap((bindings) => bodies.map((body) => ({ ...e, bindings, body })));
  };
  const { maxInstances, maxTurns } = tuning.chained;
  const room = Math.min(maxInstances, maxTurns / actions.length);
  return { actions: actions.flatMap((action) => split(action, room, true)), program: { ...program, definitions } };
}

/** Returns the binding with its set replaced by a singleton. */
const restrictedTo = (binding: Binding, element: Value): Binding => ({
  ...binding,
  set: { kind: "literal", value: makeSet([element]), span: binding.set.span },
});
