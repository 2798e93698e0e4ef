import { invariant } from "../../base/invariant.ts";
import { remember } from "../../base/remember.ts";
import type { Expr, Program } from "../../core/ir/ir.ts";
import type { Term } from "../../solver/term/term-table.ts";
import type { Machine, StateSym } from "../symbolic/index.ts";
import { createMachine } from "./create-machine.ts";
import { holdsIn } from "./holds-in.ts";

/** Returns `holdsIn` for the predicates of a module that extends the spec, such as a certificate, and the states of the
 *  spec's machine. Precondition: both programs have the same variables, in any order. */
export function extensionOf(spec: Machine, program: Program): (e: Expr, state: StateSym) => Term {
  const machine = { ...createMachine(program, "integers", { ...spec.limits, size: 0 }), m: spec.m };
  const order = program.variables.map(({ name }) => spec.program.variables.findIndex((v) => v.name === name));
  invariant(!order.includes(-1), "a module that extends the spec has the spec's variables");
  const reordered = remember((state: StateSym) => order.map((v) => state[v]));
  return (e, state) => holdsIn(machine, e, reordered(state));
}
