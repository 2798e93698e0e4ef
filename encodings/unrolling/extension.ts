import { invariant } from "../../src/base/invariant.ts";
import { remember } from "../../src/base/remember.ts";
import type { Expr, Program } from "../../src/core/ir/ir.ts";
import type { Term } from "../../src/solver/term/term-table.ts";
import { type Machine, predicate, type StateSym } from "../tla/index.ts";
import { createMachine } from "./create-machine.ts";

/** Returns a function that encodes the predicates of `program` in the symbolic states of `spec`. `program` is a module
 *  that extends the spec, such as a certificate. A predicate counts as true where it cannot be evaluated, so
 *  that asserting it removes no such state. Precondition: both have the same variables, in any order. */
export function extensionOf(spec: Machine, program: Program): (e: Expr, state: StateSym) => Term {
  // the two evaluators share the table of values and terms, `m`
  const machine = { ...createMachine(program, "integers", { ...spec.limits, size: 0 }), m: spec.m };
  const specIndices = program.variables.map(({ name }) => spec.program.variables.findIndex((v) => v.name === name));
  invariant(!specIndices.includes(-1), "a module that extends the spec has the spec's variables");
  const reordered = remember((state: StateSym) => specIndices.map((v) => state[v]));
  return (e, state) => {
    const { holds, fails } = predicate(machine, e, reordered(state), null);
    return spec.m.terms.or(fails, holds);
  };
}
